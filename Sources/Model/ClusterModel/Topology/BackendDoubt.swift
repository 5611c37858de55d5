public import Syntax

/// Evidence that a load balancer's backends are not simply the API servers, where no address decides it.
public struct BackendDoubt: Sendable {
  /// The evidence.
  public enum Kind: Sendable {
    /// The backends have other names than the nodes, and so work only as DNS aliases.
    case otherNames
    /// One name stands for several API servers.
    case singleName
    /// The list has this many hosts, which is more than there are API servers.
    case surplus(hostCount: Int)
  }

  public let kind: Kind
  /// The hosts that match no node.
  public let hosts: [String]
  public let span: Span
  /// Whether some API server gets traffic only if these hosts lead to it.
  public let limitsVerdict: Bool
}

extension Cluster {
  /// Whether Ansible or Terraform sets up the machines. Either may manage only some of the load balancers.
  public var isProvisioned: Bool {
    formats.contains(.ansibleInventory) || formats.contains(.terraform)
  }

  /// Whether the files set up one load balancer, and there may be another.
  public var mayHaveSecondBalancer: Bool {
    // A declared kube-vip stands for any number of nodes, whereas a count confirms this one.
    if stated.declaration?.balancers?.value.allSatisfy({ $0.kind != .kubeVIP }) == true {
      return false
    }
    let machines = Set(balancers.filter(\.kind.isSelfHosted).map(\.machineName))
    return soleVIPHolder != nil || isProvisioned && machines.count == 1
  }

  /// The doubts that leave it open whether the load balancers reach every API server.
  public var backendDoubts: [BackendDoubt] {
    balancers.compactMap(backendDoubt).filter(\.limitsVerdict)
  }

  /// Returns the doubt about a load balancer's backends, if the nodes and the backends are all listed.
  public func backendDoubt(of balancer: LoadBalancer) -> BackendDoubt? {
    guard controlPlaneBasis == .stated, balancer.hasAllBackends, !apiServers.isEmpty,
      case .stated(let all, let list) = balancer.backends,
      all.contains(where: { $0.apiServer == nil || $0.isInferred })
    else { return nil }

    let backends = all.filter { !$0.fact.isDisabled && !$0.fact.isBootstrap }.uniqued(
      by: \.fact.host)
    let confirmed = Set(backends.filter { !$0.isInferred }.compactMap(\.apiServer))
    func doubt(_ kind: BackendDoubt.Kind, about unmatched: [Backend]) -> BackendDoubt {
      BackendDoubt(
        kind: kind, hosts: unmatched.map(\.fact.host), span: list,
        limitsVerdict: confirmed.count < apiServers.count)
    }

    let comparable = backends.filter(\.hasComparableHost)
    let renamed = comparable.filter { hasOtherName($0, in: balancer) }
    if !renamed.isEmpty { return doubt(.otherNames, about: renamed) }

    let knowsAddresses = controlPlaneNodes.allSatisfy { $0.address != nil }
    let unmatched = comparable.filter { backend in
      backend.apiServer == nil && !backend.isStrayName && !backend.namesOtherMachine
        && !(backend.isAddress && knowsAddresses)
    }
    if unmatched.isEmpty { return nil }

    if backends.count > apiServers.count {
      return doubt(.surplus(hostCount: backends.count), about: unmatched)
    }
    let isSingleName = backends.count == 1 && apiServers.count > 1 && !unmatched[0].isAddress
    return isSingleName ? doubt(.singleName, about: unmatched) : nil
  }

  /// Returns whether a guess paired a host name with a node that the user named otherwise. That is normal
  /// between a proxy's config and a list of addressed nodes, whose names are only labels.
  private func hasOtherName(_ backend: Backend, in balancer: LoadBalancer) -> Bool {
    guard backend.isInferred, !backend.isAddress, let server = backend.apiServer,
      let node = apiServers[server].node.map({ nodes[$0] })
    else { return false }

    let isNamed = !node.isUnnamed && !node.isNameInferred && IPAddress.parse(node.name) == nil
    return isNamed && (balancer.format == .haplan || node.addresses.isEmpty)
  }
}

extension Backend {
  /// Whether the host is meant to be a particular machine, unlike a placeholder or a loopback address.
  fileprivate var hasComparableHost: Bool {
    let host = fact.host
    return !Placeholder.isUnknown(host) && !host.hasPrefix(MadeUpValue.prefix)
      && !HostName.isLoopback(host)
  }
}
