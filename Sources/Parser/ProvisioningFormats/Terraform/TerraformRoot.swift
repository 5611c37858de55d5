internal import ClusterModel
internal import FormatSupport
internal import InstallerFormats
internal import Syntax

/// Evaluates a root module and the modules that it calls, once for each environment.
final class TerraformRoot {
  private let module: TerraformModule
  private let inputs: Set<FileID>
  private let facts: FactReader
  private let loader: TerraformLoader
  private let budget = TerraformScope.Budget()
  /// The files of the root and of every module that it calls.
  private(set) var filesRead: Set<FileID> = []

  private static let mostCallDepth = 8

  init(_ module: TerraformModule, inputs: Set<FileID>, facts: FactReader, loader: TerraformLoader) {
    self.module = module
    self.inputs = inputs
    self.facts = facts
    self.loader = loader
    filesRead = Set(module.files.map(\.id))
  }

  /// The defaults of a shared module that no input calls describe no particular cluster.
  private var usesDefaults: Bool { !"/\(module.directory)/".hasSubstring("/modules/") }

  /// Returns the clusters: one for each `-var-file` that changes them, or else the root's own.
  func clusters() -> [ClusterFragment] {
    let rootClusters = clusters(overriding: [])
    let environments = environments(differingFrom: rootClusters)
    guard !environments.isEmpty else { return rootClusters }

    // `haplan check prod.tfvars` checks only that environment.
    let requested = environments.filter { inputs.contains($0.file) }
    let areAllInputsEnvironments = !requested.isEmpty && requested.count == inputs.count
    if areAllInputsEnvironments { return requested.flatMap(\.clusters) }

    // Values from terraform.tfvars are a deployment of their own; bare defaults are not.
    let deployed = usesAutoLoadedValues(rootClusters) ? rootClusters : []
    return deployed + environments.flatMap(\.clusters)
  }

  /// A `-var-file`, and the clusters that the root creates with it.
  private struct Environment {
    let file: FileID
    let clusters: [ClusterFragment]
  }

  private func clusters(overriding assignments: [HCLBody.Attribute]) -> [ClusterFragment] {
    parts(
      of: module, arguments: module.assignments + assignments, usesDefaults: usesDefaults,
      label: nil, callers: [])
  }

  /// Evaluates each `-var-file`, and skips those that leave the machines as they are.
  private func environments(differingFrom rootClusters: [ClusterFragment]) -> [Environment] {
    module.environments.compactMap { file, assignments in
      let clusters = clusters(overriding: assignments)
      guard clusters.flatMap(\.machineSpans) != rootClusters.flatMap(\.machineSpans) else {
        return nil
      }
      return Environment(file: file.id, clusters: clusters.map { $0.anchored(in: file.id) })
    }
  }

  /// Returns whether any machine comes from a variable file that Terraform loads automatically.
  private func usesAutoLoadedValues(_ clusters: [ClusterFragment]) -> Bool {
    let autoLoadedFiles = Set(module.assignments.map(\.name.span.file))
    let machineFiles = clusters.flatMap(\.machineSpans).compactMap { $0?.file }
    return !autoLoadedFiles.isDisjoint(with: machineFiles)
  }

  /// Returns the resources that exist, with the root's variables filled in.
  func resources(isRoot: Bool) -> HCLBody {
    // With several environments, or as a called module, a variable has no single value.
    let isSettled = isRoot && module.environments.isEmpty
    let scope = TerraformScope(
      module, arguments: isSettled ? module.assignments : [],
      usesDefaults: isSettled && usesDefaults, budget: TerraformScope.Budget())
    let body = scope.evaluate(HCLBody(blocks: module.body.all("resource")), keepsLocations: true)
    return HCLBody(blocks: body.blocks.filter { $0.body.instanceCount != 0 })
  }

