apiVersion: haplan.dev/v1alpha1
kind: Cluster
metadata: {name: prod}
spec:
  controlPlane:
    zones: {a: 1, b: 1, c: 1}
  etcd: stacked
  loadBalancers: [{name: api, kind: cloud}]
  dependencies:
    - {name: vault, kind: kms, domains: {zone: a}, recovery: unseal Vault}
  requirements:
    survive: [1 zone]
