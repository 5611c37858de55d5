internal import ClusterModel
internal import Syntax

/// Terraform files that make a managed balancer in front of API servers, or the machines of a whole cluster: what
/// is written out of it. What is computed is unknown.
package enum TerraformFormat: Format {
  package static func claim(_ input: FormatInput) -> Claim {
    guard input.mayBeConfiguration, mayBalance(input) || TerraformMachines.mayTell(input),
      !input.file.bytes.starts(with: "#!".utf8), !input.contains("```")
    else { return .none }
    return .possible
  }

  private static func mayBalance(_ input: FormatInput) -> Bool {
    input.contains("resource \"") && types.contains { input.file.bytes.contains($0) }
  }

  private static let types: [StaticString] = [
    "aws_lb", "aws_elb", "aws_alb", "azurerm_lb", "google_compute_", "hcloud_load_balancer",
    "digitalocean_loadbalancer", "openstack_lb_",
  ]

  package static func read(_ input: FormatInput) -> ReadResult {
    var result = ReadResult()
    let parsed = HCLFile(input.file)
    let resources = TerraformResources(parsed.body)
    let reader = TerraformReader(resources: resources)
    let all = reader.balancers
    let facts = FactReader(input, isRunnable: false)
    var machines = TerraformMachines(facts: facts)
    result.parts = machines.parts(of: parsed.body)
    result.isRecognised = !result.parts.isEmpty
    guard let first = all.first else {
      // What is broken may be what stands before the API.
      if !result.isRecognised, !parsed.problems.isEmpty, input.contains("6443"), mayBalance(input) {
        result.isRecognised = true
        result.problems = parsed.problems
      }
      return result
    }
    result.isRecognised = true
    let balancers = result.limited(all, place: \.span)
    result.problems +=
      parsed.problems
      + resources.repeats.prefix(SyntaxLimits.problems).map {
        InputProblem("\($0.address) is defined twice, which Terraform rejects", $0.name.span)
      }
    var part = ClusterPart(format: .terraform, anchor: first.span, isWhole: false)
    part.balancers = balancers
    part.gaps = balancers.filter { $0.backends == nil || $0.mayHaveMoreBackends }.map { balancer in
      Gap(
        about: "load-balancer:\(balancer.name)", fact: "backends",
        message: "the backends of \(balancer.name) are unknown because Terraform computes them",
        span: balancer.span)
    }
    result.parts.append(part)
    return result
  }
}

/// Reads the resources of each provider into balancers.
struct TerraformReader {
  let resources: TerraformResources

  var balancers: [BalancerFact] {
    networkBalancers + classicBalancers + azure + google + hetzner + digitalOcean + openStack
  }

  /// Whether what a resource sends to, and where it listens, is the API.
  func isOfAPI(
    _ resource: TerraformResource, to targets: [Located<Int>?], at binds: [Located<Int>?]
  ) -> Bool {
    APIPorts.areFronted(
      targets: targets.map { $0?.value }, binds: binds.compactMap { $0?.value },
      names: [resource.name.value])
  }

  /// The resource that an attribute of another refers to.
  func resource(_ attribute: String, of other: TerraformResource?) -> TerraformResource? {
    other?.target(attribute).flatMap { resources[$0] }
  }

  /// A balancer called after its resource.
  func balancer(_ resource: TerraformResource, port: Located<Int>?) -> BalancerFact {
    var fact = BalancerFact(.cloud, resource.name.value, at: resource.name.span)
    if let port { fact.listens = [Located(":\(port.value)", port.span)] }
    return fact
  }

  /// A list of backends of which each has a literal address; others are counted as hidden.
  func setBackends(
    _ entries: [(machine: TerraformMachine?, port: Int?, entry: Span)], isPartial: Bool,
    in fact: inout BalancerFact
  ) {
    fact.mayHaveMoreBackends = isPartial || entries.contains { $0.machine == nil }
    let known = entries.compactMap { entry in
      entry.machine.map { machine in
        let text = machine.address.map { HostPort(host: $0, port: entry.port).text }
        var backend = BackendFact(text: text, entry: entry.entry)
        backend.label = machine.name
        backend.zone = machine.zone
        return backend
      }
    }
    guard let first = known.first, let last = known.last else { return }
    fact.backends = Located(known, first.entry.union(last.entry))
  }

  /// A literal address, or the machine that is referred to.
  func machine(_ value: HCLValue?) -> TerraformMachine? {
    if let text = value?.text {
      return IPAddress.parse(text.value) == nil ? nil : TerraformMachine(address: text)
    }
    return value?.reference.flatMap(resources.machine)
  }
}
