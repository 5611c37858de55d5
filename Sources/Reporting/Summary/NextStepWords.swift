internal import ClusterModel
internal import FaultTolerance
internal import Syntax

extension NextStep {
  /// The step in one line. YAML to paste is in flow style.
  package var text: String {
    let sentence = instruction(hasComments: false)
    return yaml.map { "\(sentence) `\($0.flow)`" } ?? sentence
  }

  /// The instruction, which the `lines` to paste follow if there are any.
  package var instruction: String {
    switch self {
    case .declare(let settings, _), .editSpec(let settings, _, _), .mergeSpec(let settings):
      instruction(hasComments: !settings.allSatisfy(\.isSeen))
    default: instruction(hasComments: false)
    }
  }

  private func instruction(hasComments: Bool) -> String {
    func input(_ config: String?) -> String {
      config.map { "the cluster's `paths` in \($0)" } ?? "the input"
    }
    let ending = hasComments ? ", then uncomment and edit the examples:" : ", with your own values:"
    switch self {
    case .repair(let damage, let tool, let input): return damage.advice(tool, input: input)
    case .applyPatch(let arguments, let steps):
      let purpose = steps.isEmpty ? "apply the fix" : Words.listed(steps)
      return
        "run `haplan improve --write \(arguments.map(ShellWord.quoted).joined(separator: " "))` to \(purpose)"
    case .applyByHand(let path): return "apply the fix to \(path) by hand"
    case .editStarterSpec: return "edit the spec to match your control plane"
    case .declare(_, let entry):
      return switch entry.existing {
      case .nothing: "add to \(entry.config)\(ending)"
      case .section: "add under `clusters` in \(entry.config)\(ending)"
      case .entry: "set in the entry \(entry.name) of \(entry.config)\(ending)"
      }
    case .editSpec(_, let path, let isDescription):
      return "\(isDescription ? "add to" : "merge into") \(path)\(ending)"
    case .mergeSpec: return "add this spec to the input with --merge\(ending)"
    case .passNodeCount(let count): return "pass --control-planes \(count), with your own number"
    case .add(let listing, let config): return "add \(listing.text) to \(input(config))"
    case .addAPIServerConfig(let config):
      return "add kube-apiserver's unit or manifest to \(input(config))"
    case .placeMachines(let names, let level, let spec):
      let example = "{name: \(YAMLText.scalar(names.first ?? "m1")), domains: {\(level): a}}"
      return "in \(spec ?? "the spec that `haplan convert` writes"), list \(Words.few(names)) "
        + "with a \(DomainType(level).noun), as in `\(example)`"
    case .placeDependencies(let names, let level, let spec):
      let place = level.map { "domains: {\($0): [a, b]}" } ?? "nodes: [host-1, host-2]"
      return
        "in \(spec), say where \(Words.few(names)) \(names.count == 1 ? "runs" : "run"), as in "
        + "`{name: \(YAMLText.scalar(names.first ?? "")), \(place)}`"
    case .collect(let remedy): return remedy
    }
  }

  /// The YAML to paste, in block style.
  package var lines: [String] { yaml?.lines ?? [] }

  /// Returns the YAML that adds the entries of several `declare` steps to one config file.
  static func lines(declaring steps: [NextStep]) -> [String] { yaml(declaring: steps).lines }

  private static func yaml(declaring steps: [NextStep]) -> PastedYAML {
    var items: [(name: String, keys: [Key])] = []
    var neighbors = items
    var hasSection = false
    for case .declare(let settings, let entry) in steps {
      let paths = entry.paths.map { YAMLText.scalar($0) }
      let fits = paths.joined(separator: ", ").count <= 48
      let list: PastedYAML =
        fits ? .value("[\(paths.joined(separator: ", "))]") : .list(paths.map { .value($0) })
      items.append((entry.name, [Key("paths", list)] + settings.compactMap(\.entryKey)))
      // An inventory is no longer divided automatically once it is listed.
      neighbors += entry.others.map {
        (
          $0.name,
          [Key("paths", list), Setting.inventoryGroups($0.groups).entryKey].compactMap(\.self)
        )
      }
      hasSection = entry.existing == .section
    }
    var comments: Set<String?> = []
    let list = PastedYAML.list(
      (items + neighbors).uniqued(by: \.name).map { name, keys in
        var keys = keys
        for index in keys.indices where !comments.insert(keys[index].comment).inserted {
          keys[index].comment = nil
        }
        return .mapping([Key("name", YAMLText.scalar(name))] + keys)
      })
    return hasSection ? list : .mapping([Key("clusters", list)])
  }

  private var yaml: PastedYAML? {
    switch self {
    case .declare(let settings, let entry):
      return entry.existing == .entry
        ? .mapping(settings.compactMap(\.entryKey)) : Self.yaml(declaring: [self])
    case .editSpec(let settings, _, isDescription: true):
      return .mapping(settings.compactMap(\.specKey).map(\.key))
    case .editSpec(let settings, _, _): return .mapping([Self.spec(with: settings)])
    case .mergeSpec(let settings):
      let header = [Key("apiVersion", "haplan.dev/v1alpha1"), Key("kind", "Cluster")]
      return .mapping(header + [Self.spec(with: settings)])
    default: return nil
    }
  }

  private static func spec(with settings: [Setting]) -> Key {
    let keys = settings.compactMap(\.specKey)
    var inner = keys.filter(\.isOfControlPlane).map(\.key)
    // A section with only examples is commented out as a whole, because it must not be empty.
    let isExample = inner.allSatisfy(\.isExample)
    if isExample { inner = inner.map { Key($0.name, $0.value) } }
    let section = inner.isEmpty ? [] : [Key("controlPlane", .mapping(inner), isExample: isExample)]
    return Key("spec", .mapping(section + keys.filter { !$0.isOfControlPlane }.map(\.key)))
  }
}

