package handover

import (
	"cmp"
	"fmt"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"
)

// queue describes how to read a broker's backlog from its usual Prometheus exporter.
type queue struct {
	// exporter completes the sentence "Prometheus must scrape ...".
	exporter string
	// connection lists the settings for reaching the broker, which is now the exporter's job.
	connection []string
	// query takes the trigger's other settings. It counts a series once, even if several exporters report it.
	query func(d *draft, t *trigger) (query string, target float64, err error)
}

var (
	kafka = queue{
		exporter:   "kafka_exporter (danielqsj/kafka_exporter)",
		connection: []string{"bootstrapServers", "version", "tls", "unsafeSsl", "sasl", "saslTokenProvider", "awsRegion", "fullMetadata"},
		query:      (*draft).kafkaLag,
	}
	redis = queue{
		exporter: "redis_exporter (oliver006/redis_exporter) with the list in --check-single-keys",
		connection: []string{
			"address", "addresses", "host", "hosts", "port", "ports", "username", "password",
			"sentinelUsername", "sentinelPassword", "sentinelMaster", "enableTLS", "unsafeSsl",
		},
		query: (*draft).redisListLength,
	}
	// queues is indexed by the type of trigger.
	queues = map[string]queue{
		"kafka": kafka, "apache-kafka": kafka,
		"redis": redis, "redis-cluster": redis, "redis-sentinel": redis,
		"rabbitmq": {
			exporter:   "/metrics/per-object of RabbitMQ's rabbitmq_prometheus plugin",
			connection: []string{"host", "username", "password", "unsafeSsl", "timeout", "pageSize"},
			query:      (*draft).rabbitMQQueue,
		},
		"aws-sqs-queue": {
			exporter:   "YACE (prometheus-community/yet-another-cloudwatch-exporter) with the Average of the queue's ApproximateNumberOfMessages metrics",
			connection: []string{"awsEndpoint", "identityOwner", "awsAccessKeyID", "awsSecretAccessKey"},
			query:      (*draft).sqsQueueLength,
		},
	}
)

func (d *draft) queueQuery(t *trigger, from queue) (*triggerQuery, error) {
	query, target, err := from.query(d, t)
	if err != nil {
		return nil, err
	}
	d.note(prerequisite, "For trigger %s, the Prometheus of endpoint %q must scrape %s. If it scrapes several brokers, add a label to the query that selects this one.", t.id, d.endpoint, from.exporter)
	if connection := t.takeCredentials(from.connection...); len(connection) > 0 {
		d.note(remark, "The connection settings of trigger %s belong in the exporter: %s.", t.id, strings.Join(connection, ", "))
	}
	q := &triggerQuery{trigger: t, target: target}
	q.profile.Endpoint, q.profile.Query = d.endpoint, query
	return q, nil
}

// takeName returns a setting that KEDA can also read from the environment of the Deployment. In that case it returns
// a placeholder that matches no series, so the count holds until the user has replaced it.
func (d *draft) takeName(t *trigger, key string) string {
	value, variable := t.take(key), t.take(key+"FromEnv")
	if value != "" || variable == "" {
		return value
	}
	placeholder := "VALUE_OF_" + variable
	d.note(needsReview, "%sFromEnv of trigger %s refers to an environment variable. Replace %s in the query with the name that it stands for.", key, t.id, placeholder)
	return placeholder
}

func (d *draft) takeRequiredName(t *trigger, key string) string {
	name := d.takeName(t, key)
	if name == "" {
		t.reject(key, "", "")
	}
	return name
}

