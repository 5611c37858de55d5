# Every cluster must survive the loss of a machine, and production that of a zone.
requirements: {survive: [1 machine]}
overrides:
  - paths: [prod/]
    requirements: {survive: [1 zone]}
