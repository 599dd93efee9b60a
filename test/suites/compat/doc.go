// Package compat is the compatibility gate. Its tests compare the checkout with the last release,
// which they read from the Git history, so there is no baseline to regenerate.
//
// Each test lists what may break and compares that with a file in exceptions/, where a comment gives
// the reason for each entry. docs/upgrade.md states the promise.
package compat
