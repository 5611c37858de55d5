internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import InstallerFormats
internal import Syntax

extension KubesprayReader {
  /// The variables that each set one flag. `standard` is kubespray's default,
  /// or `nil` if it matches the component's. See roles/etcd_defaults/defaults/main.yml, main.yml
  /// and kube-scheduler.yml in roles/kubernetes/control-plane/defaults/main, and the template
  /// kubeadm-config.v1beta4.yaml.j2.
  private static let fields:
    [(component: Component, prefix: String, flag: String, standard: String?)] = [
      (
        .etcd, "etcd", "heartbeat-interval",
        Installer.kubespray.defaults?.etcd.map { String($0.heartbeat) }
      ),
      (
        .etcd, "etcd", "election-timeout",
        Installer.kubespray.defaults?.etcd.map { String($0.election) }
      ),
      (.etcd, "etcd", "quota-backend-bytes", nil), (.etcd, "etcd", "snapshot-count", nil),
      (.etcd, "etcd", "max-request-bytes", nil),
      (.apiServer, "kube_apiserver", "default-not-ready-toleration-seconds", nil),
      (.apiServer, "kube_apiserver", "default-unreachable-toleration-seconds", nil),
      (.controllerManager, "kube_controller_manager", "leader-elect-lease-duration", nil),
      (.controllerManager, "kube_controller_manager", "leader-elect-renew-deadline", nil),
      (.controllerManager, "kube_controller", "node-monitor-grace-period", "40s"),
      (.controllerManager, "kube_controller", "node-monitor-period", "5s"),
      (.scheduler, "kube_scheduler", "leader-elect-lease-duration", nil),
      (.scheduler, "kube_scheduler", "leader-elect-renew-deadline", nil),
    ]

  /// The ends of the variable names that differ from the names of their flags.
  private static let suffixes = [
    "default-not-ready-toleration-seconds": "pod_eviction_not_ready_timeout_seconds",
    "default-unreachable-toleration-seconds": "pod_eviction_unreachable_timeout_seconds",
  ]

  /// The values that kubespray writes into `extraArgs` although they are the component's defaults.
  private static let writtenDefaults = [
    "default-not-ready-toleration-seconds": "300", "default-unreachable-toleration-seconds": "300",
    "leader-elect-lease-duration": "15s", "leader-elect-renew-deadline": "10s",
  ]

  /// The flags for the keys that kubespray copies into the scheduler's `leaderElection`.
  private static let schedulerOptions = [
    (key: "retryPeriod", flag: "leader-elect-retry-period"),
    (key: "leaderElect", flag: "leader-elect"),
  ]

  private static func variableName(prefix: String, flag: String) -> String {
    "\(prefix)_\(suffixes[flag] ?? flag.replacing("-", with: "_"))"
  }

  /// The variables holding mappings of flags that kubespray passes through unchanged.
  private static let arguments: [(variable: String, component: Component)] = [
    ("kube_kubeadm_apiserver_extra_args", .apiServer),
    ("kube_kubeadm_controller_extra_args", .controllerManager),
    ("kube_kubeadm_scheduler_extra_args", .scheduler),
  ]

  /// The variables that can set a deciding flag.
  private static let flagVariables =
    fields.map { variableName(prefix: $0.prefix, flag: $0.flag) } + arguments.map(\.variable)
    + ["kube_scheduler_leader_elect_extra_opts", "etcd_extra_vars"]

  /// The list variables that each set one flag.
  private static let listVariables: [(variable: String, component: Component, flag: String)] = [
    ("kube_feature_gates", .apiServer, "feature-gates"),
    ("kube_feature_gates", .controllerManager, "feature-gates"),
    ("kube_feature_gates", .scheduler, "feature-gates"),
    ("kube_api_runtime_config", .apiServer, "runtime-config"),
    ("kube_apiserver_feature_gates", .apiServer, "feature-gates"),
    ("kube_controller_feature_gates", .controllerManager, "feature-gates"),
    ("kube_scheduler_feature_gates", .scheduler, "feature-gates"),
    ("kube_apiserver_enable_admission_plugins", .apiServer, "enable-admission-plugins"),
    ("kube_apiserver_disable_admission_plugins", .apiServer, "disable-admission-plugins"),
    ("authorization_modes", .apiServer, "authorization-mode"),
  ]

