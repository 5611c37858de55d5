# An even number of etcd members, an incomplete --etcd-servers, and a lease that is too short.
name: three-faults
controlPlane:
  count: 3
  apiServer:
    flags: {etcd-servers: "https://10.0.0.21:2379"}
  scheduler:
    flags: {leader-elect-lease-duration: 10s}
etcd:
  topology: external
  members: [10.0.0.21, 10.0.0.22, 10.0.0.23, 10.0.0.24]
loadBalancers: {count: 2, vip: 10.0.0.10}
