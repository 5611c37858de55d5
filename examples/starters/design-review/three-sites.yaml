# The proposal, with cp2 in a third data center.
name: three-sites
controlPlane:
  nodes:
    - {name: cp1, domains: {site: east}}
    - {name: cp2, domains: {site: north}}
    - {name: cp3, domains: {site: west}}
etcd: stacked
loadBalancers:
  - {name: api, kind: kube-vip, vip: 10.0.0.10}
requirements: {survive: [1 site]}