  /// Reads the flags that variables set. If variable files were found, unset flags have kubespray's
  /// default (the component's, for leader election). Otherwise they are unknown.
  mutating func readFlags() {
    for component in Component.allCases {
      let fields = Self.fields.filter { $0.component == component }
      let names = Dictionary(
        uniqueKeysWithValues: fields.map {
          ($0.flag, Self.variableName(prefix: $0.prefix, flag: $0.flag))
        })
      let isKnown = component.electsLeader && !files.isEmpty && !controlPlane.isEmpty
      let byHost = configuredHosts(of: component).map { host in
        (
          host,
          fields.compactMap {
            flag(component, names[$0.flag] ?? "", $0.flag, $0.standard, on: host)
          }
        )
      }
      for (machines, flags) in Self.shared(byHost)
      where !flags.isEmpty || isKnown || machines != .all {
        add(flags, component, .namedFields(names), at: anchor(of: component), on: machines)
      }
    }
    part.stated.resolvedVariables = Self.flagVariables
    readSchedulerOptions()
    addUnresolved("kube_scheduler_leader_elect_extra_opts", of: .scheduler)
    for (name, component) in Self.arguments {
      addUnresolved(name, of: component)
      guard let variable = clusterVariable(name), let mapping = variable.collection else {
        continue
      }
      for entry in mapping.entries { facts.reportDashes(entry.key, name) }
      // Ansible keeps the last value of a repeated key.
      let entries = mapping.entries.reversed().uniqued(by: \.key.text).reversed()
      let flags = entries.compactMap { argument($0.key, $0.value) }
      for flag in flags { repetition(of: flag, component)?.report(in: &part) }
      if !flags.isEmpty {
        add(flags, component, .mapping(stringsOnly: false), at: variable.nameSpan)
      }
    }
    for (name, component, flag) in Self.listVariables {
      guard let variable = clusterVariable(name), let list = variable.collection else { continue }
      let items = list.texts.filter { !InventoryVariable.isExpression($0.value) }
      if let flag = Flag(flag, of: items, at: variable.nameSpan) {
        add([flag], component, .namedFields([:]), at: variable.nameSpan)
      }
    }
    readExtraVariables()
    part.stated.flagSections = flagSections
    if !flag("kube_api_anonymous_auth", default: true) { part.addAnonymousAuthDisabled() }
  }

  /// Returns the hosts whose variables configure a component. kubespray renders `etcd.env` and the scheduler's
  /// config on each host. The other components get the kubeadm config of the first control-plane node.
  private func configuredHosts(of component: Component) -> [String] {
    if component == .scheduler { return controlPlane.map(\.value) }
    guard component == .etcd else { return controlPlane.prefix(1).map(\.value) }
    let hosts = etcd.isEmpty ? controlPlane : etcd
    return hosts.prefix(part.stated.delegatesEtcdToKubeadm ? 1 : hosts.count).map(\.value)
  }

  /// Makes a component's timings unknown if a variable with its flags is an expression.
  private mutating func addUnresolved(_ name: String, of component: Component) {
    guard let text = clusterVariable(name)?.text, InventoryVariable.isExpression(text.value) else {
      return
    }
    part.addUnresolvedFlags(of: component, at: text.span)
  }

  /// Returns the flags once if all hosts have the same, and otherwise for each host.
  private static func shared(_ byHost: [(host: String, flags: [Flag])]) -> [(
    FlagSet.Machines, [Flag]
  )] {
    guard byHost.contains(where: { $0.flags != byHost[0].flags }) else {
      return byHost.prefix(1).map { (.all, $0.flags) }
    }
    return byHost.map { (.named($0.host), $0.flags) }
  }

  /// The variables that can take flags. A mapping that exists is extended in its own file, because Ansible does not
  /// merge two definitions.
  private var flagSections: [Located<FlagSection>] {
    InstallerConfig.kubespray.sections.compactMap { section in
      guard let variable = section.keys.first.flatMap(clusterVariable) else {
        return variablesFile(for: section.component).map { Located(section, $0.span) }
      }
      let owner = files.documents.first { $0.span.contains(variable.nameSpan) }
      return owner.map { Located(section, $0.span) }
    }
  }

  /// Returns the plain variables file that takes a new variable for every host of a component.
  private func variablesFile(for component: Component) -> DataNode? {
    let onlyRunsOnNodes =
      component != .etcd
      || etcd.allSatisfy { host in controlPlane.contains { $0.value == host.value } }
    let groups = onlyRunsOnNodes ? ["all", "kube_control_plane", "k8s_cluster"] : ["all", "etcd"]
    let documents = files.variables(in: "group_vars", ofAll: groups).filter {
      !Encryption.seals($0.tree.file.bytes)
    }

    // A file with another name may be one that its owner keeps out of Git.
    let stockNames = groups + ["k8s-cluster"]
    return documents.last { $0["kube_version"] != nil || $0["cluster_name"] != nil }
      ?? documents.last { stockNames.contains(PathName.stem($0.tree.file.path)) } ?? documents.last
  }

