package import ClusterModel

/// An installer's steps for one state of a broken cluster. Its texts contain `{variables}`, which
/// `RepairScript` fills in.
package struct RepairProcedure: Sendable {
  /// The state to repair. The raw values appear in the JSON output.
  package enum State: String, CaseIterable, Sendable {
    case deadMember = "dead-member"
    /// A control-plane node without an etcd member.
    case deadNode = "dead-node"
    case staleMember = "stale-member"
    case lostQuorum = "lost-quorum"
    case noSpace = "no-space"
    case expiredCertificates = "expired-certificates"
  }

  /// The machines on which a step runs.
  enum Place: Sendable {
    /// Any machine with the tool's own client.
    case workstation
    /// The healthy member that the repair relies on.
    case survivor
    /// The machine of the current repetition.
    case node
    /// The etcd machines that are still there.
    case live
    /// The control-plane nodes that are still there.
    case controlPlane
  }

  /// The members for each of which a run of steps is repeated.
  enum Group: Sendable {
    case dead, live
    /// The live members besides the survivor.
    case others
    /// The live members besides the survivor, and then the dead ones.
    case rejoining
    /// The nodes that are up at a new address, and whose members have the old one.
    case moved
  }

  struct Step: Sendable {
    let title: String
    let place: Place
    var note = ""
    var commands: [String] = []
    var isIrreversible = false
    var group: Group?
    /// The stage that follows the step's own note and commands. A machine without it skips the step.
    var part: MachineRebuild.Part?
  }

  let steps: [Step]
  /// The upstream page that the steps follow.
  let link: String
  /// Whether haplan's tests run the commands.
  var isTested = false
  /// Who repairs the cluster, if that is not done by hand.
  var owner: String?
}

extension RepairProcedure.Step {
  init(
    _ title: String, on place: RepairProcedure.Place, note: String = "",
    _ commands: [String] = [], building part: MachineRebuild.Part? = nil,
    isIrreversible: Bool = false
  ) {
    self.init(
      title: title, place: place, note: note, commands: commands, isIrreversible: isIrreversible,
      part: part)
  }
}

extension [RepairProcedure.Step] {
  /// Returns the steps, to be repeated together for each member of a group.
  func repeated(for group: RepairProcedure.Group) -> Self {
    map { step in
      var step = step
      step.group = group
      return step
    }
  }
}

extension ManagingTool {
  /// The procedure for each state. A dead member has none if `migrate` plans a full runbook for it.
  package var procedures: [RepairProcedure.State: RepairProcedure] {
    switch self {
    case .rke, .kubeKey, .kubeOne, .sealos, .kind, .eksAnywhere, .omni, .other: [:]
    case .etcd: RepairProcedure.etcd
    case .kubeadm: RepairProcedure.kubeadm
    case .kubespray: RepairProcedure.kubespray
    case .k3s, .rke2: RepairProcedure.rancher(isRKE2: self == .rke2)
    case .talos: RepairProcedure.talos
    case .k0s: RepairProcedure.k0s
    case .kops:
      Self.owned(
        "etcd-manager owns the members of a kOps cluster, and restores the main and events clusters from its backups",
        "https://kops.sigs.k8s.io/operations/etcd_backup_restore_encryption/")
    case .clusterAPI:
      Self.owned(
        "The KubeadmControlPlane controller replaces an unhealthy Machine, but only while quorum holds. Pause the cluster before any manual recovery",
        "https://cluster-api.sigs.k8s.io/tasks/automated-machine-management/healthchecking")
    case .openShift:
      Self.owned(
        "The etcd operator owns the members of an OpenShift cluster, and its quorum-restore.sh restores a lost quorum",
        "https://docs.okd.io/latest/backup_and_restore/control_plane_backup_and_restore/disaster_recovery/quorum-restoration.html"
      )
    case .microK8s:
      Self.owned(
        "MicroK8s manages dqlite itself, so no etcd command applies",
        "https://microk8s.io/docs/restore-quorum")
    }
  }

  private static func owned(_ owner: String, _ link: String) -> [RepairProcedure.State:
    RepairProcedure]
  {
    let procedure = RepairProcedure(steps: [], link: link, owner: owner)
    return Dictionary(uniqueKeysWithValues: RepairProcedure.State.allCases.map { ($0, procedure) })
  }
}
