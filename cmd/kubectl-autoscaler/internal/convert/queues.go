package convert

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
	// activationKey is the setting that has the activation threshold.
	activationKey string
	// translate sets the query and the target from the trigger's other settings. The query counts a series once, even
	// if several exporters report it.
	translate func(d *Draft, t *trigger, q *triggerQuery) error
}

var (
	kafka = queue{
		exporter:      "kafka_exporter (danielqsj/kafka_exporter)",
		connection:    []string{"bootstrapServers", "version", "tls", "unsafeSsl", "sasl", "saslTokenProvider", "awsRegion", "fullMetadata"},
		activationKey: "activationLagThreshold",
		translate:     (*Draft).kafkaLag,
	}
	redis = queue{
		exporter: "redis_exporter (oliver006/redis_exporter) with the list in --check-single-keys",
		connection: []string{
			"address", "addresses", "host", "hosts", "port", "ports", "username", "password",
			"sentinelUsername", "sentinelPassword", "sentinelMaster", "enableTLS", "unsafeSsl",
		},
		activationKey: "activationListLength",
		translate:     (*Draft).redisListLength,
	}
	// queues is indexed by the type of trigger.
	queues = map[string]queue{
		"kafka": kafka, "apache-kafka": kafka,
		"redis": redis, "redis-cluster": redis, "redis-sentinel": redis,
		"rabbitmq": {
			exporter:      "/metrics/per-object of RabbitMQ's rabbitmq_prometheus plugin",
			connection:    []string{"host", "username", "password", "unsafeSsl", "timeout", "pageSize"},
			activationKey: "activationValue",
			translate:     (*Draft).rabbitMQQueue,
		},
		"aws-sqs-queue": {
			exporter:      "YACE (prometheus-community/yet-another-cloudwatch-exporter) with the Average of the queue's ApproximateNumberOfMessages metrics",
			connection:    []string{"awsEndpoint", "identityOwner", "awsAccessKeyID", "awsSecretAccessKey"},
			activationKey: "activationQueueLength",
			translate:     (*Draft).sqsQueueLength,
		},
	}
)

// IsQueue reports whether a type of trigger is translated to a query for a broker's exporter.
func IsQueue(triggerType string) bool {
	_, found := queues[triggerType]
	return found
}

func (d *Draft) queueQuery(t *trigger, from queue) (*triggerQuery, error) {
	q := &triggerQuery{trigger: t, activation: d.takeActivation(t, from.activationKey)}
	q.profile.Endpoint = d.Endpoint
	if err := from.translate(d, t, q); err != nil {
		return nil, err
	}
	d.note(Prerequisite, "For trigger %s, the Prometheus of endpoint %q must scrape %s. If it scrapes several brokers, add a label to the query that selects this one.", t.id, d.Endpoint, from.exporter)
	d.note(Remark, "Like KEDA, the draft may remove a worker in the middle of a job. To spare busy pods, add a per-pod metric with a busyThreshold; see docs/tasks/busy-pods.md.")
	if connection := t.takeCredentials(from.connection...); len(connection) > 0 {
		d.note(Remark, "The connection settings of trigger %s belong in the exporter: %s.", t.id, strings.Join(connection, ", "))
	}
	return q, nil
}

// takeName returns a setting that KEDA can also read from the environment of the workload. In that case it returns
// a placeholder that matches no series, so the count holds until the user has replaced it.
func (d *Draft) takeName(t *trigger, key string) string {
	value, variable := t.take(key), t.take(key+"FromEnv")
	if value != "" || variable == "" {
		return value
	}
	placeholder := "VALUE_OF_" + variable
	d.note(NeedsReview, "%sFromEnv of trigger %s refers to an environment variable. Replace %s in the query with the name that it stands for.", key, t.id, placeholder)
	return placeholder
}

func (d *Draft) takeRequiredName(t *trigger, key string) string {
	name := d.takeName(t, key)
	if name == "" {
		t.reject(key, "", "")
	}
	return name
}

