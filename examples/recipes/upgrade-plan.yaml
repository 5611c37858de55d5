# Upgrades k3s servers with system-upgrade-controller, each only after a yes. Apply rbac.yaml first.
# Checked against the controller's source, but not run.
#
# `prepare` runs before the controller cordons the node, so only `concurrency: 1` and `exclusive` lock it.
apiVersion: upgrade.cattle.io/v1
kind: Plan
metadata: {name: k3s-server, namespace: system-upgrade}
spec:
  concurrency: 1
  exclusive: true
  cordon: true
  version: v1.33.4+k3s1
  serviceAccountName: system-upgrade
  jobActiveDeadlineSecs: 1800
  nodeSelector:
    matchExpressions: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]
  prepare:
    # Give a tag. Otherwise the controller adds the k3s version as one.
    image: registry.example.com/haplan:latest
    args: [can-drain, $(SYSTEM_UPGRADE_NODE_NAME), --wait, 10m]
  upgrade:
    image: rancher/k3s-upgrade
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: haplan-system-upgrade}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: haplan}
subjects: [{kind: ServiceAccount, name: system-upgrade, namespace: system-upgrade}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: haplan-system-upgrade, namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: haplan}
subjects: [{kind: ServiceAccount, name: system-upgrade, namespace: system-upgrade}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: haplan-system-upgrade, namespace: kube-node-lease}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: haplan}
subjects: [{kind: ServiceAccount, name: system-upgrade, namespace: system-upgrade}]
