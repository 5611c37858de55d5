apiVersion: haplan.dev/v1alpha1
kind: Cluster
metadata: {name: staging}
spec:
  controlPlane: {count: 3, endpoint: "10.2.0.10:6443"}
  etcd: stacked
  loadBalancers: {count: 2, kind: haproxy, vip: 10.2.0.10}
