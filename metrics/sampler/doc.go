// Package sampler decides when the metrics of AutoScalers are fetched, and keeps their samples, so
// that an evaluation never waits for the network. It knows no source of metrics: a [Source] says
// which request answers a query, sends it, and turns the response into a sample.
//
//	source.go   what a source provides
//	sampler.go  subscriptions, and the loop that sends requests
//	poll.go     one request, shared by all queries that it answers
//	refresh.go  when a server renews its values, so that polls can follow that
//	metric.go   which of a query's samples counts
//	floor.go    a second query that can raise that sample
//	slots.go    how many requests run at once, and whose is next; retryafter.go when to pause
//
// After a failure, the last valid sample counts as an outdated one until it reaches the query's maximum age.
package sampler
