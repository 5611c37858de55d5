# A ServiceAccount that may send every request of `status` and `can-drain`, on any cluster.
# On OpenShift, also apply rbac-openshift.yaml.
apiVersion: v1
kind: ServiceAccount
metadata: {name: haplan, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: haplan}
rules:
- {apiGroups: [""], resources: [nodes], verbs: [get, list]}
- {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list]}
- {apiGroups: [etcd.k0sproject.io], resources: [etcdmembers], verbs: [list]} # k0s only
# Optional. Without these rules, a yes lists admission webhooks as not checked.
- {apiGroups: [admissionregistration.k8s.io], resources: [validatingwebhookconfigurations], verbs: [list]}
- {apiGroups: [admissionregistration.k8s.io], resources: [mutatingwebhookconfigurations], verbs: [list]}
- {apiGroups: [""], resources: [namespaces], verbs: [list]}
- {apiGroups: [""], resources: [services], verbs: [get]}
# Optional: kube-vip, and the API address of the network plugin.
- {apiGroups: [apps], resources: [daemonsets], verbs: [list]}
# Optional: etcd's size.
- {nonResourceURLs: [/metrics], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: haplan, namespace: kube-system}
rules:
- {apiGroups: [""], resources: [pods], verbs: [list]}
- {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [list]}
- {apiGroups: [""], resources: [configmaps], resourceNames: [kubeadm-config], verbs: [get]}
# Optional: the API address of kube-proxy and the network plugin.
- {apiGroups: [""], resources: [configmaps], resourceNames: [kube-proxy, kubernetes-services-endpoint, cilium-config], verbs: [get]}
# Optional: the expiry of CA certificates.
- {apiGroups: [""], resources: [configmaps], resourceNames: [kube-root-ca.crt, extension-apiserver-authentication], verbs: [get]}
---
# Optional: shows that the node of a webhook's remaining pod is alive.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: haplan, namespace: kube-node-lease}
rules:
- {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get]}
---
# Optional: the certificate warnings of k3s and RKE2.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: haplan, namespace: default}
rules:
- {apiGroups: [""], resources: [events], verbs: [list]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: haplan}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: haplan}
subjects: [{kind: ServiceAccount, name: haplan, namespace: kube-system}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: haplan, namespace: kube-system}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: haplan}
subjects: [{kind: ServiceAccount, name: haplan, namespace: kube-system}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: haplan, namespace: kube-node-lease}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: haplan}
subjects: [{kind: ServiceAccount, name: haplan, namespace: kube-system}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: haplan, namespace: default}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: haplan}
subjects: [{kind: ServiceAccount, name: haplan, namespace: kube-system}]
