// Package days judges the scaling rules in virtual time. Each day of test/env/day runs once under the operator and
// once under Kubernetes' HPA controller, in a testing/synctest bubble.
//
// The operator and Kubernetes' Deployment, ReplicaSet, StatefulSet and HPA controllers are the real ones. The pods are
// those of test/env/podmodel, and the API server is a store in memory, without admission.
//
// A named day states what it expects. A drawn day follows from its seed, and is compared with the HPA and with
// our own result in testdata/record.txt, which only make record-days rewrites.
//
//	go test ./days                                     all named days, and the drawn ones of the record
//	DAYS=1-500,731 go test ./days -run Drawn -v        other drawn days, with a summary
//	go test ./days -run /triples -v -timelines         also prints the days that pass
package days
