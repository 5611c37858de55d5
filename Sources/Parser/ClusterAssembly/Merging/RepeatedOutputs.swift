internal import ClusterModel
internal import Syntax

/// Reconciles repeated outputs of the same command in one file, such as a paste from before and
/// after a change. The last output wins, and older ones only add the details that it omits.
enum RepeatedOutputs {
  /// The command that produced an output, and the file that contains it.
  private struct OutputKey: Hashable {
    enum Kind { case nodes, pods, members, health, servers }

    let kind: Kind
    let file: FileID

    init?(_ document: Document) {
      let part = document.part
      guard part.isLive, !part.isWhole else { return nil }
      file = document.file
      if part.format == .etcdctl {
        let isList = part.stated.respondingEndpoints.isEmpty && part.stated.outages == nil
        kind = isList ? .members : .health
      } else if !part.stated.serving.isEmpty {
        kind = .servers
      } else {
        kind = part.stated.versions.isEmpty ? .pods : .nodes
      }
    }
  }

  /// Returns the documents without the facts that later outputs supersede.
  static func latest(_ documents: [Document]) -> [Document] {
    guard documents.count > 1 else { return documents }
    let asked = Dictionary(grouping: documents.indices) { OutputKey(documents[$0]) }
      .filter { $0.key != nil && $0.value.count > 1 }
    guard !asked.isEmpty else { return documents }
    var parts = documents.map { Optional($0.part) }
    var old: Set<Int> = []
    for (question, indices) in asked {
      let mentionedNames = indices.map { Self.mentionedNames(documents[$0].part) }
      let sizes = indices.map { size(documents[$0].part) }
      for (place, index) in indices.enumerated() {
        for later in indices.indices.dropFirst(place + 1)
        where !mentionedNames[later].isDisjoint(with: mentionedNames[place]) {
          // A list of only the workers, or of one zone, is incomplete.
          let newer = documents[indices[later]].part
          let isList = question?.kind != .nodes || newer.nodesStatedAt != nil
          if isList, sizes[later] > 1 || sizes[place] == 1 {
            old.insert(index)
            parts[index] = parts[index]?.additionalDetails(
              beside: newer, mentioning: mentionedNames[later], isHealth: question?.kind == .health)
          } else {
            // `kubectl get node m2` after the full list updates only that node.
            parts[index]?.stated.outages?.removeAll { mentionedNames[later].contains($0.name) }
          }
        }
        if sizes[place] == 1, sizes.contains(where: { $0 > 1 }) {
          parts[index]?.markListsIncomplete()
        }
      }
    }
    // The remains of superseded outputs go last, so that they have the lowest priority.
    let order = parts.indices.filter { !old.contains($0) } + old.sorted()
    return order.compactMap { index in
      parts[index].map { part in documents[index].changed { $0 = part } }
    }
  }

  /// Returns the nodes, members and API servers that an output mentions.
  private static func mentionedNames(_ part: ClusterFragment) -> Set<String> {
    var mentionedNames = part.stated.workerNames.union(part.nodes.map(\.name))
    for member in part.members { mentionedNames.formUnion(names(of: member)) }
    return mentionedNames.union(part.stated.serving.map(\.value).filter { !$0.isEmpty })
  }

  /// Returns the identifiers of an etcd member. Loopback URLs and the default ID are the same for every member.
  fileprivate static func names(of member: MemberFact) -> [String] {
    let urls = member.clientURLs.map(\.value).filter { EndpointURL.parse($0)?.isLoopback != true }
    let id = member.id == EtcdEndpointStatus.defaultID ? nil : member.id
    return [member.name?.value, member.node?.value, id].compactMap(\.self)
      + urls.filter { !$0.hasPrefix("127.") && !$0.hasPrefix("localhost") }
  }

  private static func size(_ part: ClusterFragment) -> Int {
    max(
      part.nodes.count + part.stated.workerNames.count, part.members.count,
      part.stated.serving.count)
  }
}

extension ClusterFragment {
  /// Returns the details of this output that a newer one does not replace, or `nil` if there are none.
  /// For example, the addresses from `kubectl get nodes -o wide` still hold after a plain
  /// `kubectl get nodes`.
  ///
  /// `currentNames` has the nodes and members that the newer output mentions; the others are dropped.
  /// `isHealth` is true for the output of `etcdctl endpoint status` or `etcdctl endpoint health`.
  fileprivate func additionalDetails(
    beside newer: ClusterFragment, mentioning currentNames: Set<String>, isHealth: Bool
  ) -> ClusterFragment? {
    var details = ClusterFragment(format: format, anchor: anchor, isWhole: false)
    details.isLive = true

    // Keep the addresses and zones that `-o wide` and `-L` show.
    details.nodes = nodes.filter { node in
      let hasDetails = !node.addresses.isEmpty || !node.domains.isEmpty
      return hasDetails && currentNames.contains(node.name)
    }
    guard isHealth else { return details.nodes.isEmpty ? nil : details }

    details.members = members.filter { member in
      RepeatedOutputs.names(of: member).contains(where: currentNames.contains)
    }

    // `endpoint status` reports versions, and `endpoint health` does not.
    let isNewerOnlyHealthCheck = newer.stated.versions.isEmpty
    if isNewerOnlyHealthCheck { details.copyEndpointStatus(from: self) }
    return details
  }

  /// Copies the facts that `etcdctl endpoint status` reports and a later health check cannot update.
  private mutating func copyEndpointStatus(from older: ClusterFragment) {
    stated.versions = older.stated.versions
    stated.leader = older.stated.leader

    // Each part of a split cluster passes health checks, so they do not show that a split has ended.
    if EtcdEndpointStatus.isSplit(older.stated.memberStatuses) {
      stated.memberStatuses = older.stated.memberStatuses
    }

    // A health check does not show whether an alarm has cleared. An alarm is an outage without a name.
    stated.outages = older.stated.outages?.filter(\.name.isEmpty)
  }

  /// Marks the fragment's lists as incomplete.
  fileprivate mutating func markListsIncomplete() {
    nodesStatedAt = nil
    memberList = .partial
    stated.workers = nil
  }
}
