# The `-build` hooks build haplan from this repository. The others use an installed haplan.
# Without `always_run`, pre-commit would skip a commit that only deletes files.
- id: haplan-check
  name: haplan check
  description: Check the Kubernetes control-plane config in this repository.
  entry: haplan check --allow-empty .
  language: system
  pass_filenames: false
  always_run: true
- id: haplan-diff
  name: haplan diff
  description: Block commits that reduce a control plane's fault tolerance.
  entry: haplan diff --rev HEAD
  language: system
  pass_filenames: false
  always_run: true
- id: haplan-check-build
  name: haplan check (from source)
  description: Like haplan-check, but builds haplan on the first run.
  entry: bin/haplan check --allow-empty .
  language: script
  pass_filenames: false
  always_run: true
- id: haplan-diff-build
  name: haplan diff (from source)
  description: Like haplan-diff, but builds haplan on the first run.
  entry: bin/haplan diff --rev HEAD
  language: script
  pass_filenames: false
  always_run: true
- id: haplan-check-system
  name: haplan check
  description: Alias for haplan-check.
  entry: haplan check --allow-empty .
  language: system
  pass_filenames: false
  always_run: true
- id: haplan-diff-system
  name: haplan diff
  description: Alias for haplan-diff.
  entry: haplan diff --rev HEAD
  language: system
  pass_filenames: false
  always_run: true
