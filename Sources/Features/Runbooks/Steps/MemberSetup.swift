internal import ClusterModel
internal import Syntax

extension Cluster {
  /// Returns a machine's own settings, completed by those of every machine.
  func setup(of machine: MigrationElement) -> MachineSetup {
    let keys = [
      machine.machine, machine.name, machine.kubernetesName, machine.host, MachineSetup.unnamed,
    ]
    return keys.compactMap { $0.flatMap { stated.setups[$0] } }.reduce(into: MachineSetup()) {
      $0.merge($1)
    }
  }
}

/// How one machine runs etcd: the settings in its config, or else the tool's defaults.
struct MemberSetup {
  /// The place where etcd gets its settings.
  enum Source { case environmentFile, unitFlags, staticPod }

  let source: Source
  /// The data directory of etcd or the distribution, as a path on the host.
  let dataDirectory: String
  /// Whether no config for this machine gives the data directory.
  let isDataDirectoryAssumed: Bool
  /// The flags that the distribution's reset or install command needs.
  let flags: [String]

  init(of member: MigrationElement, in cluster: Cluster?, tool: ManagingTool) {
    let setups = cluster?.stated.setups ?? [:]
    let setup = cluster?.setup(of: member)
    let all = cluster?.invocations(of: .etcd) ?? []
    let etcd = all.first {
      $0.flag("name")?.flag.text == member.label || $0.machine == member.machine
    }
    let layers = (etcd.map { [$0] } ?? all).flatMap(\.layers).compactMap { cluster?.flagSets[$0] }
    source =
      if layers.contains(where: { $0.format.has(.describesPods) }) {
        .staticPod
      } else if layers.contains(where: {
        $0.isCommandLine && $0.arePassedAsFlags && $0.flag("initial-cluster") != nil
      }) {
        .unitFlags
      } else {
        .environmentFile
      }
    let distributionDefault: String? =
      switch tool {
      case .k3s, .rke2: "/var/lib/rancher/\(tool.option)"
      case .k0s: "/var/lib/k0s"
      default: nil
      }
    // A member without a config is assumed to match the others, if those agree.
    let onHosts = Set(setups.values.compactMap(\.dataDirectory))
    let others = onHosts.isEmpty ? Set(all.compactMap { $0.flag("data-dir")?.flag.text }) : onHosts
    let candidates = [
      setup?.dataDirectory, distributionDefault, etcd?.flag("data-dir")?.flag.text,
      others.count == 1 ? others.first : nil,
    ]
    let directory = Visible.text(candidates.firstResult(\.self) ?? "/var/lib/etcd")
    dataDirectory = directory.hasSuffix("/") ? String(directory.dropLast()) : directory
    isDataDirectoryAssumed = setup?.dataDirectory == nil && etcd?.flag("data-dir")?.flag.text == nil
    let isCustom = distributionDefault != nil && dataDirectory != distributionDefault
    flags =
      (isCustom ? ["--data-dir=\(dataDirectory)"] : [])
      + (setup?.flags ?? []).map { Visible.text($0) }
  }

  /// Returns the commands that make the flags in etcd's unit join an existing cluster.
  static func unitEdit(initialCluster: String) -> [String] {
    ["UNIT=$(systemctl show -p FragmentPath --value etcd)"]
      + flagEdit(of: "\"$UNIT\"", initialCluster: initialCluster, separator: " ")
      + ["systemctl daemon-reload"]
  }

  private static let manifest = "\(RepairProcedure.manifests)/etcd.yaml"
  static let stoppedManifest = "/etc/kubernetes/etcd.yaml.stopped"
  static let stopPod = ["if [ -e \(manifest) ]; then mv \(manifest) \(stoppedManifest); fi"]
  static let startPod = "mv \(stoppedManifest) \(manifest)"

  /// Returns the commands that make the flags in a stopped static pod join an existing cluster.
  static func podEdit(initialCluster: String) -> [String] {
    flagEdit(of: stoppedManifest, initialCluster: initialCluster, separator: "\\n\\1")
  }

  /// Returns the commands that edit the flags in a file. `separator` is sed's text between two flags,
  /// in which `\1` is the start of the line.
  private static func flagEdit(of file: String, initialCluster: String, separator: String)
    -> [String]
  {
    let members = initialCluster.map { "\\&#".contains($0) ? "\\\($0)" : "\($0)" }.joined()
    let existing = "--initial-cluster-state=existing"
    let edits = [
      "s#--initial-cluster-state[= ]+[\"a-z]+#\(existing)#",
      "s#^(.*)--initial-cluster[= ]+[^ \\\\]+#\\1--initial-cluster=\(members)\(separator)\(existing)#",
    ]
    return edits.map { "sed -i -E \(ShellWord.quoted($0)) \(file)" }
      + ["grep -q -e \(existing) \(file)"]
  }
}
