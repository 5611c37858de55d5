internal import ClusterModel
internal import Syntax

/// Compares lists of etcd members with the reference, which is the most reliable complete list.
///
/// Lists are identified by their index in `sources`, and members by their index in `table.entries`.
struct MemberListComparison {
  private let sources: [MemberSource]
  private let table: MemberTable
  private let reference: Int
  private let referenceMembers: Set<Int>
  /// Whether a spec or inventory has the same members as the reference.
  private let isConfirmed: Bool

  private(set) var conflicts: [Conflict] = []
  /// Whether a list of at least the same precedence contradicts the reference.
  private var isDisputed = false
  /// Whether members joined after the reference was written.
  private var hasGrown = false
  /// The size of the shortest complete list, which is a lower bound if the lists are disputed.
  private var smallestCount: Int
  private var membersOfOtherLists: Set<Int> = []

  /// Chooses the reference, and fails if no list is complete. `sources` have the highest precedence first.
  init?(_ sources: [MemberSource], table: MemberTable) {
    let complete = sources.indices.filter { sources[$0].isComplete }
    guard let strongest = complete.first else { return nil }

    // Among the lists of the highest precedence, prefer one that a spec or inventory confirms.
    func isDeclared(_ index: Int) -> Bool { sources[index].precedence.format == .declared }
    let declaredLists = complete.filter(isDeclared).map { Set(table.members[$0]) }
    let confirmed = complete.first { index in
      sources[index].precedence == sources[strongest].precedence && !isDeclared(index)
        && declaredLists.contains(Set(table.members[index]))
    }

    self.sources = sources
    self.table = table
    reference = confirmed ?? strongest
    referenceMembers = Set(table.members[reference])
    isConfirmed = confirmed != nil
    smallestCount = referenceMembers.count
  }

  /// The members of the reference, followed by those of the other lists if it is disputed or outdated.
  var members: [MemberFact] {
    var entries = table.members[reference]
    if isDisputed || hasGrown {
      entries += membersOfOtherLists.subtracting(referenceMembers).sorted()
    }
    return entries.map { table.entries[$0].fact }
  }

  var membership: EtcdCluster.Membership {
    .all(basis, sources[reference].span, count: smallestCount)
  }

  private var basis: Basis {
    if isDisputed { return .unknown }
    return hasGrown ? .seen : sources[reference].basis
  }

  /// Records how a list differs from the reference.
  mutating func compare(sourceAt index: Int) {
    guard index != reference else { return }
    if sources[index].isComplete {
      compareCompleteList(at: index)
    } else {
      comparePartialList(at: index)
    }
  }

  private mutating func compareCompleteList(at index: Int) {
    let listed = Set(table.members[index])
    guard listed != referenceMembers else { return }

    noteConflict(between: reference, and: index)
    if isConfirmed { return }

    if sources[index].precedence == sources[reference].precedence { isDisputed = true }
    smallestCount = min(smallestCount, listed.count)
    membersOfOtherLists.formUnion(listed)
  }

  /// A partial list may omit members, so it differs only if it has one that the reference lacks.
  private mutating func comparePartialList(at index: Int) {
    let listed = Set(table.members[index])
    guard !listed.isSubset(of: referenceMembers) else { return }
    membersOfOtherLists.formUnion(listed)

    // A superset of the bootstrap list comes from a member that joined later.
    let precedence = sources[index].precedence
    if referenceMembers.isSubset(of: listed), precedence == sources[reference].precedence {
      hasGrown = true
      return
    }

    noteConflict(between: index, and: reference)
    if precedence >= sources[reference].precedence { isDisputed = true }
  }

  private mutating func noteConflict(between first: Int, and second: Int) {
    func names(_ members: [Int], without excluded: [Int] = []) -> [String] {
      members.filter { !excluded.contains($0) }.map(table.name)
    }

    let firstMembers = table.members[first]
    let secondMembers = table.members[second]
    let conflict = Conflict(
      fact: "etcd members", first: Located(names(firstMembers), sources[first].span),
      second: Located(names(secondMembers), sources[second].span),
      onlyHere: names(secondMembers, without: firstMembers),
      onlyThere: names(firstMembers, without: secondMembers))
    conflicts.append(conflict)
  }
}
