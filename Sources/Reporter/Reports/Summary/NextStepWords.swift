package import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Syntax

extension NextStep {
  /// The step in one line.
  package var text: String {
    guard let holder = settings.firstResult(\.holder) else {
      guard settings.contains(where: \.isValue) else { return instruction }
      let asksDatastore = settings.contains(.value(.datastore, of: .apiServer))
      return valueInstruction
        + (asksDatastore ? "; for embedded etcd, write `\(embeddedEtcdLine)`" : "")
    }
    return
      "\(holder.place) may define the API's VIP, \(holder.address); if the control-plane nodes share it, "
      + instruction
  }

  /// The step with the line to write, even if `text` offers a draft instead.
  package var textWithLine: String {
    guard case .declare(_, let entry) = self, usesDraft else { return text }
    return "add `\(yaml ?? "")` to \(entry.config)"
  }

  /// Whether the step is to run `haplan init --clusters`, which drafts the entries of all clusters.
  var usesDraft: Bool {
    guard case .declare(let settings, let entry) = self else { return false }
    // The draft is for a config without a `clusters` section. Clusters that share an inventory, and
    // a VIP or a value to confirm, get a YAML example instead.
    return [.nothing, .file].contains(entry.existing) && entry.others.isEmpty
      && !settings.contains { $0.holder != nil || $0.isValue }
  }

  /// Whether the step is only to state the load balancers in a spec. Its text then says that they were
  /// not checked.
  var asksOnlyForBalancers: Bool {
    guard case .editSpec(let settings, _, _) = self else { return false }
    return settings.allSatisfy { setting in
      switch setting {
      case .balancers, .roundRobin: true
      default: false
      }
    }
  }

  private var embeddedEtcdLine: String {
    if case .declare = self { "datastore: etcd" } else { "etcd: stacked" }
  }

  /// The step to state the values that run, among other facts.
  private var valueInstruction: String {
    let count = settings.count(where: \.isValue)
    let subject = count == 1 ? "the value that runs" : "the values that run"
    switch self {
    case .declare(_, let entry) where entry.existing == .nothing || entry.existing == .file:
      return "state \(subject): add `\(yaml ?? "")` to \(entry.config)"
    case .editSpec(_, let path, let hasHeader):
      return "state \(subject): add `\(yaml ?? "")` to \(path)\(hasHeader ? " under `spec`" : "")"
    default: return "state \(subject): \(instruction)"
    }
  }

