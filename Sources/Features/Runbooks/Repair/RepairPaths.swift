internal import ClusterModel
internal import Syntax

/// The commands that depend on how one machine runs etcd and the control plane.
struct RepairPaths {
  /// The commands that replace a line of a procedure that consists of one variable.
  let commands: [String: [String]]

  /// `initialCluster` lists the members at the time when this one joins.
  init(
    _ tool: ManagingTool, of cluster: Cluster?, member: MigrationElement, isSurvivor: Bool,
    initialCluster: String
  ) {
    let setup = MemberSetup(of: member, in: cluster, tool: tool)
    let isPod = setup.source == .staticPod
    let file = tool == .kubespray ? "/etc/etcd.env" : "/etc/default/etcd"
    let joinConfig =
      switch setup.source {
      case .staticPod: MemberSetup.podEdit(initialCluster: initialCluster)
      case .unitFlags: MemberSetup.unitEdit(initialCluster: initialCluster)
      case .environmentFile:
        [
          RepairProcedure.check(
            "systemctl show -p EnvironmentFiles etcd | grep -qF \(file)",
            else:
              "etcd does not read this file; set the next two values in its config, and run the rest"
          ),
          "echo ETCD_INITIAL_CLUSTER=\(ShellWord.quoted(initialCluster)) >>\(file)",
          "echo ETCD_INITIAL_CLUSTER_STATE=existing >>\(file)",
        ]
      }
    let hasUnits = tool == .etcd && !isPod
    let (manifests, stopped) = (RepairProcedure.manifests, RepairProcedure.stopped)
    let units = "kube-apiserver kube-controller-manager kube-scheduler"
    commands = [
      "{etcdctl-setup}": Self.setup(tool, cluster, member, dataDirectory: setup.dataDirectory),
      "{restore-tool}": isSurvivor ? RepairProcedure.hasRestoreTool : [],
      "{runs-etcd}": [
        isPod ? RepairProcedure.hasStaticPod("etcd") : RepairProcedure.hasUnit("etcd")
      ],
      "{stop-etcd}": isPod ? MemberSetup.stopPod : ["systemctl stop etcd"],
      "{start-etcd}": isPod
        ? [MemberSetup.startPod] : ["systemctl enable etcd", "systemctl start etcd"],
      "{join-config}": joinConfig,
      "{stop-api}": hasUnits
        ? ["systemctl stop \(units)"]
        : [Shell.stop] + RepairProcedure.hasTools("pgrep") + [
          "mkdir -p \(stopped)",
          "(cd \(manifests) && mv \(RepairProcedure.controlPlanePods) \(stopped)/)",
        ] + RepairProcedure.waitUntilStopped("kube-apiserver"),
      "{start-api}": [
        hasUnits ? "systemctl start \(units)" : "mv \(stopped)/*.yaml \(manifests)/"
      ],
    ]
  }

  /// Returns the command that runs kubectl as the administrator on one of a tool's servers.
  static func kubectl(_ tool: ManagingTool, dataDirectory: String) -> String {
    switch tool {
    case .k3s, .k0s: "\(tool.option) kubectl"
    case .rke2:
      "\(ShellWord.quoted(dataDirectory))/bin/kubectl --kubeconfig=/etc/rancher/rke2/rke2.yaml"
    default: "kubectl"
    }
  }

  /// Returns the lines that point etcdctl on a machine at its own member.
  private static func setup(
    _ tool: ManagingTool, _ cluster: Cluster?, _ member: MigrationElement, dataDirectory: String
  )
    -> [String]
  {
    let stated = CertificateFiles(of: cluster)
    let isPod =
      tool == .kubeadm && (member.isStacked || cluster?.hasExternalMembers != true)
      || cluster?.stated.delegatesEtcdToKubeadm == true
    let known: [String]? =
      if isPod {
        ["ca.crt", "server.crt", "server.key"].map { "/etc/kubernetes/pki/etcd/\($0)" }
      } else if tool == .kubespray {
        ["ca", "admin-\(member.machine)", "admin-\(member.machine)-key"].map {
          "/etc/ssl/etcd/ssl/\($0).pem"
        }
      } else if tool == .k0s {
        ["etcd/ca.crt", "apiserver-etcd-client.crt", "apiserver-etcd-client.key"].map {
          "\(dataDirectory)/pki/\($0)"
        }
      } else {
        nil
      }
    let endpoint = known == nil ? member.clientURL : "https://127.0.0.1:\(StandardPort.etcd)"
    let files =
      endpoint.hasPrefix("https") ? known ?? [stated.ca, stated.client, stated.clientKey] : []
    let mark = known != nil || stated.isStated ? "" : "  # replace: your path"
    return ["export ETCDCTL_ENDPOINTS=\(ShellWord.quoted(endpoint))"]
      + zip(["CACERT", "CERT", "KEY"], files).map {
        "export ETCDCTL_\($0)=\(ShellWord.quoted($1))\(mark)"
      }
  }
}
