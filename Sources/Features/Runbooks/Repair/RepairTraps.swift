internal import ClusterModel
internal import Syntax

extension Cluster {
  /// Returns a sentence for each setting that would turn a repair into the next outage. `emptied` are the
  /// machines that start with no data, and `survivor` is the machine that a recovery starts from.
  func traps(emptied: [String], survivor: String?, _ tool: ManagingTool) -> [String] {
    var traps: [String] = []
    let isRancher = tool == .k3s || tool == .rke2
    for server in stated.starts where isRancher || tool == .k0s {
      switch server.start {
      case .startsNewCluster, .lacks:
        guard emptied.contains(server.machine) else { continue }
        traps.append(
          "The config of \(server.machine) joins no other server, so on an empty disk it starts a second cluster. "
            + "Give it \(isRancher ? "`server` and the token" : "a join token") before it starts.")
      case .joins where isRancher && server.machine == survivor:
        traps.append("The config of \(server.machine) sets `server`. Remove that for the reset.")
      default: continue
      }
    }
    for etcd in invocations(of: .etcd) where !isRancher {
      let machine = etcd.machine ?? "the members"
      if let flag = etcd.flag("force-new-cluster")?.flag, flag.text != "false" {
        traps.append(
          "The etcd config of \(machine) has --force-new-cluster, which removes all other members at every start. Remove it first."
        )
      }
      let peers = etcd.flag("initial-cluster")?.flag.text
      if emptied.contains(machine), peers?.contains(",") == false,
        etcd.flag("initial-cluster-state")?.flag.text != "existing"
      {
        traps.append(
          "The etcd config of \(machine) lists only itself, so on an empty disk it starts a second cluster. Do not start it with that config."
        )
      }
    }
    let bootstrapping = invocations(of: .etcd).filter {
      $0.flag("initial-cluster-state")?.flag.text == "new"
    }
    .compactMap(\.machine).filter(emptied.contains).uniqued
    if bootstrapping.count >= max(2, etcd.quorum) {
      traps.append(
        "The etcd configs of \(Words.listed(bootstrapping)) have --initial-cluster-state=new, so on empty disks they form a second, empty cluster. Start them only as these steps say."
      )
    }
    if let node = endpointNode.map({ nodes[$0].name }), emptied.contains(node) {
      traps.append(
        "The API endpoint is the address of \(node), so kubectl and joins fail without it. First move that "
          + "address to a remaining control-plane node, or point the kubeconfigs and the cluster's endpoint at one."
      )
    }
    return traps.uniqued
  }
}
