internal import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The remarks on a change that do not make it fail.
enum ChangeNotices {
  /// Returns the remarks as clauses. `newlyStated` has the facts that explain a worse figure.
  static func all(from before: Cluster, to after: Cluster, newlyStated: [OptionalFact])
    -> [String]
  {
    var notices: [String] = []
    if !newlyStated.isEmpty {
      notices.append(
        "this change states \(Words.listed(newlyStated.map(\.noun))) for the first time, so a figure that "
          + "drops as a result counts only as changed")
    }

    let changedGroups = after.stated.uncheckedGroups.filter { group in
      !before.stated.uncheckedGroups.contains {
        $0.name.value == group.name.value && $0.hosts == group.hosts
      }
    }
    for group in changedGroups.map({ Visible.text($0.name.value) }) {
      notices.append(
        "the hosts of group \(group) have changed, and were not compared; if it is a control plane, declare "
          + "a cluster with `control-plane-group: \(group)` in .haplan.yaml")
    }

    let starting = after.membersStartingAsNew(addedSince: before)
    if !starting.isEmpty {
      notices.append(
        "etcd \(Words.noun("member", for: starting.count)) \(Words.few(starting)) would start with "
          + "--initial-cluster-state=new, and would not join a running cluster. Add one member at a time with "
          + "`etcdctl member add`, and start it with the state `existing`; `haplan migrate` prints the steps"
      )
    }
    return notices
  }
}

extension Cluster {
  /// Returns the names of the members that are added to an existing etcd, but are configured to bootstrap one.
  fileprivate func membersStartingAsNew(addedSince earlier: Cluster) -> [String] {
    func existed(_ member: Member) -> Bool {
      let peerURLs = member.peerURLs.map(\.value)
      return earlier.etcd.members.contains {
        $0.name == member.name || $0.peerURLs.contains { peerURLs.contains($0.value) }
      }
    }
    // Without a complete earlier list, or a member that stays, nothing shows that a running etcd grows.
    let wasListed =
      earlier.etcd.isComplete || earlier.invocations(of: .etcd).contains(where: \.hasNoPeers)
    guard wasListed, etcd.members.contains(where: existed) else { return [] }

    return etcd.members.filter { member in
      let names = [member.name, machine(ofMember: member.name), nil]
      let own = names.firstResult { name in invocations(of: .etcd).first { $0.machine == name } }
      return !existed(member) && own?.bootstrapsCluster(in: self) == true
    }.map(\.name)
  }
}

extension Invocation {
  /// Returns whether the user's own flags make an etcd member start as part of a new cluster. An installer
  /// adds its members itself.
  fileprivate func bootstrapsCluster(in cluster: Cluster) -> Bool {
    guard let list = flag("initial-cluster"), cluster.flagSets[list.flagSet].style != .derived
    else {
      return false
    }
    return flag("initial-cluster-state").map { $0.flag.text == "new" } ?? true
  }
}
