internal import ClusterModel
internal import Syntax

/// The `--initial-cluster` lists that the members started with.
///
/// kubeadm's lists grow with each join and keep members that have since been removed. The newest
/// list is that of the member that no other list names. Older lists contribute only their own
/// member.
struct InitialClusterLists {
  private let documents: [Document]
  /// The own member of each older list, keyed by document index.
  private var membersWithOlderLists: [Int: MemberFact] = [:]

  init(_ documents: [Document]) {
    self.documents = documents
    guard documents.count > 1 else { return }
    let own = documents.indices.compactMap { index in
      Self.own(documents[index].part).map { (index, $0) }
    }
    guard own.count > 1 else { return }
    let newest = own.map(\.1).filter { member in
      !own.contains { other, its in
        !Self.areSameMember(its, member)
          && documents[other].part.members.contains { Self.areSameMember($0, member) }
      }
    }
    guard let last = newest.first, newest.allSatisfy({ Self.areSameMember($0, last) }) else {
      return
    }
    for (index, member) in own where !Self.areSameMember(member, last) {
      membersWithOlderLists[index] = member
    }
  }

  /// Returns the members of a document that are still current.
  func currentMembers(ofDocumentAt index: Int) -> [MemberFact] {
    membersWithOlderLists[index].map { [$0] } ?? documents[index].part.members
  }

  /// Returns the member that a command line with a partial member list runs itself.
  private static func own(_ part: ClusterFragment) -> MemberFact? {
    guard part.memberList == .partial, !part.members.isEmpty,
      let set = part.flagSets.last(where: { $0.component == .etcd })
    else { return nil }
    let name = set.flag("name")?.text
    return part.members.first { $0.name?.value == name && name != nil }
      ?? (part.members.count == 1 ? part.members.first : nil)
  }

  private static func areSameMember(_ left: MemberFact, _ right: MemberFact) -> Bool {
    if let name = left.name?.value, name == right.name?.value { return true }
    let urls = Set(left.peerURLs.map { HostName.urlKey($0.value) })
    return right.peerURLs.contains { urls.contains(HostName.urlKey($0.value)) }
  }
}
