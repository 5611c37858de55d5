internal import ClusterModel
internal import Syntax

/// A place in the objects of a running cluster. The user never sees their text, so a line number
/// would not help.
struct ObjectLocation {
  /// The kind and name, as in `ConfigMap kube-system/kubeadm-config`.
  let object: String
  /// The path inside the object, as in `spec.containers[0].command[3]`.
  let field: String

  /// Returns `nil` if the span is in none of the objects.
  init?(of span: Span, in objects: [DataNode]) {
    func covers(_ node: DataNode) -> Bool { node.span.range.contains(Int(span.start)) }
    guard let root = objects.first(where: covers) else { return nil }
    var (node, field) = (root, "")
    while node.kind != .scalar {
      if let entry = node.writtenEntries.first(where: { covers($0.key) || covers($0.value) }) {
        (node, field) = (entry.value, field + (field.isEmpty ? "" : ".") + entry.key.text)
      } else if let (index, item) = node.items.enumerated().first(where: { covers($1) }) {
        (node, field) = (item, "\(field)[\(index)]")
      } else {
        break
      }
    }
    let kind = root["kind"]?.text ?? ""
    let name = ["namespace", "name"].compactMap { root["metadata"]?[$0]?.text }.joined(
      separator: "/")
    // The objects without a name are haplan's records of the kubeconfig and the metrics.
    if kind == LiveQuery.kind {
      (object, self.field) =
        field.hasPrefix("kubeconfig") ? ("kubeconfig", "server") : ("query", field)
    } else {
      (object, self.field) = (name.isEmpty ? "/metrics" : "\(kind) \(name)", field)
    }
  }
}
