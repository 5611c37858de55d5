apiVersion: haplan.dev/v1alpha1
kind: Cluster
metadata: {name: prod}
spec:
  controlPlane:
    endpoint: api.prod.internal:6443
    nodes:
      - {name: prod-1, domains: {zone: a}}
      - {name: prod-2, domains: {zone: b}}
      - {name: prod-3, domains: {zone: c}}
  etcd: stacked
  loadBalancers:
    - {name: nlb, kind: cloud}
