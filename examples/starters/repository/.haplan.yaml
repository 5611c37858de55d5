# Every cluster must survive the loss of a machine, and production that of a zone.
requirements: {survive: [1 machine]}
overrides:
  - paths: [prod/]
    requirements: {survive: [1 zone]}
# Also fail if the files do not show whether a requirement is met.
severity: {requirements: error}
