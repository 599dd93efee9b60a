//go:build !release

package list

// Release is false in CI's list.
const Release = false
