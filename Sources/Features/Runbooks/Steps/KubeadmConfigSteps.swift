internal import ClusterModel
internal import Syntax

/// Steps that keep kubeadm from undoing the migration. It writes the manifests from the `kubeadm-config`
/// ConfigMap at every join and upgrade.
extension MigrationContext {
  /// The changes to store before any node joins, as imperatives.
  var storedSettings: [String] {
    let hasFlags =
      Set(SettingChanges(from: from, to: to).flags).intersection(configChanges).count > 0
    return hasFlags ? ["make the same changes to the flags under each component's extraArgs"] : []
  }

  /// Returns the step that edits the ConfigMap, if kubeadm manages the cluster and anything changes.
  func storedConfigSteps(_ changes: [String], _ state: MigrationState) -> [Step] {
    guard tool == .kubeadm, !changes.isEmpty else { return [] }
    var step = manualStep(.changeConfig, "kubeadm-config", migration.figures(state))
    step.title = "Update the kubeadm-config ConfigMap"
    step.run =
      changes.map { "# \(Visible.text($0))" } + [
        "kubectl -n kube-system edit configmap kubeadm-config"
      ]
    step.duringNote =
      "nothing restarts, but joins and upgrades write the manifests from this ConfigMap"
    step.waitUntil = "the ConfigMap is saved"
    step.verify = [
      Check("kubectl -n kube-system get configmap kubeadm-config -o yaml", expect: "the new values")
    ]
    step.ifItFails = "edit it again; otherwise the next `kubeadm upgrade` reverts the change"
    return [step]
  }

  /// The steps that give each node that joined, and the ConfigMap, the target's `--etcd-servers`. kubeadm
  /// gives a new node only its local member, or the external endpoints that the ConfigMap has.
  var listsAfterJoins: [Step] {
    guard tool == .kubeadm, let end = migration.steps.last?.after else { return [] }
    let servers = sides.problem.servers
    let changesMembers = sides.problem.members.contains { $0.before == nil || $0.after == nil }
    let joined = migration.steps.compactMap { step -> Int? in
      switch step.move {
      case .joinMachine(let index):
        servers[index].after == servers[index].companion.map { [$0] } ? nil : index
      case .addServer(let index): changesMembers ? index : nil
      default: nil
      }
    }
    let updated =
      joined
      + migration.steps.compactMap {
        if case .setServers(let index) = $0.move { index } else { nil }
      }
    let lists = Set(servers.compactMap(\.after))
    let isExternal = sides.members.indices.contains {
      !member($0).isStacked && sides.problem.members[$0].after != nil
    }
    let key =
      isExternal
      ? "etcd.external.endpoints, in place of any etcd.local,"
      : "etcd-servers under apiServer.extraArgs"
    // The ConfigMap has one list for all nodes.
    let stored: [String] =
      if updated.isEmpty {
        []
      } else if lists.count == 1 {
        ["set \(key) to \(urls(of: lists.first))"]
      } else {
        ["remove any etcd-servers under apiServer.extraArgs, because the lists differ by node"]
      }
    return joined.flatMap { setServers($0, end, end) } + storedConfigSteps(stored, end)
  }
}