  /// The step as an imperative, such as `pass the number of nodes with --control-planes N`.
  private var instruction: String {
    func input(_ config: String?) -> String {
      config.map { "the cluster's `paths` in \($0)" } ?? "the input"
    }
    var alternatives: String { settings.compactMap(\.alternative).joined() }
    var example: String { (yaml.map { ", as in `\($0)`" } ?? "") + alternatives }
    switch self {
    case .repair(let damage, let tool, let input): return damage.advice(tool, input: input)
    case .growSingleNode(let input):
      let command = SuggestedCommand(["improve", "--control-planes", "1"], input: input)
      return
        "without controlPlaneEndpoint, no other node can join; to grow this one, run `\(command.text)`"
    case .placeBalancers(_, let zones, let spec):
      let counts = zones.prefix(2).map { "\(YAMLText.scalar($0)): 1" }.joined(separator: ", ")
      return
        "in \(spec), replace the `count` of the load balancers with their number in each zone, "
        + "as in `zones: {\(counts.isEmpty ? "ZONE: N" : counts)}`"
    case .countMembers(let spec):
      return "in \(spec), set `etcd` to `{topology: external, count: N}`"
    case .change(let text): return text
    case .editStarterSpec: return "edit the spec to match your control plane"
    case .declare(let settings, let entry) where usesDraft:
      let directory = PathName.directory(of: entry.config).map { " in \($0)" } ?? ""
      let keys = settings.compactMap(\.entryKey).map { "`\($0.name)`" }.uniqued
      let file = PathName.base(entry.config)
      return entry.existing == .nothing
        ? "run `haplan init --clusters`\(directory), then set \(Words.listed(keys)) in \(file)"
        : "run `haplan init --clusters --print`\(directory), copy `clusters` to \(file), and set "
          + Words.listed(keys)
    case .declare(_, let entry):
      return switch entry.existing {
      case .nothing, .file: "declare the cluster in \(entry.config)\(example)"
      case .section: "add an entry under `clusters` in \(entry.config)\(example)"
      case .entry: "complete the entry \(entry.name) in \(entry.config)\(example)"
      }
    case .selectGroup(let group, let entry):
      let place =
        entry.existing == .entry ? "the entry \(entry.name) in \(entry.config)" : entry.config
      let key = entry.existing == .section ? " under `clusters`" : ""
      return
        "to check group \(Visible.text(group)) instead, add `\(yaml ?? "")` to \(place)\(key); "
        + "otherwise, name the current group there"
    case .selectFile(let path, _, let config):
      return
        "to check \(Visible.text(path)) instead, add `\(yaml ?? "")` to \(config); otherwise, exclude "
        + "that file"
    case .editSpec(let settings, let path, let hasHeader):
      let place = path + (hasHeader ? " under `spec`" : "")
      if let yaml, asksOnlyForBalancers {
        return
          "to check the load balancer's redundancy too, add `\(yaml)` to \(place)\(alternatives)"
      }
      return "add \(Words.listed(settings.map(\.subject).uniqued)) to \(place)\(example)"
    case .countNodes(let spec, _):
      return "write `\(yaml ?? "")` to \(spec), or commit a file that lists the control-plane nodes"
    case .compareOutput(let command): return "compare the output of `\(command)`"
    case .mergeSpec: return "state the missing facts in a spec\(example), and pass it with --merge"
    case .passNodeCount: return "pass the number of nodes with --control-planes N"
    case .add(let listing, let config): return "add \(listing.text) to \(input(config))"
    case .addFile(let file): return "add \(file) to the input"
    case .addAPIServerConfig(let nodes, let config):
      let origin = nodes.isEmpty ? "" : " from \(Words.few(nodes))"
      return "add kube-apiserver's unit or manifest\(origin) to \(input(config))"
    case .placeMachines(let names, let level, let spec):
      let domain = "\(level): \(level.uppercased())"
      let example = "{name: \(YAMLText.scalar(names.first ?? "m1")), domains: {\(domain)}}"
      return "in \(spec ?? "the spec that `haplan convert` writes"), list \(Words.few(names)) "
        + "with a \(DomainType(level).noun), as in `\(example)`"
    case .placeDependencies(let names, let level, let spec):
      let place =
        level.map { "domains: {\($0): [\($0.uppercased())]}" } ?? "nodes: [host-1, host-2]"
      return
        "in \(spec), say where \(Words.few(names)) \(names.count == 1 ? "runs" : "run"), as in "
        + "`{name: \(YAMLText.scalar(names.first ?? "")), \(place)}`"
    case .evaluate(.command(let command)): return "run `\(command)`"
    case .evaluate(.output(let output)): return "pass \(output) to `haplan check`"
    case .raiseSeverity(_, let config): return "add `\(yaml ?? "")` to \(config)"
    case .collect(let remedy): return remedy
    }
  }

  /// The YAML that states the step's facts, on one line.
  package var yaml: String? {
    switch self {
    case .declare(let settings, let entry): return Self.yaml(declaring: settings, in: entry)
    case .selectGroup(let group, let entry):
      return Self.yaml(declaring: [.inventoryGroups([group])], in: entry)
    case .selectFile(_, let pattern, _):
      return FlowKey("exclude", FlowKey.sequence([YAMLText.scalar(pattern)])).text
    case .raiseSeverity(let rule, _):
      return FlowKey("severity", FlowKey.mapping([FlowKey(rule, "error")])).text
    case .editSpec(let settings, _, _): return FlowKey.line(Self.specKeys(settings))
    case .countNodes(_, let sources):
      let paths = FlowKey("sources", FlowKey.sequence(sources.map { YAMLText.scalar($0) }))
      return FlowKey.mapping([paths] + Self.specKeys([.nodeCount(1)]))
    case .mergeSpec(let settings):
      return FlowKey.mapping([
        FlowKey("apiVersion", "haplan.dev/v1alpha1"), FlowKey("kind", "Cluster"),
        FlowKey("spec", FlowKey.mapping(Self.specKeys(settings))),
      ])
    default: return nil
    }
  }