func (d *Draft) rabbitMQQueue(t *trigger, q *triggerQuery) error {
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
	q.target = t.takeTarget(targetKey, "20")
	t.take("queueLength")
	if mode != "QueueLength" && mode != "MessageRate" {
		return unsupportedError("write a MetricProfile for its mode " + mode)
	}
	vhost := d.rabbitMQVhost(t, host)
	series := func(metric, vhostLabel string) string {
		if vhost == "" {
			return selector(metric, matchers...)
		}
		return selector(metric, append(matchers, equals(vhostLabel, vhost))...)
	}
	length := func(metric string) string {
		return fmt.Sprintf("%s(max by (vhost, queue) (%s))", operation, series(metric, "vhost"))
	}
	if mode == "QueueLength" {
		isOnPurpose := t.Metadata["excludeUnacknowledged"] != ""
		metric := d.rabbitMQLengthMetric(t, host, usesRegex)
		if q.profile.Query = length(metric); d.scalesToZero() && metric == rabbitMQReady && !isOnPurpose {
			q.inProgress = length("rabbitmq_queue_messages_unacked")
		}
		return nil
	}
	d.rabbitMQRate(t, q, fmt.Sprintf("%s(sum by (queue_vhost, queue) (rate(%s[2m])))", operation, series("rabbitmq_queue_messages_published_total", "queue_vhost")), length("rabbitmq_queue_messages"))
	return nil
}

func (d *Draft) rabbitMQRate(t *trigger, q *triggerQuery, rate, length string) {
	t.takePresent("protocol", "excludeUnacknowledged") // KEDA reads every rate over HTTP
	d.note(NeedsReview, "RabbitMQ exports the publish rate of trigger %s per open channel, so the query misses publishers whose channels are short-lived. Compare it with KEDA's in the dry run.", t.id)
	// Without an open channel there is no rate. It counts as 0 as long as the queue itself is reported.
	q.profile.Query = rate + "\nor 0 * " + length
	if d.scalesToZero() {
		q.alsoWakesOn = length
	}
}

const rabbitMQReady = "rabbitmq_queue_messages_ready"

// rabbitMQLengthMetric follows KEDA, which counts unacknowledged messages over HTTP but not over AMQP.
func (d *Draft) rabbitMQLengthMetric(t *trigger, host *url.URL, usesRegex bool) string {
	protocol := cmp.Or(t.take("protocol"), "auto")
	if protocol == "auto" {
		protocol = strings.TrimSuffix(host.Scheme, "s")
	}
	if t.takeBool("excludeUnacknowledged", false) || protocol == "amqp" {
		return rabbitMQReady
	}
	if protocol != "http" && !usesRegex {
		d.note(NeedsReview, "The protocol of trigger %s is unknown, so the query includes unacknowledged messages, as KEDA does over HTTP. For AMQP, use rabbitmq_queue_messages_ready.", t.id)
	}
	return "rabbitmq_queue_messages"
}

// rabbitMQVhost returns "" if the host is in a Secret or the environment.
func (d *Draft) rabbitMQVhost(t *trigger, host *url.URL) string {
	if vhost := t.take("vhostName"); vhost != "" {
		return vhost
	}
	_, last := path.Split(host.EscapedPath())
	if vhost, err := url.PathUnescape(last); err == nil && host.Host != "" {
		return cmp.Or(vhost, "/")
	}
	d.note(NeedsReview, "The virtual host of trigger %s is unknown, so the query covers all of them. Add it if the queue's name is not unique.", t.id)
	return ""
}

