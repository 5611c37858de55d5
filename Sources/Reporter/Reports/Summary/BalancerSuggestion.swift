internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// Drafts the load balancers that a next step asks the user to state, from those in the input.
struct BalancerSuggestion {
  let cluster: Cluster

  /// The load balancers other than node-local proxies.
  var shared: [LoadBalancer] { cluster.balancers.filter { $0.kind != .nodeLocal } }

  /// The address on which a load balancer accepts clients from other machines.
  var apiListener: HostPort? {
    // The readers store a wildcard bind without its host.
    let listeners = shared.flatMap(\.listenAddresses).compactMap {
      HostPort.parse($0.value.hasPrefix(":") ? "0.0.0.0" + $0.value : $0.value)
    }
    return listeners.first { !IPAddress.isLoopback($0.host) }
  }

  /// Returns a VIP that was found, preferably the endpoint's, or else another address that clients use.
  func likelyVIP(listener: String?) -> String? {
    let endpoint = cluster.endpoint.map { HostName.addressKey($0.value) }
    let vips = shared.compactMap(\.vipKey)
    if let vip = vips.first(where: { $0 == endpoint }) ?? vips.first { return vip }

    for host in [endpoint, listener] {
      guard let host, let address = IPAddress.parse(host) else { continue }
      let isWildcard = address.bytes.allSatisfy { $0 == 0 }
      if !address.isLoopback, !isWildcard { return address.description }
    }
    return nil
  }

  /// The setting that says that the load balancers in the input are all there are.
  var settingAsFound: NextStep.Setting {
    let balancers = shared.uniqued(by: \.machineName)
    return .balancers(
      nil, count: balancers.count, level: "zone", domains: nil, vip: balancers.first?.vipKey,
      isSeen: true)
  }

  /// Returns the setting that states the load balancers behind an address. For example, two HAProxy
  /// configs give `{count: 2, kind: haproxy, vip: 10.0.0.10}`. `address` is
  /// `SharedEndpoint.exampleHost` if the input suggests none.
  func setting(at address: String) -> NextStep.Setting {
    let balancers = shared.uniqued(by: \.machineName)
    let kind = balancers.first?.kind ?? (isInCloudZones ? .cloud : nil)
    // A load balancer with another VIP does not serve this address.
    let count = balancers.count { $0.vip == nil || $0.vipKey == address }
    let level = cluster.mainLevel ?? "zone"
    let domains = exampleDomain(at: level, for: balancers).map { domain in
      Array(repeating: domain, count: max(1, count))
    }

    // The address of a single proxy may be its machine's own.
    let isVIP = count > 1 || balancers.first?.vip != nil || kind == .kubeVIP
    let vip = isVIP ? address : nil

    // Prefer a reference to the files, because a copied count would hide the removal of a proxy.
    if let vip, canRefer(to: balancers, sharing: vip, needsDomains: domains != nil) {
      return .foundBalancers(vip: vip)
    }

    // A single proxy config may be deployed on several machines, so it shows no count.
    let isCountSeen = count > 1 || balancers.first?.needsCount == false
    let isManaged = kind?.isSelfHosted == false
    return .balancers(
      kind, count: count, level: level, domains: domains, vip: isManaged ? nil : vip,
      isSeen: isCountSeen && domains == nil && vip != SharedEndpoint.exampleHost)
  }

  /// Returns a failure domain for the load balancers, or `nil` if they need none of their own.
  private func exampleDomain(at level: String, for balancers: [LoadBalancer]) -> String? {
    let runOnNodes = !balancers.isEmpty && balancers.allSatisfy { $0.node != nil }
    guard cluster.mentionsFailureDomains, !runOnNodes else { return nil }

    let knownDomains = cluster.places.filter { $0.level == level }.flatMap(\.names)
    return knownDomains.first ?? NextSteps.exampleZone
  }

  /// Returns whether the files describe the load balancers so fully that the cluster's entry in
  /// `.haplan.yaml` only has to give their VIP.
  private func canRefer(to balancers: [LoadBalancer], sharing vip: String, needsDomains: Bool)
    -> Bool
  {
    guard cluster.stated.site?.entry != nil, balancers.count > 1 else { return false }
    if needsDomains, balancers.contains(where: \.domains.isEmpty) { return false }

    let hasOtherVIP = balancers.compactMap(\.vipKey).contains { $0 != vip }
    return !hasOtherVIP && balancers.allSatisfy(\.needsCount)
  }

  /// Whether the zones are named as AWS or Google Cloud names them: `eu-west-1a` or `europe-west1-b`.
  private var isInCloudZones: Bool {
    let zones = cluster.places.filter { $0.level == "zone" }.flatMap(\.names)
    return !zones.isEmpty
      && zones.allSatisfy { zone in
        let beforeLetter = zone.dropLast().last { $0 != "-" }
        return zone.count { $0 == "-" } >= 2 && zone.last?.isLetter == true
          && beforeLetter?.isNumber == true
      }
  }
}

extension LoadBalancer {
  /// The VIP in the form in which addresses are compared.
  fileprivate var vipKey: String? { vip.map { HostName.addressKey($0.value) } }

  /// Whether a spec gives the number of instances. One entry stands for a managed load balancer, and
  /// for kube-vip on every node.
  fileprivate var needsCount: Bool { kind.isSelfHosted && kind != .kubeVIP }
}
