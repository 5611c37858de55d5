internal import CheckPipeline
internal import ClusterModel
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
    guard !phrases.isEmpty else { return changedFiles }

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
        return
          "\(DomainType(domain.level).noun) of \(node.name) \(Words.listed(domain.names)) → \(Words.listed(names))"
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
