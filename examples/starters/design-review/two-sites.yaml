# The current design, in two data centers.
name: two-sites
controlPlane:
  nodes:
    - {name: cp1, domains: {site: east}}
    - {name: cp2, domains: {site: east}}
    - {name: cp3, domains: {site: west}}
etcd: stacked
loadBalancers:
  - {name: api, kind: kube-vip, vip: 10.0.0.10}
requirements: {survive: [1 site]}
