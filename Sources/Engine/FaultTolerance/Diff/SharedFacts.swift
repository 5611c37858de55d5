internal import ClusterModel
internal import Syntax

/// A kind of fact that one revision of a cluster can state while another leaves it open.
package enum OptionalFact: CaseIterable, Sendable {
  case loadBalancers, failureDomains, installer, dependencies, failureRates

  /// The fact as a noun phrase.
  package var noun: String {
    switch self {
    case .loadBalancers: "the load balancers"
    case .failureDomains: "the failure domains"
    case .installer: "the installer (and so its default timings)"
    case .dependencies: "certificates or other dependencies"
    case .failureRates: "some failure rates"
    }
  }
}

extension Assessment {
  /// Returns the assessment on the facts that another revision has too, and the facts that it then omits.
  ///
  /// A figure that differs between two such assessments has changed, and is not just better known.
  package func onFacts(sharedWith other: Assessment) -> (
    shared: Assessment, omitted: [OptionalFact]
  ) {
    var shared = confirmingFoundBalancers(listedIn: other) ?? cluster
    var omitted: [OptionalFact] = []

    for fact in OptionalFact.allCases {
      let reduced: Cluster? =
        switch fact {
        case .loadBalancers: statesBalancers(unknownTo: other) ? shared.withoutBalancers : nil
        case .failureDomains: shared.withoutDomains(unknownTo: other.cluster)
        case .installer: shared.withoutInstaller(unknownTo: other.cluster)
        case .dependencies: shared.withoutDependencies(unknownTo: other.cluster)
        case .failureRates: shared.withoutFailureRates(unknownTo: other.cluster)
        }
      guard let reduced else { continue }

      shared = reduced
      omitted.append(fact)
    }
    return (shared === cluster ? self : Assessment(shared, rules: rules), omitted)
  }

  /// Whether the figures rest on a complete list of load balancers.
  private var countsBalancers: Bool {
    if case .balancers = model.clientPath { true } else { false }
  }

  /// Whether the figures assume that clients reach the API servers, because load balancers may be missing.
  private var assumesClientAccess: Bool { if case .open = model.clientPath { true } else { false } }

  /// Returns the cluster with the load balancers that were found as its complete list, if the other revision
  /// has such a list. That revision may only confirm the guess, or may remove a load balancer too.
  private func confirmingFoundBalancers(listedIn other: Assessment) -> Cluster? {
    guard other.countsBalancers, model.clientPath.knownWorkingBalancers(of: cluster) != nil else {
      return nil
    }

    var stated = cluster.stated
    stated.balancersStatedAt = cluster.anchor
    let confirmed = cluster.with(stated: stated)
    guard case .balancers = ClientPath(of: confirmed) else { return nil }
    return confirmed
  }

  private func statesBalancers(unknownTo other: Assessment) -> Bool {
    guard other.assumesClientAccess else { return false }
    if countsBalancers { return other.confirmingFoundBalancers(listedIn: self) == nil }

    return cluster.hasSharedBalancer && !other.cluster.hasSharedBalancer
  }
}

/// Each of the functions returns `nil` if the other revision lacks no such fact.
extension Cluster {
  // MARK: Load balancers

  var hasSharedBalancer: Bool { balancers.contains { $0.kind != .nodeLocal } }

  /// The cluster with an endpoint that is assumed to reach every API server.
  fileprivate var withoutBalancers: Cluster {
    var stated = stated
    stated.balancersStatedAt = nil
    stated.isEndpointShared = true
    return with(balancers: balancers.filter { $0.kind == .nodeLocal }, stated: stated)
  }

  // MARK: Failure domains

  /// The machines of one role, each with its failure domains.
  private typealias Machines = [(name: String, domains: [FailureDomain])]

  private var nodeMachines: Machines { controlPlaneNodes.map { ($0.name, $0.domains) } }

  private var etcdMachines: Machines {
    etcd.members.map { (machine(ofMember: $0.name), places($0.domains, on: $0.node)) }
  }

  /// A managed load balancer needs no failure domain, so it does not show that one is unknown.
  private var balancerMachines: Machines {
    balancers.filter(\.kind.isSelfHosted).map { (machine(of: $0), places($0.domains, on: $0.node)) }
  }

