/// haplan specs for rule examples.
enum ExampleCluster {
  /// Returns a spec with these lines, indented relative to `spec`.
  static func spec(_ lines: String...) -> String { spec(lines) }

  /// Three external members with their client URLs.
  static let external = [
    "etcd:", "  topology: external", "  members:",
    "    - {name: e1, clientURL: \"https://10.0.0.21:2379\"}",
    "    - {name: e2, clientURL: \"https://10.0.0.22:2379\"}",
    "    - {name: e3, clientURL: \"https://10.0.0.23:2379\"}",
  ]

  /// The API server flag that lists all three external members.
  static let allMembersFlag =
    "etcd-servers: https://10.0.0.21:2379,https://10.0.0.22:2379,https://10.0.0.23:2379"

  /// Returns a spec of three nodes with these API server flags, and three external etcd members.
  static func external(_ flags: String...) -> String {
    let head = ["controlPlane:", "  count: 3", "  apiServer:", "    flags:"]
    let lines = head + flags.map { "      \($0)" } + external
    return spec(lines)
  }

  /// Returns a spec with one stacked node in each of these failure domains.
  static func nodes(in domains: String...) -> String {
    let nodes = domains.enumerated().map { "    - {name: m\($0 + 1), domains: {\($1)}}" }
    return spec(["controlPlane:", "  nodes:"] + nodes + ["etcd: stacked"])
  }

  static func spec(_ lines: [String]) -> String {
    (["apiVersion: haplan.dev/v1alpha1", "kind: Cluster", "metadata: {name: prod}", "spec:"]
      + lines.map { "  \($0)" }).joined(separator: "\n") + "\n"
  }
}
