internal import ClusterModel
internal import FaultTolerance
internal import Reports
internal import Syntax

/// The content of a cluster diagram: machines by failure domain, their connections, and the effect
/// of losing each domain.
struct PictureModel {
  typealias Tier = PictureMachines.Tier

  /// The instances of the tier that decides a result: how many are left, and how many must be.
  struct Gauge {
    let left: Int
    let total: Int
    let needed: Int
  }

  struct Answer {
    /// Whether the control plane stays up, or `nil` if that is unknown.
    let works: Bool?
    let title: String
    let count: Gauge?
    let why: String
    /// The heading that names the failure, and a shorter alternative.
    let headings: [String]
    /// Whether the control plane is down even without a failure.
    var isDown = false
  }

  /// A failure domain.
  struct Band {
    /// The domain name, or `nil` for the machines whose domain is unknown.
    let name: String?
    let machines: [Int]
    var answer: Answer?
    /// A note about a missing fact or another caveat.
    var gap = ""
    /// Whether the machines span several domains and fail only if all of those fail.
    var isSpread = false

    var isFatal: Bool { name != nil && answer?.works == false && answer?.isDown == false }

    /// Returns a title such as `zone a`.
    func title(_ level: String) -> String? {
      name.map {
        isSpread
          ? "several \(Words.plural(DomainType(level).noun))" : "\(DomainType(level).noun) \($0)"
      }
    }
  }

  /// A member of the main etcd.
  struct Member {
    /// The member name, or `etcd` if that is generated or equals the machine name.
    let title: String
    /// The reason the member cannot vote, such as `learner` or `down`.
    let remark: String?
    /// The CSS class of the member's square.
    let style: String

    init(_ member: ClusterModel.Member, of cluster: Cluster) {
      let machine = member.node.map { cluster.nodes[$0].name } ?? member.name
      title = member.name == machine || !member.isNameStated ? "etcd" : member.name
      if member.isLearner {
        remark = "learner"
        style = "hp-learn"
        return
      }

      if member.isMachineGone {
        remark = "down"
      } else {
        remark = member.isStarted ? nil : "never started"
      }
      style = member.canVote ? "hp-up" : "hp-gone"
    }
  }

  let name: String
  let about: String
  let summary: Summary
  let machines: [PictureMachines.Machine]
  let members: [Member]
  let guests: [PictureGuest]
  /// The managed load balancers that have no card.
  let managedBalancers: [LoadBalancer]
  private let balancers: [LoadBalancer]
  /// The DNS suffix that all machine names share.
  private let commonDNSSuffix: String
  /// The tiers that have at least one machine.
  let tiers: [Tier]
  let bands: [Band]
  /// The machines that are single points of failure, or that run a process that is one.
  let singlePointMachines: Set<Int>
  /// The domains of `innerLevel` that are single points of failure.
  let fatalRacks: Set<String>
  /// The failure-domain type of the bands. `innerLevel` is a type nested in it, such as rack.
  let level: String
  let innerLevel: String?
  /// The endpoint that clients connect to.
  let address: String?
  let addressNote: String
  /// The node that the endpoint points to, if it is one node's own address.
  let endpointMachine: Int?
  let connections: [Tier: TierConnections]
  /// Each column's title and subtitle, as alternatives from longest to shortest.
  let columnHeadings: [Tier: (title: [String], rule: [String])]
  /// Notes on stale entries and missing connections.
  let notes: [String]

  init(_ described: Assessment) {
    let typicalTopology = described.typicalTopology
    let assessment = typicalTopology?.assessment ?? described
    let cluster = assessment.cluster
    let machines = PictureMachines(cluster)
    name = cluster.name
    about = "control plane" + (cluster.kubernetesVersion.map { ", Kubernetes \($0.value)" } ?? "")
    var summary = described.summaryWithoutFix
    summary.isForReviewer = true
    self.summary = summary
    self.machines = machines.all
    members = cluster.etcd.members.map { Member($0, of: cluster) }
    balancers = cluster.balancers
    let guests = PictureGuest.all(of: assessment)
    self.guests = Array(guests.prefix(PictureGuest.maxCount))
    let hidden = guests.count - self.guests.count
    managedBalancers = machines.unplacedBalancers.filter { $0.kind != .nodeLocal }
    commonDNSSuffix = Self.sharedDNSSuffix(machines.all.map(\.name))
    tiers = Tier.allCases.filter { tier in machines.all.contains { $0.tiers.contains(tier) } }
    level = cluster.mainLevel ?? "zone"
    let inner = cluster.mainLevel.flatMap { main in
      cluster.levelsWidestFirst.first {
        $0 != main && $0 != "region" && Self.isNested($0, in: main, machines.all)
      }
    }
    let failures = FailureList(assessment)
    let outages = failures.isDrawn ? failures.singles.filter { $0.effect.result == .down } : []
    let points = outages.flatMap(\.failure.namedElements)
    let events = Set(points.compactMap { assessment.event(of: failures.machines.hosts[$0] ?? $0) })
    singlePointMachines = Set(
      machines.all.indices.filter {
        assessment.event(of: machines.all[$0].element).map(events.contains) == true
      })
    innerLevel = inner
    fatalRacks = Set(points.filter { $0.failureClass.name == inner }.map(\.name))
    address = cluster.endpoint?.value
    endpointMachine = cluster.endpointNode
    addressNote = Self.note(on: cluster, machines)
    connections = Self.connections(cluster, machines)
    columnHeadings = Self.columnHeadings(cluster, machines, connections)
    notes =
      (typicalTopology.map { ["Drawn \($0.words)."] } ?? [])
      + Self.notes(cluster, machines, connections)
      + (hidden > 0 ? ["\(hidden) more dependencies and clients are not drawn."] : [])
    bands = Self.bands(assessment, failures, machines.all, self.guests)
  }

