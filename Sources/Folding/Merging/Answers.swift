internal import ClusterModel
internal import Syntax

/// What a running cluster answered to a command that was given several times, as a paste shows it before and
/// after a change: the last answer counts, and older ones add what it leaves out.
enum Answers {
  /// What was asked, by whoever saved the file.
  private struct Question: Hashable {
    enum Kind { case nodes, pods, members, health, servers }

    let kind: Kind
    let file: FileID

    init?(_ document: Document) {
      let part = document.part
      guard part.isLive, !part.isWhole else { return nil }
      file = document.file
      if part.format == .etcdctl {
        let isList = part.stated.answering.isEmpty && part.stated.outages == nil
        kind = isList ? .members : .health
      } else if !part.stated.serving.isEmpty {
        kind = .servers
      } else {
        kind = part.stated.versions.isEmpty ? .pods : .nodes
      }
    }
  }

  /// The documents of a cluster without what later answers have made old.
  static func latest(_ documents: [Document]) -> [Document] {
    guard documents.count > 1 else { return documents }
    let asked = Dictionary(grouping: documents.indices) { Question(documents[$0]) }
      .filter { $0.key != nil && $0.value.count > 1 }
    guard !asked.isEmpty else { return documents }
    var parts = documents.map { Optional($0.part) }
    var old: Set<Int> = []
    for (question, indices) in asked {
      let told = indices.map { Self.told(documents[$0].part) }
      let sizes = indices.map { size(documents[$0].part) }
      for (place, index) in indices.enumerated() {
        for later in indices.indices.dropFirst(place + 1)
        where !told[later].isDisjoint(with: told[place]) {
          // Workers alone, or those of one zone, are not all.
          let newer = documents[indices[later]].part
          let isList = question?.kind != .nodes || newer.nodesStatedAt != nil
          if isList, sizes[later] > 1 || sizes[place] == 1 {
            old.insert(index)
            parts[index] = parts[index]?.rest(
              beside: newer, told[later], isHealth: question?.kind == .health)
          } else {
            // `kubectl get node m2` below the list of all
            parts[index]?.stated.outages?.removeAll { told[later].contains($0.name) }
          }
        }
        if sizes[place] == 1, sizes.contains(where: { $0 > 1 }) { parts[index]?.leaveOpen() }
      }
    }
    // What is left of old answers counts least.
    let order = parts.indices.filter { !old.contains($0) } + old.sorted()
    return order.compactMap { index in
      parts[index].map { part in documents[index].changed { $0 = part } }
    }
  }

  /// Whom an answer tells of.
  private static func told(_ part: ClusterPart) -> Set<String> {
    var told = part.stated.workerNames.union(part.nodes.map(\.name))
    for member in part.members { told.formUnion(names(of: member)) }
    return told.union(part.stated.serving.map(\.value).filter { !$0.isEmpty })
  }

  /// What tells a member of etcd from others. On its own machine each is asked at one address.
  fileprivate static func names(of member: MemberFact) -> [String] {
    let urls = member.clientURLs.map(\.value).filter { EndpointURL.parse($0)?.isLoopback != true }
    return [member.name?.value, member.node?.value, member.id].compactMap(\.self)
      + urls.filter { !$0.hasPrefix("127.") && !$0.hasPrefix("localhost") }
  }

  private static func size(_ part: ClusterPart) -> Int {
    max(
      part.nodes.count + part.stated.workerNames.count, part.members.count,
      part.stated.serving.count)
  }
}

extension ClusterPart {
  /// What an answer adds to a newer one about the same; `nil` for nothing.
  fileprivate func rest(
    beside newer: ClusterPart, _ told: Set<String>, isHealth: Bool
  ) -> ClusterPart? {
    var part = ClusterPart(format: format, anchor: anchor, isWhole: false)
    part.isLive = true
    // Addresses and zones, which `-o wide` and `-L` tell
    part.nodes = nodes.filter {
      told.contains($0.name) && !($0.addresses.isEmpty && $0.domains.isEmpty)
    }
    guard isHealth else { return part.nodes.isEmpty ? nil : part }
    part.members = members.filter { Answers.names(of: $0).contains(where: told.contains) }
    guard newer.stated.versions.isEmpty else { return part }
    part.stated.versions = stated.versions
    part.stated.leader = stated.leader
    // Whether members are healthy says nothing of an alarm.
    part.stated.outages = stated.outages?.filter(\.name.isEmpty)
    return part
  }

  /// It does not say that it names all.
  fileprivate mutating func leaveOpen() {
    nodesStatedAt = nil
    memberList = .partial
    stated.workers = nil
  }
}
