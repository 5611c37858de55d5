internal import ClusterModel
internal import Syntax

/// The paths of etcd's certificates, and whether the input specifies them.
struct CertificateFiles {
  let ca: String
  let client: String
  let clientKey: String
  let server: String
  let serverKey: String
  let isStated: Bool

  /// Takes the paths from etcd's flags or the API server's, falling back to conventional locations.
  init(of cluster: Cluster?) {
    func value(_ component: Component, _ name: String) -> String? {
      cluster?.invocations(of: component).firstResult { $0.flag(name)?.flag.text }
        ?? cluster?.commonAPIServer.flatMap { component == .apiServer ? $0.invocation : nil }
        .flatMap { $0.flag(name)?.flag.text }
    }
    let ca = value(.etcd, "trusted-ca-file") ?? value(.apiServer, "etcd-cafile")
    let server = value(.etcd, "cert-file")
    let serverKey = value(.etcd, "key-file")
    // A dedicated etcd machine does not have the API server's key.
    let isStacked = cluster?.hasExternalMembers != true
    let client = (isStacked ? value(.apiServer, "etcd-certfile") : nil) ?? server
    let clientKey = (isStacked ? value(.apiServer, "etcd-keyfile") : nil) ?? serverKey
    let directory = "/etc/etcd/pki"
    self.ca = ca ?? "\(directory)/ca.crt"
    self.client = client ?? "\(directory)/client.crt"
    self.clientKey = clientKey ?? "\(directory)/client.key"
    self.server = server ?? "\(directory)/server.crt"
    self.serverKey = serverKey ?? "\(directory)/server.key"
    isStated = ca != nil && client != nil && clientKey != nil && server != nil
  }
}

extension MigrationContext {
  var certificateFiles: CertificateFiles { CertificateFiles(of: from) }

  /// The shell commands to run once before the first check.
  var environment: [String] {
    [Shell.allowComments] + etcdctlSetup + Shell.functions(for: tool)
  }

  /// If no old member stays, returns the commands that run etcdctl on a new member from now on.
  func switchEtcdctl(to index: Int) -> [String] {
    let new = member(index)
    guard retained.isEmpty, let node = new.node else { return [] }
    let functions =
      switch etcdAccess {
      case .pod: Self.podFunctions("kubectl", new.nodeWord(after: "etcd-"))
      case .ssh: sshFunctions(new.host, node)
      default: [String]()
      }
    return functions.isEmpty ? [] : ["# from here on, etcdctl runs on \(node)"] + functions
  }

  /// Returns shell functions that run etcdctl and etcdutl on a kubespray host.
  private func sshFunctions(_ host: String, _ name: String) -> [String] {
    let (files, quoted) = ("/etc/ssl/etcd/ssl", ShellWord.quoted)
    // Quote twice: once for the remote shell and once for the local one.
    return [
      "etcdctl() { " + on(host, "sudo ")
        + "ETCDCTL_ENDPOINTS=https://127.0.0.1:2379 ETCDCTL_CACERT=\(files)/ca.pem "
        + "ETCDCTL_CERT=\(quoted(quoted("\(files)/admin-\(name).pem"))) "
        + "ETCDCTL_KEY=\(quoted(quoted("\(files)/admin-\(name)-key.pem"))) "
        + "/usr/local/bin/etcdctl \"$@\"; }",
      "etcdutl() { " + on(host, "sudo /usr/local/bin/etcdutl \"$@\"; }"),
    ]
  }

  private var etcdctlSetup: [String] {
    let quoted = ShellWord.quoted
    // The data directory is the only one that etcd's pod can write to and the host can read.
    let local = endpointMembers.map(member).first(where: \.isStacked)
    let directory = local.map { MemberSetup(of: $0, in: from, tool: .kubeadm).dataDirectory }
    let snapshot = "SNAPSHOT=" + quoted((directory ?? "/var/lib/etcd") + "/before-migration.db")
    switch etcdAccess {
    case .described:
      return [
        "# kops and kubectl must point to this cluster",
        "NAME=\(quoted(from.name))",
      ]
    case .managed:
      return [
        "# kubectl must point to the management cluster",
        "KCP=\(quoted(controlPlaneObject))",
        "WORKLOAD=\(quoted("\(from.name).kubeconfig"))",
        "clusterctl get kubeconfig \(quoted(from.name)) > \"$WORKLOAD\"",
        "POD=$(kubectl --kubeconfig \"$WORKLOAD\" -n kube-system get pods -l component=etcd -o name "
          + "| head -n 1)",
      ] + Self.podFunctions("kubectl --kubeconfig \"$WORKLOAD\"", "\"$POD\"") + [snapshot]
    case .pod(let pod):
      return [
        "# kubectl must point to this cluster, and you need ssh and sudo on its machines"
      ] + (tool == .kubespray ? [Self.inventory] : []) + Self.podFunctions("kubectl", pod) + [
        snapshot
      ]
        + (addsMembersManually && tool != .kubespray ? newMachineVariables : [])
    case .ssh(let host, let name):
      return [
        "# run from the kubespray directory; you need ssh and sudo on the machines",
        Self.inventory,
      ] + sshFunctions(host, name) + ["SNAPSHOT=/var/backups/before-migration.db"]
    case .directAccess:
      return directAccess
    }
  }

