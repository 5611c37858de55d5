internal import ClusterModel
internal import Reporting
internal import Syntax

/// The voting etcd members that a change replaces by others. Replacing machines is routine, so it never fails.
struct ReplacedMembers {
  private let removed: [MachineIdentity]
  private let added: [MachineIdentity]
  private let oldCount: Int
  private let quorum: Int

  /// Returns `nil` unless members leave and others join. A rename that keeps the address replaces nothing.
  init?(from before: Cluster, to after: Cluster) {
    guard let old = Self.voters(of: before), let new = Self.voters(of: after) else { return nil }

    removed = old.filter { !new.contains(where: $0.isSame) }
    added = new.filter { !old.contains(where: $0.isSame) }
    oldCount = old.count
    quorum = before.etcd.quorum
    if removed.isEmpty || added.isEmpty { return nil }
  }

  /// Returns the voting members, if the input identifies all of them.
  private static func voters(of cluster: Cluster) -> [MachineIdentity]? {
    let voters = cluster.etcd.voters.compactMap { MachineIdentity($0, in: cluster) }
    return cluster.etcd.isComplete && voters.count == cluster.etcd.voters.count ? voters : nil
  }

  /// Whether addresses show that the machines are new. Otherwise they may only have new names.
  private var isCertain: Bool { (removed + added).allSatisfy(\.hasAddress) }

  var fact: DiffReport.Fact {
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
    let staying = oldCount - removed.count
    guard staying < quorum else { return nil }

    let remainder =
      staying == 0
      ? "no etcd member stays"
      : "only \(staying) of \(oldCount) etcd members \(staying == 1 ? "stays" : "stay")"
    return (isCertain ? "" : "if these are new machines, ")
      + "\(remainder), so applying this change at once loses quorum. Replace one member at a time; "
      + "`haplan migrate` prints the steps"
  }
}
