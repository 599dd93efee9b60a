// Package guard holds the guard's policies to one table: the state of a workload, a request, and what comes of it.
//
//	table_test.go      the table, from which the one in docs/concepts/guard.md is generated
//	workload_test.go   brings a workload into a state, and sends the requests
//	objects_test.go    has the requests for replica managers, ScaleBindings and ScaleGuards
//	names_test.go      has the rows with similar names, and with a second ScaleGuard
//	coverage_test.go   finds policies, operations and resources that no row exercises
//	admission_test.go  evaluates the rendered policies with the API server's CEL packages
//	memory_test.go     the server of make test, which stores objects in memory
//	fields_test.go     finds misspelled fields, even where CEL would not report them
//
// With the tag integration, the same rows run on real API servers, and so do the commands in the messages.
package guard