func (d *draft) rabbitMQQueue(t *trigger) (query string, target float64, err error) {
	host, err := url.Parse(string(t.Metadata["host"]))
	if err != nil {
		host = &url.URL{}
	}
	name := t.takeRequired("queueName")
	matchers := []string{equals("queue", name)}
	usesRegex := t.takeBool("useRegex", false)
	if usesRegex {
		// RabbitMQ matches any part of the name, and PromQL the whole name.
		matchers = []string{"queue=~" + strconv.Quote(".*(?:"+name+").*")}
	}
	operation := cmp.Or(t.take("operation"), "sum")
	if !slices.Contains([]string{"sum", "avg", "max"}, operation) {
		t.reject("operation", operation, "sum, avg or max")
	}
	mode := cmp.Or(t.take("mode"), "QueueLength")
	targetKey := "value"
	if t.Metadata[targetKey] == "" && t.Metadata["queueLength"] != "" {
		targetKey = "queueLength" // the deprecated form
	}
	target = t.takeTarget(targetKey, "20")
	t.take("queueLength")
	withVhost := func(label string) []string {
		if vhost := d.rabbitMQVhost(t, host); vhost != "" {
			return append(matchers, equals(label, vhost))
		}
		return matchers
	}
	switch mode {
	case "QueueLength":
		series := selector(d.rabbitMQLengthMetric(t, host, usesRegex), withVhost("vhost")...)
		return fmt.Sprintf("%s(max by (vhost, queue) (%s))", operation, series), target, nil
	case "MessageRate":
		t.takePresent("protocol", "excludeUnacknowledged") // KEDA reads every rate over HTTP
		d.note(needsReview, "RabbitMQ exports the publish rate of trigger %s per open channel, so the query misses publishers whose channels are short-lived. Compare it with KEDA's in the dry run.", t.id)
		series := selector("rabbitmq_queue_messages_published_total", withVhost("queue_vhost")...)
		return fmt.Sprintf("%s(sum by (queue_vhost, queue) (rate(%s[2m])))", operation, series), target, nil
	}
	return "", 0, unsupportedError("write a MetricProfile for its mode " + mode)
}

// rabbitMQLengthMetric follows KEDA, which counts unacknowledged messages over HTTP but not over AMQP.
func (d *draft) rabbitMQLengthMetric(t *trigger, host *url.URL, usesRegex bool) string {
	protocol := cmp.Or(t.take("protocol"), "auto")
	if protocol == "auto" {
		protocol = strings.TrimSuffix(host.Scheme, "s")
	}
	if t.takeBool("excludeUnacknowledged", false) || protocol == "amqp" {
		return "rabbitmq_queue_messages_ready"
	}
	if protocol != "http" && !usesRegex {
		d.note(needsReview, "The protocol of trigger %s is unknown, so the query includes unacknowledged messages, as KEDA does over HTTP. For AMQP, use rabbitmq_queue_messages_ready.", t.id)
	}
	return "rabbitmq_queue_messages"
}

// rabbitMQVhost returns "" if the host is in a Secret or the environment.
func (d *draft) rabbitMQVhost(t *trigger, host *url.URL) string {
	if vhost := t.take("vhostName"); vhost != "" {
		return vhost
	}
	_, last := path.Split(host.EscapedPath())
	if vhost, err := url.PathUnescape(last); err == nil && host.Host != "" {
		return cmp.Or(vhost, "/")
	}
	d.note(needsReview, "The virtual host of trigger %s is unknown, so the query covers all of them. Add it if the queue's name is not unique.", t.id)
	return ""
}