  /// Returns the guests in a band, or those that are in none.
  func guests(in band: Band?) -> [PictureGuest] {
    guard let band else { return guests.filter { $0.domain == nil } }
    return guests.filter { $0.domain != nil && $0.domain == band.name }
  }

  /// The columns that a machine spans.
  func columns(of machine: Int) -> ClosedRange<Int>? {
    let own = machines[machine].tiers.compactMap { tiers.firstIndex(of: $0) }
    guard let first = own.first, let last = own.last else { return nil }
    return first...last
  }

  // MARK: Names

  /// Returns the load balancer types on a machine, such as `haproxy, keepalived`.
  func kinds(of machine: PictureMachines.Machine) -> String {
    let kinds = machine.balancers.map { balancers[$0].kind }.filter { $0 != .other }
    return Set(kinds.map(\.rawValue)).sorted { $0.precedes($1) }.joined(separator: ", ")
  }

  /// Returns a machine's name without the DNS domain that all machines share.
  func shortName(_ name: String) -> String { String(name.dropLast(commonDNSSuffix.count)) }

  /// Returns the name of a machine's domain at `innerLevel`, if it has one.
  func rack(of machine: Int) -> String? {
    machines[machine].places.first { $0.level == innerLevel }?.names.joined(separator: " + ")
  }

  /// Returns the DNS suffix that all names share, or an empty string.
  private static func sharedDNSSuffix(_ names: [String]) -> String {
    let tails = Set(names.filter { $0.hasSubstring(".") }.map { String($0.drop { $0 != "." }) })
    guard tails.count == 1, let commonDNSSuffix = tails.first,
      names.allSatisfy({
        $0.hasSuffix(commonDNSSuffix)
          && $0.dropLast(commonDNSSuffix.count).contains(where: \.isLetter)
      }
      )
    else { return "" }
    return commonDNSSuffix
  }

  // MARK: Connections

  private static func connections(
    _ cluster: Cluster, _ machines: PictureMachines
  ) -> [Tier: TierConnections] {
    var backendsByMachine: [Int: Set<Int>] = [:]
    var stores: [Int: Set<Int>] = [:]
    for (index, machine) in machines.all.enumerated() {
      for balancer in machine.balancers {
        let servers = cluster.apiServers(reachedThrough: cluster.balancers[balancer])
        backendsByMachine[index, default: []].formUnion(
          servers.compactMap { machines.machineByServer[$0] })
      }
      if let server = machine.server {
        let members = cluster.apiServers[server].servers.members
        stores[index] = Set(members.compactMap { machines.machineByMember[$0] })
      }
    }
    let member = { (machine: Int) in
      machines.all[machine].members.first.map { cluster.etcd.members[$0].name } ?? ""
    }
    let voters = machines.machineByMember.filter { !cluster.etcd.members[$0.key].isLearner }
    return [
      .server: TierConnections(
        backendsByMachine, wanted: Set(machines.machineByServer.values), own: "API server",
        all: "all API servers",
        named: { machines.all[$0].name }),
      .member: TierConnections(
        stores, wanted: Set(voters.values), own: "etcd", all: "all etcd members",
        named: member),
    ]
  }

