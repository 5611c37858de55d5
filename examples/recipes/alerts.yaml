# Prometheus rules for the gauges of `haplan status -o prometheus`, written to haplan.prom for node_exporter's
# textfile collector every few minutes.
groups:
- name: haplan
  rules:
  - alert: ControlPlaneServiceDown
    expr: haplan_service_up{service!="control-plane"} == 0
    labels: {severity: critical}
    annotations: {summary: "{{ $labels.service }} is down in {{ $labels.cluster }}"}
  - alert: ControlPlaneHasNoRedundancy
    expr: haplan_failures_left{service="control-plane", class="machine"} == 0
    for: 20m
    labels: {severity: warning}
    annotations: {summary: "{{ $labels.cluster }} is not confirmed to survive the loss of another machine"}
  - alert: HaplanQueryFailing
    expr: haplan_query_success == 0
    for: 15m
    labels: {severity: warning}
    annotations: {summary: "haplan cannot read the cluster; run `haplan status` for the error"}
  - alert: HaplanNotRunning
    expr: absent(haplan_query_success) or time() - node_textfile_mtime_seconds{file=~"(.*/)?haplan.prom"} > 1800
    for: 15m
    labels: {severity: warning}
    annotations: {summary: "haplan's gauges are missing or out of date"}