  /// Returns the part that `.haplan.yaml` lacks: some keys of the cluster's entry, the whole entry, or
  /// the whole `clusters` section.
  private static func yaml(declaring settings: [Setting], in entry: ClusterSite.Entry) -> String {
    var keys = settings.compactMap(\.entryKey)
    let flags = flagKeys(settings).map { FlowKey($0.component.specKey, $0.mapping) }
    if !flags.isEmpty { keys.append(FlowKey("flags", FlowKey.mapping(flags))) }
    if entry.existing == .entry { return FlowKey.line(keys) }

    let paths = FlowKey("paths", FlowKey.sequence(entry.paths.map { YAMLText.scalar($0) }))
    func item(named name: String, keys: [FlowKey]) -> String {
      FlowKey.mapping([FlowKey("name", YAMLText.scalar(name)), paths] + keys)
    }

    // An inventory is no longer divided automatically once it is listed, so its other clusters need
    // entries too.
    var items = [item(named: entry.name, keys: keys)]
    items += entry.others.map { item(named: $0.name, keys: [.controlPlaneGroups($0.groups)]) }

    guard entry.existing == .section else { return "clusters: \(FlowKey.sequence(items))" }
    return items.count == 1 ? items[0] : FlowKey.sequence(items)
  }

  /// Returns the settings as the top-level keys of a spec.
  private static func specKeys(_ settings: [Setting]) -> [FlowKey] {
    var controlPlaneKeys = settings.compactMap(\.controlPlaneKey)
    var otherKeys = settings.compactMap(\.balancerValue).map { FlowKey("loadBalancers", $0) }
    for (component, mapping) in flagKeys(settings) {
      let key = FlowKey(component.specKey, FlowKey.mapping([FlowKey("flags", mapping)]))
      if component == .etcd { otherKeys.append(key) } else { controlPlaneKeys.append(key) }
    }
    if settings.contains(.value(.datastore, of: .apiServer)) { otherKeys.append(.datastore) }

    if controlPlaneKeys.isEmpty { return otherKeys }
    return [FlowKey("controlPlane", FlowKey.mapping(controlPlaneKeys))] + otherKeys
  }

  /// Returns the flags whose values the user has to state, as one mapping for each component.
  private static func flagKeys(_ settings: [Setting]) -> [(component: Component, mapping: String)] {
    Component.allCases.compactMap { component in
      let keys = DecidingSetting.flags(of: component)
        .filter { settings.contains(.value($0, of: component)) }
        .map { FlowKey($0.flag, $0.placeholder) }
      return keys.isEmpty ? nil : (component, FlowKey.mapping(keys))
    }
  }
}

extension NextStep.Setting {
  /// The fact as a noun phrase.
  fileprivate var subject: String {
    switch self {
    case .nodeCount, .foundNodes, .inventoryGroups: "the number of nodes"
    case .nodeZones: "the zones"
    case .endpoint: "the endpoint"
    case .balancers(_, 0, _, _, _, _), .roundRobin, .holder: "the load balancer"
    case .balancers, .foundBalancers: "the number of load balancers"
    case .value(let setting, _): "the \(setting.title)"
    }
  }

  fileprivate var isValue: Bool { if case .value = self { true } else { false } }

  /// The clause that follows the step's example.
  fileprivate var alternative: String? {
    guard case .roundRobin(let name) = self else { return nil }
    return "; if \(name) resolves to every control-plane node, use `[{name: api, kind: dns}]`"
  }

  /// The setting as a line of an entry in `.haplan.yaml`, if it has one.
  package var entryLine: String? { entryKey?.text }

