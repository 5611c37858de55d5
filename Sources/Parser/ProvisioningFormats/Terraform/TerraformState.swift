internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads a state file, or the output of `terraform show -json` for a state or a saved plan.
struct TerraformState {
  /// One instance of a managed resource.
  private struct Instance {
    /// The address of its module, such as `module.prod.module.nodes[0]`; empty for the root.
    let module: String
    let type: DataNode
    let name: DataNode
    let values: DataNode
  }

  /// The names that modules give their main resource; the module's own name says more.
  private static let genericNames: Set<String> = [
    "this", "main", "default", "node", "vm", "server",
  ]

  private let input: FormatInput
  private var instances: [Instance] = []

  static func isCandidate(_ input: FormatInput) -> Bool {
    input.looksLikeJSON && input.contains("\"terraform_version\"")
  }

  /// Returns the machines and load balancers of the document.
  static func read(_ input: FormatInput) -> ReadResult {
    guard let root = input.documents.documents.first?.root else { return ReadResult() }
    var state = TerraformState(input: input)
    if let module = (root["planned_values"] ?? root["values"])?["root_module"] {
      state.add(module: module)
    }
    for resource in root["resources"]?.children ?? [] {
      // A deposed object is an old instance that is waiting to be destroyed.
      for instance in resource["instances"]?.children ?? [] where instance["deposed"] == nil {
        state.add(resource, values: instance["attributes"], module: resource["module"]?.text ?? "")
      }
    }
    var result = state.result
    if root["planned_values"] != nil, state.hasPendingZones(changes: root["resource_changes"]) {
      result.parts = result.parts.map(markingPendingZones)
    }
    return result
  }

  /// Returns whether a plan creates machines whose zones are known only after apply. Every EC2 instance
  /// has a zone, so a missing one is pending.
  private func hasPendingZones(changes: DataNode?) -> Bool {
    let pending = (changes?.children ?? []).compactMap { $0["change"]?["after_unknown"] }
    return pending.contains { ($0["availability_zone"] ?? $0["zone"])?.bool() == true }
      || instances.contains {
        $0.type.text == "aws_instance" && $0.values["availability_zone"] == nil
      }
  }

  /// Marks the zones as unknown. The provider's region would otherwise pass for the only failure domain.
  private static func markingPendingZones(of part: ClusterFragment) -> ClusterFragment {
    let domains = part.nodes.flatMap(\.domains)
    guard domains.allSatisfy({ $0.level == "region" }), Set(domains.map(\.names)).count < 2 else {
      return part
    }

    func isRegion(_ domain: FailureDomain) -> Bool { domain.level == "region" }
    var part = part
    for index in part.nodes.indices { part.nodes[index].domains = [] }
    for index in part.etcdHosts.indices { part.etcdHosts[index].domains.removeAll(where: isRegion) }
    for index in part.members.indices { part.members[index].domains.removeAll(where: isRegion) }
    for index in part.balancers.indices { part.balancers[index].domains.removeAll(where: isRegion) }
    part.missingFacts.append(
      MissingFact(
        unevaluated: .failureDomains, "the zones of the nodes, which are known only after apply",
        at: part.anchor,
        evaluation: .output("the applied state, or a plan that sets each instance's zone,")))
    return part
  }

  private mutating func add(module: DataNode) {
    for resource in module["resources"]?.children ?? [] where resource["deposed_key"] == nil {
      add(resource, values: resource["values"], module: module["address"]?.text ?? "")
    }
    for child in module["child_modules"]?.children ?? [] { add(module: child) }
  }

  private mutating func add(_ resource: DataNode, values: DataNode?, module: String) {
    guard resource["mode"]?.text != "data", let type = resource["type"],
      let name = resource["name"], let values
    else { return }
    instances.append(Instance(module: module, type: type, name: name, values: values))
  }

