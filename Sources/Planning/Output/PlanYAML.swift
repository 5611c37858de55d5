internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// Renders a plan as a haplan `Cluster` spec that `check` and `table` can read.
package struct PlanYAML {
  /// The cluster with its addresses, and the files generated alongside the spec.
  typealias Emitted = (cluster: EmittedCluster, files: [Artifact])

  private let request: PlanRequest
  private let placement: Placement
  private let cluster: PlannedCluster
  private let emitted: Emitted?

  /// Returns the spec with suppressions for findings that follow from the request, or nothing if
  /// there is no placement.
  package static func render(_ plan: Plan) -> [UInt8] {
    let accepted = plan.cluster.map { PlanSuppressions.weaknesses(Assessment($0)) } ?? []
    return Array((PlanSuppressions.comments(on: accepted) + text(plan)).utf8)
  }

  /// Returns the spec. With `emitted`, it also lists the generated files and uses their addresses.
  static func text(_ plan: Plan, _ emitted: Emitted? = nil) -> String {
    guard let placement = plan.best?.placement else { return "" }
    let spec = PlanYAML(
      request: plan.request, placement: placement, cluster: PlannedCluster(placement, plan.request),
      emitted: emitted)
    return spec.lines.joined(separator: "\n") + "\n"
  }

  private var lines: [String] {
    var lines: [String] = []
    if emitted != nil {
      lines = [
        "# The topology chosen by `haplan plan`, with the zones and requirements that the other files lack.",
        "# Fill in the marked placeholders here and in those files, then run: haplan check .",
      ]
    }
    lines += [
      "apiVersion: haplan.dev/v1alpha1", "kind: Cluster",
      "metadata: {name: \(YAMLText.scalar(request.name))}", "spec:",
    ]
    if let version = request.kubernetesVersion {
      lines.append("  kubernetesVersion: \(YAMLText.scalar(version))")
    }
    return lines + controlPlane + etcd + balancers + sources + requirements + assumptions
  }

  /// Appends a machine's failure domain to the keys of its entry, which end with a comma and a space.
  private func entry(_ keys: String, in zone: String) -> String {
    guard request.hasDomains else { return "{\(keys.dropLast(2))}" }
    return "{\(keys)domains: {\(YAMLText.scalar(request.level)): \(YAMLText.scalar(zone))}}"
  }

  /// Returns a key such as `address: 10.0.0.10, `, or an empty string.
  private func text(_ address: EmittedAddress?) -> String {
    address.map { "address: \(YAMLText.scalar($0.text)), " } ?? ""
  }

  /// Returns a machine's address from the generated files, or else from the request.
  private func address(of machine: PlannedCluster.Machine) -> EmittedAddress? {
    let machines = emitted.map { files in
      files.cluster.controlPlaneNodes + files.cluster.members.map(\.machine)
        + files.cluster.balancers
    }
    return machines?.first { $0.name == machine.name }?.address
      ?? machine.address.map { EmittedAddress(text: $0, placeholderNote: nil) }
  }

  private var controlPlane: [String] {
    let endpoint =
      emitted.map(\.cluster.endpoint) ?? request.endpoint.map { (text: $0, mark: "") }
    return ["  controlPlane:"]
      + (endpoint.map { ["    endpoint: \(YAMLText.scalar($0.text))\($0.mark)"] } ?? [])
      + ["    etcdEndpoints: \(placement.endpoints(in: request).rawValue)", "    nodes:"]
      + cluster.nodes.map { node in
        let address = address(of: node)
        let keys = "name: \(YAMLText.scalar(node.name)), \(text(address))"
        return "      - \(entry(keys, in: node.zone))\(EmittedAddress.mark(address))"
      }
  }

  private var etcd: [String] {
    if placement.isFullyStacked { return ["  etcd: stacked"] }
    var lines = ["  etcd:", "    topology: external", "    members:"]
    for node in cluster.nodes {
      if let member = node.member {
        lines.append("      - {name: \(member), node: \(YAMLText.scalar(node.name))}")
      }
    }
    for member in cluster.members {
      let address = address(of: member)
      let keys =
        "name: \(YAMLText.scalar(member.name)), "
        + (address.map { "clientURL: \"\(EmittedAddress.clientURL($0.text))\", " } ?? "")
      lines.append("      - \(entry(keys, in: member.zone))\(EmittedAddress.mark(address))")
    }
    return lines
  }

  private var balancers: [String] {
    let kept = request.kept.all(in: cluster).map(line)
    guard !cluster.balancers.isEmpty || !kept.isEmpty else { return [] }
    let shared =
      emitted.map(\.cluster.virtualIP)
      ?? request.virtualAddress.map { EmittedAddress(text: $0, placeholderNote: nil) }
    let tool = emitted?.cluster.tools.first { $0 == .nginx || $0 == .haproxy }
    let kind = tool?.rawValue ?? request.balancerKind.rawValue
    return ["  loadBalancers:"] + kept
      + cluster.balancers.map { balancer in
        let own = address(of: balancer)
        let vip = shared.map { "vip: \(YAMLText.scalar($0.text)), " } ?? ""
        let keys = "name: \(YAMLText.scalar(balancer.name)), kind: \(kind), \(text(own))\(vip)"
        return "    - \(entry(keys, in: balancer.zone))\(EmittedAddress.mark(own, shared))"
      }
  }

  private func line(_ balancer: KeptBalancer) -> String {
    let scalars: [(String, String?)] = [
      ("name", balancer.name), ("kind", balancer.kind.rawValue), ("node", balancer.node),
      ("address", balancer.address), ("vip", balancer.vip),
    ]
    var entries = scalars.compactMap { key, value in value.map { "\(key): \(YAMLText.scalar($0))" }
    }
    let domains = balancer.domains.map { place in
      let names = place.names.map { YAMLText.scalar($0) }.joined(separator: ", ")
      return "\(YAMLText.scalar(place.level)): [\(names)]"
    }
    if !domains.isEmpty { entries.append("domains: {\(domains.joined(separator: ", "))}") }
    return "    - {\(entries.joined(separator: ", "))}"
  }

  /// The `sources` section. It omits kubespray's variables, which are read with the inventory.
  private var sources: [String] {
    let files = (emitted?.files ?? []).filter { !$0.path.hasPrefix("group_vars/") }
    guard !files.isEmpty else { return [] }
    return ["  sources:"]
      + files.map { file in
        let node = file.machine.map { ", node: \(YAMLText.scalar($0))" } ?? ""
        return "    - {path: \(YAMLText.scalar(file.path))\(node)}"
      }
  }

  private var requirements: [String] {
    var lines: [String] = []
    if !request.required.isEmpty {
      lines.append("    survive:")
      for entry in request.required {
        var words = entry.failures.summed.map { "\(YAMLText.scalar($0.className)): \($0.count)" }
        if entry.service != .controlPlane { words.append("of: \(entry.service.rawValue)") }
        lines.append("      - {\(words.joined(separator: ", "))}")
      }
    }
    if let limit = request.unavailability {
      lines.append("    availability: {minutesPerYear: \(limit * Requirements.minutesPerYear)}")
    }
    return lines.isEmpty ? [] : ["  requirements:"] + lines
  }

  private var assumptions: [String] {
    guard let assumptions = request.assumptions, !assumptions.classes.isEmpty else { return [] }
    return ["  assumptions:"]
      + assumptions.classes.sorted { $0.key < $1.key }.map { name, failing in
        "    \(YAMLText.scalar(name)): {\(text(failing))\(events(assumptions.elements[name] ?? [:]))}"
      }
  }

  private func events(_ elements: [String: Assumptions.FailureRate]) -> String {
    guard !elements.isEmpty else { return "" }
    let words = elements.sorted { $0.key < $1.key }.map {
      "\(YAMLText.scalar($0.key)): {\(text($0.value))}"
    }
    return ", events: {\(words.joined(separator: ", "))}"
  }

  private func text(_ failing: Assumptions.FailureRate) -> String {
    let share = "unavailability: \(failing.unavailability)"
    guard let hours = failing.repairHours else { return share }
    let nanoseconds = Int64(clamping: Int((hours * 3_600_000_000_000).rounded()))
    return "\(share), mttr: \(GoDuration.format(nanoseconds))"
  }
}
