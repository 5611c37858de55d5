public import Syntax

/// One API version or kind of an installer's config, and the keys in which it takes the components' flags.
public struct InstallerConfig: Sendable {
  /// The sections. A flag belongs in the first one of its component that takes it.
  public let sections: [FlagSection]
  /// The first Kubernetes minor version that has this config.
  var firstRelease = 0

  /// `place` is the config's usual name, as the object of "merge … into". A component without keys has no section.
  private init(
    _ format: FormatName, in place: String, form: FlagSection.Form, since firstRelease: Int = 0,
    keys: (Component) -> [String]?
  ) {
    self.firstRelease = firstRelease
    sections = Component.allCases.compactMap { component in
      keys(component).map {
        FlagSection(of: component, at: $0, form: form, format: format, place: place)
      }
    }
  }

  private init(_ sections: [FlagSection]) { self.sections = sections }

  /// Returns the config with the keys of its own that etcd's timings have, instead of a list of etcd's flags.
  private func withEtcdFields(at keys: [String], heartbeat: String, election: String)
    -> InstallerConfig
  {
    var section = sections[0]
    (section.component, section.keys) = (.etcd, keys)
    section.form = .fields([EtcdTiming.heartbeatFlag: heartbeat, EtcdTiming.electionFlag: election])
    return InstallerConfig(sections + [section])
  }

  /// Returns the config as a part of another one, below some keys.
  private func embedded(at keys: [String], in format: FormatName, place: String) -> InstallerConfig
  {
    InstallerConfig(
      sections.map {
        FlagSection(
          of: $0.component, at: keys + $0.keys, form: $0.form, format: format, place: place)
      })
  }
}

extension InstallerConfig {
  // MARK: kubeadm and Cluster API

  /// kubeadm's ClusterConfiguration up to v1beta3.
  public static let kubeadmV1beta3 = kubeadm(.mapping, since: 0)
  /// kubeadm's ClusterConfiguration from v1beta4 on.
  public static let kubeadmV1beta4 = kubeadm(.nameValueList, since: 31)

  private static func kubeadm(_ form: FlagSection.Form, since release: Int) -> InstallerConfig {
    let place = "kubeadm's ClusterConfiguration (usually kubeadm-config.yaml)"
    return InstallerConfig(.kubeadm, in: place, form: form, since: release) {
      ($0 == .etcd ? ["etcd", "local"] : [$0.configKey]) + ["extraArgs"]
    }
  }

  /// Returns the config in the `spec` of a Cluster API control plane, if haplan knows that kind. `listsArguments` is
  /// set from v1beta2 on.
  public static func clusterAPI(kind: String, listsArguments: Bool) -> InstallerConfig? {
    let place = "the `spec` of the \(kind)"
    switch kind {
    case "KubeadmControlPlane":
      return (listsArguments ? kubeadmV1beta4 : kubeadmV1beta3).embedded(
        at: ["kubeadmConfigSpec", "clusterConfiguration"], in: .clusterAPI, place: place)
    case "K0sControlPlane":
      return k0s.embedded(at: ["k0sConfigSpec", "k0s"], in: .clusterAPI, place: place)
    case "RKE2ControlPlane":
      return InstallerConfig(.clusterAPI, in: place, form: .assignmentList) {
        let keys =
          [.etcd: ["etcd", "customConfig"], .apiServer: ["kubeAPIServer"]][$0] ?? [$0.prefixedKey]
        return ["serverConfig"] + keys + ["extraArgs"]
      }
    case "KThreesControlPlane":
      return InstallerConfig(.clusterAPI, in: place, form: .assignmentList) {
        if $0 == .etcd { return nil }
        return [
          "kthreesConfigSpec", "serverConfig",
          $0 == .apiServer ? "kubeAPIServerArg" : "\($0.prefixedKey)Args",
        ]
      }
    default: return nil
    }
  }

  // MARK: k3s, RKE2 and RKE

