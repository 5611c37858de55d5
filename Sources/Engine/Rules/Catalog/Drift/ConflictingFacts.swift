import ClusterModel
import Syntax

struct ConflictingFacts: Rule {
  private static let affectsCountGrade = Grade(
    "the conflict affects a count or a member list", lab: .warning, standard: .error, prod: .error)

  static let about = RuleMetadata(
    name: "conflicting-facts", category: .drift,
    grades: [Grade(lab: .warning, standard: .warning, prod: .error), affectsCountGrade],
    summary: "Two sources give different values for the same setting.",
    rationale: """
      One of the values is out of date, so plans based on it may rely on a member that does not \
      exist or a version that is not running. Results that depend on the setting are either \
      unknown or only as reliable as the source that haplan uses.
      """,
    remedy: """
      Update the outdated value. A component's own config file takes precedence over a cluster \
      spec. If two sources have the same precedence, haplan treats the value as unknown.
      """,
    sources: ["haplan: how files are grouped into clusters"],
    examples: [
      .bad(
        spec("⟦members⟧", "e1", "e2", "e3"), beside: ["etcd.service": unit("e1", "e2")]),
      .bad(
        flags("leader-elect-lease-duration: ⟦30s⟧"),
        beside: ["m1/kube-scheduler.service": scheduler]),
      .good(
        flags("leader-elect-lease-duration: 1m", "leader-elect: true"),
        beside: ["m1/kube-scheduler.service": scheduler]),
      .good(spec("members", "e1", "e2", "e3"), beside: ["etcd.service": unit("e2", "e3", "e1")]),
    ])

  private static func spec(_ key: String, _ members: String...) -> String {
    ExampleCluster.spec(
      ["controlPlane: {count: 3}", "etcd:", "  topology: external", "  \(key):"]
        + members.map { "    - \($0)" })
  }

  private static func flags(_ flags: String...) -> String {
    ExampleCluster.spec(
      ["controlPlane:", "  nodes: [m1, m2, m3]", "  scheduler:", "    flags:"]
        + flags.map { "      \($0)" } + ["etcd: stacked"])
  }

  private static let scheduler = ExampleText.unit(
    "/usr/bin/kube-scheduler", "--leader-elect-lease-duration=60s")

  /// Returns the systemd unit of an etcd member that bootstraps a cluster with these members.
  private static func unit(_ members: String...) -> String {
    let list = members.map { "\($0)=https://\($0).prod.internal:2380" }.joined(separator: ",")
    return ExampleText.unit("/usr/bin/etcd", "--name=e1", "--initial-cluster=\(list)")
  }

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.conflicts.map { conflict in
      if let repetition = conflict.repetition {
        return repeatedFlag(conflict, from: repetition, version: view.cluster.version)
      }

      var violation = Violation(
        "two sources disagree, with \(conflict.second.value) here and \(conflict.first.value) in the other"
          + (conflict.difference.map { "; \($0)" } ?? ""),
        of: conflict.fact, at: conflict.second.span)
      violation.related = [
        .init("\(conflict.fact): \(conflict.first.value)", at: conflict.first.span)
      ]
      violation.grade = conflict.changesCount ? Self.affectsCountGrade : nil
      violation.help = "update whichever value is out of date"
      violation.subject = conflict.fact
      violation.doubt = conflict.reach.map {
        Doubt(
          reaching: [$0], "a file contradicts the \(conflict.fact) in .haplan.yaml",
          step: "update whichever value is out of date", at: conflict.second.span)
      }
      if conflict.isDeclared {
        violation.isUnconfirmed = conflict.changesCount
        violation.notes = ["the result uses the value in .haplan.yaml"]
        violation.help =
          "update whichever value is out of date, or remove the \(conflict.changesCount ? "count" : "value") from .haplan.yaml"
      }
      if conflict.awaitsRestart {
        violation.isUnconfirmed = true
        violation.notes = [
          "the other value is in use now, and this one applies at the next restart"
        ]
      }
      return violation
    } + moved(in: view)
  }

  private func repeatedFlag(
    _ conflict: Conflict, from origin: Conflict.Repetition, version: KubernetesVersion?
  ) -> Violation {
    let (first, second) = (conflict.first, conflict.second)
    var violation = Violation(
      "\(conflict.fact) is set to both \(first.value) and \(second.value), and kubeadm may apply either",
      at: second.span)
    violation.subject = conflict.fact
    violation.isUnconfirmed = true
    if version.map({ $0 < KubernetesVersion(major: 1, minor: 36, patch: nil) }) ?? true {
      violation.notes = [
        "before 1.36, some kubeadm releases sort the values as text, so \(first.value) wins"
      ]
    }
    if first.span != second.span { violation.related = [.init("also set here", at: first.span)] }

    switch origin {
    case .extraArguments:
      violation.help = "remove one of the values from `extraArgs`"
    case .kubespray(let variable):
      violation.label = "kubespray also passes \(first.value)"
      violation.help = "remove this argument, and set `\(variable): \(second.value)`"
    }
    return violation
  }

  /// Finds the only node whose API server and etcd use different addresses. The node probably
  /// changed its address, and one file was not updated.
  private func moved(in view: ClusterView) -> [Violation] {
    let members = view.cluster.invocations(of: .etcd).filter { $0.machine != nil }
    let pairs = view.cluster.invocations(of: .apiServer).compactMap { server in
      let member = members.first { $0.machine == server.machine }
      let urls = member.map { view.urls(of: "listen-peer-urls", $0) } ?? []
      return urls.first { !$0.value.isLoopback }.flatMap { url in
        server.flag("advertise-address").map { (own: $0.flag, url: url) }
      }
    }
    let moved = pairs.filter { $0.own.text != $0.url.value.host }
    let known = pairs.flatMap { [$0.own.text, $0.url.value.host] }
    // If the address belongs to another machine, the line was copied rather than outdated.
    guard pairs.count > 2, moved.count == 1, let (own, url) = moved.first, let address = own.text,
      [address, url.value.host].allSatisfy({ host in known.count { $0 == host } == 1 })
    else { return [] }
    var violation = Violation(
      "etcd listens on \(url.value.host), but the API server on the same node advertises \(address)",
      at: url.span)
    violation.notes = [
      "the two addresses match on every other node, so one is probably out of date"
    ]
    violation.related = [.init("API server address", at: own.valueSpan)]
    violation.help = "use the node's current address in --listen-peer-urls and --advertise-address"
    return [violation]
  }
}