  /// Drops a machine's failure domain if the other revision has none of that type: at all, for the machines of
  /// that role, or for the machine of that name. A new machine beside placed ones keeps its own.
  fileprivate func withoutDomains(unknownTo other: Cluster) -> Cluster? {
    let otherLevels = Set(other.places.map(\.level))
    var isAnyDropped = false

    func shared(_ domains: [FailureDomain], of name: String, among peers: Machines)
      -> [FailureDomain]
    {
      let counterparts = peers.first { $0.name == name }.map { [$0] } ?? peers
      let kept = domains.filter { domain in
        let isPlaced = counterparts.contains { $0.domains.contains { $0.level == domain.level } }
        return otherLevels.contains(domain.level) && (isPlaced || peers.isEmpty)
      }
      if kept.count < domains.count { isAnyDropped = true }
      return kept
    }

    let (otherNodes, otherMembers) = (other.nodeMachines, other.etcdMachines)
    let otherBalancers = other.balancerMachines
    func sharedEtcd(_ etcd: EtcdCluster) -> EtcdCluster {
      etcd.with(
        etcd.members.map {
          $0.with(domains: shared($0.domains, of: machine(ofMember: $0.name), among: otherMembers))
        })
    }
    let sharedNodes = nodes.map { node in
      var node = node
      let peers = node.isControlPlane ? otherNodes : otherMembers
      node.domains = shared(node.domains, of: node.name, among: peers)
      return node
    }
    let sharedBalancers = balancers.map {
      $0.standing(in: shared($0.domains, of: machine(of: $0), among: otherBalancers))
    }
    let reduced = with(
      nodes: sharedNodes, etcd: sharedEtcd(etcd), overrides: overrides.map(sharedEtcd),
      balancers: sharedBalancers, levels: levels.filter(otherLevels.contains))
    return isAnyDropped ? reduced : nil
  }

  // MARK: Installer

  /// Drops the installer's timings, and the path to the API that it gives the controllers. A flag
  /// with another value is the user's own, and stays.
  fileprivate func withoutInstaller(unknownTo other: Cluster) -> Cluster? {
    let isInstallerNew = managingTool != nil && other.managingTool == nil
    let otherGuesses = other.stated.guesses.map(\.value)
    // Upgrading Kubernetes changes no path, so a version that implies one says nothing about the other revision.
    let isPathFromVersion =
      !formats.contains(.haplan) && otherGuesses.contains(.kubesprayNotUpgraded)
    let isPathNew =
      isInstallerNew
      && (managingTool == .kubespray || installerDefaults?.connectsToEndpoint == true)
      || otherGuesses.contains(.currentKubespray) || isPathFromVersion
    var reduced = self

    if isInstallerNew, let installed = etcdDefaultsOfInstaller {
      var stated = stated
      stated.management = nil
      reduced = with(stated: stated)

      if !other.statesEtcdTimings {
        reduced = reduced.setting(EtcdTiming.Defaults.etcd.flags, of: .etcd) { member in
          let timing = etcdTiming(of: member)
          return timing.heartbeat.value == installed.heartbeat
            && timing.election.value == installed.election
        }
      }
    }

    for (component, installed) in isInstallerNew ? installerDefaults?.leases ?? [:] : [:] {
      reduced = reduced.setting(Remedy.flags(.standard), of: component) {
        LeaderElection($0).timings == installed
      }
    }

    if isPathNew, (controllerManagers + schedulers).contains(where: { $0.path == .endpoint }) {
      reduced = reduced.with(
        controllerManagers: reduced.controllerManagers.map(\.usingLocalAPIServer),
        schedulers: reduced.schedulers.map(\.usingLocalAPIServer))
    }
    return reduced === self ? nil : reduced
  }

  private var statesEtcdTimings: Bool {
    invocations(of: .etcd).map(etcdTiming).contains {
      $0.election.isStated || $0.heartbeat.isStated
    }
  }

  // MARK: Dependencies and rates

  /// Drops the certificates that the other revision does not show, and the declared dependencies if it declares
  /// none. A webhook stays, because adding its manifest creates it.
  fileprivate func withoutDependencies(unknownTo other: Cluster) -> Cluster? {
    let otherElements = Set(other.dependencies.map(\.element))
    let otherDeclaresAny = other.dependencies.contains { $0.kind == .external }

    var stated = stated
    stated.dependencies.removeAll { dependency in
      switch dependency.kind {
      // One that has failed is an outage, however it became known.
      case _ where dependency.hasFailed: false
      case .certificate, .etcdSpace: !otherElements.contains(dependency.element)
      case .external: !otherDeclaresAny
      case .webhook: false
      }
    }
    return stated.dependencies.count < dependencies.count ? with(stated: stated) : nil
  }

  /// Drops the failure rates of the classes and elements that the other revision assumes never to fail.
  fileprivate func withoutFailureRates(unknownTo other: Cluster) -> Cluster? {
    guard let rates = stated.failureRates, let otherRates = other.stated.failureRates else {
      return nil
    }

    let ratedClasses = Set(otherRates.classes.keys).union(otherRates.elements.keys)
    let classes = rates.classes.filter { ratedClasses.contains($0.key) }
    let elements = rates.elements.filter { ratedClasses.contains($0.key) }
    guard classes.count + elements.count < rates.classes.count + rates.elements.count else {
      return nil
    }

    var stated = stated
    stated.failureRates = FailureRates(classes: classes, elements: elements)
    return with(stated: stated)
  }
}

extension ControllerInstance {
  fileprivate var usingLocalAPIServer: ControllerInstance {
    ControllerInstance(
      name: name, node: node, invocation: invocation, path: .local, remoteAPIServer: remoteAPIServer
    )
  }
}
