package import ClusterModel
internal import Syntax

extension Assessment {
  /// The missing facts and resulting assumptions, followed by any query that exceeded the budget.
  package var unknowns: [MissingFact] { assessedMissingFacts + exceededBudgetFacts }

  /// The cluster's own missing facts, followed by those that the assessment finds.
  package var assessedMissingFacts: [MissingFact] {
    // A fact with an `evaluation` is in the input, but in a form that haplan does not evaluate. It is
    // dropped if another file has supplied it. Several machines may report the same fact.
    var missingFacts = cluster.missingFacts
      .filter { $0.evaluation == nil || cluster.unevaluated.contains($0) }
      .uniqued { "\($0.about) \($0.message)" }

    // A managed control plane has no topology for the user to provide.
    if cluster.stated.managedProvider != nil, cluster.nodes.isEmpty { return missingFacts }

    var seen = Set(missingFacts.map { "\($0.about) \($0.fact)" })
    for fact in factsMissingFromModel {
      let isNew = seen.insert("\(fact.about) \(fact.fact)").inserted
      if isNew { missingFacts.append(fact) }
    }
    return missingFacts
  }

  /// The facts that the model lacks or has to assume, in the order of reports.
  private var factsMissingFromModel: [MissingFact] {
    var facts = missingCountFacts
    if let missingEndpointFact { facts.append(missingEndpointFact) }
    if let missingClientAccessFact { facts.append(missingClientAccessFact) }
    if let missingVIPReleaseFact { facts.append(missingVIPReleaseFact) }
    if let missingVersionFact { facts.append(missingVersionFact) }
    if let unknownMachinesReason {
      facts.append(gap(.machines, unknownMachinesReason, at: cluster.etcd.anchor))
    }
    return facts + missingDomainFacts + guessFacts
  }

  /// Creates a missing fact, which by default is about the whole cluster and located at its anchor.
  private func gap(
    _ fact: String, _ message: String, about: String = "cluster", at span: Span? = nil
  ) -> MissingFact {
    MissingFact(about: about, fact: fact, message: message, span: span ?? cluster.anchor)
  }

  private func gap(_ topic: MissingFact.Topic, _ message: String, at span: Span? = nil)
    -> MissingFact
  {
    gap(topic.rawValue, message, at: span)
  }

  /// The readers' guesses. They are numbered, because facts with the same name count as duplicates.
  private var guessFacts: [MissingFact] {
    cluster.stated.guesses.enumerated().map { index, guess in
      let name = index == 0 ? "guess" : "guess \(index + 1)"
      return gap(name, "assumed that \(guess.value.text)", at: guess.span)
    }
  }

  private var missingCountFacts: [MissingFact] {
    var missingFacts: [MissingFact] = []
    if !cluster.isControlPlaneComplete {
      missingFacts.append(gap(.nodeCount, "the number of control-plane nodes is unknown"))
    }

    let etcdClusters = cluster.stated.otherDatastore == nil ? cluster.etcdClusters : []
    for etcd in etcdClusters where !etcd.isComplete {
      if let name = etcd.name {
        let message = "the number of members of etcd cluster \(name) is unknown"
        missingFacts.append(gap("members of \(name)", message, at: etcd.anchor))
      } else {
        missingFacts.append(gap(.members, "the number of etcd members is unknown", at: etcd.anchor))
      }
    }

    // If the input describes only etcd, its member count matters most.
    let isEtcdAlone = cluster.controlPlaneNodes.isEmpty && !cluster.etcd.members.isEmpty
    return isEtcdAlone ? missingFacts.reversed() : missingFacts
  }

  /// The missing fact about the API servers' etcd endpoints, if they are assumed or unknown.
  private var missingEndpointFact: MissingFact? {
    if cluster.datastoreName != nil { return nil }

    for server in cluster.apiServers {
      if let message = server.unknownEndpointsMessage {
        return gap(.etcdEndpoints, message, at: server.servers.span)
      }
      if server.servers.source == .assumed {
        let isStacked = cluster.etcd.topology?.value == .stacked
        let local =
          cluster.serversAssumedRemote.isEmpty
          ? "only its local etcd member" : "its local etcd member, or every member if it has none"
        let members = isStacked ? local : "every etcd member"
        return gap(
          .etcdEndpoints,
          "assumed that each API server uses \(members)",
          at: cluster.etcd.anchor)
      }
    }
    return nil
  }

