// Package upgrade installs, upgrades and rolls back the operator with Helm and the unmodified charts.
// The API server and the operator's binaries are real. The tests stand in for the kubelet and for the
// webhook's Service, so they need neither containers nor root.
//
// TestUpgrade compiles the last release's operator and needs the build tag release (make test-upgrade).
// The objects that releases have stored are kept in testdata, where TestStoredObjects checks them in CI.
// TestTutorial follows docs/getting-started/tutorial.md, from make deploy on.
// TestExistingInstallation follows the procedures of docs/getting-started/install.md with both Helms.
package upgrade