  /// The config.yaml of k3s.
  public static let k3s = rancherServer("k3s")
  /// The config.yaml of RKE2.
  public static let rke2 = rancherServer("rke2")
  /// The `spec.rkeConfig` of a cluster that Rancher provisions.
  public static let rancher = rke2.embedded(
    at: ["machineGlobalConfig"], in: .machinePools, place: "the Cluster's `spec.rkeConfig`")

  private static func rancherServer(_ tool: String) -> InstallerConfig {
    InstallerConfig(
      .k3s, in: "/etc/rancher/\(tool)/config.yaml on every server", form: .assignmentList
    ) {
      ["\($0.program)-arg"]
    }
  }

  /// Returns the inventory variables from which a playbook generates the servers' arguments and config.yaml. The
  /// `passing` components have arguments already, which would replace their lists in the config.
  public static func serverPlaybook(
    argumentVariable: String?, passing: Set<Component>, configVariable: String?
  ) -> InstallerConfig {
    InstallerConfig(
      k3s.sections.compactMap { original in
        let usesArguments = configVariable == nil || passing.contains(original.component)
        guard let variable = usesArguments ? argumentVariable : configVariable else { return nil }

        var section = original
        section.place = "the inventory's `\(variable)`"
        section.isEditable = false
        if usesArguments { section.form = .repeatedArgument }
        return section
      })
  }

  /// The cluster.yml of RKE.
  public static let rke = InstallerConfig(.rke, in: "cluster.yml", form: .mapping) {
    [
      "services",
      [.apiServer: "kube-api", .controllerManager: "kube-controller"][$0] ?? $0.configKey,
      "extra_args",
    ]
  }

  // MARK: Talos

  /// The main document of a machine config. Talos sets `--etcd-servers` itself.
  public static let talos = InstallerConfig(
    .talos, in: "every control-plane machine config (usually controlplane.yaml)", form: .mapping
  ) { $0 == .apiServer ? nil : ["cluster", $0.configKey, "extraArgs"] }

  /// The documents that the controller manager and the scheduler have from Talos 1.14 on. Talos rejects their keys in
  /// the main document beside them.
  public static let talosDocuments = InstallerConfig(
    Component.electing.map { component in
      talosSection(
        of: component,
        in: component == .scheduler ? "KubeSchedulerConfig" : "KubeControllerManagerConfig")
    })

  /// The document that etcd has from Talos 1.15 on.
  public static let talosEtcdSection = talosSection(of: .etcd, in: "EtcdMemberConfig")

  private static func talosSection(of component: Component, in kind: String) -> FlagSection {
    FlagSection(
      of: component, at: ["extraArgs"], form: .mapping, format: .talos,
      place: "the \(kind) document of every control-plane machine config", documentKind: kind)
  }

  /// Returns talhelper's talconfig.yaml, which takes flags in patches to the machine configs that it generates.
  public static func talhelper(hasDocuments: Bool) -> InstallerConfig {
    let sections = (hasDocuments ? talosDocuments.sections : []) + talos.sections
    return InstallerConfig(
      sections.uniqued(by: \.component).map { section in
        var patch = section
        patch.patchList = ["controlPlane", "patches"]
        patch.place = "a new patch under `controlPlane.patches` in talconfig.yaml"
        return patch
      })
  }

  // MARK: Other installers

  /// A k0s ClusterConfig.
  public static let k0s = InstallerConfig(
    .k0sctl, in: "k0s's ClusterConfig (usually k0s.yaml)", form: .mapping
  ) {
    ["spec"] + ([.etcd: ["storage", "etcd"], .apiServer: ["api"]][$0] ?? [$0.configKey]) + [
      "extraArgs"
    ]
  }

  /// A k0sctl Cluster.
  public static let k0sctl = k0s.embedded(
    at: ["spec", "k0s", "config"], in: .k0sctl, place: "k0sctl.yaml")

  /// A kOps Cluster.
  public static let kOps = InstallerConfig(
    .kops, in: "the Cluster (`kops edit cluster`)",
    form: .fields([
      LeaderElection.Timing.lease.flag: "leaderElectLeaseDuration",
      LeaderElection.Timing.renewDeadline.flag: "leaderElectRenewDeadlineDuration",
      LeaderElection.Timing.retryPeriod.flag: "leaderElectRetryPeriod",
    ])
  ) { $0.electsLeader ? ["spec", $0.prefixedKey, "leaderElection"] : nil }

