name: shop
control_plane: {replicas: 3}
etcd: stacked
controller-manager: {leader-elect-renew-deadline: 20s}
