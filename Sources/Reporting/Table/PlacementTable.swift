internal import ClusterModel
internal import FaultTolerance
internal import Rules
internal import Syntax

/// The table of machines, with a row for each failure domain and a column for each set of roles.
struct PlacementTable {
  private typealias Machine = PictureMachines.Machine

  private let cluster: Cluster
  private let machines: [Machine]

  /// The most names in a cell.
  private static let maxNames = 4

  init(_ assessment: Assessment) {
    cluster = assessment.cluster
    let isUncounted = assessment.entryPoint.isUncounted
    machines = PictureMachines(assessment.cluster).all.filter { machine in
      // A managed load balancer is not a machine, and one that is only mentioned may not be one.
      let isMentioned = isUncounted && machine.tiers == [.balancer] && machine.places.isEmpty
      return !machine.tiers.isEmpty && machine.element.failureClass != .loadBalancer && !isMentioned
    }
  }

  /// The grid; `nil` if no machine has a failure domain.
  var grid: ReviewGrid? {
    var levels = cluster.levelsWidestFirst.filter { level in
      machines.contains { $0.places.contains { $0.level == level } }
    }
    func place(of machine: Machine) -> [String] {
      levels.map { level in
        machine.places.first { $0.level == level }?.names.joined(separator: " + ") ?? "unknown"
      }
    }
    // The narrowest types give way first.
    while machines.map(place).uniqued.count > FailureMatrix.maxDomainRows, levels.count > 1,
      let index = levels.lastIndex(where: { $0 != cluster.mainLevel })
    {
      levels.remove(at: index)
    }
    if levels.isEmpty { return nil }
    let byPlace = Dictionary(grouping: machines, by: place)
    var groups = byPlace.sorted { $0.key.lexicographicallyPrecedes($1.key, by: Element.precedes) }
    if groups.count > FailureMatrix.maxDomainRows {
      let rest = groups.dropFirst(FailureMatrix.maxDomainRows - 1)
      groups = groups.dropLast(rest.count) + [(["\(rest.count) more"], rest.flatMap(\.value))]
    }
    let columns = machines.filter { $0.tiers.contains(.server) }.map(roles) + machines.map(roles)
    let rows = groups.map { place, machines in
      let cells =
        place + columns.uniqued.map { own in names(of: machines.filter { roles(of: $0) == own }) }
      return ReviewGrid.Row(cells: cells.map { .init($0) })
    }
    let headings = levels.map { Words.noun(of: FailureClass.domain($0)) } + columns.uniqued
    return ReviewGrid(kind: .placement, headings: headings.map(\.sentenceCased), rows: rows)
  }

  /// The etcd hosts that the table prints by name.
  var namedEtcdHosts: [(name: String, places: [FailureDomain])] {
    machines.filter { $0.tiers.contains(.member) && !$0.tiers.contains(.server) && !isUnnamed($0) }
      .map { ($0.name, $0.places) }
  }

  /// The number of machines in each cell that does not name them all. A stored table records `role`, so
  /// its spelling must not change.
  var counts: [(count: Int, role: String, places: [FailureDomain])] {
    let cells = machines.grouped(by: {
      [roles(of: $0)] + $0.places.flatMap { [$0.level] + $0.names }
    })
    return cells.filter { $0.count > Self.maxNames || $0.contains(where: isUnnamed) }.map { cell in
      let tiers = cell[0].tiers
      let role =
        tiers.contains(.server)
        ? "control-plane node" : tiers.contains(.member) ? "etcd host" : "load balancer"
      return (cell.count, role, cell[0].places)
    }
  }

  private func roles(of machine: Machine) -> String {
    if machine.tiers == [.balancer] { return "load balancers" }
    let isLearner =
      !machine.members.isEmpty && machine.members.allSatisfy { cluster.etcd.members[$0].isLearner }
    let isKubeVIP = machine.balancers.allSatisfy { cluster.balancers[$0].kind == .kubeVIP }
    let names: [(PictureMachines.Tier, String)] = [
      (.server, "control plane"),
      (.member, (cluster.usesDqlite ? "dqlite" : "etcd") + (isLearner ? " learner" : "")),
      (.balancer, isKubeVIP ? "kube-vip" : "load balancer"),
    ]
    return Words.listed(names.filter { machine.tiers.contains($0.0) }.map(\.1))
  }

  /// Returns the user's names for the machines, or their number if the input only counts them.
  private func names(of machines: [Machine]) -> String {
    let named = machines.filter { !isUnnamed($0) }.map(\.name)
    if named.isEmpty { return machines.isEmpty ? "–" : Words.counted(machines.count, "machine") }
    let shown = named.prefix(machines.count > Self.maxNames ? Self.maxNames - 1 : Self.maxNames)
    let rest = machines.count - shown.count
    return shown.joined(separator: ", ") + (rest > 0 ? " and \(rest) more" : "")
  }

  private func isUnnamed(_ machine: Machine) -> Bool {
    if machine.tiers == [.balancer] {
      return machine.balancers.allSatisfy { cluster.balancers[$0].isUnnamed }
    }
    guard machine.tiers == [.member], let index = machine.members.first else {
      return cluster.nodes.contains { $0.isUnnamed && $0.name == machine.name }
    }
    let member = cluster.etcd.members[index]
    return !member.isNameStated && member.name == machine.name && member.clientURLs.isEmpty
      && machine.address == nil
  }
}