func (d *draft) kafkaLag(t *trigger) (query string, target float64, err error) {
	matchers := []string{equals("consumergroup", d.takeRequiredName(t, "consumerGroup"))}
	if topics := splitList(d.takeName(t, "topic")); len(topics) == 1 {
		matchers = append(matchers, equals("topic", topics[0]))
	} else if len(topics) > 1 {
		matchers = append(matchers, "topic=~"+anyOf(topics))
	}
	if partitions := t.takePartitions(); len(partitions) > 0 {
		matchers = append(matchers, "partition=~"+anyOf(partitions))
	}
	if offsets := t.takePresent("offsetResetPolicy", "scaleToZeroOnInvalidOffset"); len(offsets) > 0 {
		d.note(remark, "In trigger %s, a partition without a committed offset counts as having no lag, regardless of %s.", t.id, strings.Join(offsets, " and "))
	}
	for _, key := range []string{"excludePersistentLag", "ensureEvenDistributionOfPartitions"} {
		if t.takeBool(key, false) {
			d.note(needsReview, "%s of trigger %s is not translated.", key, t.id)
		}
	}
	target = t.takeTarget("lagThreshold", "10")
	// The exporter reports -1 for a partition without a committed offset.
	lag := fmt.Sprintf("max by (topic, partition) (clamp_min(%s, 0))", selector("kafka_consumergroup_lag", matchers...))
	consumers := "count(" + lag + ")"
	allowsIdle := t.takeBool("allowIdleConsumers", false)
	if t.takeBool("limitToPartitionsWithLag", false) {
		consumers = "sum(" + lag + " > bool 0)"
	} else if allowsIdle {
		return "sum(" + lag + ")", target, nil
	}
	d.note(remark, "Like KEDA, the query of trigger %s asks for at most one replica per partition. It contains the lagThreshold for that, so change it together with targetPerReplica.", t.id)
	return fmt.Sprintf("clamp_max(\n  sum(%s),\n  %s * scalar(%s)\n)", lag, decimal(target), consumers), target, nil
}

// takePartitions expands a list such as "1,2,10-20".
func (t *trigger) takePartitions() []string {
	const maxPartitions = 400 // more would not fit into a query
	text := t.take("partitionLimitation")
	var partitions []string
	for _, item := range splitList(text) {
		from, to, _ := strings.Cut(item, "-")
		first, errFirst := strconv.ParseInt(from, 10, 32)
		last, errLast := strconv.ParseInt(cmp.Or(to, from), 10, 32)
		if errFirst != nil || errLast != nil || last < first || int64(len(partitions))+last-first >= maxPartitions {
			t.reject("partitionLimitation", text, fmt.Sprintf("a list such as 1,2,10-20 with at most %d partitions", maxPartitions))
			return nil
		}
		for partition := first; partition <= last; partition++ {
			partitions = append(partitions, strconv.FormatInt(partition, 10))
		}
	}
	return partitions
}

func splitList(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return r == ',' || r == ' ' })
}

// redisListLength has to tell an empty list, which Redis deletes, from one that is not exported. It returns 0
// only if an exporter that has reported the list is still connected.
func (d *draft) redisListLength(t *trigger) (query string, target float64, err error) {
	series := selector("redis_key_size", equals("db", "db"+cmp.Or(t.take("databaseIndex"), "0")), equals("key", t.takeRequired("listName")))
	d.note(remark, "redis_exporter does not report an empty list. Trigger %s counts it as 0 for a day after it was last seen. After that the metric has no data, and the count holds.", t.id)
	query = fmt.Sprintf("max(\n  %[1]s\n  or 0 * last_over_time(%[1]s[1d]) and on (job) redis_up == 1\n)", series)
	return query, t.takeTarget("listLength", "5"), nil
}

func (d *draft) sqsQueueLength(t *trigger) (query string, target float64, err error) {
	matchers := []string{equals("dimension_QueueName", path.Base(d.takeRequiredName(t, "queueURL")))}
	if region := t.take("awsRegion"); region != "" {
		matchers = append(matchers, equals("region", region))
	}
	states := []string{"visible"}
	if t.takeBool("scaleOnInFlight", true) {
		states = append(states, "not_visible")
	}
	if t.takeBool("scaleOnDelayed", false) {
		states = append(states, "delayed")
	}
	terms := make([]string, len(states))
	for i, state := range states {
		terms[i] = "max(" + selector("aws_sqs_approximate_number_of_messages_"+state+"_average", matchers...) + ")"
	}
	d.note(needsReview, "KEDA asks SQS directly for trigger %s, while the exporter reads CloudWatch, which can be minutes behind. Expect later scale-ups.", t.id)
	return strings.Join(terms, "\n+ "), t.takeTarget("queueLength", "5"), nil
}