  private var result: ReadResult {
    let facts = FactReader(input, isRunnable: false)
    let machines = TerraformMachines(facts: facts, words: TerraformWords([input.file]))
    let blocks = Self.blocks(of: instances)
    var parts = separateClusters(machines)
    if parts.count < 2 { parts = [machines.existing(blocks)].compactMap(\.self) }
    var result = ReadResult(parts: parts)
    result.addBalancers(of: HCLBody(blocks: blocks))
    result.problems += facts.problems
    return result
  }

  /// Returns a cluster for the root and for each module instance that has a control plane. Modules
  /// that are named after a part of a cluster belong to their caller.
  private func separateClusters(_ machines: TerraformMachines) -> [ClusterFragment] {
    let modules = Dictionary(grouping: instances) { instance -> [String] in
      Self.steps(inModule: instance.module).prefix { !machines.namesPartOfCluster($0.name) }
        .map { $0.key.isEmpty ? $0.name : "\($0.name)-\($0.key)" }
    }
    let owners: [[String]] = modules.compactMap { path, own in
      machines.existing(Self.blocks(of: own)) == nil ? nil : path
    }
    var counts: [[String]: Int] = [:]
    for owner in owners {
      for length in 0...owner.count { counts[Array(owner.prefix(length)), default: 0] += 1 }
    }
    return owners.sorted { $0.lexicographicallyPrecedes($1) }.compactMap {
      owner -> ClusterFragment? in
      // A caller with only this cluster below it may create the etcd machines.
      let callers = (0..<owner.count).map { Array(owner.prefix($0)) }.filter { counts[$0] == 1 }
      let own = (callers + [owner]).flatMap { modules[$0] ?? [] }
      guard var part = machines.existing(Self.blocks(of: own)) else { return nil }
      let name = (callers.first ?? owner).joined(separator: "-")
      if !name.isEmpty { part.name = Located(name, part.anchor) }
      return part
    }
  }

  /// Returns the names and instance keys in an address such as `module.prod.module.nodes["a"]`.
  private static func steps(inModule address: String) -> [(name: String, key: String)] {
    let steps: [Substring] = address.dropFirst("module.".count).split(separator: ".module.")
    return steps.map { step in
      let name = step.prefix { $0 != "[" }
      return (String(name), String(step[name.endIndex...].filter { !"[]\"".contains($0) }))
    }
  }

  /// Returns one resource block per instance. IDs become references, as in a configuration.
  private static func blocks(of instances: [Instance]) -> [HCLBody.Block] {
    let stems = instances.map { instance in
      let name = instance.name.text
      return genericNames.contains(name)
        ? steps(inModule: instance.module).last?.name ?? name : name
    }
    let totals = Dictionary(
      zip(instances, stems).map { ([$0.type.text, $1], 1) }, uniquingKeysWith: +)
    var counts: [[String]: Int] = [:]
    var references: [String: String] = [:]
    let labels = zip(instances, stems).map { instance, stem in
      let key = [instance.type.text, stem]
      counts[key, default: 0] += 1
      let label = totals[key] == 1 ? stem : "\(stem)-\(counts[key] ?? 0)"
      for id in ["id", "arn", "self_link"].compactMap({ instance.values[$0] }) where id.isString {
        if references[id.text] == nil { references[id.text] = "\(key[0]).\(label).id" }
      }
      return Located(label, instance.name.valueSpan)
    }
    return zip(instances, labels).map { instance, label in
      // Some resources use their name as their ID, and their own name must stay a string.
      let body = TerraformJSON.body(of: instance.values, references: references)
      let name = instance.values.entry("name").map {
        HCLBody.Attribute(TerraformJSON.text($0.key), .string(TerraformJSON.text($0.value)))
      }
      return HCLBody.Block(
        "resource", [TerraformJSON.text(instance.type), label],
        HCLBody(attributes: body.attributes + [name].compactMap(\.self), blocks: body.blocks),
        typeSpan: instance.type.valueSpan, at: instance.values.span)
    }
  }
}
