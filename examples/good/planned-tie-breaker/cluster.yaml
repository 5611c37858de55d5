# The topology chosen by `haplan plan`, with the zones and requirements that the other files lack.
# README.md has the steps to build it.
apiVersion: haplan.dev/v1alpha1
kind: Cluster
metadata: {name: cluster}
spec:
  controlPlane:
    endpoint: 203.0.113.254:6443  # replace: VIP of the load balancers
    nodes:
      - {name: master-1, address: 192.0.2.1, domains: {zone: north}}  # replace: address of master-1
      - {name: master-2, address: 192.0.2.2, domains: {zone: south}}  # replace: address of master-2
    etcdEndpoints: all
  etcd:
    topology: external
    members:
      - {name: etcd-1, node: master-1}
      - {name: etcd-2, node: master-2}
      - {name: etcd-3, clientURL: https://198.51.100.1:2379, domains: {zone: tie}}  # replace: address of etcd-3
  loadBalancers:
    - {name: lb-1, kind: nginx, address: 203.0.113.1, vip: 203.0.113.254, domains: {zone: north}}  # replace: address of lb-1, VIP of the load balancers
    - {name: lb-2, kind: nginx, address: 203.0.113.2, vip: 203.0.113.254, domains: {zone: south}}  # replace: address of lb-2, VIP of the load balancers
  sources:
    - {path: master-1/kube-apiserver.service, node: master-1}
    - {path: master-1/kube-controller-manager.service, node: master-1}
    - {path: master-1/kube-scheduler.service, node: master-1}
    - {path: master-1/etcd.service, node: master-1}
    - {path: master-2/kube-apiserver.service, node: master-2}
    - {path: master-2/kube-controller-manager.service, node: master-2}
    - {path: master-2/kube-scheduler.service, node: master-2}
    - {path: master-2/etcd.service, node: master-2}
    - {path: etcd-3/etcd.service, node: etcd-3}
    - {path: lb-1/nginx.conf, node: lb-1}
    - {path: lb-2/nginx.conf, node: lb-2}
    - {path: lb-1/keepalived.conf, node: lb-1}
    - {path: lb-2/keepalived.conf, node: lb-2}
  requirements:
    survive:
      - {zone: 1}