  /// A KubeOneCluster, from v1beta2 on.
  public static let kubeOne = InstallerConfig(.kubeone, in: "the KubeOneCluster", form: .mapping) {
    $0 == .etcd ? nil : ["controlPlaneComponents", $0.configKey, "flags"]
  }

  /// The Cluster of KubeKey 3.
  public static let kubeKey3 = InstallerConfig(
    .kubekey, in: "KubeKey's Cluster (usually config-sample.yaml)", form: .assignmentList
  ) {
    $0 == .etcd
      ? nil : ["spec", "kubernetes", $0 == .apiServer ? "apiserverArgs" : "\($0.configKey)Args"]
  }
  .withEtcdFields(
    at: ["spec", "etcd"], heartbeat: "heartbeatInterval", election: "electionTimeout")

  /// The Config of KubeKey 4 (builtin/core/roles/defaults).
  public static let kubeKey4 = InstallerConfig(
    .kubekey, in: "KubeKey's Config (usually config.yaml)", form: .mapping
  ) {
    let key =
      [.apiServer: "apiserver", .controllerManager: "controller_manager"][$0] ?? $0.configKey
    return $0 == .etcd ? nil : ["spec", "kubernetes", key, "extra_args"]
  }
  .withEtcdFields(
    at: ["spec", "etcd", "env"], heartbeat: "heartbeat_interval", election: "election_timeout")

  /// kubespray's variables. It has one for the lease and one for the renew deadline, but none for the retry period
  /// (roles/kubernetes/control-plane/defaults/main).
  public static let kubespray: InstallerConfig = {
    func section(_ component: Component, _ keys: [String], _ form: FlagSection.Form) -> FlagSection
    {
      FlagSection(
        of: component, at: keys, form: form, format: .ansibleInventory,
        place: "the variables file that has them now, or else group_vars/all/all.yml")
    }
    func leaseVariables(prefix: String) -> FlagSection.Form {
      let flags = [LeaderElection.Timing.lease.flag, LeaderElection.Timing.renewDeadline.flag]
      return .fields(
        Dictionary(
          uniqueKeysWithValues: flags.map { ($0, "\(prefix)_\($0.replacing("-", with: "_"))") }))
    }

    let retry = LeaderElection.Timing.retryPeriod.flag
    return InstallerConfig([
      section(.apiServer, ["kube_kubeadm_apiserver_extra_args"], .mapping),
      section(.controllerManager, [], leaseVariables(prefix: "kube_controller_manager")),
      section(
        .controllerManager, ["kube_kubeadm_controller_extra_args"],
        .fields([retry: retry, "master": "master"])),
      section(.scheduler, [], leaseVariables(prefix: "kube_scheduler")),
      section(
        .scheduler, ["kube_scheduler_leader_elect_extra_opts"], .fields([retry: "retryPeriod"])),
      section(.scheduler, ["kube_kubeadm_scheduler_extra_args"], .fields(["master": "master"])),
    ]).withEtcdFields(
      at: [], heartbeat: "etcd_heartbeat_interval", election: "etcd_election_timeout")
  }()
}

extension Component {
  /// The name that most configs give the component's section.
  fileprivate var configKey: String {
    switch self {
    case .apiServer: "apiServer"
    case .controllerManager: "controllerManager"
    case .scheduler: "scheduler"
    case .etcd: "etcd"
    }
  }

  /// That name after `kube`, as in `kubeScheduler`.
  fileprivate var prefixedKey: String {
    "kube" + configKey.prefix(1).uppercased() + configKey.dropFirst()
  }
}

extension ClusterFragment {
  /// Records where the mapping at `parent` takes the components' flags.
  public mutating func addFlagSections(of config: InstallerConfig, in parent: Span) {
    stated.flagSections += config.sections.map { Located($0, parent) }
  }
}
