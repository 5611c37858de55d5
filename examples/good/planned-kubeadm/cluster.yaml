# The topology chosen by `haplan plan`, with the zones and requirements that the other files lack.
# README.md has the steps to build it.
apiVersion: haplan.dev/v1alpha1
kind: Cluster
metadata: {name: cluster}
spec:
  kubernetesVersion: v1.36.5
  controlPlane:
    endpoint: 203.0.113.254:6443  # replace: VIP of the load balancers
    nodes:
      - {name: master-1, address: 192.0.2.1, domains: {zone: eu-1a}}  # replace: address of master-1
      - {name: master-2, address: 192.0.2.2, domains: {zone: eu-1b}}  # replace: address of master-2
      - {name: master-3, address: 192.0.2.3, domains: {zone: eu-1c}}  # replace: address of master-3
    etcdEndpoints: local
  etcd: stacked
  loadBalancers:
    - {name: lb-1, kind: haproxy, address: 203.0.113.1, vip: 203.0.113.254, domains: {zone: eu-1a}}  # replace: address of lb-1, VIP of the load balancers
    - {name: lb-2, kind: haproxy, address: 203.0.113.2, vip: 203.0.113.254, domains: {zone: eu-1b}}  # replace: address of lb-2, VIP of the load balancers
  sources:
    - {path: master-1/kubeadm.yaml, node: master-1}
    - {path: master-2/kubeadm.yaml, node: master-2}
    - {path: master-3/kubeadm.yaml, node: master-3}
    - {path: lb-1/haproxy.cfg, node: lb-1}
    - {path: lb-2/haproxy.cfg, node: lb-2}
    - {path: lb-1/keepalived.conf, node: lb-1}
    - {path: lb-2/keepalived.conf, node: lb-2}
  requirements:
    survive:
      - {zone: 1}
      - {load-balancer: 1}
