internal import CheckPipeline
internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Finds the changed lines by which a control plane can lose machines, failure domains or its VIP.
struct StakeLosses {
  private let diff: RevisionDiff
  /// The added stakes that replace none in their own file, and so may have moved from another.
  private var newStakes: [TopologyStake]
  /// The roles of the added files that are each for one machine.
  private var newMachineFiles: [TopologyStake.Kind]
  private let hasNewVIP: Bool

  init(in diff: RevisionDiff, edits: [FileEdit]) {
    self.diff = diff
    newStakes = edits.flatMap { edit in
      edit.addedStakes.map(\.stake).filter { added in
        !edit.removedStakes.contains { $0.stake.kind == added.kind }
      }
    }
    newMachineFiles = edits.filter { $0.old == nil }.compactMap {
      TopologyLines.role(ofFile: String($0.path))
    }
    hasNewVIP =
      edits.flatMap(\.addedStakes).contains { $0.stake.kind == .vip }
      || !Set(diff.head.vips).isSubset(of: diff.base.vips)
  }

  /// Returns the lines of the base's version of a file that lose something.
  mutating func lines(of edit: FileEdit) -> Set<Int> {
    let byKind = Dictionary(grouping: edit.removedStakes, by: \.stake.kind)
    var lost: [FileEdit.Stake] = []
    for (kind, removed) in byKind
    where edit.old?.isReadInPart != true || !isComparedLoss(of: kind, in: edit) {
      lost += lostMentions(among: removed.filter { $0.stake.form == .mention }, in: edit)

      let values = removed.filter { $0.stake.form != .mention }
      let added = edit.addedStakes.filter { $0.stake.kind == kind && $0.stake.form != .mention }
      switch kind {
      case .domains: lost += losesDomain(of: kind, in: edit) ? values : []
      case .vip: lost += values.filter { losesVIP($0.stake) }
      case .endpoint: lost += values.filter { leavesVIP($0.stake, for: added.map(\.stake)) }
      default: lost += smaller(values, than: added)
      }
    }
    return Set(lost.map(\.line) + lostMachineFile(edit))
  }

  /// Returns the lines of the head's version of an overlay that start to set a count, which may be a lower one.
  func addedCounts(of edit: FileEdit) -> Set<Int> {
    let path = edit.path.lowercased()
    guard path.hasSubstring("patch") || path.hasSubstring("overlay"), edit.new?.topology != nil,
      edit.new?.comparesMachines == false
    else { return [] }

    let largest = diff.base.reading.models.map(\.controlPlaneNodes.count).reduce(3, max)
    let counts = edit.addedStakes.filter { line, stake in
      stake.amount < largest && [.nodes, .members].contains(stake.kind)
        && stake.key?.hasSuffix("replicas") == true
        && edit.new?.compared.contains(line) == false
        && !edit.removedStakes.contains { $0.stake.kind == stake.kind }
    }
    return Set(counts.map(\.line))
  }

  /// Returns whether the figures already show the loss, so that the file's line has evidently become a fact.
  private func isComparedLoss(of kind: TopologyStake.Kind, in edit: FileEdit) -> Bool {
    guard let file = edit.old?.source.id else { return false }
    return diff.pairs.pairs.contains { _, before, after in
      guard let before, diff.base.files(before).contains(file) else { return false }
      return after.map { $0.amount(of: kind) < before.amount(of: kind) } ?? true
    }
  }

  // MARK: Machines

  /// Compares the values with the same key, and then the total of the rest, which may be renamed or have moved.
  private mutating func smaller(_ removed: [FileEdit.Stake], than added: [FileEdit.Stake])
    -> [FileEdit.Stake]
  {
    var (lost, unmatched, added): ([FileEdit.Stake], [FileEdit.Stake], [TopologyStake]) = (
      [], [], added.map(\.stake)
    )
    for old in removed {
      guard let key = old.stake.key, let index = added.firstIndex(where: { $0.key == key }) else {
        unmatched.append(old)
        continue
      }
      if added.remove(at: index).mayBeLess(than: old.stake) { lost.append(old) }
    }

    var missing = unmatched.map(\.stake.amount).reduce(0, +) - added.map(\.amount).reduce(0, +)
    for old in unmatched where missing > 0 {
      guard let index = newStakes.firstIndex(where: { $0.isMoved(old.stake) }) else { continue }
      missing -= newStakes.remove(at: index).amount
    }
    return missing > 0 ? lost + unmatched : lost
  }

