internal import ClusterModel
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
  private var usesDefaults: Bool { !"/\(module.directory)/".contains("/modules/") }

  /// Returns the clusters: one for each `-var-file` that changes them, or else the root's own.
  func clusters() -> [ClusterFragment] {
    func parts(_ extra: [HCLBody.Attribute]) -> [ClusterFragment] {
      self.parts(
        of: module, arguments: module.assignments + extra, usesDefaults: usesDefaults, label: nil,
        callers: [])
    }
    func shape(_ parts: [ClusterFragment]) -> [Span?] {
      parts.flatMap { $0.nodes.map(\.span) + $0.members.map(\.span) }
    }
    let own = parts([])
    let environments = module.environments.map { (file: $0.file, parts: parts($0.assignments)) }
      .filter { shape($0.parts) != shape(own) }
    let named = environments.filter { inputs.contains($0.file.id) }
    guard !environments.isEmpty else { return own }
    // Values from terraform.tfvars are a deployment of their own; bare defaults are not.
    let assigned = Set(module.assignments.map(\.name.span.file))
    let isDeployed = shape(own).contains { $0.map { assigned.contains($0.file) } == true }
    let isOnlyEnvironments = !named.isEmpty && named.count == inputs.count
    return (isDeployed && !isOnlyEnvironments ? own : [])
      + (isOnlyEnvironments ? named : environments).flatMap { file, parts in
        parts.map { part in
          var part = part
          // The anchor decides which file a cluster is attributed to and named after.
          let spans = shape([part]).compactMap(\.self)
          if part.anchor.file != file.id, let span = spans.first(where: { $0.file == file.id }) {
            part.anchor = span
          }
          return part
        }
      }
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
      HCLBody(blocks: module.body.blocks.filter { $0.type.value != "variable" })
    ).blocks.filter { $0.type.value == "locals" || $0.body.instanceCount != 0 }
    let body = HCLBody(blocks: blocks)
    var machines = TerraformMachines(facts: facts, words: TerraformWords(callers + module.files))
    let settings = machines.settings(of: module.body.all("variable"), arguments, in: scope)
    var found = machines.listed(in: body, variables: settings, label: label)
    // A module that receives a count from this one describes the same cluster, not another.
    let own = Set(module.files.map(\.id) + callers.map(\.id))
    var origins = Set(found.compactMap(\.countOrigin))
    for call in body.all("module") {
      for part in parts(ofCall: call, in: module, machines, callers: callers, depth: depth) {
        guard let origin = part.countOrigin, own.contains(origin.file) else {
          found.append(part)
          continue
        }
        if origins.insert(origin).inserted { found.append(part) }
      }
    }
    let counted = found.filter { !$0.nodes.isEmpty }
    guard counted.isEmpty else { return counted.map { $0.markingDefaultCount(in: module) } }
    var made = machines.created(in: body) ?? found.first
    if made?.name == nil { made?.name = label }
    return [made].compactMap(\.self)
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

  /// Returns the part, marked if its count is the default of one of the module's variables.
  fileprivate func markingDefaultCount(in module: TerraformModule) -> ClusterFragment {
    let doubt = "a variable's default"
    guard let place = nodesStatedAt, stated.countSource?.caveats.contains(doubt) != true,
      module.body.all("variable").contains(where: {
        $0.body["default"]?.span.overlaps(place) == true
      })
    else { return self }
    var part = self
    part.stated.countSource = stated.countSource ?? CountSource(nil, at: place, caveats: [])
    part.stated.countSource?.caveats.append(doubt)
    return part
  }
}
