// Package race checks that only one AutoScaler at a time owns a workload's replica count. It runs
// two real operators behind one webhook address against a real API server, makes requests fail, stall
// or lose their responses, and kills operators in the middle of a claim.
//
// Each round is one race over new workloads. Client requests, operator requests (recorded by
// proxies) and events from an independent watch are merged into one history per workload. The
// history must be linearizable as a lock with epochs (model_test.go) and must satisfy the invariants
// in invariants_test.go.
//
// The clients are a service account, on an API server with small limits. At first their priority level has few
// seats, and crowds of creates take them all, so that requests give way in the middle of their claims.
//
// The rounds alternate between Deployments and StatefulSets. The real StatefulSet controller runs, so
// its status writes race with the operators' scale writes.
//
// search_test.go needs no API server. It explores the reachable states of AutoScalers that target one
// Deployment, and checks that the replica count never stays without an owner.
package race
