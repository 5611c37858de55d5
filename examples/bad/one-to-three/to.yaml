apiVersion: haplan.dev/v1alpha1
kind: Cluster
metadata: {name: edge}
spec:
  controlPlane:
    etcdEndpoints: local
    nodes:
      - {name: master-1, address: 10.240.0.10, domains: {zone: eu-1a}}
      - {name: master-2, address: 10.240.0.11, domains: {zone: eu-1b}}
      - {name: master-3, address: 10.240.0.12, domains: {zone: eu-1c}}
  etcd: stacked
