# The current design, in two data centers.
name: two-sites
controlPlaneNodes:
  - {name: cp1, site: east}
  - {name: cp2, site: east}
  - {name: cp3, site: west}
etcd: stacked
loadBalancer: {type: kube-vip, vip: 10.0.0.10}
requirements: {survive: [1 site]}
