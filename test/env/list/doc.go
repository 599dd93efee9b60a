// Package list tells a test which of the two lists runs it. In CI, a test leaves out its repetitions over
// other versions and longer times. Name such a test in the suite "full" of hack/suites.sh, unless another
// suite of the release runs it.
package list
