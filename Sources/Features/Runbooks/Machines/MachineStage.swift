package import ClusterModel
internal import Syntax

/// One part of building a blank machine. The README of a new cluster, the runbooks and the repairs all
/// use these, and differ only in where the machine's files come from.
package struct MachineStage: Sendable {
  /// A file that belongs to one machine.
  struct File: Sendable {
    /// The path in the machine's directory of a plan.
    let source: String
    let directory: String
    var mode = "644"
    /// A pattern that the file must contain, which tells it from a package's default; `nil` if the stage's
    /// checks cover the file.
    var pattern: String? = "."

    var path: String { "\(directory)/\(PathName.base(source))" }
  }

  /// Sentences on what the machine needs first.
  package internal(set) var prerequisites: String
  /// Read-only commands that fail if a prerequisite is missing.
  var checks: [String] = []
  var files: [File] = []
  /// The commands to run as root once the files are in place.
  var start: [String] = []

  /// The commands for a new cluster, to be run in the machine's directory of the plan.
  package var installCommands: [String] {
    files.map { "install -D -m \($0.mode) -t \($0.directory) \($0.source)" } + start
  }

  /// The commands for a running cluster.
  var restoreCommands: [String] { allChecks + start }

  /// The checks, and the commands that stop until the machine has its own files, which haplan does not have.
  var allChecks: [String] {
    checks
      + files.compactMap { file in
        file.pattern.map {
          RepairProcedure.check(
            "grep -qs \(ShellWord.quoted($0)) \(file.path)", else: "restore \(file.path)")
        }
      }
  }

  /// The instructions that go with `restoreCommands`.
  var restoreNote: String {
    files.isEmpty ? prerequisites : "\(prerequisites) \(Self.restoring(files.map(\.path)))"
  }

  /// Returns a stage that changes nothing, and passes once a machine is ready for all of these stages.
  static func preparation(for stages: [MachineStage]) -> MachineStage {
    MachineStage(
      prerequisites: stages.map(\.prerequisites).joined(separator: " "),
      checks: stages.flatMap(\.checks), files: stages.flatMap(\.files))
  }

  static func restoring(_ files: [String]) -> String {
    "Restore this machine's own \(Words.listed(files)) from your repository, a backup or the output of `haplan plan`. "
      + "Never use a copy from another machine, and keep the old address."
  }
}

extension MachineStage {
  // MARK: Load balancers

  /// Returns the stage that starts HAProxy, nginx or keepalived; `nil` if `kinds` has none of them.
  package static func balancer(_ kinds: [LoadBalancer.Kind]) -> MachineStage? {
    let configs: [(kind: LoadBalancer.Kind, file: File)] = [
      (
        .haproxy,
        File(source: "haproxy.cfg", directory: "/etc/haproxy", pattern: "^[[:space:]]*server")
      ),
      (.nginx, File(source: "nginx.conf", directory: "/etc/nginx", pattern: "stream")),
      (.keepalived, File(source: "keepalived.conf", directory: "/etc/keepalived")),
    ]
    let own = configs.filter { kinds.contains($0.kind) }
    guard !own.isEmpty else { return nil }
    let units = own.map(\.kind.rawValue).joined(separator: " ")
    let programs = own.map { $0.kind == .nginx ? "nginx with its stream module" : $0.kind.rawValue }
    let hasVRRP = kinds.contains(.keepalived)
    let booleans = own.filter { $0.kind != .nginx }.map { "\($0.kind.rawValue)_connect_any=1" }
    return MachineStage(
      prerequisites:
        "Install \(Words.listed(programs + (hasVRRP ? ["curl"] : []))), and open the endpoint's port"
        + (hasVRRP ? " and VRRP (IP protocol 112)" : "") + " in the firewall."
        + (booleans.isEmpty
          ? "" : " With SELinux, run `setsebool -P \(booleans.joined(separator: " "))`."),
      checks: own.flatMap { RepairProcedure.hasTools($0.kind.rawValue) },
      files: own.map(\.file), start: ["systemctl enable \(units)", "systemctl restart \(units)"])
  }

  /// kube-vip as a static pod.
  package static let kubeVIP = MachineStage(
    prerequisites:
      "kube-vip uses the interface of the default route, unless you set vip_interface.",
    files: [File(source: "kube-vip.yaml", directory: RepairProcedure.manifests, mode: "600")])

