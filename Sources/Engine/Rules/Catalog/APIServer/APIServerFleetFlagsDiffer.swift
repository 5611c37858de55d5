import ClusterModel
import Syntax

struct APIServerFleetFlagsDiffer: Rule {
  static let about = RuleMetadata(
    name: "apiserver-fleet-flags-differ", category: .apiServer, grades: [.warning],
    summary: "API servers in the same cluster have different policy flags.",
    rationale: """
      A load balancer can route a connection to any API server. If the API servers differ in admission, \
      accepted tokens, Service IP range or etcd prefix, the same request gets different results at \
      random, which is hard to diagnose.
      """,
    remedy:
      "Use the same flags on all API servers, except for per-node addresses and certificates.",
    sources: ["kube-apiserver: every replica serves the same API from the same etcd"],
    fixRisk: "it assumes that the most common value is the intended one",
    examples: [
      .bad(
        ExampleText.nodes(
          "apiServer", "service-cluster-ip-range: 10.96.0.0/12",
          "service-cluster-ip-range: ⟦10.43.0.0/16⟧"), becomes: "10.96.0.0/12"),
      .bad(
        ExampleText.nodes(
          "apiServer", "enable-admission-plugins: \"NodeRestriction\"",
          "enable-admission-plugins: \"⟦NodeRestriction,PodSecurity⟧\"")),
      .bad(
        ExampleText.pods(
          [
            "kube-apiserver", "--advertise-address=10.0.0.1", "--etcd-servers=http://10.0.0.9:2379",
          ],
          [
            "kube-apiserver", "--advertise-address=10.0.0.2",
            "--etcd-servers=http://10.0.0.9:2379", "--encryption-provider-config=⟦/etc/enc.yaml⟧",
          ]), file: "masters.yaml"),
      .good(
        ExampleText.nodes(
          "apiServer", "enable-admission-plugins: \"NodeRestriction,PodSecurity\"",
          "enable-admission-plugins: \"PodSecurity,NodeRestriction\"",
          "enable-admission-plugins: \"NodeRestriction,PodSecurity\"")),
      .bad(
        ExampleText.pods(
          [
            "kube-apiserver", "--etcd-servers=http://10.0.0.9:2379",
            "--service-account-key-file=/a",
          ],
          [
            "kube-apiserver", "--etcd-servers=http://10.0.0.9:2379",
            "--service-account-key-file=/a",
            "--service-account-key-file=⟦/b⟧",
          ]), file: "masters.yaml"),
      .good(
        ExampleText.nodes("apiServer", "etcd-prefix: /registry", "etcd-prefix: registry/")),
      .good(
        ExampleText.nodes(
          "apiServer", "authorization-mode: \"Node,RBAC\"",
          "authorization-mode: \"RBAC,Node\"")),
      .bad(
        ExampleText.nodes(
          "apiServer", "authorization-mode: \"Webhook,RBAC\"",
          "authorization-mode: \"⟦RBAC,Webhook⟧\""), becomes: "Webhook,RBAC"),
      .good(
        ExampleText.nodes(
          "apiServer", "advertise-address: 10.0.0.1", "advertise-address: 10.0.0.2")),
    ])

  /// The way in which the values of a flag are compared.
  private enum Kind {
    case text
    /// A comma-separated list whose order does not matter.
    case set
    /// An etcd key prefix, which the storage layer joins to `/`.
    case path
    /// A list of authorizers, where the first to allow or deny decides. Only a webhook can deny, so
    /// the order matters only if there is one.
    case authorizers
    /// A file path. Only its presence is compared, because different paths may have equal contents.
    case presence
    /// A repeated flag, compared by its number of occurrences.
    case count
  }

  /// The flags that must agree across API servers, with their defaults.
  private static let flags: [(name: String, kind: Kind, standard: String)] = [
    ("service-account-issuer", .text, ""), ("service-account-key-file", .count, "0"),
    ("service-cluster-ip-range", .text, ""),
    ("etcd-prefix", .path, "/registry"), ("encryption-provider-config", .presence, ""),
    ("requestheader-client-ca-file", .presence, ""),
    ("authorization-mode", .authorizers, "AlwaysAllow"),
    ("authorization-config", .presence, ""), ("enable-admission-plugins", .set, ""),
    ("disable-admission-plugins", .set, ""), ("feature-gates", .set, ""),
    ("runtime-config", .set, ""),
    ("storage-media-type", .text, "application/vnd.kubernetes.protobuf"),
    ("default-not-ready-toleration-seconds", .text, "300"),
    ("default-unreachable-toleration-seconds", .text, "300"),
  ]

  func violations(in view: ClusterView) -> [Violation] {
    let servers = view.cluster.apiServers
    let canDiffer = servers.contains { $0.invocation.layers != servers[0].invocation.layers }
    return canDiffer ? Self.flags.compactMap { violation($0, servers, view) } : []
  }

  private func violation(
    _ flag: (name: String, kind: Kind, standard: String), _ servers: [APIServer],
    _ view: ClusterView
  ) -> Violation? {
    let replicas = servers.map { server -> ReplicaFlag? in
      // An absent flag means the default only on a command line; a spec may omit flags.
      guard server.invocation.flag(flag.name) != nil || view.isOnCommandLine(server.invocation)
      else { return nil }
      let fact = server.invocation.text(flag.name, default: flag.standard)
      let count = view.occurrences(of: flag.name, in: server.invocation)
      // Without the flag, the key comes from --tls-private-key-file or another file.
      if flag.kind == .count, count == 0 { return nil }
      return ReplicaFlag(
        name: server.name, invocation: server.invocation, flag: flag.name,
        fact: fact.map {
          flag.kind == .count ? Words.counted(count, "file") : normalized($0, flag.kind)
        })
    }
    guard let drift = ReplicaDrift(replicas) else { return nil }
    let other = describe(drift.other.text, flag.kind)
    let usual = describe(drift.usual.text, flag.kind)
    var violation = Violation(
      "--\(flag.name) is \(other) on \(drift.other.name) but \(usual) on \(drift.usual.name), so "
        + "the API servers behave differently", at: drift.span)
    violation.related = drift.related { "--\(flag.name) is \(describe($0, flag.kind))" }
    violation.help = "set the same --\(flag.name) on all API servers"
    if ![.set, .presence, .count].contains(flag.kind) {
      violation.fix = drift.fix(to: drift.usual.text)
    }
    return violation
  }

  private func normalized(_ text: String, _ kind: Kind) -> String {
    switch kind {
    case .text, .count: text
    case .presence: text.isEmpty ? "" : "given"
    case .set: listItems(text).sorted().joined(separator: ",")
    case .path: "/" + text.fields(at: "/").joined(separator: "/")
    case .authorizers:
      listItems(text).contains("Webhook") ? text : listItems(text).sorted().joined(separator: ",")
    }
  }

  private func listItems(_ text: String) -> [String] {
    text.fields(at: ",").map { $0.filter { !$0.isWhitespace } }
  }

  private func describe(_ text: String, _ kind: Kind) -> String {
    if text.isEmpty { return "not set" }
    if kind == .presence { return "set" }
    if kind == .count { return "set to \(text)" }
    return "`\(text.prefix(60))`"
  }
}

extension ClusterView {
  /// Returns how often a flag is repeated in the flag set that takes precedence.
  fileprivate func occurrences(of name: String, in invocation: Invocation) -> Int {
    guard let set = invocation.flag(name)?.flagSet else { return 0 }
    return cluster.flagSets[set].flags.count { $0.name == name }
  }
}
