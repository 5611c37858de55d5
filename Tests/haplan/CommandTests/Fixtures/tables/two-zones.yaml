apiVersion: haplan.dev/v1alpha1
kind: Cluster
metadata: {name: two-zones}
spec:
  kubernetesVersion: v1.33.2
  controlPlane:
    endpoint: 10.240.0.4:6443
    nodes:
      - {name: master-1, address: 10.240.0.10, domains: {zone: a}}
      - {name: master-2, address: 10.240.0.11, domains: {zone: a}}
      - {name: master-3, address: 10.240.1.10, domains: {zone: b}}
  etcd: stacked
  loadBalancers:
    - {name: lb-1, kind: haproxy, vip: 10.240.0.4, domains: {zone: a}}
    - {name: lb-2, kind: haproxy, vip: 10.240.0.4, domains: {zone: a}}
  requirements:
    survive: [1 zone]
