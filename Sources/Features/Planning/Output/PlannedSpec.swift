internal import CheckPipeline
internal import ClusterAssembly
internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// Turns a plan into the cluster model, from which `SpecBuilder` writes its spec.
package struct PlannedSpec {
  /// The cluster with its addresses, and the files generated alongside the spec.
  typealias Emitted = (cluster: EmittedCluster, files: [Artifact])

  private let request: PlanRequest
  private let placement: Placement
  private let cluster: PlannedCluster
  private let emitted: Emitted?

  /// Returns the spec with suppressions for findings that follow from the request, or nothing if
  /// there is no placement.
  package static func render(_ plan: Plan) -> [UInt8] {
    guard let placement = plan.best?.placement else { return [] }
    // The weaknesses of a plan that misses a goal are not as planned.
    let accepted =
      plan.isFeasible ? PlanEvaluation(placement, plan.request).findings(in: .prod) : []
    return Array(
      (PlanSuppressions.comments(on: accepted, isInSpec: true) + text(plan)).utf8)
  }

  /// Returns the spec. With `emitted`, it also lists the generated files and uses their addresses.
  static func text(_ plan: Plan, _ emitted: Emitted? = nil) -> String {
    guard let placement = plan.best?.placement else { return "" }
    let faults = [plan.reason].compactMap(\.self) + plan.remainingFindings
    return faults.map { "# Not fixed by this plan: \(Visible.text($0))\n" }.joined()
      + PlannedSpec(placement, plan.request, emitted).text
  }

  init(_ placement: Placement, _ request: PlanRequest, _ emitted: Emitted? = nil) {
    self.request = request
    self.placement = placement
    self.emitted = emitted
    cluster = PlannedCluster(placement, request)
  }

  var text: String {
    var builder = SpecBuilder(Cluster(merging: [fragment], name: request.name) { _ in nil })
    builder.isCompact = true
    let assumption =
      providedBalancer?.kind == .cloud
      ? "# Assumed: the load balancer that you provide for the endpoint is redundant.\n" : ""
    guard let (generated, files) = emitted else { return assumption + builder.yaml }
    builder.statesLocalPath = request.assumesCurrentKubespray(for: placement)
    // kubespray's variables are read with the inventory.
    builder.sources = files.filter { !$0.path.hasPrefix("group_vars/") }.map {
      ($0.path, $0.machine)
    }
    for address in generated.machines.map(\.address) + generated.certificateNames {
      builder.placeholders[address.text] = address.placeholderNote
    }
    return """
      # The topology chosen by `haplan plan`, with the zones and requirements that the other files lack.
      # README.md has the steps to build it.
      \(assumption)\(builder.yaml)
      """
  }

  /// The location of every fact, since no file has them yet.
  private let nowhere = Span(FileID(0), 0, 0)

  private func located<Value>(_ value: Value?) -> Located<Value>? {
    value.map { Located($0, nowhere) }
  }

  private var fragment: ClusterFragment {
    var part = ClusterFragment(format: .haplan, anchor: nowhere, isWhole: true)
    part.kubernetesVersion = located(request.kubernetesVersion)
    part.endpoint = located(emitted?.cluster.endpoint.text ?? request.endpoint)
    part.endpointPolicy = located(placement.endpoints(in: request))
    part.nodes = cluster.nodes.map(node)
    part.nodesStatedAt = nowhere
    part.topology = located(placement.isFullyStacked ? .stacked : .external)
    part.members = placement.isFullyStacked ? [] : members
    part.memberList = placement.isFullyStacked ? .onEachNode : .complete(nowhere)
    part.balancers = request.kept.all(in: cluster).map(balancer) + cluster.balancers.map(balancer)
    part.balancers += [providedBalancer].compactMap(\.self)
    part.stated.balancersStatedAt = part.balancers.isEmpty ? nil : nowhere
    part.flagSets = Component.allCases.flatMap(flagSets)
    let stated = request.existing?.stated.requirements
    part.stated.requirements = Requirements(
      survive: request.required, duringMaintenance: nil,
      unavailability: located(request.unavailability),
      controllerTakeover: located(request.takeoverLimit),
      certificatesValidFor: stated?.certificatesValidFor,
      dataLoss: stated?.dataLoss)
    part.stated.failureRates = request.failureRates
    if let existing = request.existing { keepSettings(of: existing, in: &part) }
    if let path = request.kubesprayPath(for: placement) {
      for component in Component.electing { part.connections[component] = located(path) }
    }
    if emitted == nil, let distribution {
      part.stated.management = Management(distribution, evidence: .declaration)
    }
    return part
  }

  /// The installer, if the takeover time depends on its default timings for etcd or on its own proxy.
  private var distribution: ManagingTool? {
    guard request.takeoverLimit != nil else { return nil }
    return switch request.installer {
    case .k3s: .k3s
    case .rke2: .rke2
    case .talos: .talos
    default: nil
    }
  }

  // MARK: Machines

  /// Returns a machine's address from the generated files, or else from the request.
  private func address(of machine: PlannedCluster.Machine) -> Located<String>? {
    located(
      emitted?.cluster.machines.first { $0.name == machine.name }?.address.text ?? machine.address)
  }

  private func node(_ machine: PlannedCluster.Machine) -> NodeFact {
    var fact = NodeFact(name: machine.name, span: nowhere)
    fact.address = address(of: machine)
    fact.otherAddresses =
      request.existing?.nodes.first { $0.name == machine.name }?.otherAddresses ?? []
    fact.domains = request.domains(of: machine)
    return fact
  }

  private var members: [MemberFact] {
    (cluster.nodes.filter { $0.member != nil } + cluster.members).map { machine in
      var fact = MemberFact(span: nowhere)
      fact.name = located(machine.member ?? machine.name)
      if machine.member != nil {
        fact.node = located(machine.name)
      } else {
        fact.clientURLs = [address(of: machine)?.map(EmittedAddress.clientURL)].compactMap(\.self)
        fact.domains = request.domains(of: machine)
      }
      return fact
    }
  }

  /// The DNS records or load balancer that the user provides if no planned machine serves the endpoint.
  /// Without it, no requirement is proven.
  private var providedBalancer: LoadBalancerFact? {
    let hasRequirement = !request.required.isEmpty || request.unavailability != nil
    guard hasRequirement, cluster.balancers.isEmpty, request.kept.all(in: cluster).isEmpty else {
      return nil
    }

    var fact = LoadBalancerFact(name: "api", span: nowhere)
    guard let endpoint = request.endpoint else {
      fact.kind = .dns
      return emitted?.cluster.endpointAddress.text == MarkedPlaceholder.host ? fact : nil
    }

    // The load balancer of an existing endpoint is not part of the design, so it stays unknown.
    let host = HostName.addressKey(endpoint)
    let isNode = cluster.nodes.contains { [$0.name, $0.address].contains(host) }
    guard endpoint != request.existing?.endpoint?.value, !isNode else { return nil }
    fact.kind = .cloud
    return fact
  }

  private func balancer(on machine: PlannedCluster.Machine) -> LoadBalancerFact {
    var fact = LoadBalancerFact(name: machine.name, span: nowhere)
    fact.kind = emitted?.cluster.proxy?.balancerKind ?? request.balancerKind ?? .haproxy
    fact.address = address(of: machine)
    fact.vip = located(emitted.map(\.cluster.virtualIP?.text) ?? request.virtualAddress)
    fact.domains = request.domains(of: machine)
    return fact
  }

  private func balancer(_ kept: KeptBalancer) -> LoadBalancerFact {
    // An entry merges with the config of the same name, and a config is named after its machine.
    let tools = emitted?.cluster.tools ?? []
    let name: String =
      if let node = kept.node, tools.contains(where: { $0.kind != .controlPlane }) {
        node
      } else if let node = kept.node, tools.contains(.talos) {
        "vip-" + node
      } else {
        kept.name
      }
    var fact = LoadBalancerFact(name: name, span: nowhere)
    fact.kind = kept.kind
    fact.node = located(kept.node)
    fact.address = located(kept.address)
    fact.vip = located(kept.vip)
    fact.domains = kept.domains
    return fact
  }

  // MARK: Settings

  private func flagSets(of component: Component) -> [FlagSet] {
    let flags = request.settings.flags
    // Generated files give every machine the same flags.
    let machines = emitted == nil ? (cluster.nodes + cluster.members).map(\.name) : []
    let lists: [(FlagSet.Machines, ComponentFlags.List?)] =
      [(.all, flags.shared[component])] + machines.map { (.named($0), flags.own[component]?[$0]) }
    return lists.compactMap { machines, list in
      guard let list, !list.isEmpty else { return nil }
      let flags = list.map {
        Flag(
          name: $0.key,
          value: .text($0.key == "apiserver-count" ? "\(cluster.nodes.count)" : $0.value),
          nameSpan: nowhere, valueSpan: nowhere,
          entrySpan: nowhere)
      }
      return FlagSet(
        component: component, machines: machines, flags: flags, style: .mapping(stringsOnly: false),
        anchor: nowhere, format: .haplan)
    }
  }

  /// Copies the facts that do not depend on the topology.
  private func keepSettings(of existing: Cluster, in part: inout ClusterFragment) {
    part.stated.networks = existing.stated.networks
    for index in part.balancers.indices {
      part.balancers[index].usesBGP = request.usesBGP
    }
    part.stated.levels = existing.stated.levels
    part.stated.profile = existing.stated.profile
    part.stated.workers = existing.stated.workers
    // The generated files show which tool manages the cluster.
    if emitted?.cluster.installer == nil, let tool = existing.managingTool {
      part.stated.management = Management(tool, evidence: .declaration)
    }
    part.stated.maintenance.declaredBackup = existing.backup
    part.stated.maintenance.certificates = existing.certificates
    part.connections[.controllerManager] = located(existing.path(of: existing.controllerManagers))
    part.connections[.scheduler] = located(existing.path(of: existing.schedulers))
    for var webhook in existing.stated.webhooks {
      webhook.replicas = webhook.replicas?.map(replica)
      part.stated.webhooks.append(webhook)
    }
    for var dependency in existing.dependencies where dependency.kind == .external {
      dependency.replicas = dependency.replicas.map(replica)
      part.stated.dependencies.append(dependency)
    }
  }

  /// Returns where a dependency's replica runs. If its node is not in the plan, it moves to the
  /// node's replacement, or else the machine stays in its failure domains as a worker.
  private func replica(_ replica: Dependency.Replica) -> Dependency.Replica {
    guard let node = request.existing?.nodes.first(where: { $0.name == replica.machine }),
      !(cluster.nodes + cluster.members).contains(where: { $0.name == node.name })
    else { return replica }
    if let new = cluster.replacements[node.name] { return .init(machine: new) }
    return node.domains.isEmpty ? replica : .init(machine: node.name, domains: node.domains)
  }
}
