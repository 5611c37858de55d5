# The topology chosen by `haplan plan`, with the zones and requirements that the other files lack.
# README.md has the steps to build it.
apiVersion: haplan.dev/v1alpha1
kind: Cluster
metadata: {name: cluster}
spec:
  controlPlane:
    endpoint: kubernetes.example.com:6443  # replace: DNS name that resolves to every API server
    nodes:
      - {name: master-1, address: 192.0.2.1, domains: {zone: a}}  # replace: address of master-1
      - {name: master-2, address: 192.0.2.2, domains: {zone: b}}  # replace: address of master-2
      - {name: master-3, address: 192.0.2.3, domains: {zone: c}}  # replace: address of master-3
    etcdEndpoints: all
  etcd:
    topology: external
    members:
      - {name: etcd-1, clientURL: https://198.51.100.1:2379, domains: {zone: a}}  # replace: address of etcd-1
      - {name: etcd-2, clientURL: https://198.51.100.2:2379, domains: {zone: b}}  # replace: address of etcd-2
      - {name: etcd-3, clientURL: https://198.51.100.3:2379, domains: {zone: c}}  # replace: address of etcd-3
      - {name: etcd-4, clientURL: https://198.51.100.4:2379, domains: {zone: d}}  # replace: address of etcd-4
      - {name: etcd-5, clientURL: https://198.51.100.5:2379, domains: {zone: e}}  # replace: address of etcd-5
  loadBalancers:
    - {name: api, kind: dns}
  sources:
    - {path: inventory.yaml}
  requirements:
    survive:
      - {zone: 2}
