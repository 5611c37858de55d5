# Three control-plane nodes that each run an etcd member, behind a VIP.
name: stacked
controlPlane:
  nodes:
    - {name: cp1, address: 10.0.0.11, domains: {rack: r1}}
    - {name: cp2, address: 10.0.0.12, domains: {rack: r2}}
    - {name: cp3, address: 10.0.0.13, domains: {rack: r3}}
etcd: stacked
loadBalancers:
  - {name: api, kind: kube-vip, vip: 10.0.0.10}
