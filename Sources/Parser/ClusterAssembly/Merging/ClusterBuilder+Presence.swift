internal import ClusterModel
internal import Syntax

extension ClusterBuilder {
  /// Resolves the outages in `stated`, and derives the state of each etcd member and API server.
  mutating func resolvePresence(
    _ stated: inout StatedFacts, etcd: EtcdCluster, overrides: [EtcdCluster], servers: [APIServer],
    balancers: [LoadBalancer]
  ) {
    stated.presence.learnerPromoter = learnerPromoter
    defer {
      // An error that a scan finds beside the cluster's config may be long over.
      let hasConfig = documents.contains { !$0.part.isLive && $0.part.isWhole }
      stated.presence.pastedError = documents.firstResult {
        let isStale = $0.part.authority == .documentation || hasConfig && $0.root != nil
        return isStale ? nil : $0.part.stated.presence.pastedError
      }
    }
    defer { resolveProcesses(&stated, balancers: balancers) }
    guard stated.outages != nil || !stated.respondingEndpoints.isEmpty || !stated.serving.isEmpty
    else {
      return
    }
    stated.presence = mergedPresence
    let inService = Set(stated.serving.compactMap { machines[$0.value] })
    let leases = LeaseEvaluator(stated.presence, machines: machines, inService: inService)
    var sightings = resolve(stated.presence.sightings, etcd)
    let unseen = nodes.indices.filter { index in
      !inService.contains(index) && sightings.values.allSatisfy { $0[nodes[index].name] == nil }
    }
    let derived =
      leaseOutages(leases, watch: stated.presence.query?.watch, unseen: unseen)
      + nodesWithoutMember(etcd, servers)
    stated.presence.workerOutages = (stated.outages ?? []).filter {
      $0.failureClass == .node && machines[$0.name] == nil
    }
    stated.presence.unlocatedMembers = unlocatedMembers(of: etcd)
    stated.outages = (stated.outages ?? []) + derived
    let answering = answeringMembers(of: etcd)
    let observed = Set(
      documents.compactMap(\.host).map(machines.name(of:))
        + answering.compactMap(machine(of:)))
    let resolved = resolveOutages(
      stated, etcd: etcd, overrides: overrides, machinesSeenAlive: observed)
    stated.outages = resolved.outages
    stated.presence.isFullyCordoned = resolved.isFullyCordoned
    let silent = resolved.machinesWithLostKubelet

    // The reports of a silent kubelet are outdated, and so may be a saved answer of its member.
    let outdated = etcd.members.filter { member in
      silent.contains(machine(of: member) ?? "") && !answering.contains { $0 === member }
    }
    for member in outdated { sightings[.etcdMember]?[member.name] = nil }
    for (failureClass, known) in sightings {
      sightings[failureClass] = known.filter { !silent.contains($0) || $1.authority > .reported }
    }
    let review = HealthEvaluator(
      stated: stated, nodes: nodes, leases: leases, inService: inService, sightings: sightings)
    stated.presence.components = review.components(
      etcd: etcd, overrides: overrides, servers: servers)
    stated.presence.running = runningComponents(stated, sightings: sightings)
    let notReady = (stated.outages ?? []).filter {
      if case .notReady = $0.cause { true } else { false }
    }
    stated.presence.awaitedLeases = leases.awaited.filter { lease in
      !notReady.contains { $0.name == lease.machine }
    }
  }

  /// Returns the members that answered a status request during this run.
  private mutating func answeringMembers(of etcd: EtcdCluster) -> [Member] {
    documents.filter { $0.isFresh && $0.part.format == .etcdctl && $0.context == nil }
      .flatMap(\.part.stated.respondingEndpoints).compactMap { member($0.value, of: etcd) }
  }

  /// Returns the name of a member's machine, if it is known.
  func machine(of member: Member) -> String? { member.node.map { nodes[$0].name } }

  /// Returns the machines on which each component is up by more than the state of its node.
  private func runningComponents(
    _ stated: StatedFacts, sightings: [FailureClass: [String: HealthEvidence]]
  ) -> [Component: Set<String>] {
    var running: [Component: Set<String>] = [:]
    for component in Component.allCases {
      let own = component.failureClass
      let down = (stated.outages ?? []).filter {
        [own, .node].contains($0.failureClass) && $0.cause != .cordoned
      }
      running[component] =
        component.electsLeader
        ? Set((sightings[own] ?? [:]).keys).subtracting(down.map(\.name))
        : Set(
          stated.presence.components.filter {
            $0.failureClass == own && $0.evidence ?? .nodeReady > .nodeReady
          }.flatMap { [$0.name, $0.machine ?? $0.name] })
    }
    return running
  }

  /// The processes and addresses of each collected host.
  var hostStates: [(name: String, state: HostState)] {
    var all: [String: HostState] = [:]
    for document in documents {
      all.merge(document.blankHosts) { first, _ in first }
      if let host = document.host, let state = document.hostState {
        all[machines.name(of: host)] = state
      }
    }
    return all.sorted { $0.key < $1.key }.map { ($0, $1) }
  }

  /// Records the state of the collected hosts, and an outage for each load balancer that is not running.
  private func resolveProcesses(_ stated: inout StatedFacts, balancers: [LoadBalancer]) {
    for (name, state) in hostStates { stated.presence.hosts[name] = state }
    let stopped = balancers.filter(\.kind.isSelfHosted).compactMap { balancer in
      balancer.stoppedProgram.map {
        Outage(.loadBalancer, balancer.machineName, .stopped($0), at: balancer.span)
      }
    }
    if !stopped.isEmpty { stated.outages = (stated.outages ?? []) + stopped.uniqued(by: \.name) }
  }

