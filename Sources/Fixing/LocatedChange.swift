internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// An imperative, and the text that it changes. `inset` is its distance from the start of the new text.
struct LocatedChange {
  let text: String
  let span: Span
  var inset = 0
  /// Whether the change only records a guess about the cluster, so that it is listed after the others.
  var isGuess = false

  init(_ text: String, at span: Span) {
    self.text = text
    self.span = span
  }

  /// Locates the change at the first visible character that an edit writes, or at `word` in it.
  init(_ text: String, by edit: TextEdit, word: String? = nil) {
    self.init(text, at: edit.span)
    let bytes = Array(edit.replacement.utf8)
    inset =
      word.flatMap { bytes.firstRange(of: $0.utf8)?.lowerBound }
      ?? bytes.firstIndex { !$0.isWhitespace } ?? 0
  }
}

extension TopologyEdit {
  /// The changes, each at the text that it edits.
  var locatedChanges: [LocatedChange] {
    improvement.stages(of: option).flatMap(locatedChanges)
      + initialClusterEdits.map { LocatedChange("update --initial-cluster", at: $0.span) }
  }

  private func locatedChanges(of stage: Improvement, _ option: Improvement.Option)
    -> [LocatedChange]
  {
    let cluster = improvement.original
    let wording = ImprovementWording(stage, option)
    func nearest(to span: Span?, _ text: String) -> LocatedChange {
      let distance = { (edit: TextEdit) in abs(Int(edit.span.start) - Int(span?.start ?? 0)) }
      let found = edits.min { distance($0) < distance($1) } ?? edits[0]
      return span.map(found.span.overlaps) == true
        ? LocatedChange(text, at: span ?? found.span) : LocatedChange(text, by: found)
    }
    var result: [LocatedChange] = []
    for part in option.parts {
      var rest = part.filter { $0 != .listMembers && !wording.guessedPlacements.contains($0) }
      for case .add(let machine, let target) in part
      where self.change.newNames.contains(machine.name) {
        // A spec names a node again in the later entry of its member or load balancer.
        let items = edits.filter { $0.writesItem(machine.name, of: cluster) }
        let isSpecNode =
          cluster.spec(stating: edits[0].span) != nil && machine.kind == .controlPlaneNode
        guard let item = isSpecNode ? items.min(by: { $0.span < $1.span }) : items.last else {
          continue
        }
        result.append(
          LocatedChange(
            "add the \(machine.kind.noun) \(machine.name)", by: item, word: machine.name))
        rest.removeAll { $0 == .add(machine, to: target) }
      }
      for change in part {
        guard case .remove(let machine, _) = change, wording.hasStatedName(change) else { continue }
        result.append(nearest(to: machine.span, "remove the \(machine.kind.noun) \(machine.name)"))
        for balancer in cluster.balancers(hostedOn: machine.name)
        where cluster.listsBalancerOfEachNode {
          result.append(nearest(to: balancer.span, "remove the load balancer \(balancer.name)"))
        }
        rest.removeAll { $0 == change }
      }
      if rest.contains(.shareEndpoint),
        let vip = option.cluster.sharedEndpoint?.address.host,
        let item = edits.last(where: { $0.replacement.hasSubstring(vip) })
      {
        result += wording.ownClauses(of: [.shareEndpoint]).map {
          LocatedChange($0, by: item, word: vip)
        }
        if item.replacement.hasSubstring(LoadBalancer.Kind.kubeVIP.rawValue) {
          result.append(
            LocatedChange("run kube-vip on each control-plane node", by: item, word: vip))
        }
        rest.removeAll { $0 == .shareEndpoint }
      }
      let place = rest.firstResult(\.machine).flatMap {
        $0.span ?? cluster.lastMachine(of: $0.kind)
      }
      result += wording.ownClauses(of: rest).map { nearest(to: place, $0) }
    }
    for list in cluster.apiServers.compactMap(\.servers.span).uniqued
    where wording.changesLists && edits.contains(where: { $0.span.touches(list) }) {
      result.append(LocatedChange(wording.listingClause, at: list))
    }
    if let clause = wording.memberClause(impliedBy: option.changes) {
      result.append(nearest(to: cluster.lastMachine(of: .etcdMember), clause))
    }
    if let clause = wording.balancerClause(impliedBy: option.changes) {
      result.append(nearest(to: cluster.lastMachine(of: .balancer), clause))
    }
    let lastBackends = cluster.balancers.compactMap(\.listedBackends.last?.text.span)
    if let clause = wording.backendsClause(impliedBy: option.changes),
      let edited = lastBackends.first(where: { $0.file == edits[0].span.file })
    {
      result.append(nearest(to: edited, clause))
    }
    if let machines = wording.guessedMachines {
      let first = wording.guessedPlacements.compactMap(\.machine?.span).min()
      result.append(nearest(to: first, "add a guessed \(wording.level) for \(machines)"))
      result[result.count - 1].isGuess = true
    }
    return result
  }
}

extension Span {
  fileprivate func touches(_ other: Span) -> Bool {
    file == other.file && start <= other.end && other.start <= end
  }
}

extension TextEdit {
  /// Returns whether the edit writes a machine's name, other than in `--etcd-servers`.
  fileprivate func writesItem(_ name: String, of cluster: Cluster) -> Bool {
    replacement.hasSubstring(name)
      && !cluster.apiServers.contains { $0.servers.span?.touches(span) == true }
  }
}

extension Cluster {
  /// Returns the location of the last machine of a kind, after which a new one is written.
  fileprivate func lastMachine(of kind: TopologyChange.Kind) -> Span? {
    switch kind {
    case .controlPlaneNode: controlPlaneNodes.last?.span
    case .etcdMember: etcd.members.last?.span
    case .balancer:
      // A load balancer with a config file is located there, rather than in the list.
      balancers.last { $0.span.file == stated.balancersStatedAt?.file }?.span
        ?? stated.balancersStatedAt ?? balancers.last?.span
    }
  }
}
