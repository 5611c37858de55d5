internal import CheckPipeline
internal import ClusterModel
internal import Reports
internal import Syntax

/// The voting etcd members that a change removes, or replaces by others. That is routine, so it never fails by itself.
struct ReplacedMembers {
  private let removed: [MachineIdentity]
  private let added: [MachineIdentity]
  private let oldCount: Int
  private let stayingCount: Int
  private let quorum: Int

  /// Returns `nil` unless members leave. A rename that keeps the address replaces nothing.
  init?(from before: Cluster, to after: Cluster) {
    guard before.etcd.isComplete, after.etcd.isComplete, after.datastoreName == nil else {
      return nil
    }

    // Members that the input only counts are assumed to stay, as far as there is room for them.
    let (old, new) = (Self.voters(of: before), Self.voters(of: after))
    removed = old?.filter { new?.contains(where: $0.isSame) == false } ?? []
    added = new?.filter { old?.contains(where: $0.isSame) == false } ?? []
    oldCount = before.etcd.voters.count
    stayingCount = min(oldCount - removed.count, after.etcd.voters.count)
    quorum = before.etcd.quorum
    if stayingCount == oldCount { return nil }
  }

  /// Returns the voting members, if the input identifies all of them.
  private static func voters(of cluster: Cluster) -> [MachineIdentity]? {
    let voters = cluster.etcd.voters.compactMap { MachineIdentity($0, in: cluster) }
    return voters.count == cluster.etcd.voters.count ? voters : nil
  }

  /// Whether addresses show that the machines are new. Otherwise they may only have new names.
  private var isCertain: Bool { added.isEmpty || (removed + added).allSatisfy(\.hasAddress) }

  /// The fact that members are replaced; `nil` if none joins.
  var fact: DiffReport.Fact? {
    if added.isEmpty { return nil }

    // A member that keeps its name differs only in its address.
    let sharesName = removed.contains { old in added.contains { $0.label == old.label } }
    func list(_ members: [MachineIdentity]) -> DiffReport.Value {
      .init(members.map { sharesName ? $0.labelWithAddress : $0.label }.joined(separator: ", "))
    }
    return DiffReport.Fact(
      .membersReplaced,
      subject: isCertain ? "etcd members replaced" : "etcd members renamed or replaced",
      before: list(removed), after: list(added), direction: .changed)
  }

  /// The notice that the change cannot be applied at once; `nil` if enough members stay for a quorum.
  var notice: String? {
    guard stayingCount < quorum else { return nil }

    let remainder =
      stayingCount == 0
      ? "no etcd member stays"
      : "only \(stayingCount) of \(oldCount) etcd members \(stayingCount == 1 ? "stays" : "stay")"
    return (isCertain ? "" : "if these are new machines, ")
      + "\(remainder), so applying this change at once loses quorum. "
      + "\(added.isEmpty ? "Remove" : "Replace") one member at a time; `haplan migrate` prints the steps"
  }
}