extension NextStep.Setting {
  /// The setting as a key of an entry in `.haplan.yaml`, if it has one.
  fileprivate var entryKey: Key? {
    switch self {
    case .nodeCount(let count): return key("control-planes", .value("\(count)"))
    case .foundNodes:
      return key(
        "control-planes", .value("found"),
        comment: "Use a number if the files do not have every node.")
    case .foundBalancers(let vip):
      return key("load-balancers", .value("{vip: \(YAMLText.scalar(vip))}"))
    case .nodeZones(let zones):
      return key(
        "control-planes", .value(Self.counts(zones)),
        comment: "Give the number of nodes in each of your zones.")
    case .inventoryGroups(let groups):
      let names = groups.map { YAMLText.scalar($0) }
      return key(
        "control-plane-group",
        .value(names.count == 1 ? names[0] : "[\(names.joined(separator: ", "))]"))
    case .endpoint(let address, _): return key("endpoint", .value(YAMLText.scalar(address)))
    case .balancers(_, let count, _, _, let vip, _):
      let comment =
        count == 1 && vip == nil
        ? "Or [], {count: 1, kind: cloud} or {count: 2, vip: IP}."
        : "Use [] if there is no load balancer or VIP."
      return key("load-balancers", balancerYAML, comment: comment)
    case .allEtcdEndpoints: return nil
    }
  }

  /// The setting as a key of a spec, if it has one, and whether it belongs under `controlPlane`.
  fileprivate var specKey: (key: Key, isOfControlPlane: Bool)? {
    switch self {
    case .nodeCount, .foundNodes, .foundBalancers, .nodeZones, .inventoryGroups: return nil
    case .endpoint(let address, _): return (key("endpoint", .value(YAMLText.scalar(address))), true)
    case .balancers(_, let count, _, _, let vip, _):
      let comment = count == 1 && vip == nil ? "For a pair, raise the count and add `vip`." : nil
      return (key("loadBalancers", balancerYAML, comment: comment), false)
    case .allEtcdEndpoints: return (key("etcdEndpoints", .value("all")), true)
    }
  }

  private func key(_ name: String, _ value: PastedYAML, comment: String? = nil) -> Key {
    Key(name, value, comment: comment, isExample: !isSeen)
  }

  private var balancerYAML: PastedYAML {
    guard case .balancers(let kind, let count, let level, let zones, let vip, _) = self else {
      return .list([])
    }
    let rest = [kind.map { Key("kind", $0.rawValue) }, vip.map { Key("vip", YAMLText.scalar($0)) }]
      .compactMap(\.self)
    let isCounted = kind.map { $0.isSelfHosted && $0 != .kubeVIP } ?? true
    // Only zones have a short form.
    if let zones, level != "zone", isCounted {
      return .list(
        zones.enumerated().map { index, name in
          .mapping(
            [Key("name", "lb-\(index + 1)")] + rest + [
              Key("domains", "{\(YAMLText.scalar(level)): \(YAMLText.scalar(name))}")
            ])
        })
    }
    let number = zones.map { Key("zones", Self.counts($0)) } ?? Key("count", "\(count)")
    // One entry stands for a managed load balancer, and for kube-vip on every node.
    let yaml: PastedYAML =
      isCounted
      ? .mapping([number] + rest) : .list([.mapping([Key("name", "api")] + rest)])
    return yaml.flow.count <= Self.maxFlowLength ? .value(yaml.flow) : yaml
  }

  /// A longer value of an entry's key would not fit in 80 columns.
  private static let maxFlowLength = 42

  /// Returns the number of machines in each zone, as in `{a: 2, b: 1}`.
  private static func counts(_ zones: [String]) -> String {
    let entries = zones.uniqued.map { zone in
      "\(YAMLText.scalar(zone)): \(zones.count { $0 == zone })"
    }
    return "{\(entries.joined(separator: ", "))}"
  }
}

/// A key of a `PastedYAML`.
private struct Key {
  let name: String
  let value: PastedYAML
  var comment: String?
  /// Whether the key is commented out in block style.
  let isExample: Bool

  init(_ name: String, _ value: PastedYAML, comment: String? = nil, isExample: Bool = false) {
    self.name = name
    self.value = value
    self.comment = comment
    self.isExample = isExample
  }
  init(_ name: String, _ text: String) { self.init(name, .value(text)) }

  var lines: [String] {
    if case .value(let text) = value { return ["\(name): \(text)"] }
    return ["\(name):"] + value.lines.map { "  " + $0 }
  }
}

/// A few lines of YAML that can be written in either style.
private enum PastedYAML {
  /// A scalar or a flow collection, already quoted.
  case value(String)
  case mapping([Key])
  case list([PastedYAML])

  var flow: String {
    switch self {
    case .value(let text): text
    case .mapping(let keys):
      "{\(keys.map { "\($0.name): \($0.value.flow)" }.joined(separator: ", "))}"
    case .list(let items): "[\(items.map(\.flow).joined(separator: ", "))]"
    }
  }

  var lines: [String] {
    switch self {
    case .value(let text): [text]
    case .list(let items):
      items.flatMap { $0.lines.enumerated().map { ($0 == 0 ? "- " : "  ") + $1 } }
    case .mapping(let keys):
      keys.flatMap { key in
        (key.comment.map { ["# \($0)"] } ?? []) + key.lines.map { key.isExample ? "# " + $0 : $0 }
      }
    }
  }
}
