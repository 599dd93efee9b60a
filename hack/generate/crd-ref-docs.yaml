# How docs/reference/api.md is rendered from the types in api/ (see the Makefile's
# generate target).
processor:
  maxDepth: 20
  # The list kinds carry nothing that a reader needs.
  ignoreTypes:
    - "List$"
    # A value of the configuration, and of no object.
    - "Defaults$"
    # The parsed form of a string.
    - "Guard(Entry|Tag)$"
  ignoreFields:
    - "TypeMeta$"

render:
  # Links to the types of Kubernetes itself lead to this release's reference.
  kubernetesVersion: "1.37"