func (d *Draft) kafkaLag(t *trigger, q *triggerQuery) error {
	matchers := []string{equals("consumergroup", d.takeRequiredName(t, "consumerGroup"))}
	if topics := splitList(d.takeName(t, "topic")); len(topics) == 1 {
		matchers = append(matchers, equals("topic", topics[0]))
	} else if len(topics) > 1 {
		matchers = append(matchers, "topic=~"+anyOf(topics))
	}
	if partitions := t.takePartitions(); len(partitions) > 0 {
		matchers = append(matchers, "partition=~"+anyOf(partitions))
	}
	for _, key := range []string{"excludePersistentLag", "ensureEvenDistributionOfPartitions"} {
		if t.takeBool(key, false) {
			d.note(NeedsReview, "%s of trigger %s is not translated.", key, t.id)
		}
	}
	q.target = t.takeTarget("lagThreshold", "10")
	lag := d.kafkaPartitionLag(t, selector("kafka_consumergroup_lag", matchers...))
	consumers := "count(" + lag + ")"
	allowsIdle := t.takeBool("allowIdleConsumers", false)
	if t.takeBool("limitToPartitionsWithLag", false) {
		consumers = "sum(" + lag + " > bool 0)"
	} else if allowsIdle {
		q.profile.Query = "sum(" + lag + ")"
		return nil
	}
	d.note(Remark, "Like KEDA, the query of trigger %s asks for at most one replica per partition. It contains the lagThreshold for that, so change it together with targetPerReplica.", t.id)
	limit := fmt.Sprintf("%s * scalar(%s)", decimal(q.target), consumers)
	if q.activation >= q.target {
		// KEDA compares the lag with the activation threshold before it applies the limit.
		d.note(Remark, "So that trigger %s can wake the workload, its query allows a lag just above activationThreshold even with few partitions. Change the two together.", t.id)
		limit = fmt.Sprintf("scalar(clamp_min(%s * %s, %s))", decimal(q.target), consumers, decimal(q.activation+1))
	}
	q.profile.Query = fmt.Sprintf("clamp_max(\n  sum(%s),\n  %s\n)", lag, limit)
	return nil
}

// kafkaPartitionLag handles the -1 that the exporter reports for a partition without a committed offset. Such a
// partition may have messages, so by default it keeps a consumer running, as it does under KEDA.
func (d *Draft) kafkaPartitionLag(t *trigger, series string) string {
	kind := Remark
	if t.Metadata["offsetResetPolicy"] == "earliest" {
		kind = NeedsReview // KEDA then counts all of its messages
	}
	if d.scalesToZero() && !t.takeBool("scaleToZeroOnInvalidOffset", false) {
		t.take("offsetResetPolicy")
		d.note(kind, "In trigger %s, a partition without a committed offset counts as a lag of 1, regardless of offsetResetPolicy.", t.id)
		return fmt.Sprintf("max by (topic, partition) (abs(clamp_min(%s, -1)))", series)
	}
	if offsets := t.takePresent("offsetResetPolicy", "scaleToZeroOnInvalidOffset"); len(offsets) > 0 {
		d.note(kind, "In trigger %s, a partition without a committed offset counts as having no lag, regardless of %s.", t.id, strings.Join(offsets, " and "))
	}
	return fmt.Sprintf("max by (topic, partition) (clamp_min(%s, 0))", series)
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

// redisListLength relies on --check-single-keys, with which the exporter reports 0 for a list that does not exist.
// A missing series therefore means that the length is unknown, and must not count as 0.
func (d *Draft) redisListLength(t *trigger, q *triggerQuery) error {
	series := selector("redis_key_size", equals("db", "db"+cmp.Or(t.take("databaseIndex"), "0")), equals("key", t.takeRequired("listName")))
	q.profile.Query, q.target = "max("+series+")", t.takeTarget("listLength", "5")
	if t.Type == "redis-cluster" {
		d.note(NeedsReview, "In a cluster, redis_exporter 1.81 and later does not report an empty list. Trigger %s therefore counts as 0 only while an exporter that has reported the list in the last 7 days is up. Otherwise the draft keeps the count, or wakes an idle workload, until the list has an item again.", t.id)
		q.profile.Query += "\nor 0 * max(redis_up == 1 and ignoring (db, key) last_over_time(" + series + "[7d]))"
	}
	return nil
}

func (d *Draft) sqsQueueLength(t *trigger, q *triggerQuery) error {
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
	d.note(NeedsReview, "KEDA asks SQS directly for trigger %s, while the exporter reads CloudWatch, which can be minutes behind. Expect later scale-ups.", t.id)
	d.note(Prerequisite, "SQS stops reporting a queue that has been inactive for six hours. Set nilToZero: true in YACE for trigger %s, or the missing data keeps the replicas running.", t.id)
	d.keepAwake("CloudWatch and the exporter can report the first message of an inactive queue 20 minutes late")
	q.profile.Query, q.target = strings.Join(terms, "\n+ "), t.takeTarget("queueLength", "5")
	return nil
}
