# etcd runs on its own machines, so two control-plane nodes are enough.
name: external
controlPlane:
  nodes: [10.0.0.11, 10.0.0.12]
  apiServer:
    flags:
      etcd-servers: [https://10.0.0.21:2379, https://10.0.0.22:2379, https://10.0.0.23:2379]
etcd:
  topology: external
  members: [10.0.0.21, 10.0.0.22, 10.0.0.23]
loadBalancers: {count: 2, kind: haproxy, vip: 10.0.0.10}
