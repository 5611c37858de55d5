package import ClusterModel
package import Syntax

/// The doubts that only the evaluation of the cluster shows.
extension Assessment {
  /// Computes the value that `doubts` caches. A requirement reports the first doubt that reaches it.
  func findDoubts() -> [Doubt] {
    let assumptions = failoverAssumptions + [assumedSharedAddress].compactMap(\.self)
    return openPathDoubts + entryPointDoubts + vipDoubts + doubtsInFiles
      + assumptions.compactMap { Doubt($0, in: cluster) } + dependencyDoubts
  }

  /// The doubts about a path from clients to the API that the input shows only in part.
  private var openPathDoubts: [Doubt] {
    let isInHeadline = coversClientAccess || assumedClientAccess != nil
    guard hasGapInClientPath || !isInHeadline else { return [] }

    let span = cluster.endpoint?.span ?? cluster.anchor
    let count = Set(entryPoint.balancers.map(\.machineName)).count
    var doubts: [Doubt] = []
    if hasOpenListOfBalancers {
      let found = count == 1 ? "1 load balancer that was" : "\(count) load balancers that were"
      doubts.append(
        Doubt(
          .clientPath, reach: [.foundBalancers], "it needs more than the \(found) found",
          need: .topic(.clientAccess), at: entryPoint.balancers.first?.span ?? span))
    }

    // Proxies replace each other only if one address leads to all of them.
    let lackSharedAddress =
      count > 1 && entryPoint.balancers.contains { $0.kind.isSelfHosted && !$0.holdsVIP }
    var reach: [Doubt.Reach] = isInHeadline ? [] : [.headline]
    if hasGapInClientPath, !hasOpenListOfBalancers || lackSharedAddress {
      reach.append(.clientAccess)
    }
    if reach.isEmpty { return doubts }

    let reason =
      cluster.endpoint.map { "no load balancer or VIP is known to serve \($0.value)" }
      ?? "the input does not show how clients reach the API servers"
    return doubts + [
      Doubt(.clientPath, reach: reach, reason, need: .topic(.clientAccess), at: span)
    ]
  }

  /// The doubts about the load balancers and the addresses that clients use.
  private var entryPointDoubts: [Doubt] {
    let balancers = entryPoint.balancers
    let hosts =
      balancers.map { Located($0.machineName, $0.span) } + balancers.compactMap(\.vip)
      + [cluster.endpoint].compactMap(\.self)
    var doubts = hosts.compactMap { Doubt(ifPlaceholder: $0, reach: .clientAccess) }

    // If the user lists the load balancers, routing to every API server is the documented default.
    for balancer in balancers where balancer.format == .keepalived && !cluster.listsBalancers {
      guard balancer.node == nil, case .all = balancer.backends else { continue }
      doubts.append(
        Doubt(
          .clientPath, reach: [.clientAccess],
          "no file shows where \(balancer.machineName) sends the traffic for its VIP",
          need: .edit("add the config of the proxy on \(balancer.machineName)"), at: balancer.span))
    }

    guard entryPoint.kind == .separateAddresses, let endpoint = cluster.endpoint,
      let address = IPAddress.parse(HostName.addressKey(endpoint.value)),
      balancers.allSatisfy({
        !$0.holdsVIP
          && $0.address.flatMap { IPAddress.parse($0.value) }.map { $0 != address } == true
      })
    else { return doubts }
    return doubts + [
      Doubt(
        .clientPath, reach: [.clientAccess],
        "no load balancer has the endpoint's address, \(address)",
        need: .edit("if the load balancers share \(address), give each of them that `vip`"),
        at: endpoint.span)
    ]
  }

  /// The doubts about whether the VIP leaves a machine that is up but cannot serve it.
  private var vipDoubts: [Doubt] {
    guard let first = cluster.balancers.first else { return [] }
    var doubts: [Doubt] = []
    if let holder = doubtfulHolder {
      doubts.append(
        Doubt(
          .vipHolder(holder.machineName), reach: [.headline, .clientAccess],
          "no file shows that the VIP leaves \(holder.machineName) if all of its backends are down",
          need: .edit("list every API server as a backend of \(holder.machineName)"),
          at: holder.span))
    }
    if cluster.hasUnknownVRRPPriority {
      doubts.append(
        Doubt(
          .vrrpPriority, reach: [.headline], "a keepalived priority is unknown",
          need: .edit("add the keepalived config of each load balancer"), at: first.span))
    }
    if mayStrandVIP {
      doubts.append(
        Doubt(
          .clientPath, reach: [.headline],
          "the VIP may stay on a load balancer whose proxy has crashed",
          need: .topic(.clientAccess), at: first.span))
    }
    return doubts
  }

  /// A doubt for each external dependency without machines or failure domains. Any failure may take it down.
  private var dependencyDoubts: [Doubt] {
    cluster.dependencies.filter {
      $0.kind == .external && $0.replicas.isEmpty && !$0.dependents.isEmpty
    }.map {
      Doubt(
        .dependencyPlacement($0.name), reach: [.headline], "no file says where \($0.name) runs",
        need: .edit("give \($0.name) its `domains` or `nodes`"), at: $0.span)
    }
  }
}

extension Doubt {
  /// Creates the doubt that the cluster at `span` exists.
  package init(aboutSampleAt span: Span, reach: Reach) {
    let step =
      "if the cluster is real, pass its files by name, or list them under `clusters` in .haplan.yaml"
    self.init(
      .sample, reach: [reach],
      "the cluster falls short of it, but only notes or examples describe that cluster",
      need: .edit(step), at: span)
  }

  /// Creates the doubt about values that a fix made up.
  init(madeUp values: [MadeUpValue], at span: Span) {
    let step = MadeUpValue.instruction(for: values) { Words.few($0) }
    self.init(
      .madeUp(values[0]), reach: values.map(Reach.madeUp),
      "it depends on \(values.count == 1 ? "a value" : "values") that a fix made up",
      need: .edit("\(step), and delete any `# replace:` or `# confirm:` comment"), at: span)
  }

  /// Returns `nil` unless a host is a placeholder.
  init?(ifPlaceholder host: Located<String>, reach: Reach) {
    guard Placeholder.isUnfilled(host.value) else { return nil }
    self.init(
      .placeholder, reach: [reach], "`\(host.value)` is a placeholder",
      need: .edit("replace it with the real value"), at: host.span)
  }
}
