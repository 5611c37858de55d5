internal import ClusterModel
internal import Syntax

/// Removes the repetitions in documentation. Chapters and versions of a guide show the same
/// components again, or later changes to them, so only the first occurrence is used.
struct PageDeduplicator {
  private struct Occurrence: Hashable {
    let role: String
    var machine: String?
    var member: String?
  }

  private var first: [Occurrence: FileID] = [:]
  /// The roles that some page shows with a machine.
  private var rolesWithMachine: Set<String> = []
  /// Whether some page bootstraps an etcd cluster.
  private var hasBootstrapMembers = false
  /// The pages that show another page's cluster with different members.
  private var variantPages: Set<FileID> = []

  /// Returns the documents without those that repeat an earlier page.
  static func withoutRepeats(_ documents: [Document]) -> [Document] {
    guard documents.contains(where: \.isPage) else { return documents }
    var pages = PageDeduplicator(documents.filter(\.isPage))
    return documents.filter { !$0.isPage || pages.isNew($0) }
  }

  private init(_ documents: [Document]) {
    var known: [String: Set<String>] = [:]
    var listing: [FileID: [Set<String>]] = [:]
    for document in documents {
      if document.part.machineHint != nil { rolesWithMachine.formUnion(document.part.roles) }
      hasBootstrapMembers =
        hasBootstrapMembers || Self.etcd("initial-cluster-state", document.part) == "new"
      let voters = MemberLists(document).voters
      if voters.count > 1 { listing[document.file, default: []].append(voters) }
    }
    for (file, lists) in listing.sorted(by: { $0.key < $1.key }) {
      let isOther = lists.contains { list in
        list.contains { host in
          known[host].map { !$0.isSubset(of: list) && !list.isSubset(of: $0) } ?? false
        }
      }
      if isOther {
        variantPages.insert(file)
      } else {
        for list in lists { for host in list where known[host] == nil { known[host] = list } }
      }
    }
  }

  /// Returns the value of an etcd flag.
  private static func etcd(_ flag: String, _ part: ClusterFragment) -> String? {
    part.flagSets.filter { $0.component == .etcd }.compactMap { $0.flag(flag)?.text }.first
  }

  private mutating func isNew(_ document: Document) -> Bool {
    let part = document.part
    guard !part.roles.isEmpty else { return true }
    if variantPages.contains(document.file)
      || hasBootstrapMembers && Self.etcd("initial-cluster-state", part) == "existing"
    {
      return false
    }
    // A command without a machine repeats one that is shown with its machine.
    let machine = part.machineHint?.value
    if machine == nil, part.roles.isSubset(of: rolesWithMachine) { return false }
    let member = Self.etcd("name", part)
    let tellings = part.roles.map { Occurrence(role: $0, machine: machine, member: member) }
    let isRepeat = tellings.allSatisfy { telling in
      guard let file = first[telling] else { return false }
      return file != document.file || member != nil && machine != nil
    }
    for telling in tellings where first[telling] == nil { first[telling] = document.file }
    return !isRepeat
  }
}
