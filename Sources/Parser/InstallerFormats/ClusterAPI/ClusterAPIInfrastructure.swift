internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads the endpoint, the managed load balancer and the failure domains from an infrastructure
/// provider's cluster object.
enum ClusterAPIInfrastructure {
  static func read(
    _ object: ClusterAPIObject, into part: inout ClusterFragment, facts: FactReader
  ) {
    guard let spec = facts.mapping(object.node["spec"], "spec") else { return }
    part.endpoint = part.endpoint ?? endpoint(of: spec, facts: facts)
    // Linode can use DNS records instead of a load balancer (api/v1alpha2/linodecluster_types.go).
    let type = object.kind == "LinodeCluster" ? spec["network"]?.located("loadBalancerType") : nil
    if let type, type.value == "dns" {
      part.addManagedBalancer("api-dns", kind: .dns, at: type.span)
    } else if let span = balancer(object, spec) {
      part.addManagedBalancer("api-load-balancer", at: span)
    }
  }

  private static func balancer(_ object: ClusterAPIObject, _ spec: DataNode) -> Span? {
    switch object.kind {
    // These providers always create a cloud load balancer.
    case "LinodeCluster", "AzureCluster", "GCPCluster", "DOCluster", "OCICluster":
      return object.place
    case "AWSCluster", "HetznerCluster":
      // The type defaults to classic, and `disabled` means none (api/v1beta2/awscluster_types.go).
      let entry = spec.entry("controlPlaneLoadBalancer")
      let isOff =
        entry?.value["loadBalancerType"]?.text == "disabled"
        || entry?.value["enabled"]?.bool() == false
      if isOff { return nil }
      return entry?.key.span ?? object.place
    case "OpenStackCluster":
      // The provider's v1beta2 moved the key.
      let moved = spec["apiServer"]?.entry("managedLoadBalancer")
      guard let entry = moved ?? spec.entry("apiServerLoadBalancer") else { return nil }
      let isEnabled = entry.value.bool() ?? entry.value["enabled"]?.bool() ?? false
      return isEnabled ? entry.key.span : nil
    default: return nil
    }
  }

  /// Returns `controlPlaneEndpoint` as `host:port`, or `nil` if the host is not set yet.
  static func endpoint(of spec: DataNode?, facts: FactReader) -> Located<String>? {
    guard let endpoint = facts.mapping(spec?["controlPlaneEndpoint"], "controlPlaneEndpoint"),
      let host = facts.fact(endpoint["host"], "controlPlaneEndpoint.host")
    else { return nil }
    let port = facts.fact(endpoint["port"], "controlPlaneEndpoint.port")
    let isVersion6 = host.value.hasSubstring(":") && !host.value.hasPrefix("[")
    let text = isVersion6 ? "[\(host.value)]" : host.value
    return Located(port.map { "\(text):\($0.value)" } ?? text, host.span)
  }

  /// Returns the control-plane failure domains: a mapping up to v1beta1, a list in v1beta2.
  static func domains(_ node: DataNode?) -> [FailureDomain] {
    guard let domains = node?["failureDomains"], !domains.isNull else {
      // An OpenStackCluster in Git has no status, but may limit the control plane to some zones.
      let zones = node?["controlPlaneAvailabilityZones"]?.texts ?? []
      return zones.filter { !Placeholder.isUnknown($0.value) }.map(FailureDomain.zone)
    }
    func place(_ name: DataNode?, _ settings: DataNode) -> FailureDomain? {
      guard let name = name?.located, settings["controlPlane"]?.bool() == true,
        !Placeholder.isUnknown(name.value)
      else { return nil }
      return .zone(name)
    }
    switch domains.kind {
    case .mapping: return domains.entries.compactMap { place($0.key, $0.value) }
    case .sequence: return domains.items.compactMap { place($0["name"], $0) }
    case .scalar: return []
    }
  }

  /// The keys by which providers place a machine, each before those that it overrides.
  private static let placementKeys = [
    "allowedNodes", "target", "sourceNode", "node", "failureDomain", "availabilityZone", "zone",
  ]

  /// Returns the missing fact for a placement in the specs of a machine and of its provider's cluster object.
  static func unreadPlacement(machine: DataNode?, cluster: DataNode?) -> MissingFact? {
    let entries = [cluster?.entry("allowedNodes")] + placementKeys.map { machine?.entry($0) }
    guard let entry = entries.compactMap(\.self).first(where: { !$0.value.oneOrMore.isEmpty })
    else { return nil }

    return MissingFact(
      unevaluated: .failureDomains,
      "the placement of the nodes, because `\(entry.key.text)` is not evaluated",
      at: entry.key.span,
      evaluation: .output("the workload cluster's Nodes, with their topology labels,"))
  }
}
