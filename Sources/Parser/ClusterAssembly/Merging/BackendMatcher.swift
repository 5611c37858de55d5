internal import ClusterModel
internal import Syntax

/// Matches load balancers to their machines, and their backends to API servers.
struct BackendMatcher {
  private let machines: MachineTable
  private let targets: MachineTable.Targets
  /// The nodes without an address, by the hosts of their etcd members.
  private var memberHosts = HostTable()
  /// The API server indices, keyed by node index.
  private var servers: [Int: Int] = [:]
  /// The API servers by the hosts that a guess paired with them.
  private var guessedServers = HostTable()
  private let workers: HostTable
  /// The nodes that run a proxy, which may forward a connection to the API servers.
  private var proxyNodes: Set<Int> = []

  init(
    _ machines: MachineTable, drafts: [BalancerDrafts.Draft], apiServers: [APIServer],
    members: [Member], workerNames: [String]
  ) {
    self.machines = machines
    workers = HostTable(workerNames)
    targets = machines.controlPlaneTargets(for: drafts.flatMap { $0.backends.map(\.host) })
    for (index, server) in apiServers.enumerated() {
      if let node = server.node { servers[node] = index }
    }
    for member in members {
      guard let node = member.node, machines.nodes[node].address == nil else { continue }
      for url in (member.peerURLs + member.clientURLs).compactMap({ EndpointURL.parse($0.value) })
      where !url.isLoopback { memberHosts.add(url.host, at: node) }
    }
    proxyNodes = Set(drafts.compactMap(node(of:)))
  }

  func node(at host: String) -> Int? { machines[host] ?? memberHosts[host] }

  /// Returns the node that a load balancer runs on: the one that it names, or the one with its address.
  func node(of draft: BalancerDrafts.Draft) -> Int? {
    if let node = draft.host.flatMap(node(at:)) { return node }
    guard draft.fact.kind.isSelfHosted, draft.fact.node == nil else { return nil }
    return draft.ownAddresses.firstResult {
      machines.machine(identifiedBy: HostName.addressKey($0))
    }
  }

  func backend(_ fact: BackendFact, of draft: BalancerDrafts.Draft) -> Backend {
    if let server = node(of: fact, in: draft).flatMap({ servers[$0] }) {
      return Backend(fact, apiServer: server)
    }
    if namesOtherMachine(fact) { return Backend(fact, apiServer: nil, namesOtherMachine: true) }
    if let guess = guessedServers[fact.host] {
      return Backend(fact, apiServer: guess, isInferred: true)
    }
    return Backend(fact, apiServer: nil, isStrayName: isStrayName(fact, in: draft))
  }

  /// Returns a backend's node, matched by host regardless of port, or else by server name. A
  /// loopback address means the load balancer's own machine.
  private func node(of fact: BackendFact, in draft: BalancerDrafts.Draft) -> Int? {
    if HostName.isLoopback(fact.host) { return node(of: draft) }
    return node(at: fact.host)
      ?? machines.machine(labeled: fact.label?.value, at: fact.host, among: targets)
  }

  /// Returns whether a backend's host name is that of a worker or an etcd host that runs no proxy.
  private func namesOtherMachine(_ fact: BackendFact) -> Bool {
    let isHostName = IPAddress.parse(fact.host) == nil && !HostName.isLoopback(fact.host)
    guard isHostName, !machines.balancerHosts.contains(fact.host) else { return false }
    guard let node = machines[fact.host] else { return workers.contains(fact.host) }

    let isNamedByUser = machines.records[node].naming != .placeholder
    return isNamedByUser && !machines.nodes[node].isControlPlane && !proxyNodes.contains(node)
  }

  private func isStrayName(_ fact: BackendFact, in draft: BalancerDrafts.Draft) -> Bool {
    machines.resolve(fact.host, among: targets, inListOf: draft.backends.count) == .nothing
  }

  /// Pairs the backends that may be any machine with the API servers that no backend matches. A host name
  /// can be any of them, and an IP address only one with no known address.
  mutating func pairUnknownBackends(of drafts: [BalancerDrafts.Draft], guesses: inout Guesses) {
    let matched = drafts.map { draft in draft.backends.map { node(of: $0, in: draft) } }
    guard matched.contains(where: { $0.contains(nil) }) else { return }

    let programs = zip(drafts, matched).filter { $1.contains { $0.flatMap { servers[$0] } != nil } }
      .compactMap(\.0.program)
    let unmatched = zip(drafts, matched).flatMap { draft, nodes -> [BackendFact] in
      // If a sibling section routes to this cluster, this one serves another cluster.
      let isForeign = nodes.allSatisfy { $0 == nil } && draft.program.map(programs.contains) == true
      guard !isForeign else { return [] }
      return zip(draft.backends, nodes).filter { fact, node in
        node == nil && !fact.isBootstrap && !HostName.isLoopback(fact.host)
          && !isStrayName(fact, in: draft) && !namesOtherMachine(fact)
      }.map(\.0)
    }.uniqued { HostName.key($0.host) }

    let areNames = unmatched.allSatisfy { IPAddress.parse($0.host) == nil }
    let taken = Set(matched.joined().compactMap(\.self))
    let free = servers.keys.sorted().filter {
      !taken.contains($0) && (areNames || machines.nodes[$0].addresses.isEmpty)
    }
    guard let first = unmatched.first, unmatched.count <= free.count else { return }

    // A single name without a number may be a DNS name for all API servers.
    let isOne = unmatched.count > 1 || HostName.shortName(first.host).last?.isNumber == true
    guard isOne || !areNames || free.count == 1 else { return }

    let pairs = guesses.pair(
      unmatched.indices.map { Guesses.Item(index: $0, name: unmatched[$0].host) },
      with: free.map(machines.item),
      at: first.text.span, isAlwaysStated: true,
      assumption: { hosts, _ in .backendsAreAPIServers(hosts) })
    for (backend, node) in pairs {
      if let server = servers[node] { guessedServers.add(unmatched[backend].host, at: server) }
    }
  }
}

extension BalancerDrafts.Draft {
  fileprivate var backends: [BackendFact] { fact.backends?.value ?? [] }
}
