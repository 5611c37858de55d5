internal import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Reports
internal import Syntax

/// Says what a change does to the config of a cluster, in the user's terms. The figures say what follows from that.
struct ChangeSummary {
  private let before: Cluster
  private let after: Cluster
  private let diff: RevisionDiff

  private static let maxCauses = 3

  init(from before: Cluster, to after: Cluster, in diff: RevisionDiff) {
    self.before = before
    self.after = after
    self.diff = diff
  }

  /// Returns phrases such as `load balancers 2 → 1`, or else the names of the changed files.
  func causes(of facts: [DiffReport.Fact]) -> [String] {
    let known = changedParts + endpointChange + settingChanges + policyChanges(among: facts)
    let phrases = known.isEmpty ? placementChanges + backendChanges : known
    return phrases.isEmpty ? changedFiles : Self.limited(phrases)
  }

  /// Returns the phrases for a change without a loss, or none if it does not touch the cluster.
  func harmlessChanges(of entry: DiffReport.Entry) -> [String] {
    let paths = diff.changedPaths(from: before, to: after)
    if paths.isEmpty, entry.isUnchanged { return [] }

    // The changed parts include the numbers of members and failure domains.
    let stated = entry.facts.filter {
      !$0.isFigure && ![.voters, .domains, .nodesFound].contains($0.metric)
    }
    let parts = changedParts + placementChanges + endpointChange + backendChanges
    let phrases = renaming + versionChange + parts + settingChanges + stated.compactMap(\.phrase)
    if !phrases.isEmpty { return Self.limited(phrases.uniqued) }
    if !(changedFlags + listChange).isEmpty { return Self.limited(changedFlags + listChange) }

    // A file with several clusters may have changed only for another one.
    let others = diff.pairs.pairs.compactMap(\.after).filter { $0 !== after }
    let isShared = others.contains { $0.mainFile == after.mainFile }
    return isShared && entry.isUnchanged ? [] : changedFiles
  }

  private static func limited(_ phrases: [String]) -> [String] {

    let rest = phrases.count - Self.maxCauses
    return rest > 1 ? phrases.prefix(Self.maxCauses) + ["and \(rest) more changes"] : phrases
  }

  /// The machines that are gone without a replacement, each with the path that had it.
  var removedMachines: [String] {
    // haplan does not look for the load balancers in front of a single node.
    let isSingleNode = after.controlPlaneNodes.count == 1
    func machines(of cluster: Cluster) -> [(name: String, span: Span)] {
      let nodes = (isSingleNode ? cluster.controlPlaneNodes : cluster.nodes).filter {
        !$0.isUnnamed
      }
      let balancers = cluster.balancers.filter {
        !isSingleNode && !$0.isUnnamed && $0.node == nil && $0.kind != .nodeLocal
      }
      let all =
        nodes.map { (name: $0.name, span: $0.span) }
        + balancers.map { (name: $0.machineName, span: $0.span) }
      return all.uniqued(by: \.name)
    }

    let (old, new) = (machines(of: before), machines(of: after))
    let (oldNames, newNames) = (Set(old.map(\.name)), Set(new.map(\.name)))
    // A name that appears instead may be a new one for the same machine.
    guard newNames.isSubset(of: oldNames), !after.nodes.contains(where: \.isUnnamed),
      !after.nodes.isEmpty
    else { return [] }

    return old.filter { !newNames.contains($0.name) }.map { name, span in
      guard let file = diff.base.reading.file(span.file) else { return name }
      let path = diff.base.relativePath(of: file)
      guard diff.head.file(at: path) == nil, !path.isEmpty else { return name }

      let directory = PathName.directory(of: String(path))
      return
        "\(name) (\(directory.flatMap { PathName.base($0) == name ? $0 + "/" : nil } ?? String(path)))"
    }
  }

  private var changedParts: [String] { ClusterParts(after).changes(since: ClusterParts(before)) }

  private var renaming: [String] {
    let (old, new) = (before.identity, after.identity)
    return old.own == new.own || old.isOfCheckout || new.isOfCheckout
      ? [] : ["renamed from \(old.own)"]
  }

