internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The questions about client access, failure domains and etcd endpoints.
extension NextSteps {
  // MARK: Client access

  private var balancers: BalancerSuggestion { BalancerSuggestion(cluster: cluster) }

  /// Asks for the endpoint and the load balancers, with the addresses that the input suggests.
  mutating func askClientAccess() {
    if evidence.unknown.contains(.endpoint) { return askEndpoint() }
    guard needsBalancers else { return }
    // The scan found a line that may define the VIP, so the user only has to confirm it.
    if let holder = cluster.stated.site?.holder { return ask(.holder(holder)) }

    let listener = balancers.apiListener
    let vip = balancers.likelyVIP(listener: listener?.host)
    let address = vip ?? SharedEndpoint.exampleHost
    if cluster.endpoint == nil, vip != nil, canUseConfigEntry {
      ask(.endpoint(Self.endpoint(at: address, port: listener?.port), isSeen: true))
    }
    askBalancers(at: address)
  }

  /// Asks for the address that clients use, in a cluster without a known load balancer or VIP.
  private mutating func askEndpoint() {
    // The endpoint is a DNS name, so the missing fact is the load balancer or the nodes behind it.
    if endpointName != nil { return askBalancers(at: SharedEndpoint.exampleHost) }

    let canDeclareEndpoint = canUseConfigEntry && cluster.stated.declaration?.endpoint == nil
    guard cluster.endpoint == nil || canDeclareEndpoint else { return }

    let address = cluster.controlPlaneNodes.first?.address?.value ?? SharedEndpoint.exampleHost
    ask(.endpoint(Self.endpoint(at: address), isSeen: false))
  }

  /// Whether the user still has to state the load balancers.
  private var needsBalancers: Bool {
    if cluster.stated.declaration?.coversBalancers == true { return false }
    if willNeedBalancers || evidence.unknown.contains(where: \.isAboutClientAccess) { return true }
    if assessment.mayStrandVIP { return true }

    let assumesSharedAddress = evidence.assumed.contains {
      if case .sharedAddress = $0 { true } else { false }
    }
    return assumesSharedAddress && canUseConfigEntry
  }

  /// Whether the load balancers would be the next question as soon as the node count is known.
  private var willNeedBalancers: Bool {
    guard !settings.isEmpty, cluster.hasSupposed, cluster.stated.balancersStatedAt == nil,
      cluster.endpointNode == nil
    else { return false }

    let wouldBeCovered =
      assessment.typicalTolerance?.coversClientAccess ?? assessment.supposed?.coversClientAccess
    return wouldBeCovered == false
  }

  mutating func askBalancersAtLikelyVIP() {
    let vip = balancers.likelyVIP(listener: balancers.apiListener?.host)
    askBalancers(at: vip ?? SharedEndpoint.exampleHost)
  }

  private mutating func askBalancers(at address: String) {
    ask(balancers.setting(at: address))
    if balancers.shared.isEmpty, let endpointName { ask(.roundRobin(name: endpointName)) }
  }

  /// The endpoint's host, if it is a DNS name.
  private var endpointName: String? {
    guard let host = cluster.endpoint.map({ HostName.addressKey($0.value) }) else { return nil }
    return IPAddress.parse(host) == nil && !Placeholder.isUnknown(host) ? host : nil
  }

  private static func endpoint(at host: String, port: Int? = nil) -> String {
    (host.hasSubstring(":") ? "[\(host)]" : host) + ":\(port ?? StandardPort.apiServer)"
  }

  // MARK: Failure domains

  /// Machines whose zone is unknown are all put in one, which claims no redundancy.
  static let exampleZone = "a"

  /// Asks for the failure domains of the machines and dependencies that have none.
  mutating func askPlacement() {
    for unknown in evidence.unknown {
      switch unknown {
      case .zones:
        let dedicatedBalancers = balancers.shared.filter { $0.node == nil && $0.kind.isSelfHosted }
        askDomains("zone", of: cluster.nodes.map(\.name) + dedicatedBalancers.map(\.name))
      case .tolerance(let level, let names, _) where !names.isEmpty: askDomains(level, of: names)
      case .placement(let names):
        if let specPath {
          steps.append(.placeDependencies(names, level: cluster.mainLevel, spec: specPath))
        }
      default: break
      }
    }
  }

  /// Asks for the failure domains of the named machines. `level` is their type, such as `zone`.
  mutating func askDomains(_ level: String, of names: [String]) {
    // The load balancers that are asked for anyway come with their zones.
    let asksForBalancers = settings.contains { if case .balancers = $0 { true } else { false } }
    let alreadyAsked = asksForBalancers ? balancers.shared.map(\.name) : []
    let unplaced = names.filter { !alreadyAsked.contains($0) }
    guard !unplaced.isEmpty else { return }

    let unnamedBalancers = balancers.shared.filter(\.isUnnamed).map(\.name)
    let nodeNames = cluster.controlPlaneNodes.map(\.name)
    // A spec that only counts its load balancers (`count: 2`) can count them by zone instead.
    if level == "zone", unplaced == unnamedBalancers, let specPath {
      let zones = cluster.places.filter { $0.level == level }.flatMap(\.names).uniqued
      steps.append(.placeBalancers(unplaced, zones: zones, spec: specPath))
    } else if level == "zone", canUseConfigEntry, unplaced.allSatisfy(nodeNames.contains) {
      // An entry can place only the control-plane nodes, and only in zones.
      askNodeZones()
    } else {
      steps.append(.placeMachines(unplaced, level: level, spec: specPath))
    }
  }

  private mutating func askNodeZones() {
    // The zones replace the node count, because both go under the key `control-planes`.
    settings.removeAll { if case .nodeCount = $0 { true } else { $0 == .foundNodes } }

    let domains = cluster.places + cluster.machineGroups.flatMap(\.places)
    let knownZones = domains.filter { $0.level == "zone" }.flatMap(\.names)
    let defaultZone = knownZones.first ?? Self.exampleZone
    let zones = cluster.controlPlaneNodes.map { node in
      node.domains.first { $0.level == "zone" }?.names.first ?? defaultZone
    }
    ask(.nodeZones(zones))
  }

  /// Asks for kube-apiserver's config if `--etcd-servers` is unknown without it, or is only assumed to
  /// list every member. The assumption needs no step if the input is a spec alone.
  mutating func askEtcdEndpoints() {
    let unseen = cluster.apiServers.filter(\.servers.lacksConfigFile).map(\.name)
    guard unseen.isEmpty else {
      return steps.append(.addAPIServerConfig(nodes: unseen, config: listingConfig))
    }

    let isSpec = cluster.formats == [.haplan] && specPath != nil
    guard evidence.assumed.contains(.allEtcdEndpoints), !isSpec else { return }
    further.append(.addAPIServerConfig(nodes: [], config: listingConfig))
  }
}
