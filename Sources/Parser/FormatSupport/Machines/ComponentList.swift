package import ClusterModel
package import Syntax

/// The software that a machine lists under one key, as in `components: [etcd, kube-apiserver]`.
package struct ComponentList {
  package let key: String
  package let span: Span
  /// The Kubernetes components and etcd among the items.
  package var components: Set<Component> = []
  /// Whether an item such as `control-plane` stands for every component except etcd.
  package var includesControlPlane = false
  /// Whether a name such as `kube-scheduler` shows that the list is about Kubernetes.
  package var namesKubernetes = false
  /// Whether the items are roles, which already decide where the etcd members are.
  package var listsRoles = false

  package init(key: String, span: Span) {
    self.key = key
    self.span = span
  }

  /// The components that the list names or implies.
  package var running: Set<Component> {
    includesControlPlane ? components.union(Component.all.subtracting([.etcd])) : components
  }
}
