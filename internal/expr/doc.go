// Package expr compiles and evaluates the CEL expressions of the operator's configuration: the
// targets of other replica managers and the platform's rules.
//
// They have the API server's dialect and function libraries, as in a ValidatingAdmissionPolicy:
// https://kubernetes.io/docs/reference/using-api/cel. A [Program] is safe for concurrent use.
//
// Expressions are trusted, but their input is not. So every evaluation is bounded in cost
// ([CostLimit]), time ([Timeout]) and the size of its result.
package expr
