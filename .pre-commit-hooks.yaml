- id: validate-autoscalers
  name: Validate autoscalers
  description: Check the AutoScalers, HPAs and KEDA ScaledObjects of the repository. It needs Go.
  # The language golang would build every binary of the module, including those of the tests.
  language: script
  entry: hack/validate.sh .
  # A fault involves several files, of which a commit may change or delete just one.
  pass_filenames: false
  always_run: true
