name: shop
controlPlane: {count: 3}
etcd: external
loadBalancers: {count: 1, vip: 10.7.0.9}
