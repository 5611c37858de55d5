internal import ClusterModel
internal import Syntax

/// The places where an installer keeps etcd's files, and the commands that depend on them.
struct RepairPaths {
  /// etcd's data directory, or that of k3s or RKE2.
  let data: String
  /// The flag that gives k3s or RKE2 a data directory other than its default.
  let dataFlag: String
  let environmentFile: String
  /// The commands that replace a line of a procedure that consists of one variable.
  let commands: [String: [String]]

  /// Uses the paths in the cluster's config, or else the installer's defaults.
  init(_ repairer: Repairer, of cluster: Cluster?, survivor: MigrationElement) {
    let isRancher = repairer == .k3s || repairer == .rke2
    let stated =
      isRancher
      ? cluster?.stated.dataDirectory
      : cluster?.invocations(of: .etcd).firstResult { $0.flag("data-dir")?.flag.text }
    let standard = isRancher ? "/var/lib/rancher/\(repairer.rawValue.inLowercase)" : "/var/lib/etcd"
    let directory = Visible.text(stated ?? standard)
    data = directory.hasSuffix("/") ? String(directory.dropLast()) : directory
    dataFlag = isRancher && stated != nil ? " --data-dir=\(ShellWord.quoted(data))" : ""
    environmentFile = repairer == .kubespray ? "/etc/etcd.env" : "/etc/default/etcd"
    let (manifests, stopped) = (RepairProcedure.manifests, RepairProcedure.stopped)
    let units = "kube-apiserver kube-controller-manager kube-scheduler"
    commands = [
      "{etcdctl-setup}": Self.setup(repairer, cluster, survivor),
      "{stop-api}": repairer == .etcd
        ? ["systemctl stop \(units)"]
        : [
          "mkdir -p \(stopped)",
          "(cd \(manifests) && mv \(RepairProcedure.controlPlanePods) \(stopped)/)",
        ],
      "{start-api}": [
        repairer == .etcd ? "systemctl start \(units)" : "mv \(stopped)/*.yaml \(manifests)/"
      ],
    ]
  }

  /// Returns the lines that point etcdctl on the survivor at its own member.
  private static func setup(_ repairer: Repairer, _ cluster: Cluster?, _ survivor: MigrationElement)
    -> [String]
  {
    let stated = CertificateFiles(of: cluster)
    let isPod =
      repairer == .kubeadm && (cluster == nil || survivor.isStacked)
      || cluster?.stated.delegatesEtcdToKubeadm == true
    let known: [String]? =
      if isPod {
        ["ca.crt", "server.crt", "server.key"].map { "/etc/kubernetes/pki/etcd/\($0)" }
      } else if repairer == .kubespray {
        ["ca", "admin-\(survivor.machine)", "admin-\(survivor.machine)-key"].map {
          "/etc/ssl/etcd/ssl/\($0).pem"
        }
      } else if repairer == .k0s {
        ["etcd/ca.crt", "apiserver-etcd-client.crt", "apiserver-etcd-client.key"].map {
          "/var/lib/k0s/pki/\($0)"
        }
      } else {
        nil
      }
    let endpoint = known == nil ? survivor.clientURL : "https://127.0.0.1:\(StandardPort.etcd)"
    let files =
      endpoint.hasPrefix("https") ? known ?? [stated.ca, stated.client, stated.clientKey] : []
    let mark = known != nil || stated.isStated ? "" : "  # replace: your path"
    return ["export ETCDCTL_ENDPOINTS=\(ShellWord.quoted(endpoint))"]
      + zip(["CACERT", "CERT", "KEY"], files).map {
        "export ETCDCTL_\($0)=\(ShellWord.quoted($1))\(mark)"
      }
  }
}
