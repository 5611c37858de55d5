# An even number of etcd members, an incomplete --etcd-servers, and a lease that is too short.
controlPlaneNodes: 3
etcd:
  topology: external
  members: [10.0.0.21, 10.0.0.22, 10.0.0.23, 10.0.0.24]
apiServer:
  etcd-servers: https://10.0.0.21:2379
scheduler:
  leader-elect-lease-duration: 10s
loadBalancers: {count: 2, vip: 10.0.0.10}
