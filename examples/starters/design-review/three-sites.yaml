# The proposal, with cp2 in a third data center.
name: three-sites
controlPlaneNodes:
  - {name: cp1, site: east}
  - {name: cp2, site: north}
  - {name: cp3, site: west}
etcd: stacked
loadBalancer: {type: kube-vip, vip: 10.0.0.10}
requirements: {survive: [1 site]}