  private static func columnHeadings(
    _ cluster: Cluster, _ machines: PictureMachines, _ connections: [Tier: TierConnections]
  ) -> [Tier: (title: [String], rule: [String])] {
    let balancers = machines.all.count { !$0.balancers.isEmpty }
    let servers = machines.all.count { $0.tiers.contains(.server) }
    let etcd = cluster.etcd
    let learners = etcd.members.count - etcd.voters.count
    let more = learners > 0 ? "; \(Words.counted(learners, "learner"))" : ""
    let seen = cluster.isControlPlaneComplete ? "" : " found"
    let voters = Words.counted(etcd.voters.count, learners > 0 ? "voting member" : "etcd member")
    return [
      .balancer: (
        [Words.counted(balancers, "load balancer"), Words.counted(balancers, "LB")],
        connections[.server]?.rule ?? []
      ),
      .server: (
        [
          "\(Words.counted(servers, "API server"))\(seen)",
          Words.counted(servers, "API server"),
        ],
        connections[.member]?.rule ?? []
      ),
      .member: etcd.isComplete
        ? (
          [voters, "\(etcd.voters.count) etcd"],
          ["quorum \(etcd.quorum)\(more)", "quorum \(etcd.quorum)"]
        )
        : (
          ["\(Words.counted(max(1, etcd.members.count), "etcd member")) found", "etcd"],
          ["member count unknown", "count unknown"]
        ),
    ]
  }

  /// Returns a note on what serves the endpoint, which the connections alone do not show.
  private static func note(on cluster: Cluster, _ machines: PictureMachines) -> String {
    if let node = cluster.endpointNode { return "points only to \(cluster.nodes[node].name)" }
    let holders = cluster.balancers.filter { $0.vip != nil && $0.kind.isSelfHosted }.map {
      $0.kind == .kubeVIP ? cluster.machine(of: $0) : $0.name
    }
    if holders.count > 1, holders.count < 4 {
      return "VIP held by \(Words.listed(holders, "or"))"
    }
    if !holders.isEmpty { return "VIP held by a load balancer" }
    let shared = machines.unplacedBalancers.filter { $0.kind != .nodeLocal }
    if let first = shared.first {
      let kind = "\(first.kind.rawValue) load balancer"
      return "\(first.isUnnamed ? kind : "\(first.name) (\(kind))"), assumed to be up"
    }
    return machines.unplacedBalancers.isEmpty ? "" : "workers use a node-local load balancer"
  }

  /// Returns notes on missing connections and stale entries, which a rail cannot show.
  private static func notes(
    _ cluster: Cluster, _ machines: PictureMachines, _ connections: [Tier: TierConnections]
  ) -> [String] {
    let missingConnections = [Tier.server, .member].compactMap { connections[$0] }.flatMap { way in
      way.missingConnections.map { sources, targets in
        "\(Words.few(sources.map { machines.all[$0].name })) \(sources.count == 1 ? "does" : "do") not "
          + "connect to \(Words.few(targets.map(way.named)))."
      }
    }
    let balancers = cluster.balancers.compactMap { balancer -> List? in
      guard case .stated(let backends, _) = balancer.backends else { return nil }
      return (
        [balancer.name], Set(backends.compactMap(\.apiServer)),
        backends.filter { $0.apiServer == nil }.map(\.text.value)
      )
    }
    let servers = cluster.apiServers.map { server -> List in
      let stale = server.servers.endpoints.filter { $0.member == nil && !$0.isUnresolved }
      return ([server.name], Set(server.servers.members), stale.map(\.text.value))
    }
    return missingConnections + staleEntryNotes(balancers, "API server")
      + staleEntryNotes(servers, "etcd member")
  }

  /// A backend or endpoint list: its owners, the indices it reaches, and its stale entries.
  private typealias List = (names: [String], reached: Set<Int>, stale: [String])

  /// Returns a note for each list with stale entries, grouping identical lists.
  private static func staleEntryNotes(_ lists: [List], _ noun: String) -> [String] {
    var groups: [List] = []
    for list in lists where !list.stale.isEmpty {
      let same = groups.firstIndex { $0.reached == list.reached && $0.stale == list.stale }
      if let same { groups[same].names += list.names } else { groups.append(list) }
    }
    return groups.map { names, _, stale in
      "\(Words.few(names)) \(names.count == 1 ? "lists" : "list") \(Words.few(stale)), which "
        + "\(stale.count == 1 ? "matches" : "match") no \(noun)."
    }
  }

  // MARK: Domains

  /// Returns whether each domain of `level` is inside one domain of `main`, like racks in zones.
  private static func isNested(
    _ level: String, in main: String, _ machines: [PictureMachines.Machine]
  ) -> Bool {
    var outer: [[String]: Set<[String]>] = [:]
    for places in machines.map(\.places) {
      guard let own = places.first(where: { $0.level == level }) else { continue }
      outer[own.names, default: []].insert(places.first { $0.level == main }?.names ?? [])
    }
    return outer.count > 1 && outer.allSatisfy { $0.key.count == 1 && $0.value.count == 1 }
  }
}
