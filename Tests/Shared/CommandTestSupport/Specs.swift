/// Small inputs that many tests share.
package enum Specs {
  /// Three stacked control-plane nodes, which produce no findings.
  package static let sound = spec(named: "sound", "controlPlane: {count: 3}", "etcd: stacked")

  /// Two stacked control-plane nodes, which produce the error `etcd-two-members`.
  package static let twoMembers = spec(named: "pair", "controlPlane: {count: 2}", "etcd: stacked")

  /// Returns a cluster spec with `lines` under `spec`.
  package static func spec(named name: String, _ lines: String...) -> String {
    """
    apiVersion: haplan.dev/v1alpha1
    kind: Cluster
    metadata: {name: \(name)}
    spec:
    \(lines.map { "  \($0)" }.joined(separator: "\n"))

    """
  }
}
