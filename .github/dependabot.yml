version: 2
updates:
  # One pull request covers all modules, because make verify requires them to share their versions.
  - package-ecosystem: gomod
    directories: [/, /hack/*, /test/suites/hpa, /test/tools/*]
    schedule:
      interval: weekly
    allow:
      - dependency-type: all # tools, and most shared versions, are indirect
    groups:
      go:
        patterns: ["*"]
    # These have to move together, as CONTRIBUTING.md describes.
    ignore:
      - dependency-name: k8s.io/*
      - dependency-name: sigs.k8s.io/controller-runtime
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/*]
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