  fileprivate var entryKey: FlowKey? {
    switch self {
    case .nodeCount: return FlowKey("control-planes", "N")
    case .foundNodes: return FlowKey("control-planes", "found")
    case .nodeZones: return FlowKey("control-planes", "{ZONE: N}")
    case .inventoryGroups(let groups): return FlowKey.controlPlaneGroups(groups)
    case .endpoint: return controlPlaneKey
    case .foundBalancers(let vip):
      let value = vip == SharedEndpoint.exampleHost ? "IP" : YAMLText.scalar(vip)
      return FlowKey("load-balancers", "{vip: \(value)}")
    case .balancers, .holder: return balancerValue.map { FlowKey("load-balancers", $0) }
    case .value(.datastore, _): return .datastore
    case .roundRobin, .value: return nil
    }
  }

  /// The setting as a key under a spec's `controlPlane`, if it has one.
  fileprivate var controlPlaneKey: FlowKey? {
    switch self {
    case .nodeCount: FlowKey("count", "N")
    case .endpoint(let address, let isSeen):
      FlowKey("endpoint", isSeen ? YAMLText.scalar(address) : "HOST:PORT")
    default: nil
    }
  }

  fileprivate var holder: ClusterSite.Holder? {
    if case .holder(let holder) = self { holder } else { nil }
  }

  /// The load balancers as a YAML value, such as `{count: 2, kind: haproxy, vip: 10.0.0.10}`. Values
  /// that the input does not show are placeholders, such as `N` and `IP`.
  fileprivate var balancerValue: String? {
    // One kube-vip entry is the way to state a VIP that any control-plane node can hold.
    if let holder { return "[{name: api, kind: kube-vip, vip: \(holder.address)}]" }
    guard
      case .balancers(let kind, let count, let level, let domains, let vip, let isAllFromInput) =
        self
    else { return nil }

    var commonKeys: [FlowKey] = []
    if let kind, kind != .other { commonKeys.append(FlowKey("kind", kind.rawValue)) }
    let isManaged = kind?.isSelfHosted == false
    // `exampleHost` is a made-up address for a VIP that the input does not show.
    let isVIPFromInput = isAllFromInput || vip != SharedEndpoint.exampleHost
    if let vip, isVIPFromInput {
      commonKeys.append(FlowKey("vip", YAMLText.scalar(vip)))
    } else if !isAllFromInput, !isManaged {
      // Self-hosted load balancers need a VIP, so the user has to fill one in.
      commonKeys.append(FlowKey("vip", "IP"))
    }

    // One entry stands for a managed load balancer, and for kube-vip on every node.
    if isManaged || kind == .kubeVIP {
      return FlowKey.sequence([FlowKey.mapping([FlowKey("name", "api")] + commonKeys)])
    }
    guard let domains else {
      return FlowKey.mapping([FlowKey("count", isAllFromInput ? "\(count)" : "N")] + commonKeys)
    }

    let names = isAllFromInput ? domains.map { YAMLText.scalar($0) } : [level.uppercased()]
    // Only zones have a short form: `zones: {a: 2, b: 1}`.
    if level == "zone" {
      let counts = names.uniqued.map { name in
        FlowKey(name, isAllFromInput ? "\(names.count { $0 == name })" : "N")
      }
      return FlowKey.mapping([FlowKey("zones", FlowKey.mapping(counts))] + commonKeys)
    }

    let items = names.enumerated().map { index, name in
      let domain = FlowKey("domains", FlowKey.mapping([FlowKey(YAMLText.scalar(level), name)]))
      return FlowKey.mapping([FlowKey("name", "lb-\(index + 1)")] + commonKeys + [domain])
    }
    return FlowKey.sequence(items)
  }
}

extension DecidingSetting {
  /// The word that stands for the value in a step.
  package var placeholder: String {
    switch self {
    case .leaderElection: "BOOL"
    case .lease, .renewDeadline, .retryPeriod: "DURATION"
    case .heartbeat, .electionTimeout: "MILLISECONDS"
    case .etcdServers: "URLS"
    case .datastore, .clusterInit: "DATABASE"
    }
  }
}
