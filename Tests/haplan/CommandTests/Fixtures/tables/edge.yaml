apiVersion: haplan.dev/v1alpha1
kind: Cluster
metadata: {name: edge}
spec:
  controlPlane: {count: 3, etcdEndpoints: local}
  etcd: stacked
  assumptions: {node: {unavailability: 0.004}}
