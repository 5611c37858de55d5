apiVersion: haplan.dev/v1alpha1
kind: Cluster
metadata: {name: prod}
spec:
  controlPlane:
    nodes:
      - {name: cp-1, domains: {zone: a}}
      - {name: cp-2, domains: {zone: a}}
      - {name: cp-3, domains: {zone: b}}
  etcd: stacked
  loadBalancers: [{name: api, kind: cloud}]
