# etcd runs on its own machines, so two control-plane nodes are enough.
name: external
controlPlaneNodes: [10.0.0.11, 10.0.0.12]
etcd:
  topology: external
  members: [10.0.0.21, 10.0.0.22, 10.0.0.23]
apiServer:
  etcd-servers: [https://10.0.0.21:2379, https://10.0.0.22:2379, https://10.0.0.23:2379]
loadBalancers: {type: haproxy, hosts: [lb1, lb2], vip: 10.0.0.10}
