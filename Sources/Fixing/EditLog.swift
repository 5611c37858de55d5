internal import ClusterModel
internal import FaultTolerance
internal import Reporting
internal import Rules
internal import Syntax

/// The changes of a run, each with its position, which follows the later edits.
struct EditLog {
  private struct Item {
    var offset: Int
    let text: String
    let cluster: String?
  }

  private var items: [String: [Item]] = [:]

  /// Adds the proposals that are about to be applied to `state`.
  mutating func record(_ proposals: [Proposal], in state: FixState) {
    var edits = EditSet()
    for proposal in proposals { _ = edits.add(proposal.edits, path: state.path) }
    let positions = Dictionary(
      uniqueKeysWithValues: edits.byPath.keys.map { ($0, edits.positions(in: $0)) })
    for (path, positions) in positions {
      items[path] = items[path]?.map { item in
        var moved = item
        moved.offset = positions.range(after: item.offset..<item.offset).lowerBound
        return moved
      }
    }

    for proposal in proposals {
      let cluster = proposal.topology?.change.cluster ?? proposal.findings.first?.cluster
      for change in Self.changes(of: proposal) {
        let path = state.path(change.span.file)
        guard let start = positions[path]?.range(after: change.span.range).lowerBound else {
          continue
        }
        items[path, default: []].append(
          Item(offset: start + change.inset, text: change.text, cluster: cluster))
      }
    }
  }

  /// Returns the changes in file order, with their lines in the files of `state`.
  func edits(in state: FixState) -> [FixText.Edit] {
    items.keys.sorted(by: ByteSearch.isOrdered).flatMap { path -> [FixText.Edit] in
      let bytes = state.texts[path] ?? []
      var line = 1
      var counted = 0
      return items[path, default: []].sorted { $0.offset < $1.offset }.map { item in
        let end = min(item.offset, bytes.count)
        line += bytes[counted..<end].count { $0 == UInt8(ascii: "\n") }
        counted = end
        return FixText.Edit(path: path, line: line, imperative: item.text, cluster: item.cluster)
      }.uniqued(by: { "\($0.line) \($0.imperative)" })
    }
  }

  /// An imperative, and the text that it changes. `inset` is its distance from the start of the new text.
  private struct Change {
    let text: String
    let span: Span
    var inset = 0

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

  private static func changes(of proposal: Proposal) -> [Change] {
    switch proposal.purpose {
    case .topology(let edit): return changes(of: edit)
    case .findings(let findings, let fix):
      // Both components have these flags.
      let owner = findings[0].category == .leaderElection ? findings[0].componentTitle : nil
      let text = fix.title + (owner.map { " for \($0)" } ?? "")
      return fix.edits.uniqued(by: \.span.file).map { Change(text, by: $0) }
    }
  }

  private static func changes(of edit: TopologyEdit) -> [Change] {
    let cluster = edit.improvement.original
    let wording = ImprovementWording(edit.improvement, edit.option)
    func nearest(to span: Span?, _ text: String) -> Change {
      let distance = { (edit: TextEdit) in abs(Int(edit.span.start) - Int(span?.start ?? 0)) }
      let found = edit.edits.min { distance($0) < distance($1) } ?? edit.edits[0]
      return span.map(found.span.overlaps) == true
        ? Change(text, at: span ?? found.span) : Change(text, by: found)
    }
    var result: [Change] = []
    for part in edit.option.parts {
      var rest = part.filter { $0 != .listMembers }
      for case .add(let machine, let target) in part
      where edit.change.newNames.contains(machine.name) {
        // A spec names a node again in the later entry of its member or load balancer.
        let items = edit.edits.filter { $0.writesItem(machine.name, of: cluster) }
        let isSpecNode = cluster.formats == [.haplan] && machine.kind == .controlPlaneNode
        guard let item = isSpecNode ? items.min(by: { $0.span < $1.span }) : items.last else {
          continue
        }
        result.append(
          Change("add the \(machine.kind.noun) \(machine.name)", by: item, word: machine.name))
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
        let vip = edit.option.cluster.sharedEndpoint?.address.host,
        let item = edit.edits.last(where: { $0.replacement.hasSubstring(vip) })
      {
        result += wording.ownClauses(of: [.shareEndpoint]).map { Change($0, by: item, word: vip) }
        if item.replacement.hasSubstring(LoadBalancer.Kind.kubeVIP.rawValue) {
          result.append(Change("run kube-vip on each control-plane node", by: item, word: vip))
        }
        rest.removeAll { $0 == .shareEndpoint }
      }
      let place = rest.firstResult(\.machine).flatMap {
        $0.span ?? cluster.lastMachine(of: $0.kind)
      }
      result += wording.ownClauses(of: rest).map { nearest(to: place, $0) }
    }
    for list in cluster.apiServers.compactMap(\.servers.span).uniqued
    where edit.edits.contains(where: { $0.span.touches(list) }) {
      result.append(Change(wording.listingClause, at: list))
    }
    if let clause = wording.memberClause(impliedBy: edit.option.changes) {
      result.append(nearest(to: cluster.lastMachine(of: .etcdMember), clause))
    }
    if let clause = wording.balancerClause(impliedBy: edit.option.changes) {
      result.append(nearest(to: cluster.lastMachine(of: .balancer), clause))
    }
    if let clause = wording.backendsClause(impliedBy: edit.option.changes) {
      result.append(
        nearest(to: cluster.balancers.firstResult(\.listedBackends.last)?.text.span, clause))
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
    case .balancer: balancers.last?.span
    }
  }
}
