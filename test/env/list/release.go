//go:build release

package list

// Release is true in the release's list.
const Release = true
