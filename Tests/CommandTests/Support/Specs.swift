/// Small inputs that many tests share.
enum Specs {
  /// Three stacked control-plane nodes, which produce no findings.
  static let sound = spec(named: "sound", "controlPlane: {count: 3}", "etcd: stacked")

  /// Two stacked control-plane nodes, which produce the error `etcd-two-members`.
  static let twoMembers = spec(named: "pair", "controlPlane: {count: 2}", "etcd: stacked")

  /// Returns a cluster spec with `lines` under `spec`.
  static func spec(named name: String, _ lines: String...) -> String {
    """
    apiVersion: haplan.dev/v1alpha1
    kind: Cluster
    metadata: {name: \(name)}
    spec:
    \(lines.map { "  \($0)" }.joined(separator: "\n"))

    """
  }
}
