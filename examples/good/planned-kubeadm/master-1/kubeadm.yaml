# master-1, zone eu-1a: kubeadm init --config kubeadm.yaml
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
nodeRegistration:
  name: master-1
  kubeletExtraArgs:
    - {name: node-labels, value: "topology.kubernetes.io/zone=eu-1a"}
    - {name: node-ip, value: "192.0.2.1"}  # replace: address of master-1
localAPIEndpoint:
  advertiseAddress: 192.0.2.1  # replace: address of master-1
  bindPort: 6443
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
clusterName: cluster
kubernetesVersion: v1.36.5
controlPlaneEndpoint: 203.0.113.254:6443  # replace: VIP of the load balancers
certificatesDir: /etc/kubernetes/pki
controllerManager:
  extraArgs:
    - {name: leader-elect, value: "true"}
    - {name: leader-elect-lease-duration, value: "15s"}
    - {name: leader-elect-renew-deadline, value: "10s"}
    - {name: leader-elect-retry-period, value: "2s"}
    - {name: node-monitor-period, value: "5s"}
    - {name: node-monitor-grace-period, value: "50s"}
scheduler:
  extraArgs:
    - {name: leader-elect, value: "true"}
    - {name: leader-elect-lease-duration, value: "15s"}
    - {name: leader-elect-renew-deadline, value: "10s"}
    - {name: leader-elect-retry-period, value: "2s"}
etcd:
  local:
    dataDir: /var/lib/etcd
    extraArgs:
      - {name: heartbeat-interval, value: "100"}
      - {name: election-timeout, value: "1000"}
