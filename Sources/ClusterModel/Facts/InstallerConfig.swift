public import Syntax

/// The config from which an installer generates the flags of the components.
public enum InstallerConfig: Sendable, Equatable {
  /// `listsArguments` is set from kubeadm's v1beta4 on, and from Cluster API's v1beta2 on.
  case kubeadm(listsArguments: Bool)
  case clusterAPI(listsArguments: Bool)
  case kubespray, k3s, rke2, talos, k0s, kOps, kubeKey, rke

  /// The file's usual name, as the object of "merge … into".
  public var usualFile: String {
    switch self {
    case .kubeadm: "kubeadm's ClusterConfiguration (usually kubeadm-config.yaml)"
    case .clusterAPI: "the `spec` of the KubeadmControlPlane"
    case .kubespray: "the variables file that has them now, or else group_vars/all/all.yml"
    case .k3s: "/etc/rancher/k3s/config.yaml on every server"
    case .rke2: "/etc/rancher/rke2/config.yaml on every server"
    case .talos: "every control-plane machine config (usually controlplane.yaml)"
    case .k0s: "k0s's ClusterConfig (k0s.yaml, or `spec.k0s.config` in k0sctl.yaml)"
    case .kOps: "the Cluster (`kops edit cluster`)"
    case .kubeKey: "KubeKey's Cluster (usually config-sample.yaml)"
    case .rke: "cluster.yml"
    }
  }

  /// Returns the sections that pass flags to a component. A flag belongs in the first one that takes it.
  public func sections(of component: Component) -> [FlagSection] {
    let name = Self.key(of: component)
    func section(_ keys: [String], _ form: FlagSection.Form = .mapping) -> [FlagSection] {
      [FlagSection(of: component, at: keys, form: form)]
    }

    switch self {
    case .kubeadm(let listsArguments):
      let keys = component == .etcd ? ["etcd", "local"] : [name]
      return section(keys + ["extraArgs"], listsArguments ? .nameValueList : .mapping)
    case .clusterAPI(let listsArguments):
      return Self.kubeadm(listsArguments: listsArguments).sections(of: component).flatMap {
        section(["kubeadmConfigSpec", "clusterConfiguration"] + $0.keys, $0.form)
      }
    case .kubespray: return Self.kubespraySections(of: component)
    case .k3s, .rke2: return section(["\(component.program)-arg"], .assignmentList)
    case .talos: return section(["cluster", name, "extraArgs"])
    case .k0s:
      let keys = [.etcd: ["storage", "etcd"], .apiServer: ["api"]][component] ?? [name]
      return section(["spec"] + keys + ["extraArgs"])
    case .kOps:
      guard component.electsLeader else { return [] }
      let key = component == .scheduler ? "kubeScheduler" : "kubeControllerManager"
      return section(["spec", key, "leaderElection"], .fields(Self.kOpsFields))
    case .kubeKey where component == .etcd:
      return section(["spec", "etcd"], Self.etcdFields("heartbeatInterval", "electionTimeout"))
    case .kubeKey:
      let key = component == .apiServer ? "apiserverArgs" : "\(name)Args"
      return section(["spec", "kubernetes", key], .assignmentList)
    case .rke:
      let key = [.apiServer: "kube-api", .controllerManager: "kube-controller"][component] ?? name
      return section(["services", key, "extra_args"])
    }
  }

  /// Returns the name that most configs give a component's section.
  private static func key(of component: Component) -> String {
    switch component {
    case .apiServer: "apiServer"
    case .controllerManager: "controllerManager"
    case .scheduler: "scheduler"
    case .etcd: "etcd"
    }
  }

  private static let kOpsFields = [
    LeaderElection.Timing.lease.flag: "leaderElectLeaseDuration",
    LeaderElection.Timing.renewDeadline.flag: "leaderElectRenewDeadlineDuration",
    LeaderElection.Timing.retryPeriod.flag: "leaderElectRetryPeriod",
  ]

  private static func etcdFields(_ heartbeat: String, _ election: String) -> FlagSection.Form {
    .fields([EtcdTiming.heartbeatFlag: heartbeat, EtcdTiming.electionFlag: election])
  }