  /// A command counts only if its file stops naming one of several machines, or kube-vip.
  private func lostMentions(among removed: [FileEdit.Stake], in edit: FileEdit) -> [FileEdit.Stake]
  {
    guard let kind = removed.first?.stake.kind, let old = edit.old?.topology,
      let source = edit.new?.source
    else {
      return []
    }

    func names(in file: TopologyLines) -> Set<String> {
      Set(file.allStakes.filter { $0.kind == kind && $0.form == .mention }.flatMap(\.names))
    }
    let (before, after) = (
      names(in: old), names(in: TopologyLines(in: source, isAboutControlPlane: true))
    )
    guard after.count < before.count, before.count > 1 || kind == .vip && !hasNewVIP else {
      return []
    }
    return removed.filter { $0.stake.names.contains { !after.contains($0) } }
  }

  /// Returns the first line of a deleted file that was for one machine, unless another file replaces it.
  private mutating func lostMachineFile(_ edit: FileEdit) -> [Int] {
    guard edit.new == nil, let old = edit.old, old.topology != nil, !old.isReadInPart,
      let role = TopologyLines.role(ofFile: String(edit.path))
    else { return [] }

    if let index = newMachineFiles.firstIndex(of: role) {
      newMachineFiles.remove(at: index)
      return []
    }
    return Array(old.code.indices.filter { !old.code[$0].isEmpty }.prefix(1))
  }

  private func losesDomain(of kind: TopologyStake.Kind, in edit: FileEdit) -> Bool {
    func names(in stakes: [TopologyStake]) -> Set<String> {
      Set(stakes.filter { $0.kind == kind }.flatMap(\.names))
    }

    let remaining = edit.new.map {
      ($0.topology ?? TopologyLines(in: $0.source, isAboutControlPlane: true)).allStakes
    }
    let before = names(in: edit.old?.topology?.allStakes ?? [])
    return names(in: remaining ?? []).count < before.count
      && !before.isSubset(of: names(in: newStakes))
  }

  // MARK: The VIP

  private func losesVIP(_ removed: TopologyStake) -> Bool {
    guard let address = removed.names.first else { return !hasNewVIP }
    if diff.head.uses(address, as: .vip) { return false }

    // Clients must follow the VIP to its new address.
    return !hasNewVIP || diff.head.uses(address, as: .endpoint)
  }

  private func leavesVIP(_ removed: TopologyStake, for added: [TopologyStake]) -> Bool {
    guard let address = removed.names.first,
      let new = added.first(where: { $0.key == removed.key }),
      diff.base.uses(address, as: .vip)
    else { return false }
    return !new.names.contains { diff.head.uses($0, as: .vip) }
  }
}

extension TopologyStake {
  /// Returns whether this stake, in another file, is the same one as `old`.
  fileprivate func isMoved(_ old: TopologyStake) -> Bool {
    kind == old.kind && key == old.key && form != .mention && (key != nil || names == old.names)
  }
}

extension Cluster {
  fileprivate func amount(of kind: TopologyStake.Kind) -> Int {
    switch kind {
    case .nodes: controlPlaneNodes.count
    case .members: etcd.members.count
    case .loadBalancers: balancers.count
    case .backends: balancers.flatMap(\.listedBackends).count
    case .domains(let level): Set(allDomains.filter { $0.level == level }.flatMap(\.names)).count
    case .vip, .vipSwitch: balancers.count { $0.vip != nil }
    case .endpoint: endpoint == nil ? 0 : 1
    }
  }
}

extension RevisionDiff.Side {
  fileprivate var vips: [String] {
    reading.models.flatMap(\.balancers).compactMap(\.vip).map { HostName.addressKey($0.value) }
  }

  /// Returns whether a cluster, or any line of config, has an address as its VIP or as its endpoint.
  fileprivate func uses(_ address: String, as kind: TopologyStake.Kind) -> Bool {
    let known =
      kind == .vip
      ? vips : reading.models.compactMap(\.endpoint).map { HostName.addressKey($0.value) }
    if known.contains(address) { return true }

    return reading.inputs.contains { input in
      guard input.mayBeDeployed, !PathName.isPage(input.file.path),
        ByteSearch.firstIndex(of: address, in: input.file.bytes, from: 0) != nil
      else { return false }
      let lines = TopologyLines(in: input.file, isAboutControlPlane: false)
      return lines.lines(containing: address).compactMap(lines.stake).contains {
        $0.kind == kind && $0.names.contains(address)
      }
    }
  }
}
