# Nine etcd members and three control-plane nodes in five zones, with racks and power feeds.
apiVersion: haplan.dev/v1alpha1
kind: Cluster
metadata: {name: five-zones}
spec:
  kubernetesVersion: v1.34.1
  failureDomains: [zone, feed, rack]
  controlPlane:
    endpoint: api.k8s.internal:6443
    etcdEndpoints: all
    nodes:
      - {name: master-1, address: 10.240.0.10, domains: {zone: a, rack: a2, feed: [a-north, a-south]}}
      - {name: master-2, address: 10.240.2.10, domains: {zone: c, rack: c2, feed: [c-north, c-south]}}
      - {name: master-3, address: 10.240.4.10, domains: {zone: e, rack: e2, feed: [e-north, e-south]}}
  etcd:
    topology: external
    members:
      - {name: etcd-1, clientURL: "https://10.240.0.21:2379", domains: {zone: a, rack: a1, feed: [a-north, a-south]}}
      - {name: etcd-2, clientURL: "https://10.240.0.22:2379", domains: {zone: a, rack: a2, feed: [a-north, a-south]}}
      - {name: etcd-3, clientURL: "https://10.240.1.21:2379", domains: {zone: b, rack: b1, feed: [b-north, b-south]}}
      - {name: etcd-4, clientURL: "https://10.240.1.22:2379", domains: {zone: b, rack: b2, feed: [b-north, b-south]}}
      - {name: etcd-5, clientURL: "https://10.240.2.21:2379", domains: {zone: c, rack: c1, feed: [c-north, c-south]}}
      - {name: etcd-6, clientURL: "https://10.240.2.22:2379", domains: {zone: c, rack: c2, feed: [c-north, c-south]}}
      - {name: etcd-7, clientURL: "https://10.240.3.21:2379", domains: {zone: d, rack: d1, feed: [d-north, d-south]}}
      - {name: etcd-8, clientURL: "https://10.240.3.22:2379", domains: {zone: d, rack: d2, feed: [d-north, d-south]}}
      - {name: etcd-9, clientURL: "https://10.240.4.21:2379", domains: {zone: e, rack: e1, feed: [e-north, e-south]}}
  loadBalancers:
    - {name: lb-1, kind: haproxy, address: 10.240.0.5, vip: 10.240.0.4, domains: {zone: a, rack: a3, feed: [a-north, a-south]}}
    - {name: lb-2, kind: haproxy, address: 10.240.2.5, vip: 10.240.0.4, domains: {zone: c, rack: c3, feed: [c-north, c-south]}}
  workers: {count: 40}
  requirements:
    survive: [1 zone + 1 node, 2 node]
    controllerTakeover: 40s
  assumptions:
    node: {mtbf: 180d, mttr: 4h}
    zone: {mtbf: 3650d, mttr: 6h}
    feed: {mtbf: 365d, mttr: 2h}
    load-balancer: {mtbf: 90d, mttr: 10m}