  /// Whether the figures include the path from clients to the API servers.
  package var coversClientAccess: Bool {
    guard doubtfulHolder == nil else { return false }
    return if case .open = model.clientPath { foundBalancersSuffice } else { true }
  }

  /// Returns the machines and load balancers that have no failure domain of this type.
  package func unplaced(at level: String) -> [Element] {
    model.unplaced[level]?.map(\.element) ?? []
  }

  /// The missing fact about how clients reach the API servers, if there is one.
  package var missingClientAccessFact: MissingFact? {
    switch model.clientPath {
    case .server: return nil
    case .unknown(let reason, _): return gap(.clientAccess, reason, at: cluster.endpoint?.span)
    // `.open` means that the list of load balancers may be incomplete.
    case .open where foundBalancersSuffice: return nil
    case .open where entryPoint.kind == .nodeLocal:
      return gap(.clientAccess, "assumed that \(Assumption.localProxies.text)")
    case .open where entryPoint.isUncounted:
      return gap(
        .clientAccess, "the load balancer's redundancy is unknown, so client access is not covered")
    case .open where cluster.balancers.isEmpty:
      return gap(
        .clientAccess, "no load balancer or VIP was found, so client access is not covered")
    case .open(let knownServers):
      let message =
        knownServers.count < cluster.apiServers.count
        ? "there may be more load balancers; assumed that they route to the same API servers"
        : "there may be more load balancers; assumed that clients reach every API server"
      return gap(.clientAccess, message)
    case .balancers:
      return assumedSharedAddress.map {
        gap(.vip, "assumed that \($0.text)", at: entryPoint.balancers[0].span)
      }
    }
  }

  /// The assumption that one address leads to all load balancers, if the input shows none.
  package var assumedSharedAddress: Assumption? {
    let balancers = entryPoint.balancers
    // A managed load balancer normally has one address for all zones. With one load balancer per
    // zone and no VIP, clients have to fail over between them, as between separate proxies.
    let areZonal =
      entryPoint.kind == .managed && entryPoint.isComplete && balancers.count > 1
      && !balancers.contains { $0.spansItsDomains || $0.vip != nil }
    guard entryPoint.kind == .separateAddresses || areZonal else { return nil }

    let names = balancers.map(\.machineName).uniqued.sorted(by: Element.precedes)
    return .sharedAddress(balancers: balancers.allSatisfy(\.isUnnamed) ? [] : names)
  }

  /// The missing fact about whether the VIP leaves a node whose API server has stopped.
  private var missingVIPReleaseFact: MissingFact? {
    guard model.isVIPReleaseUnknown else { return nil }
    return gap(.vipRelease, SystemModel.vipMayStayReason, at: entryPoint.balancers.first?.span)
  }

  /// The missing Kubernetes version, if there are additional etcd clusters
  /// (`--etcd-servers-overrides`). The version decides whether the API servers depend on them.
  private var missingVersionFact: MissingFact? {
    guard !cluster.overrides.isEmpty, cluster.version == nil else { return nil }
    let names = cluster.overrides.map(\.title).joined(separator: ", ")
    return gap(
      .kubernetesVersion,
      "the Kubernetes version is unknown; assumed that the API servers also need \(names)",
      at: cluster.kubernetesVersion?.span)
  }

  /// The missing failure domains that could lower a tolerance figure.
  private var missingDomainFacts: [MissingFact] {
    cluster.levels.flatMap { level -> [MissingFact] in
      guard let unplaced = model.unplaced[level], let bound = toleranceUpperBound(at: level) else {
        return []
      }
      return unplaced.map { machine in
        gap(
          level,
          "\(machine.element.name) has no \(level), so \(level) tolerance is at most \(bound)",
          about: machine.element.label, at: machine.span)
      }
    }
  }

  /// Returns the first tolerance for a failure-domain type that is only an upper bound. The whole control
  /// plane takes precedence over single services.
  private func toleranceUpperBound(at level: String) -> Int? {
    let services = [.controlPlane] + Service.allCases
    let rows = services.compactMap { tolerance(of: $0, against: .domain(level)) }
    for row in rows {
      if case .atMost(let count) = row.tolerance { return count }
    }
    return nil
  }

  /// The first query that exceeded the budget, if there is one.
  private var exceededBudgetFacts: [MissingFact] {
    for service in Service.allCases {
      guard let row = tolerance(of: service).first(where: \.exceedsBudget) else { continue }
      return [
        gap("budget", "\(service.rawValue) against \(row.failureClass.name): \(Self.budgetReason)")
      ]
    }
    return []
  }
}
