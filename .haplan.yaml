# The examples show mistakes and placeholders on purpose, and tests check each of them.
# `haplan check .` covers two examples that are meant to be copied.
exclude:
  - examples/bad/
  - examples/starters/
  - examples/stock/
  - examples/good/*
  - "!examples/good/stacked-3"
  - "!examples/good/three-zones"
  - Tests/
  - Benchmarks/
