# The additional requests on OpenShift. Apply rbac.yaml first.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: haplan, namespace: openshift-etcd}
rules:
- {apiGroups: [""], resources: [pods], verbs: [list]}
- {apiGroups: [""], resources: [configmaps], resourceNames: [etcd-endpoints], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: haplan, namespace: openshift-etcd}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: haplan}
subjects: [{kind: ServiceAccount, name: haplan, namespace: kube-system}]
