internal import ClusterModel
package import FormatSupport
internal import Syntax

/// Terraform and OpenTofu configurations, variable files and state that create control-plane
/// machines, or a managed load balancer in front of the API servers.
package enum TerraformFormat: Format {
  package static let signature: Signature = .any(
    "\"terraform_version\"", .all("resource \"", TerraformWords.balancerTypes),
    .test { $0.terraform?.results[$0.file.id]?.isRecognized ?? isNamed($0) })

  /// `kube.tf.example` is read too, but only load balancers are recognized under any other name.
  private static func isNamed(_ input: FormatInput) -> Bool {
    [".tf", ".tofu"].contains(where: input.file.name.hasSubstring)
  }

  package static func detect(_ input: FormatInput) -> Detection {
    if let result = input.terraform?.results[input.file.id] {
      return result.isRecognized ? .possible : .none
    }
    if TerraformState.isCandidate(input) { return .possible }
    let isNamed = isNamed(input)
    guard input.mayBeConfiguration, isNamed || input.contains("resource \""),
      !input.file.bytes.starts(with: "#!".utf8), !input.contains("```")
    else { return .none }
    let words = TerraformWords([input.file])
    return words.mayHaveBalancer || isNamed && words.mayHaveMachines ? .possible : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    let id = input.file.id
    if let workspace = input.terraform, let result = workspace.results[id] {
      input.note(companions: workspace.contributors[id] ?? [])
      return result
    }
    guard TerraformState.isCandidate(input) else {
      return TerraformWorkspace(alone: input.file).results[id] ?? ReadResult()
    }
    let directory = TerraformLoader.directory(of: input.file)
    guard !input.isNamed, input.terraform?.directoriesWithNodeCount.contains(directory) == true
    else {
      return TerraformState.read(input)
    }
    var result = ReadResult()
    result.isRecognized = true
    result.notes = ["ignored this Terraform state, because the configuration gives the machines"]
    return result
  }
}

extension ReadResult {
  /// Adds a part for each file of a module that defines load balancers for the API.
  mutating func addBalancers(of body: HCLBody) {
    let resources = TerraformResources(body)
    let balancers = limited(TerraformReader(resources: resources).balancers, place: \.span)
    guard !balancers.isEmpty else { return }
    isRecognized = true
    problems += resources.duplicateResources.prefix(SyntaxLimits.problems).map {
      InputProblem("\($0.address) is defined twice, which Terraform rejects", $0.name.span)
    }
    for first in balancers.uniqued(by: \.span.file) {
      var part = ClusterFragment(format: .terraform, anchor: first.span, isWhole: false)
      part.balancers = balancers.filter { $0.span.file == first.span.file }
      part.missingFacts = part.balancers.filter { $0.backends == nil || $0.mayHaveMoreBackends }.map
      {
        MissingFact(
          about: "load-balancer:\($0.name)", fact: "backends",
          message: "the backends of \($0.name) are unknown because Terraform computes them",
          span: $0.span)
      }
      parts.append(part)
    }
  }
}

/// Converts each provider's resources to load balancer facts.
struct TerraformReader {
  let resources: TerraformResources

  var balancers: [LoadBalancerFact] {
    networkBalancers + classicBalancers + azure + google + hetzner + digitalOcean + openStack
  }

  /// Whether a resource with these target and listener ports fronts the API servers.
  func frontsAPIServers(
    _ resource: TerraformResource, to targets: [Located<Int>?], at binds: [Located<Int>?]
  ) -> Bool {
    APIPorts.isAPIServerPool(
      targets: targets.map { $0?.value }, binds: binds.compactMap { $0?.value },
      names: [resource.name.value])
  }

  /// Returns the resource that an attribute of `other` refers to.
  func resource(_ attribute: String, of other: TerraformResource?) -> TerraformResource? {
    other?.target(attribute).flatMap { resources[$0] }
  }

  /// Returns a load balancer named after its resource.
  func balancer(_ resource: TerraformResource, port: Located<Int>?) -> LoadBalancerFact {
    var fact = LoadBalancerFact(.cloud, resource.name.value, at: resource.name.span)
    if let port { fact.listenAddresses = [Located(":\(port.value)", port.span)] }
    return fact
  }

  /// Sets the backends that have literal addresses. Any other entry makes the list incomplete.
  func setBackends(
    _ entries: [(machine: TerraformMachine?, port: Int?, entry: Span)], isPartial: Bool,
    in fact: inout LoadBalancerFact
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
    let isOneFile = first.entry.file == last.entry.file
    fact.backends = Located(known, isOneFile ? first.entry.union(last.entry) : first.entry)
  }

  /// Returns the machine for a literal address or a resource reference.
  func machine(_ value: HCLValue?) -> TerraformMachine? {
    if let text = value?.text {
      return IPAddress.parse(text.value) == nil ? nil : TerraformMachine(address: text)
    }
    return value?.reference.flatMap(resources.machine)
  }
}