  private var versionChange: [String] {
    guard let old = before.version, let new = after.version, old != new else { return [] }
    let texts = [old, new].map {
      [$0.major, $0.minor, $0.patch].compactMap { $0.map(String.init) }.joined(separator: ".")
    }
    return ["Kubernetes \(texts[0]) → \(texts[1])"]
  }

  /// The other flags that were added, removed or changed. Their values may be secrets.
  private var changedFlags: [String] {
    Component.allCases.compactMap { component in
      let flags = [before, after].map { cluster in
        Set(cluster.invocations(of: component).flatMap(\.flags).map { [$0.name, $0.text ?? ""] })
      }
      let names = Set(flags[0].symmetricDifference(flags[1]).map { "--" + $0[0] }).sorted()
      return names.isEmpty ? nil : "\(Words.few(names, limit: 3)) changed on \(component.program)"
    }
  }

  private var listChange: [String] {
    let counts = [before, after].compactMap { $0.apiServers.map(\.servers.members.count).min() }
    guard counts.count == 2, counts[0] != counts[1] else { return [] }
    return ["etcd members in --etcd-servers \(counts[0]) → \(counts[1])"]
  }

  private var endpointChange: [String] {
    guard let old = before.endpoint?.value, old != after.endpoint?.value else { return [] }
    return [after.endpoint.map { "endpoint \(old) → \($0.value)" } ?? "endpoint \(old) removed"]
  }

  private var settingChanges: [String] {
    Component.allCases.flatMap { component in
      DecidingSetting.flags(of: component).compactMap { setting -> String? in
        let (old, new) = (
          Self.values(of: setting, component, in: before),
          Self.values(of: setting, component, in: after)
        )
        guard !old.isEmpty, !new.isEmpty, old != new else { return nil }

        // A list of etcd members follows their number, which the changed parts include.
        let followsMembers =
          setting == .etcdServers && before.etcd.members.count != after.etcd.members.count
        return followsMembers
          ? nil
          : "--\(setting.flag) \(old.joined(separator: " or ")) → \(new.joined(separator: " or "))"
      }
    }.uniqued
  }

  /// Returns the distinct values of a setting among the replicas of a component.
  private static func values(
    of setting: DecidingSetting, _ component: Component, in cluster: Cluster
  ) -> [String] {
    cluster.invocations(of: component).map { invocation in
      guard let flag = invocation.flag(setting.flag)?.flag else { return "default" }
      guard let text = flag.text else { return "unknown" }
      if setting == .etcdServers {
        return Words.counted(text.split(separator: ",").count, "member")
      }
      return Redactor.value(text, ofFlag: setting.flag)
    }.uniqued.sorted()
  }

  private func policyChanges(among facts: [DiffReport.Fact]) -> [String] {
    facts.filter { $0.direction == .worse }.compactMap { fact in
      switch fact.metric {
      case .profile, .rules, .limit, .requirement: fact.phrase
      case .nodesFound where before.stated.provisionedNodes != after.stated.provisionedNodes:
        fact.phrase
      default: nil
      }
    }
  }

  private var placementChanges: [String] {
    after.nodes.filter { !$0.isUnnamed }.flatMap { node in
      let old = before.nodes.first { $0.name == node.name }?.domains ?? []
      return old.compactMap { domain -> String? in
        let names = node.domains.first { $0.level == domain.level }?.names ?? ["unknown"]
        guard names != domain.names else { return nil }
        let noun = DomainType(domain.level).noun
        return
          "\(node.name) moved from \(Words.named(noun, domain.names)) to \(Words.named(noun, names))"
      }
    }
  }

  private var backendChanges: [String] {
    after.balancers.compactMap { balancer in
      guard let old = before.balancers.first(where: { $0.name == balancer.name }) else {
        return nil
      }
      let counts = [old, balancer].map(\.listedBackends.count)
      return counts[0] == counts[1]
        ? nil : "backends of \(balancer.machineName) \(counts[0]) → \(counts[1])"
    }
  }

  private var changedFiles: [String] {
    let paths = diff.changedPaths(from: before, to: after).map(diff.head.displayPath)
    return paths.isEmpty ? [] : ["\(Words.truncated(paths, after: 2)) changed"]
  }
}

extension DiffReport.Fact {
  fileprivate var phrase: String? { subject.map { "\($0) \(before.spoken) → \(after.spoken)" } }
}
