internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import InstallerFormats
internal import Syntax

extension KubesprayReader {
  /// Returns the variable that is in effect for `host`.
  func variable(_ name: String, of host: String) -> InventoryVariable? {
    if let variable = InventoryVariable.last(name, in: playVariables) { return variable }
    return variables.variable(
      name, of: host, groups: groups.added(isControlPlane: controlPlaneNames.contains(host)))
  }

  /// Returns a variable's value unless it needs more than plain variables, or is a placeholder.
  func known(_ name: String, of host: String) -> Located<String>? {
    guard let text = variable(name, of: host)?.text.flatMap({ substituted($0, for: host) }),
      !Placeholder.isUnknown(text.value)
    else { return nil }
    return text
  }

  /// Returns a value with its plain variables replaced, or `nil` if it needs more.
  func substituted(_ text: Located<String>, for host: String) -> Located<String>? {
    guard InventoryVariable.isExpression(text.value) else { return text }
    return PlainVariables(hosts: inventory.groupHosts, variable: variable)
      .substituting(text.value, for: host).map { Located($0, text.span) }
  }

  /// Returns the value of a cluster-wide variable, and records a missing fact if it is unresolved.
  mutating func fact(_ name: String, topic: MissingFact.Topic? = nil) -> Located<String>? {
    guard let text = clusterVariable(name)?.text else { return nil }
    return resolvedValue(text, name, topic: topic)
  }

  /// Returns a cluster-wide variable as seen by the first control-plane host.
  func clusterVariable(_ name: String) -> InventoryVariable? {
    (controlPlane.first ?? etcd.first).flatMap { variable(name, of: $0.value) }
  }

  mutating func resolvedValue(
    _ written: Located<String>, _ name: String, topic: MissingFact.Topic? = nil
  ) -> Located<String>? {
    guard let text = substituted(written, for: controlPlane.first?.value ?? "") else {
      facts.addMissingFact(
        name, "Ansible evaluates \(name) at run time", written.span, topic: topic)
      return nil
    }
    if facts.isUnknown(text) {
      facts.addMissingFact(name, "\(name) is an unresolved placeholder", text.span, topic: topic)
      return nil
    }
    return text
  }

  /// Returns a cluster-wide Boolean variable, or `standard` if it is unset or unknown.
  mutating func flag(_ name: String, default standard: Bool) -> Bool {
    fact(name).flatMap { LooseBoolean.parse($0.value) } ?? standard
  }
}

/// Reads the settings that k3s and RKE2 playbooks pass to their servers.
extension KubesprayReader {
  /// The variables that hold command-line flags, and those that hold a config as a string or a
  /// mapping (k3s-io/k3s-ansible, techno-tim/k3s-ansible, xanmanning.k3s,
  /// rancherfederal/rke2-ansible).
  private static let flags = ["extra_server_args", "server_args"]
  private static let configVariables = [
    "server_config_yaml", "k3s_server", "rke2_config", "group_rke2_config",
  ]

  /// Reads the Kubernetes version and the component flags.
  mutating func readServerVariables() {
    part.kubernetesVersion = ["k3s_version", "k3s_release_version", "rke2_version"]
      .compactMap { [self] in clusterVariable($0)?.text }
      .first { KubernetesVersion.parse($0.value) != nil }

    let arguments = Self.ownFlagSets(in: serverCommands)
    // A repeatable argument replaces the whole list in the config.
    let passed = Set(arguments.map(\.component))
    let configured = Self.ownFlagSets(in: serverConfigs).filter { !passed.contains($0.component) }
    let hasExpression = (Self.flags + Self.configVariables).compactMap(clusterVariable).contains {
      text(of: $0).string.hasSubstring("{{")
    }
    for set in arguments + configured {
      // The search for unread settings finds any other place that sets the lease timings.
      let absence: FlagSet.Absence =
        set.component.electsLeader && !hasExpression
        ? set.absence : .isUnknown("the servers may be started with additional flags")
      part.add(set.flags, of: set.component, .derived, at: set.anchor, absence: absence)
    }

    // k3s-io/k3s-ansible has this variable even if the inventory does not set it.
    let defaultConfig = clusterVariable("api_endpoint") == nil ? nil : Self.configVariables[0]
    let config = InstallerConfig.serverPlaybook(
      argumentVariable: Self.flags.first { clusterVariable($0) != nil }, passing: passed,
      configVariable: Self.configVariables.first { clusterVariable($0) != nil } ?? defaultConfig)
    part.addFlagSections(of: config, in: part.anchor)
  }

  private var serverCommands: [ClusterFragment] {
    Self.flags.compactMap(clusterVariable).compactMap { variable in
      var text = MappedText(anchor: variable.nameSpan)
      text.append("k3s server ".utf8, from: variable.nameSpan)
      text.append(self.text(of: variable))
      guard let words = ShellScript(text).commands.first?.words else { return nil }

      let file = variables.file(of: variable) ?? facts.file
      return K3sCommand(words)?.part(in: FormatInput(parsing: file))
    }
  }

  private var serverConfigs: [ClusterFragment] {
    Self.configVariables.compactMap(clusterVariable).compactMap { variable in
      let file = variables.file(of: variable) ?? facts.file
      let root =
        variable.collection ?? YAMLParser.parse(text(of: variable), in: file).documents.first?.root
      guard let root, root.kind == .mapping else { return nil }

      let layers = K3sLayers(layers: [.init(file: file, document: root)])
      var reader = K3sReader(file: file, layers: layers, server: variable.nameSpan)
      return reader.part()
    }
  }

  /// Returns the flag sets that have more than the distribution's defaults.
  private static func ownFlagSets(in parts: [ClusterFragment]) -> [FlagSet] {
    parts.flatMap(\.flagSets).filter { set in set.flags.contains { $0.valueSpan != set.anchor } }
  }

  /// Returns a variable's text, with its references to plain variables resolved.
  private func text(of variable: InventoryVariable) -> MappedText {
    let written =
      switch variable.value {
      case .node(let node): node.mappedText
      case .text(let text): MappedText(facts.file, text.span.range)
      }

    var (text, offset) = (MappedText(anchor: written.anchor), 0)
    while let start = ByteSearch.firstIndex(of: "{{", in: written.bytes, from: offset),
      let end = ByteSearch.firstIndex(of: "}}", in: written.bytes, from: start).map({ $0 + 2 })
    {
      let reference = Located(written.string(start..<end), written.span(of: start..<end))
      let value = substituted(reference, for: controlPlane.first?.value ?? "")
      text.append(written.slice(offset..<(value == nil ? end : start)))
      if let value { text.append(value.value.utf8, from: value.span) }
      offset = end
    }
    text.append(written.slice(offset..<written.count))
    return text
  }
}
