# Three control-plane nodes that each run an etcd member, behind a VIP.
name: stacked
controlPlaneNodes:
  - {name: cp1, ip: 10.0.0.11, rack: r1}
  - {name: cp2, ip: 10.0.0.12, rack: r2}
  - {name: cp3, ip: 10.0.0.13, rack: r3}
etcd: stacked
loadBalancer: {type: kube-vip, vip: 10.0.0.10}
