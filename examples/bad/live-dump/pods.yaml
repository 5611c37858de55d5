apiVersion: v1
items:
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubeadm.kubernetes.io/etcd.advertise-client-urls: https://10.30.1.10:2379
      kubernetes.io/config.hash: 5b1f0c1
      kubernetes.io/config.source: file
    labels:
      component: etcd
      tier: control-plane
    name: etcd-cp-1
    namespace: kube-system
  spec:
    containers:
    - command:
      - etcd
      - --advertise-client-urls=https://10.30.1.10:2379
      - --cert-file=/etc/kubernetes/pki/etcd/server.crt
      - --client-cert-auth=true
      - --initial-advertise-peer-urls=https://10.30.1.10:2380
      - --initial-cluster=cp-1=https://10.30.1.10:2380
      - --key-file=/etc/kubernetes/pki/etcd/server.key
      - --listen-client-urls=https://127.0.0.1:2379,https://10.30.1.10:2379
      - --listen-peer-urls=https://10.30.1.10:2380
      - --name=cp-1
      - --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt
      image: registry.k8s.io/etcd:3.6.4-0
      name: etcd
    hostNetwork: true
    nodeName: cp-1
  status:
    hostIP: 10.30.1.10
    phase: Running
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubernetes.io/config.hash: 5b1f0c1
      kubernetes.io/config.source: file
    labels:
      component: kube-apiserver
      tier: control-plane
    name: kube-apiserver-cp-1
    namespace: kube-system
  spec:
    containers:
    - command:
      - kube-apiserver
      - --advertise-address=10.30.1.10
      - --authorization-mode=Node,RBAC
      - --etcd-cafile=/etc/kubernetes/pki/etcd/ca.crt
      - --etcd-certfile=/etc/kubernetes/pki/apiserver-etcd-client.crt
      - --etcd-keyfile=/etc/kubernetes/pki/apiserver-etcd-client.key
      - --etcd-servers=https://127.0.0.1:2379
      - --service-cluster-ip-range=10.96.0.0/12
      image: registry.k8s.io/kube-apiserver:v1.33.4
      name: kube-apiserver
    hostNetwork: true
    nodeName: cp-1
  status:
    hostIP: 10.30.1.10
    phase: Running
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubernetes.io/config.hash: 5b1f0c1
      kubernetes.io/config.source: file
    labels:
      component: kube-controller-manager
      tier: control-plane
    name: kube-controller-manager-cp-1
    namespace: kube-system
  spec:
    containers:
    - command:
      - kube-controller-manager
      - --bind-address=127.0.0.1
      - --kubeconfig=/etc/kubernetes/controller-manager.conf
      - --leader-elect=true
      image: registry.k8s.io/kube-controller-manager:v1.33.4
      name: kube-controller-manager
    hostNetwork: true
    nodeName: cp-1
  status:
    hostIP: 10.30.1.10
    phase: Running
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubernetes.io/config.hash: 5b1f0c1
      kubernetes.io/config.source: file
    labels:
      component: kube-scheduler
      tier: control-plane
    name: kube-scheduler-cp-1
    namespace: kube-system
  spec:
    containers:
    - command:
      - kube-scheduler
      - --bind-address=127.0.0.1
      - --kubeconfig=/etc/kubernetes/scheduler.conf
      - --leader-elect=true
      image: registry.k8s.io/kube-scheduler:v1.33.4
      name: kube-scheduler
    hostNetwork: true
    nodeName: cp-1
  status:
    hostIP: 10.30.1.10
    phase: Running
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubeadm.kubernetes.io/etcd.advertise-client-urls: https://10.30.2.10:2379
      kubernetes.io/config.hash: 5b1f0c2
      kubernetes.io/config.source: file
    labels:
      component: etcd
      tier: control-plane
    name: etcd-cp-2
    namespace: kube-system
  spec:
    containers:
    - command:
      - etcd
      - --advertise-client-urls=https://10.30.2.10:2379
      - --cert-file=/etc/kubernetes/pki/etcd/server.crt
      - --client-cert-auth=true
      - --initial-advertise-peer-urls=https://10.30.2.10:2380
      - --initial-cluster=cp-1=https://10.30.1.10:2380,cp-2=https://10.30.2.10:2380
      - --initial-cluster-state=existing
      - --key-file=/etc/kubernetes/pki/etcd/server.key
      - --listen-client-urls=https://127.0.0.1:2379,https://10.30.2.10:2379
      - --listen-peer-urls=https://10.30.2.10:2380
      - --name=cp-2
      - --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt
      image: registry.k8s.io/etcd:3.6.4-0
      name: etcd
    hostNetwork: true
    nodeName: cp-2
  status:
    hostIP: 10.30.2.10
    phase: Running
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubernetes.io/config.hash: 5b1f0c2
      kubernetes.io/config.source: file
    labels:
      component: kube-apiserver
      tier: control-plane
    name: kube-apiserver-cp-2
    namespace: kube-system
  spec:
    containers:
    - command:
      - kube-apiserver
      - --advertise-address=10.30.2.10
      - --authorization-mode=Node,RBAC
      - --etcd-cafile=/etc/kubernetes/pki/etcd/ca.crt
      - --etcd-certfile=/etc/kubernetes/pki/apiserver-etcd-client.crt
      - --etcd-keyfile=/etc/kubernetes/pki/apiserver-etcd-client.key
      - --etcd-servers=https://127.0.0.1:2379
      - --service-cluster-ip-range=10.96.0.0/12
      image: registry.k8s.io/kube-apiserver:v1.33.4
      name: kube-apiserver
    hostNetwork: true
    nodeName: cp-2
  status:
    hostIP: 10.30.2.10
    phase: Running
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubernetes.io/config.hash: 5b1f0c2
      kubernetes.io/config.source: file
    labels:
      component: kube-controller-manager
      tier: control-plane
    name: kube-controller-manager-cp-2
    namespace: kube-system
  spec:
    containers:
    - command:
      - kube-controller-manager
      - --bind-address=127.0.0.1
      - --kubeconfig=/etc/kubernetes/controller-manager.conf
      - --leader-elect=true
      image: registry.k8s.io/kube-controller-manager:v1.33.4
      name: kube-controller-manager
    hostNetwork: true
    nodeName: cp-2
  status:
    hostIP: 10.30.2.10
    phase: Running
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubernetes.io/config.hash: 5b1f0c2
      kubernetes.io/config.source: file
    labels:
      component: kube-scheduler
      tier: control-plane
    name: kube-scheduler-cp-2
    namespace: kube-system
  spec:
    containers:
    - command:
      - kube-scheduler
      - --bind-address=127.0.0.1
      - --kubeconfig=/etc/kubernetes/scheduler.conf
      - --leader-elect=true
      image: registry.k8s.io/kube-scheduler:v1.33.4
      name: kube-scheduler
    hostNetwork: true
    nodeName: cp-2
  status:
    hostIP: 10.30.2.10
    phase: Running
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubeadm.kubernetes.io/etcd.advertise-client-urls: https://10.30.3.10:2379
      kubernetes.io/config.hash: 5b1f0c3
      kubernetes.io/config.source: file
    labels:
      component: etcd
      tier: control-plane
    name: etcd-cp-3
    namespace: kube-system
  spec:
    containers:
    - command:
      - etcd
      - --advertise-client-urls=https://10.30.3.10:2379
      - --cert-file=/etc/kubernetes/pki/etcd/server.crt
      - --client-cert-auth=true
      - --initial-advertise-peer-urls=https://10.30.3.10:2380
      - --initial-cluster=cp-1=https://10.30.1.10:2380,cp-2=https://10.30.2.10:2380,cp-3=https://10.30.3.10:2380
      - --initial-cluster-state=existing
      - --key-file=/etc/kubernetes/pki/etcd/server.key
      - --listen-client-urls=https://127.0.0.1:2379,https://10.30.3.10:2379
      - --listen-peer-urls=https://10.30.3.10:2380
      - --name=cp-3
      - --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt
      image: registry.k8s.io/etcd:3.6.4-0
      name: etcd
    hostNetwork: true
    nodeName: cp-3
  status:
    hostIP: 10.30.3.10
    phase: Running
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubernetes.io/config.hash: 5b1f0c3
      kubernetes.io/config.source: file
    labels:
      component: kube-apiserver
      tier: control-plane
    name: kube-apiserver-cp-3
    namespace: kube-system
  spec:
    containers:
    - command:
      - kube-apiserver
      - --advertise-address=10.30.3.10
      - --authorization-mode=Node,RBAC
      - --etcd-cafile=/etc/kubernetes/pki/etcd/ca.crt
      - --etcd-certfile=/etc/kubernetes/pki/apiserver-etcd-client.crt
      - --etcd-keyfile=/etc/kubernetes/pki/apiserver-etcd-client.key
      - --etcd-servers=https://127.0.0.1:2379
      - --service-cluster-ip-range=10.96.0.0/12
      image: registry.k8s.io/kube-apiserver:v1.33.4
      name: kube-apiserver
    hostNetwork: true
    nodeName: cp-3
  status:
    hostIP: 10.30.3.10
    phase: Running
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubernetes.io/config.hash: 5b1f0c3
      kubernetes.io/config.source: file
    labels:
      component: kube-controller-manager
      tier: control-plane
    name: kube-controller-manager-cp-3
    namespace: kube-system
  spec:
    containers:
    - command:
      - kube-controller-manager
      - --bind-address=127.0.0.1
      - --kubeconfig=/etc/kubernetes/controller-manager.conf
      - --leader-elect=true
      image: registry.k8s.io/kube-controller-manager:v1.33.4
      name: kube-controller-manager
    hostNetwork: true
    nodeName: cp-3
  status:
    hostIP: 10.30.3.10
    phase: Running
- apiVersion: v1
  kind: Pod
  metadata:
    annotations:
      kubernetes.io/config.hash: 5b1f0c3
      kubernetes.io/config.source: file
    labels:
      component: kube-scheduler
      tier: control-plane
    name: kube-scheduler-cp-3
    namespace: kube-system
  spec:
    containers:
    - command:
      - kube-scheduler
      - --bind-address=127.0.0.1
      - --kubeconfig=/etc/kubernetes/scheduler.conf
      - --leader-elect=true
      image: registry.k8s.io/kube-scheduler:v1.33.4
      name: kube-scheduler
    hostNetwork: true
    nodeName: cp-3
  status:
    hostIP: 10.30.3.10
    phase: Running
kind: List
metadata:
  resourceVersion: ""