  private func parts(
    of module: TerraformModule, arguments: [HCLBody.Attribute], usesDefaults: Bool,
    label: Located<String>?, callers: [SourceFile], depth: Int = 0
  ) -> [ClusterFragment] {
    guard budget.calls > 0, depth < Self.mostCallDepth else { return [] }
    budget.calls -= 1
    filesRead.formUnion(module.files.map(\.id))
    let scope = TerraformScope(
      module, arguments: arguments, usesDefaults: usesDefaults, budget: budget)
    let blocks = scope.evaluate(
      HCLBody(blocks: module.body.blocks.filter { $0.type.value != "variable" && !$0.isDatabase })
    ).blocks.filter { $0.type.value == "locals" || $0.body.instanceCount != 0 }
    let body = HCLBody(blocks: blocks)
    let words = callers.isEmpty ? module.words : TerraformWords(callers + module.files)
    var machines = TerraformMachines(facts: facts, words: words)
    let settings = machines.settings(
      of: module.body.all("variable"), arguments, in: scope, files: module.files + callers)
    var found = machines.listed(in: body, variables: settings, label: label)
    // A module that receives a count from this one describes the same cluster, not another.
    let own = Set(module.files.map(\.id) + callers.map(\.id))
    let listed = found.compactMap(\.countOrigin)
    var origins = Set(listed)
    var resources: [HCLBody.Block] = []
    for call in body.all("module") {
      let called = parts(ofCall: call, in: module, machines, callers: callers, depth: depth)
      if let resource = Self.resource(for: call, creating: called, machines) {
        resources.append(resource)
        continue
      }
      // The module has decided what to create from the count that it received.
      let results = called.compactMap(\.countOrigin)
      let passed = call.body.attributes.map(\.value.span).filter { !results.contains($0) }
      if !results.isEmpty { found.removeAll { $0.countOrigin.map(passed.contains) == true } }
      for part in called {
        guard let origin = part.countOrigin, own.contains(origin.file) else {
          found.append(part)
          continue
        }
        if origins.insert(origin).inserted { found.append(part) }
      }
    }
    var counted = found.filter { !$0.nodes.isEmpty }
    let counts = settings.filter(machines.countsControlPlane).map(\.key.value)
    let named = blocks.map { Self.naming($0, byCountIn: module, variables: counts) }
    let rancherClusters = machines.rancherClusters(in: body)
    // Rancher's pools say where etcd runs, which a variable that counts one of them does not.
    let hasOwnEtcdPool = rancherClusters.contains { !$0.etcdHosts.isEmpty }
    if rancherClusters.count > 1 || hasOwnEtcdPool { return rancherClusters }

    let created = machines.created(in: HCLBody(blocks: named + resources))
    // The resources outrank a variable that is merely named like a count or a list of their machines.
    var isOutranked = false
    if counted.count == 1, counted.compactMap(\.countOrigin).allSatisfy(listed.contains),
      let created, !created.nodes.isEmpty
    {
      isOutranked = !counted[0].adoptPlacement(of: created)
    }
    let gaps = TerraformGaps(
      module: module, root: self.module.directory, loader: loader)
    let creators = named.filter(machines.createsControlPlane)
    guard counted.isEmpty || isOutranked else {
      let parts = gaps.marking(
        counted.map {
          $0.markingDefaultCount(in: module) { loader.sampleValues(in: self.module.directory) }
        }, machines: creators)
      return applyingTalosPatches(
        of: module, in: scope, to: machines.addingTalosEndpoint(of: blocks, to: parts))
    }
    // A module that is named after the control plane has machines, however it creates them.
    let call = body.all("module").compactMap(\.labels.last).first {
      machines.namesControlPlaneMachines($0.value)
    }
    // A pool of machines may get its roles in a way that haplan does not read.
    let hasPool = words.isAboutKubernetes && blocks.contains(where: TerraformMachines.createsPool)
    let role = hasPool ? settings.firstResult { machines.roleMention(in: $0.value) } : nil
    var made = created ?? found.first ?? (call?.span ?? role).map { machines.marker(at: $0) }
    if made?.name == nil { made?.name = counted.first?.name ?? label }
    let parts = gaps.marking([made].compactMap(\.self), machines: creators)
    return applyingTalosPatches(
      of: module, in: scope, to: machines.addingTalosEndpoint(of: blocks, to: parts))
  }

  private func applyingTalosPatches(
    of module: TerraformModule, in scope: TerraformScope, to parts: [ClusterFragment]
  ) -> [ClusterFragment] {
    guard parts.count == 1, module.words.distribution == .talos else { return parts }

    let patches = TerraformTalosPatches(module: module, scope: scope, loader: loader).all
    var part = parts[0]
    part.apply(patches)
    filesRead.formUnion(part.includedFiles)
    return [part]
  }

  /// Names a resource such as `server` after the control plane, if its `count` is computed from one
  /// of the `variables` that count control-plane nodes.
  private static func naming(
    _ block: HCLBody.Block, byCountIn module: TerraformModule, variables: [String]
  ) -> HCLBody.Block {
    guard !variables.isEmpty, block.labels.count == 2,
      TerraformMachines.namesMachines(block.labels[1].value),
      let count = module.body.blocks.first(where: { $0.span == block.span })?.body["count"]?.span,
      let text = module.files.first(where: { $0.id == count.file })?.text(count),
      variables.contains(where: { text.hasSubstring("var.\($0)") })
    else { return block }
    return HCLBody.Block(
      block.type.value, [block.labels[0], block.labels[1].map { _ in "control_plane" }], block.body,
      typeSpan: block.type.span, at: block.span)
  }

