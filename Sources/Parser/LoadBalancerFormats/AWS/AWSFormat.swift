internal import ClusterModel
package import FormatSupport
internal import Syntax

/// The output of `aws elbv2 describe-target-health` and `describe-load-balancers`.
package enum AWSFormat: Format {
  package static let signature: Signature = .key("TargetHealthDescriptions", "LoadBalancers")

  package static func detect(_ input: FormatInput) -> Detection {
    guard input.looksLikeJSON else { return .none }
    if input.outline.has(key: "TargetHealthDescriptions") { return .certain }

    // An ECS service has `LoadBalancers` too.
    let isDescribed = input.isNamed || input.contains(oneOf: "LoadBalancerArn", "DNSName")
    return input.outline.has(key: "LoadBalancers") && isDescribed ? .certain : .none
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    ReadResult(input, detect: .certain, documents: AWSReader.read)
  }
}

/// Reads load balancers and their targets from AWS CLI output.
struct AWSReader {
  private let facts: FactReader
  private var parts: [ClusterFragment] = []

  static func read(_ root: DataNode, _ facts: FactReader) -> [ClusterFragment]? {
    var reader = AWSReader(facts: facts)
    if let targets = facts.items(root["TargetHealthDescriptions"], "TargetHealthDescriptions") {
      reader.readTargets(targets, root)
    }
    if let balancers = facts.items(root["LoadBalancers"], "LoadBalancers") {
      reader.readBalancers(balancers)
    }
    return reader.parts.isEmpty ? nil : reader.parts
  }

  /// Reads the targets of one target group. The output does not name the group.
  private mutating func readTargets(_ targets: [DataNode], _ root: DataNode) {
    var found = targets.compactMap(backend)
    Self.disableUnroutable(&found)
    guard let list = root["TargetHealthDescriptions"],
      APIPorts.isAPIServerPool(
        targets: found.map { HostPort.parse($0.text.value)?.port }, binds: [], names: ["api"])
    else { return }
    var fact = LoadBalancerFact(.cloud, "", at: list.span)
    fact.backends = Located(found, list.span)
    // A target listed by instance ID could be any machine.
    fact.mayHaveMoreBackends = found.contains { backend in
      let host = HostPort.parse(backend.text.value)?.host ?? ""
      return IPAddress.parse(host) == nil
    }
    add(fact, at: list.span)
  }

  /// Disables the targets that receive no traffic. If no healthy target is left, the load balancer
  /// fails open and routes to the unhealthy ones.
  private static func disableUnroutable(_ targets: inout [BackendFact]) {
    let gone: Set<String> = ["draining", "unused", "unhealthy", "unhealthy.draining"]
    let failsOpen = !targets.contains { $0.state.map { !gone.contains($0.value) } ?? true }
    for index in targets.indices {
      guard let state = targets[index].state?.value else { continue }
      targets[index].isDisabled = gone.contains(state) && !(failsOpen && state == "unhealthy")
    }
  }

  /// `{"Target": {"Id", "Port", "AvailabilityZone"}, "TargetHealth": {"State"}}`.
  private func backend(_ item: DataNode) -> BackendFact? {
    guard let target = facts.mapping(item["Target"], "Target"),
      let id = facts.scalar(target["Id"], "Id")
    else { return nil }
    let port = target["Port"].flatMap { $0.int() }
    var backend = BackendFact(
      text: id.map { HostPort(host: $0, port: port).text }, entry: item.span)
    backend.state = facts.scalar(item["TargetHealth"]?["State"], "State")
    backend.zone = facts.scalar(target["AvailabilityZone"], "AvailabilityZone").flatMap {
      // AWS reports `all` for an address outside the VPC.
      $0.value == "all" ? nil : $0
    }
    return backend
  }

  /// Reads the load balancers whose names suggest the Kubernetes API. A lone load balancer is
  /// assumed to serve the API.
  private mutating func readBalancers(_ balancers: [DataNode]) {
    let all = balancers.filter { $0.kind == .mapping }
    for item in all {
      guard let name = facts.scalar(item["LoadBalancerName"], "LoadBalancerName"),
        all.count == 1 || APIPorts.isName(name.value) || name.value.inLowercase.hasSubstring("api")
      else { continue }
      var fact = LoadBalancerFact(.cloud, name.value, at: name.span)
      fact.address = facts.scalar(item["DNSName"], "DNSName")
      let zones = (facts.items(item["AvailabilityZones"], "AvailabilityZones") ?? []).compactMap {
        facts.scalar($0["ZoneName"], "ZoneName")
      }
      if let first = zones.first {
        fact.domains = [
          FailureDomain(level: "zone", names: zones.map(\.value), span: first.span)
        ]
      }
      add(fact, at: name.span)
    }
  }

  private mutating func add(_ fact: LoadBalancerFact, at span: Span) {
    var part = ClusterFragment(format: .aws, anchor: span, isWhole: false)
    part.balancers = [fact]
    facts.moveMarksAndMissingFacts(to: &part)
    parts.append(part)
  }
}
