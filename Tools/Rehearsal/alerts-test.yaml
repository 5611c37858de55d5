# `promtool test rules`: each alert fires on its fault, and none fires before it.
rule_files: [../../examples/recipes/alerts.yaml]
tests:
- interval: 1m
  input_series:
  - {series: 'haplan_service_up{cluster="a",service="scheduling"}', values: 1x30 0x30}
  - {series: 'haplan_failures_left{cluster="a",service="control-plane",class="machine"}', values: 1x30 0x30}
  - {series: 'haplan_query_success{context="a"}', values: 1x30 0x30}
  - {series: 'node_textfile_mtime_seconds{file="/var/lib/node_exporter/haplan.prom"}', values: 0x60}
  promql_expr_test:
  - {expr: 'count(ALERTS)', eval_time: 29m, exp_samples: []}
  - {expr: 'count(ALERTS{alertstate="firing"})', eval_time: 58m, exp_samples: [{labels: '{}', value: 4}]}