  /// Returns a machine resource that stands for a module call whose instances are single machines,
  /// such as `module "control_plane"` with `count = 3`, or `module "master_2"`.
  private static func resource(
    for call: HCLBody.Block, creating parts: [ClusterFragment], _ machines: TerraformMachines
  ) -> HCLBody.Block? {
    guard var label = call.labels.last else { return nil }
    let size = parts.map(\.nodes.count).reduce(0, +)
    if size == 1, TerraformMachines.namesMachines(label.value) {
      label = label.map { _ in "control_plane" }
    }
    // A count of 1 only switches a module on.
    let isRepeated = call.body.instanceCount != 1
    guard machines.namesMachinesOfRole(label.value),
      isRepeated || size == 1 && label.value.contains(where: \.isNumber)
    else { return nil }
    // Instances with several machines each may be one cluster or several.
    let unknown = HCLBody.Attribute(Located("count", label.span), .unknown(label.span))
    return HCLBody.Block(
      "resource", [Located("module_instance", call.type.span), label],
      size > 1 ? HCLBody(attributes: [unknown]) : call.body, typeSpan: call.type.span, at: call.span
    )
  }

  private func parts(
    ofCall call: HCLBody.Block, in module: TerraformModule, _ machines: TerraformMachines,
    callers: [SourceFile], depth: Int
  ) -> [ClusterFragment] {
    let arguments = call.body.attributes.filter { !["count", "for_each"].contains($0.name.value) }
    let called = module.directory(calledBy: call).flatMap(loader.module).map { callee in
      parts(
        of: callee, arguments: arguments, usesDefaults: true, label: call.labels.last,
        callers: callers + module.files, depth: depth + 1)
    }
    guard let called, called.contains(where: { !$0.nodes.isEmpty }) else {
      let listed = machines.parts(
        of: call.body.attributes.map { ($0.name, $0.value) }, in: call.labels.last)
      return listed.isEmpty ? called ?? [] : listed
    }
    return called
  }
}

extension ClusterFragment {
  /// The location of the value that gives the control-plane machines of a Terraform cluster.
  var countOrigin: Span? { nodesStatedAt ?? nodes.first?.span }

  /// Whether the number of control-plane machines is only the default of a variable.
  var hasDefaultCount: Bool { stated.countSource?.caveats.contains(.defaultValue) == true }

  /// The locations of the values that define the nodes and etcd members.
  fileprivate var machineSpans: [Span?] { nodes.map(\.span) + members.map(\.span) }

  /// Gives the nodes the failure domains of the resources that create them. Returns `false` if their numbers
  /// differ, or if it is unknown which resource is which node.
  fileprivate mutating func adoptPlacement(of created: ClusterFragment) -> Bool {
    guard created.nodes.count == nodes.count else { return false }
    guard nodes.allSatisfy(\.domains.isEmpty) else { return true }

    let places = created.nodes.map { $0.domains.map { [$0.level] + $0.names } }
    guard Set(places).count == 1 else { return false }
    for index in nodes.indices { nodes[index].domains = created.nodes[0].domains }
    return true
  }

  /// Returns the part, anchored in `file` if a machine is defined there. The anchor decides which
  /// file a cluster is attributed to and named after.
  fileprivate func anchored(in file: FileID) -> ClusterFragment {
    guard anchor.file != file else { return self }

    var part = self
    part.anchor = machineSpans.compactMap(\.self).first { $0.file == file } ?? anchor
    return part
  }

  /// Returns the part, marked if its count is the default of one of the module's variables.
  fileprivate func markingDefaultCount(in module: TerraformModule, samples: () -> [String: String])
    -> ClusterFragment
  {
    guard let place = nodesStatedAt, !hasDefaultCount,
      let variable = module.body.all("variable").first(where: {
        $0.body["default"]?.span.overlaps(place) == true
      })
    else { return self }

    let written = variable.body["default"].flatMap { value in
      module.files.first { $0.id == value.span.file }?.text(value.span)
    }
    let sample = variable.labels.first.flatMap { samples()[$0.value] }
    var part = self
    part.stated.countSource = stated.countSource ?? CountSource(nil, at: place)
    part.stated.countSource?.caveats +=
      sample == nil || sample == written ? [.defaultValue] : [.defaultValue, .overridden]
    return part
  }
}

extension HCLBody.Block {
  fileprivate var isDatabase: Bool {
    type.value == "resource"
      && TerraformWords.databaseTypes.contains { labels.first?.value.hasSubstring("\($0)") == true }
  }
}