  // MARK: Units

  /// etcd under systemd. The first members of a cluster wait for each other, so the start must not block.
  package static let etcd = MachineStage(
    prerequisites:
      "Install etcd, etcdctl and etcdutl of one release in /usr/local/bin, and open TCP ports 2379 and 2380.",
    files: [File(source: "etcd.service", directory: "/etc/systemd/system")],
    start: ["systemctl enable --now --no-block etcd"])

  /// The API server, the controller manager and the scheduler under systemd.
  package static let controlPlaneUnits = MachineStage(
    prerequisites:
      "Install the three Kubernetes servers in /usr/local/bin, and open TCP port 6443.",
    files: [File(source: "kube-*.service", directory: "/etc/systemd/system")],
    start: ["systemctl enable --now kube-apiserver kube-controller-manager kube-scheduler"])

  // MARK: Distributions

  /// Returns the stage for a k3s or RKE2 server. Without a `version`, it installs the stable release.
  package static func rancher(_ tool: ManagingTool, version: String?) -> MachineStage {
    let name = tool.option
    let release = version.map { text in
      let version = (text.hasPrefix("v") ? "" : "v") + text
      // Not every patch version has a release, so a minor version selects a channel.
      let isMinor = version.count { $0 == "." } == 1
      let firstBuild = tool == .k3s ? "+k3s1" : "+rke2r1"
      let suffix = isMinor || version.hasSubstring("+") ? "" : firstBuild
      return
        "INSTALL_\(name.uppercased())_\(isMinor ? "CHANNEL" : "VERSION")=\(ShellWord.quoted(Visible.text(version + suffix))) "
    }
    return MachineStage(
      prerequisites: "Open TCP ports 2379, 2380, 6443\(tool == .rke2 ? ", 9345" : "") and 10250, "
        + "and UDP port 8472.",
      files: [
        File(
          source: "\(name)/config.yaml", directory: "/etc/rancher/\(name)", mode: "600",
          pattern: nil)
      ],
      start: ["curl -sfL https://get.\(name).io | \(release ?? "")sh -"]
        + (tool == .rke2 ? ["systemctl enable --now rke2-server"] : []))
  }

  /// The playbook run that builds every blank machine of a kubespray inventory.
  package static let kubesprayCommand = "ansible-playbook -i \"$INVENTORY\" -b cluster.yml"

  /// Returns the inventory change and the commands that join machines to a running kubespray cluster
  /// (docs/operations/nodes.md). Its join_etcd_member.yml names the existing members by their position.
  static func kubespray(joining hosts: String) -> (change: String, commands: [String]) {
    (
      "list \(hosts) in the inventory with all host variables, such as ip and node_labels. Put new hosts last in each group, because the playbook relies on the first host. "
        + "Also remove etcd_member_name from all hosts, because it can give two members one name",
      [
        "ansible-playbook -i \"$INVENTORY\" -b playbooks/facts.yml",
        kubesprayCommand
          + " --limit=etcd,kube_control_plane -e ignore_assert_errors=yes -e etcd_retries=10",
      ]
    )
  }

  /// Returns the playbook run that removes one host. Every playbook rejects an even number of etcd hosts.
  /// A dead host has no facts, from which the playbook would take the address in its member's peer URL.
  static func kubespray(removing host: String, isAlive: Bool, peerAddress: String? = nil) -> String
  {
    let offline = " -e reset_nodes=false -e allow_ungraceful_removal=true"
    let address = peerAddress.map {
      " -e main_access_ip="
        + (IPAddress.parse($0) == nil ? "ADDRESS  # replace: the address in the peer URL" : $0)
    }
    return
      "ansible-playbook -i \"$INVENTORY\" -b remove-node.yml -e node=\(host) -e ignore_assert_errors=yes"
      + (isAlive ? "" : offline + (address ?? ""))
  }

  /// Returns the command that configures a Talos machine. Its patch has the hostname, labels and VIP.
  package static func talosCommand(node: String, address: String) -> [String] {
    [
      "talosctl apply-config --insecure --nodes \(address)",
      "--file controlplane.yaml --config-patch @\(node)/talos.yaml",
    ]
  }
}
