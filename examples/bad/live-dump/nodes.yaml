apiVersion: v1
items:
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: "0"
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-03-02T09:14:51Z"
    labels:
      kubernetes.io/hostname: cp-1
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: ""
      node.kubernetes.io/exclude-from-external-load-balancers: ""
      topology.kubernetes.io/region: fra
      topology.kubernetes.io/zone: fra-a
    name: cp-1
    resourceVersion: "4711"
  spec:
    taints:
    - effect: NoSchedule
      key: node-role.kubernetes.io/control-plane
  status:
    addresses:
    - address: 10.30.1.10
      type: InternalIP
    - address: cp-1
      type: Hostname
    conditions:
    - lastHeartbeatTime: "2026-11-02T08:00:00Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    nodeInfo:
      architecture: amd64
      containerRuntimeVersion: containerd://2.0.5
      kubeletVersion: v1.33.4
      operatingSystem: linux
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: "0"
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-03-02T09:14:51Z"
    labels:
      kubernetes.io/hostname: cp-2
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: ""
      node.kubernetes.io/exclude-from-external-load-balancers: ""
      topology.kubernetes.io/region: fra
      topology.kubernetes.io/zone: fra-b
    name: cp-2
    resourceVersion: "4711"
  spec:
    taints:
    - effect: NoSchedule
      key: node-role.kubernetes.io/control-plane
  status:
    addresses:
    - address: 10.30.2.10
      type: InternalIP
    - address: cp-2
      type: Hostname
    conditions:
    - lastHeartbeatTime: "2026-11-02T08:00:00Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "False"
      type: Ready
    nodeInfo:
      architecture: amd64
      containerRuntimeVersion: containerd://2.0.5
      kubeletVersion: v1.33.4
      operatingSystem: linux
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: "0"
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-03-02T09:14:51Z"
    labels:
      kubernetes.io/hostname: cp-3
      kubernetes.io/os: linux
      node-role.kubernetes.io/control-plane: ""
      node.kubernetes.io/exclude-from-external-load-balancers: ""
      topology.kubernetes.io/region: fra
      topology.kubernetes.io/zone: fra-c
    name: cp-3
    resourceVersion: "4711"
  spec:
    taints:
    - effect: NoSchedule
      key: node-role.kubernetes.io/control-plane
  status:
    addresses:
    - address: 10.30.3.10
      type: InternalIP
    - address: cp-3
      type: Hostname
    conditions:
    - lastHeartbeatTime: "2026-11-02T08:00:00Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    nodeInfo:
      architecture: amd64
      containerRuntimeVersion: containerd://2.0.5
      kubeletVersion: v1.33.4
      operatingSystem: linux
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: "0"
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-03-02T09:14:51Z"
    labels:
      kubernetes.io/hostname: worker-1
      kubernetes.io/os: linux
      topology.kubernetes.io/region: fra
      topology.kubernetes.io/zone: fra-a
    name: worker-1
    resourceVersion: "4711"
  spec: {}
  status:
    addresses:
    - address: 10.30.1.20
      type: InternalIP
    - address: worker-1
      type: Hostname
    conditions:
    - lastHeartbeatTime: "2026-11-02T08:00:00Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    nodeInfo:
      architecture: amd64
      containerRuntimeVersion: containerd://2.0.5
      kubeletVersion: v1.33.4
      operatingSystem: linux
- apiVersion: v1
  kind: Node
  metadata:
    annotations:
      node.alpha.kubernetes.io/ttl: "0"
      volumes.kubernetes.io/controller-managed-attach-detach: "true"
    creationTimestamp: "2026-03-02T09:14:51Z"
    labels:
      kubernetes.io/hostname: worker-2
      kubernetes.io/os: linux
      topology.kubernetes.io/region: fra
      topology.kubernetes.io/zone: fra-b
    name: worker-2
    resourceVersion: "4711"
  spec: {}
  status:
    addresses:
    - address: 10.30.2.20
      type: InternalIP
    - address: worker-2
      type: Hostname
    conditions:
    - lastHeartbeatTime: "2026-11-02T08:00:00Z"
      message: kubelet is posting ready status
      reason: KubeletReady
      status: "True"
      type: Ready
    nodeInfo:
      architecture: amd64
      containerRuntimeVersion: containerd://2.0.5
      kubeletVersion: v1.33.4
      operatingSystem: linux
kind: List
metadata:
  resourceVersion: ""