  /// kubespray has a variable for the lease and for the renew deadline, but none for the retry period
  /// (roles/kubernetes/control-plane/defaults/main).
  private static func kubespraySections(of component: Component) -> [FlagSection] {
    func leaseSections(prefix: String, retryIn variable: String, as key: String) -> [FlagSection] {
      let variables = [LeaderElection.Timing.lease, .renewDeadline].map {
        ($0.flag, "\(prefix)_\($0.flag.replacing("-", with: "_"))")
      }
      let retry = [LeaderElection.Timing.retryPeriod.flag: key]
      return [
        FlagSection(
          of: component, at: [], form: .fields(Dictionary(uniqueKeysWithValues: variables))),
        FlagSection(of: component, at: [variable], form: .fields(retry)),
      ]
    }

    switch component {
    case .controllerManager:
      return leaseSections(
        prefix: "kube_controller_manager", retryIn: "kube_kubeadm_controller_extra_args",
        as: LeaderElection.Timing.retryPeriod.flag)
    case .scheduler:
      return leaseSections(
        prefix: "kube_scheduler", retryIn: "kube_scheduler_leader_elect_extra_opts",
        as: "retryPeriod")
    case .apiServer:
      return [FlagSection(of: component, at: ["kube_kubeadm_apiserver_extra_args"], form: .mapping)]
    case .etcd:
      let form = etcdFields("etcd_heartbeat_interval", "etcd_election_timeout")
      return [FlagSection(of: component, at: [], form: form)]
    }
  }

  /// Returns the lines of YAML that set flags on some components, or `nil` if the config has no place for them.
  public func lines(setting flags: [FlagAssignment], on components: [Component]) -> [String]? {
    let sections = components.flatMap(sections).filter { section in
      flags.contains { section.takes($0.name) }
    }
    let merged = sections.reduce(JSONValue.object([])) { $0.merging($1.data(setting: flags)) }
    guard case .object(let entries) = merged, !entries.isEmpty else { return nil }

    return entries.map { "\($0.key): \($0.value.flowYAML)" }
  }
}

extension JSONValue {
  /// The value as YAML on one line. Its strings need quotes only if they are numbers.
  fileprivate var flowYAML: String {
    switch self {
    case .text(let text): Int(text) == nil ? text : "\"\(text)\""
    case .number(let digits): digits
    case .boolean(let value): "\(value)"
    case .null: "null"
    case .list(let items): "[\(items.map(\.flowYAML).joined(separator: ", "))]"
    case .object(let entries):
      "{\(entries.map { "\($0.key): \($0.value.flowYAML)" }.joined(separator: ", "))}"
    }
  }
}

extension ClusterFragment {
  /// Records where the mapping at `parent` takes flags for the controller manager and the scheduler.
  public mutating func addFlagSections(of config: InstallerConfig, in parent: Span) {
    for component in Component.electing {
      stated.flagSections += config.sections(of: component).map { Located($0, parent) }
    }
  }
}

extension Cluster {
  /// The config that sets the components' flags, or `nil` if the installer is unknown or has none.
  public var installerConfig: InstallerConfig? {
    if formats.contains(.rke) { return .rke }
    if installer == .kubeKey { return .kubeKey }

    // A file of the input shows its form. Otherwise the release does, because 1.31 introduced v1beta4.
    let form = stated.flagSections.first?.value.form
    let release = kubernetesVersion.flatMap { KubernetesVersion.parse($0.value) }
    let listsArguments = form.map { $0 == .nameValueList } ?? ((release?.minor ?? .max) >= 31)

    switch managingTool {
    case .kubeadm: return .kubeadm(listsArguments: listsArguments)
    case .clusterAPI where form == .mapping || form == .nameValueList:
      return .clusterAPI(listsArguments: listsArguments)
    case .kubespray: return .kubespray
    case .k3s: return .k3s
    case .rke2: return .rke2
    case .talos: return .talos
    case .k0s: return .k0s
    case .kops: return .kOps
    case .clusterAPI, .microK8s, .openShift, .other, .etcd, nil: return nil
    }
  }
}