  /// Reads the scheduler's extra leader election options. They form a separate flag set, so that a fix
  /// never adds an inventory variable inside their mapping.
  private mutating func readSchedulerOptions() {
    guard let variable = clusterVariable("kube_scheduler_leader_elect_extra_opts") else { return }

    var flags: [Flag] = []
    var names: [String: String] = [:]
    for option in Self.schedulerOptions {
      guard let entry = variable.collection?.entry(option.key),
        var flag = argument(entry.key, entry.value)
      else { continue }

      flag.name = option.flag
      flags.append(flag)
      names[option.flag] = option.key
    }
    if !flags.isEmpty { add(flags, .scheduler, .namedFields(names), at: variable.nameSpan) }
  }

  /// Returns the repetition if kubespray writes the same flag before an extra argument. The scheduler gets
  /// kubespray's values in a config file instead, which its flags override.
  private func repetition(of argument: Flag, _ component: Component) -> RepeatedFlag? {
    guard component != .scheduler,
      let field = Self.fields.first(where: { $0.component == component && $0.flag == argument.name }
      ),
      let standard = field.standard ?? Self.writtenDefaults[field.flag]
    else { return nil }

    let name = Self.variableName(prefix: field.prefix, flag: field.flag)
    let own = clusterVariable(name)?.text ?? Located(standard, argument.valueSpan)
    return RepeatedFlag(
      argument, after: own, of: component, from: .kubespray(variable: name),
      version: part.kubernetesVersion)
  }

  private func anchor(of component: Component) -> Span {
    component == .etcd ? part.etcdAnchor ?? part.anchor : part.anchor
  }

  private mutating func add(
    _ flags: [Flag], _ component: Component, _ style: FlagSet.Style, at anchor: Span,
    on machines: FlagSet.Machines = .all
  ) {
    // An inventory that sets both lease timings leaves none to a variable file that was not read.
    let hasTimings = flags.count { $0.name.hasPrefix("leader-elect-") } >= 2
    part.flagSets.append(
      FlagSet(
        component: component, machines: machines, flags: flags,
        absence: component.electsLeader && (!files.isEmpty || hasTimings)
          ? .isDefault : .isUnknown("kubespray sets additional flags"),
        style: style, anchor: anchor, format: .ansibleInventory))
  }

  private mutating func flag(
    _ component: Component, _ name: String, _ flag: String, _ standard: String?, on host: String
  ) -> Flag? {
    guard let variable = variable(name, of: host), let text = variable.text else {
      guard !files.isEmpty, let standard else { return nil }
      return Flag(flag, .text(standard), at: anchor(of: component))
    }
    return Flag(
      name: flag, value: value(text, on: host), nameSpan: variable.nameSpan, valueSpan: text.span,
      entrySpan: variable.entrySpan)
  }

  private mutating func value(_ text: Located<String>, on host: String? = nil) -> Flag.Value {
    substituted(text, for: host ?? controlPlane.first?.value ?? "").map { facts.flagValue($0) }
      ?? .unknown("Ansible evaluates the value at run time")
  }

  private mutating func argument(_ key: DataNode, _ node: DataNode) -> Flag? {
    guard key.kind == .scalar, node.isNonEmptyScalar else { return nil }
    let text = value(Located(node.text, node.valueSpan))
    return Flag(FlagName.normalize(key.text), text, in: (key, node))
  }

  /// Reads `etcd_extra_vars`, which holds environment variables like `ETCD_QUOTA_BACKEND_BYTES`.
  private mutating func readExtraVariables() {
    let byHost = configuredHosts(of: .etcd).map { ($0, extraVariables(of: $0)) }
    for (machines, flags) in Self.shared(byHost) {
      guard let first = flags.first else { continue }
      let variable = variable("etcd_extra_vars", of: machines.name ?? byHost[0].0)
      add(flags, .etcd, .namedFields([:]), at: variable?.nameSpan ?? first.nameSpan, on: machines)
    }
  }

  private mutating func extraVariables(of host: String) -> [Flag] {
    guard let mapping = variable("etcd_extra_vars", of: host)?.collection else { return [] }
    var flags: [Flag] = []
    for (key, node) in mapping.entries where key.text.hasPrefix("ETCD_") {
      guard var flag = argument(key, node) else { continue }
      flag.name = FlagName.normalize(key.text.dropFirst("ETCD_".count).inLowercase)
      flags.append(flag)
    }
    return flags
  }
}
