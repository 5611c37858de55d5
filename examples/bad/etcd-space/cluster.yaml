apiVersion: haplan.dev/v1alpha1
kind: Cluster
metadata: {name: etcd-space}
spec:
  controlPlane:
    nodes:
      - {name: cp-1, address: 10.0.0.1}
      - {name: cp-2, address: 10.0.0.2}
      - {name: cp-3, address: 10.0.0.3}
  etcd:
    topology: stacked
    flags: {quota-backend-bytes: 4294967296}