  private static let inventory =
    "INVENTORY=inventory/mycluster/hosts.yaml  # replace: your inventory"

  /// etcdctl inside a static pod, with kubeadm's certificates.
  static let etcdctlInPod =
    "etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt "
    + "--cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key"

  /// Returns shell functions that run etcdctl and etcdutl (etcd 3.5 and later) in a pod.
  private static func podFunctions(_ kubectl: String, _ pod: String) -> [String] {
    let inside = "\(kubectl) -n kube-system exec \(pod) --"
    return [
      "etcdctl() { \(inside) \(etcdctlInPod) \"$@\"; }",
      "etcdutl() { \(inside) etcdutl \"$@\"; }",
    ]
  }

  /// The name of the KubeadmControlPlane.
  private var controlPlaneObject: String {
    from.machineGroups.first { $0.role == .controlPlane }?.name.value
      ?? "\(from.name)-control-plane"
  }

  /// Whether members are added by etcdctl.
  var addsMembersManually: Bool {
    migration.steps.contains { if case .addLearner = $0.move { true } else { false } }
  }

  /// The shell variables for etcd's file paths on a new machine.
  private var newMachineVariables: [String] {
    let files = certificateFiles
    return [
      "ETCD_FILE=/etc/default/etcd  # replace: the etcd unit's environment file",
      "ETCD_CA=\(ShellWord.quoted(files.ca)); ETCD_CERT=\(ShellWord.quoted(files.server)); "
        + "ETCD_KEY=\(ShellWord.quoted(files.serverKey))"
        + (files.isStated ? "" : "  # replace: your certificate paths"),
    ]
  }

  private var directAccess: [String] {
    let urls = endpointMembers.map { member($0).clientURL }
    let files = certificateFiles
    var lines = [
      etcdctlHost == nil
        ? "# run on a machine that can reach etcd; you need ssh and sudo on the others"
        : "# you need ssh and sudo on the machines; etcdctl runs on one that has its certificates",
      "export ETCDCTL_ENDPOINTS=\(ShellWord.quoted(urls.joined(separator: ",")))",
    ]
    if sides.members.contains(where: { $0.peerURL.hasPrefix("https") }) {
      let mark = files.isStated ? "" : "  # replace: your certificate paths"
      lines += [
        "export ETCDCTL_CACERT=\(ShellWord.quoted(files.ca))\(mark)",
        "export ETCDCTL_CERT=\(ShellWord.quoted(files.client))\(mark)",
        "export ETCDCTL_KEY=\(ShellWord.quoted(files.clientKey))\(mark)",
      ]
    }
    if addsMembersManually { lines += newMachineVariables }
    guard let host = etcdctlHost else { return lines + ["SNAPSHOT=\"$PWD/before-migration.db\""] }
    // sudo's own PATH may lack /usr/local/bin.
    let asRoot = "sudo env PATH=/usr/local/bin:/usr/bin"
    let variables = ["ENDPOINTS", "CACERT", "CERT", "KEY"].map {
      "\"ETCDCTL_\($0)='$ETCDCTL_\($0)'\""
    }.joined(separator: " ")
    return lines + [
      "etcdctl() { \(on(host, "\(asRoot) \(variables) etcdctl \"$@\"")) </dev/null; }",
      "etcdutl() { \(on(host, "\(asRoot) etcdutl \"$@\"")) </dev/null; }",
      "SNAPSHOT=/var/lib/etcd-before-migration.db",
    ]
  }

  /// The etcd machine on which etcdctl runs, because the stated certificates are only there. A node that
  /// runs etcd in a pod has no etcdctl.
  var etcdctlHost: String? {
    guard certificateFiles.isStated else { return nil }
    let members = retained.map(member).filter { $0.peerURL.hasPrefix("https") }
    let hasUnits = tool == .etcdctl && from.hasUnit(of: .etcd)
    return (members.first { !$0.isStacked } ?? (hasUnits ? members.first : nil))?.host
  }

  /// How etcdctl reaches etcd.
  enum EtcdAccess {
    case directAccess
    /// Inside a static pod of this name.
    case pod(String)
    /// Inside a static pod of a Cluster API workload cluster.
    case managed
    /// No direct access, because kOps manages etcd.
    case described
    case ssh(host: String, name: String)
  }

  /// The access method for etcd as it runs at the start of the migration.
  var etcdAccess: EtcdAccess {
    let stacked = endpointMembers.first { member($0).isStacked }
    switch tool {
    case .kubeadm:
      return stacked.map { .pod(member($0).nodeWord(after: "etcd-")) } ?? .directAccess
    case .clusterAPI: return .managed
    case .kops: return .described
    case .kubespray:
      guard let first = endpointMembers.first else { return .directAccess }
      // The etcd role, which creates the admin certificates, is skipped for kubeadm's etcd.
      if from.stated.delegatesEtcdToKubeadm {
        return .pod(member(first).nodeWord(after: "etcd-"))
      }
      return .ssh(host: member(first).host, name: member(first).machine)
    case .etcdctl: return .directAccess
    }
  }
}
