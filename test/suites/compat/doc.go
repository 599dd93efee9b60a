// Package compat is the compatibility gate. Its tests compare the checkout with the last release,
// which they read from the Git history, so there is no baseline to regenerate.
//
// Each test lists what may break and compares that with a file in exceptions/. There, a line "# step: WORDS"
// above the entries quotes their step under "Before you upgrade" in the changelog's newest section, so the
// exceptions cannot outlive their version. docs/upgrade.md states the promise.
package compat
