kube_version: 1.33.4
etcd_heartbeat_interval: 250
etcd_election_timeout: 5000
loadbalancer_apiserver:
  address: 10.50.0.11
  port: 6443