  /// Returns the members that have a machine of their own only because no node has their address.
  /// kubeadm's `etcd.external` proves nothing, because kubespray uses it for a unit on the same node.
  private func unlocatedMembers(of etcd: EtcdCluster) -> [String] {
    let parts = documents.map(\.part)
    guard nodes.contains(where: \.isControlPlane),
      !parts.contains(where: { $0.format == .haplan && $0.topology != nil || !$0.etcdHosts.isEmpty }
      )
    else { return [] }
    return etcd.voters.filter { member in
      guard let node = member.node.map({ nodes[$0] }) else { return false }
      return !node.isControlPlane && member.statedNode == nil
        && documents.worker(at: node.name) == nil
    }.map(\.name)
  }

  private var learnerPromoter: ManagingTool? {
    documents.firstResult {
      $0.part.stated.presence.learnerPromoter ?? $0.part.stated.distribution?.value
    }
  }

  /// The observations of all documents. A document without outages says nothing about the present.
  private var mergedPresence: Presence {
    var merged = Presence()
    merged.learnerPromoter = learnerPromoter
    for part in documents.map(\.part) {
      let presence = part.stated.presence
      merged.embedsDatastore = merged.embedsDatastore || presence.embedsDatastore
      merged.awaitsUpgrade = merged.awaitsUpgrade || presence.awaitsUpgrade
      if part.format == .etcdctl {
        merged.sightings += part.stated.respondingEndpoints.map {
          Sighting(.etcdMember, $0.value, .answered)
        }
      }
      guard part.stated.outages != nil else { continue }
      merged.sightings += presence.sightings
      merged.leases += presence.leases
      merged.query = merged.query ?? presence.query
    }
    return merged
  }

  /// Returns the strongest evidence for each node and component, by the cluster's own names.
  private mutating func resolve(
    _ sightings: [Sighting], _ etcd: EtcdCluster
  ) -> [FailureClass: [String: HealthEvidence]] {
    var found: [FailureClass: [String: HealthEvidence]] = [:]
    for sighting in sightings {
      let name: String? =
        if sighting.name.isEmpty {
          ""
        } else if sighting.failureClass == .etcdMember {
          member(sighting.name, of: etcd)?.name
        } else {
          machines[sighting.name].map { nodes[$0].name }
        }
      guard let name else { continue }
      let known = found[sighting.failureClass]?[name] ?? sighting.evidence
      found[sighting.failureClass, default: [:]][name] = max(known, sighting.evidence)
    }
    return found
  }

  /// Returns the outages that the leases show. `unseen` are the nodes that nothing else shows to be up.
  private func leaseOutages(
    _ leases: LeaseEvaluator, watch: LiveQuery.Watch?, unseen: [Int]
  ) -> [Outage] {
    guard let place = leases.place else { return [] }
    if let watch, watch.isComplete, watch.renewed.isEmpty {
      let webhook = documents.lazy.flatMap(\.part.stated.objects.webhooks).first {
        $0.failsClosed && $0.intercepts(.leases, labels: [:]) != false
      }
      let cause =
        webhook.map { "writes are failing; check webhook \($0.configuration), and" }
        ?? "etcd is not accepting writes;"
      return [
        .ofEtcd(
          .stalled,
          "no API server renewed its lease in \(LiveQuery.Watch.seconds) s, so \(cause) run "
            + "`\(EtcdQuery.alarms.command(for: management?.tool))`", at: place)
      ]
    }
    // The lease of an API server that has been down for an hour is garbage-collected.
    return leases.verdicts.filter { node, verdict in
      verdict == .stopped || verdict == .missing && !leases.hasUnmatched && unseen.contains(node)
    }.keys.sorted().map { Outage(.apiServer, nodes[$0].name, .unheard, at: place) }
  }

  /// Returns an outage for each control-plane node that should run an etcd member and has none.
  private func nodesWithoutMember(_ etcd: EtcdCluster, _ servers: [APIServer]) -> [Outage] {
    guard etcd.isComplete, etcd.members.contains(where: { $0.node != nil }),
      etcd.members.allSatisfy({ $0.node != nil || $0.isMachineGone })
    else { return [] }
    let isOnEachNode = documents.contains { $0.part.isLive && $0.part.memberList == .onEachNode }
    // k3s, RKE2 and RKE give the etcd role to each node that should run a member.
    let withRole = documents.filter { $0.part.isLive && $0.part.stated.presence.embedsDatastore }
      .flatMap(\.part.members).compactMap(\.node?.value)
    return servers.compactMap { server in
      guard let node = server.node, mayRunEtcd(node),
        !etcd.members.contains(where: { $0.node == node })
      else { return nil }
      let endpoints = server.servers.endpoints.compactMap { EndpointURL.parse($0.text.value) }
      let isLocal =
        server.servers.isStated && !endpoints.isEmpty && endpoints.allSatisfy(\.isLoopback)
      return isOnEachNode || isLocal || withRole.contains(nodes[node].name)
        ? Outage(.etcdMember, nodes[node].name, .notAMember, at: nodes[node].span) : nil
    }
  }
}
