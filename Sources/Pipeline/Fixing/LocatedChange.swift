internal import ClusterModel
internal import FaultTolerance
internal import FormatSupport
internal import Syntax

/// A change as the user reads it, such as "add the etcd member e3", and its location in the file.
struct LocatedChange {
  let text: String
  let span: Span
  /// The number of bytes from the start of the edit's new text to the position to report.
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
      + supposedTopology
  }

  /// The guess that etcd is stacked, if the edits write it.
  private var supposedTopology: [LocatedChange] {
    let value = MadeUpValue.stackedEtcd
    guard change.madeUp.contains(value), let edit = edits.first(where: value.isWritten) else {
      return []
    }

    var guess = LocatedChange("add a guessed etcd topology (stacked)", by: edit, word: value.text)
    guess.isGuess = true
    return [guess]
  }

  /// Returns the changes of one stage, which is the step of a plan that meets one goal. The planned
  /// changes come first, then those that they imply, and then any guessed failure domains.
  private func locatedChanges(of stage: Improvement, _ option: Improvement.Option)
    -> [LocatedChange]
  {
    let wording = ImprovementWording(stage, option)
    var located = option.parts.flatMap { changes(inPart: $0, of: option, wording: wording) }
    located += impliedChanges(of: option, wording: wording)

    if let machines = wording.guessedMachines {
      let firstMachine = wording.guessedPlacements.compactMap(\.machine?.span).min()
      var guess = locate("add a guessed \(wording.level) for \(machines)", near: firstMachine)
      guess.isGuess = true
      located.append(guess)
    }
    return located
  }

  /// The cluster before the edits.
  private var cluster: Cluster { improvement.original }

  /// Locates one group of related changes. A named machine or a new endpoint gets its own line, and
  /// the remaining changes are described together.
  private func changes(
    inPart part: [TopologyChange], of option: Improvement.Option, wording: ImprovementWording
  ) -> [LocatedChange] {
    var located: [LocatedChange] = []
    var remaining = part.filter { $0 != .listMembers && !wording.guessedPlacements.contains($0) }

    for change in part {
      guard case .add(let machine, _) = change, let addition = addition(of: machine) else {
        continue
      }
      located.append(addition)
      remaining.removeAll { $0 == change }
    }

    for change in part {
      guard case .remove(let machine, _) = change, wording.hasStatedName(change) else { continue }
      located += removals(of: machine)
      remaining.removeAll { $0 == change }
    }

    // Only etcd can promote a learner, so the line must not claim more than the edit.
    for change in part {
      guard case .promote(let names) = change else { continue }
      for member in cluster.etcd.members where names.contains(member.name) {
        located.append(
          locate("mark the etcd learner \(member.name) as a voting member", near: member.span))
      }
      remaining.removeAll { $0 == change }
    }

    if remaining.contains(.shareEndpoint),
      let changes = endpointChanges(of: option, wording: wording)
    {
      located += changes
      remaining.removeAll { $0 == .shareEndpoint }
    }

    let firstMachine = remaining.firstResult(\.machine)
    let span = firstMachine.flatMap { $0.span ?? cluster.lastMachine(of: $0.kind) }
    return located + wording.ownClauses(of: remaining).map { locate($0, near: span) }
  }

  /// Locates a new machine at its entry. Returns `nil` if the edits do not write its name.
  private func addition(of machine: TopologyChange.Machine) -> LocatedChange? {
    guard change.newNames.contains(machine.name) else { return nil }

    // A spec names a node again in the later entry of its member or load balancer.
    let items = edits.filter { $0.writesItem(machine.name, of: cluster) }
    let isSpecNode =
      cluster.spec(stating: edits[0].span) != nil && machine.kind == .controlPlaneNode
    let item = isSpecNode ? items.min(by: { $0.span < $1.span }) : items.last
    guard let item else { return nil }

    return LocatedChange(
      "add the \(machine.kind.noun) \(machine.name)", by: item, word: machine.name)
  }

  /// Locates the removal of a machine, and of the load balancers that the file lists for it.
  private func removals(of machine: TopologyChange.Machine) -> [LocatedChange] {
    var located = [locate("remove the \(machine.kind.noun) \(machine.name)", near: machine.span)]
    for balancer in cluster.balancers(hostedOn: machine.name) where cluster.listsBalancerOfEachNode
    {
      located.append(locate("remove the load balancer \(balancer.name)", near: balancer.span))
    }
    return located
  }

  /// Locates a shared endpoint at its address. Returns `nil` if the edits do not write that address.
  private func endpointChanges(of option: Improvement.Option, wording: ImprovementWording)
    -> [LocatedChange]?
  {
    guard let vip = option.cluster.sharedEndpoint?.address.host,
      let edit = edits.last(where: { $0.replacement.hasSubstring(vip) })
    else { return nil }

    var clauses = wording.ownClauses(of: [.shareEndpoint])
    if edit.replacement.hasSubstring(LoadBalancer.Kind.kubeVIP.rawValue) {
      clauses.append("run kube-vip on each control-plane node")
    }
    return clauses.map { LocatedChange($0, by: edit, word: vip) }
  }

  /// Locates the changes that follow from those to the machines: to `--etcd-servers`, the etcd members,
  /// the load balancers and their backends.
  private func impliedChanges(of option: Improvement.Option, wording: ImprovementWording)
    -> [LocatedChange]
  {
    var located: [LocatedChange] = []
    for list in cluster.apiServers.compactMap(\.servers.span).uniqued {
      let isEdited = wording.changesLists && edits.contains { $0.span.touches(list) }
      if isEdited { located.append(LocatedChange(wording.listingClause, at: list)) }
    }

    if let clause = wording.memberClause(impliedBy: option.changes) {
      located.append(locate(clause, near: cluster.lastMachine(of: .etcdMember)))
    }
    if let clause = wording.balancerClause(impliedBy: option.changes) {
      located.append(locate(clause, near: cluster.lastMachine(of: .balancer)))
    }

    let lastBackends = cluster.balancers.compactMap(\.listedBackends.last?.text.span)
    if let clause = wording.backendsClause(impliedBy: option.changes),
      let inEditedFile = lastBackends.first(where: { $0.file == edits[0].span.file })
    {
      located.append(locate(clause, near: inEditedFile))
    }
    return located
  }

  /// Locates an imperative at the edit that starts nearest to `span`, or at `span` itself if that edit
  /// overlaps it. Without a span, the first edit in the file is used.
  private func locate(_ text: String, near span: Span?) -> LocatedChange {
    func distance(to edit: TextEdit) -> Int { abs(Int(edit.span.start) - Int(span?.start ?? 0)) }
    let nearest = edits.min { distance(to: $0) < distance(to: $1) } ?? edits[0]

    if let span, nearest.span.overlaps(span) { return LocatedChange(text, at: span) }
    return LocatedChange(text, by: nearest)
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
