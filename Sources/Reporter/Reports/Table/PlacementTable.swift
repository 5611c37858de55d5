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
      // Omit a managed load balancer (of class `.loadBalancer`), which is not a machine, and one
      // that the input mentions without a count or a location. `tiers` are the roles of a machine.
      let isMentioned = isUncounted && machine.tiers == [.balancer] && machine.places.isEmpty
      return !machine.tiers.isEmpty && machine.element.failureClass != .loadBalancer && !isMentioned
    }
  }

  /// The grid; `nil` if no machine has a failure domain.
  var grid: ReviewGrid? {
    let levels = shownLevels
    if levels.isEmpty { return nil }

    // The columns of the control-plane nodes come first.
    let controlPlaneNodes = machines.filter { $0.tiers.contains(.server) }
    let roleColumns = (controlPlaneNodes + machines).map(roles).uniqued
    let rows = machinesByDomain(at: levels).map { domains, machines in
      let machineCells = roleColumns.map { column in
        names(of: machines.filter { roles(of: $0) == column })
      }
      return ReviewGrid.Row(cells: (domains + machineCells).map { .init($0) })
    }

    let headings = levels.map { Words.noun(of: FailureClass.domain($0)) } + roleColumns
    return ReviewGrid(kind: .placement, headings: headings.map(\.sentenceCased), rows: rows)
  }

  /// The failure-domain types that get a column. While there are too many rows, the narrowest type
  /// other than the main one is dropped.
  private var shownLevels: [String] {
    let usedLevels = Set(machines.flatMap(\.places).map(\.level))
    var levels = cluster.levelsWidestFirst.filter { usedLevels.contains($0) }
    while levels.count > 1 {
      let rowCount = Set(machines.map { domainNames(of: $0, at: levels) }).count
      guard rowCount > FailureMatrix.maxDomainRows,
        let narrowest = levels.lastIndex(where: { $0 != cluster.mainLevel })
      else { break }
      levels.remove(at: narrowest)
    }
    return levels
  }

  /// Returns the machines of each row, sorted by domain. If there are too many rows, the last one
  /// combines the rest.
  private func machinesByDomain(at levels: [String]) -> [(domains: [String], machines: [Machine])] {
    let groups = Dictionary(grouping: machines) { domainNames(of: $0, at: levels) }
      .sorted { $0.key.lexicographicallyPrecedes($1.key, by: Element.precedes) }
      .map { (domains: $0.key, machines: $0.value) }
    guard groups.count > FailureMatrix.maxDomainRows else { return groups }

    let rest = groups.dropFirst(FailureMatrix.maxDomainRows - 1)
    return groups.dropLast(rest.count) + [(["\(rest.count) more"], rest.flatMap(\.machines))]
  }

  /// Returns the name of the machine's failure domain of each type.
  private func domainNames(of machine: Machine, at levels: [String]) -> [String] {
    levels.map { level in
      machine.places.first { $0.level == level }?.names.joined(separator: " + ") ?? "unknown"
    }
  }

  /// The etcd hosts that the table prints by name.
  var namedEtcdHosts: [(name: String, places: [FailureDomain])] {
    machines.filter { $0.tiers.contains(.member) && !$0.tiers.contains(.server) && !isUnnamed($0) }
      .map { ($0.name, $0.places) }
  }

  /// The number of machines in each cell that does not name them all. A stored table records `role`, so
  /// its spelling must not change.
  var counts: [(count: Int, role: String, places: [FailureDomain])] {
    let cells = machines.grouped(by: { machine in
      [roles(of: machine)] + machine.places.flatMap { [$0.level] + $0.names }
    })
    let countedCells = cells.filter { $0.count > Self.maxNames || $0.contains(where: isUnnamed) }

    return countedCells.map { cell in
      let tiers = cell[0].tiers
      let role =
        if tiers.contains(.server) {
          "control-plane node"
        } else if tiers.contains(.member) {
          "etcd host"
        } else {
          "load balancer"
        }
      return (cell.count, role, cell[0].places)
    }
  }

  /// Returns the heading of a machine's column, such as `control plane and etcd`.
  private func roles(of machine: Machine) -> String {
    if machine.tiers == [.balancer] { return "load balancers" }
    let isLearner =
      !machine.members.isEmpty && machine.members.allSatisfy { cluster.etcd.members[$0].isLearner }
    let isKubeVIP = machine.balancers.allSatisfy { cluster.balancers[$0].kind == .kubeVIP }
    let roles: [(tier: PictureMachines.Tier, name: String)] = [
      (.server, "control plane"),
      (.member, (cluster.usesDqlite ? "dqlite" : "etcd") + (isLearner ? " learner" : "")),
      (.balancer, isKubeVIP ? "kube-vip" : "load balancer"),
    ]
    return Words.listed(roles.filter { machine.tiers.contains($0.tier) }.map(\.name))
  }

  /// Returns the user's names for the machines, or their number if the input only counts them.
  private func names(of machines: [Machine]) -> String {
    let named = machines.filter { !isUnnamed($0) }.map(\.name)
    if named.isEmpty { return machines.isEmpty ? "–" : Words.counted(machines.count, "machine") }
    let shown = named.prefix(machines.count > Self.maxNames ? Self.maxNames - 1 : Self.maxNames)
    let rest = machines.count - shown.count
    return shown.joined(separator: ", ") + (rest > 0 ? " and \(rest) more" : "")
  }

  /// Returns whether the machine's name is generated, because the input only counts it.
  private func isUnnamed(_ machine: Machine) -> Bool {
    if machine.tiers == [.balancer] {
      return machine.balancers.allSatisfy { cluster.balancers[$0].isUnnamed }
    }
    guard machine.tiers == [.member], let index = machine.members.first else {
      return cluster.nodes.contains { $0.isUnnamed && $0.name == machine.name }
    }
    // A dedicated etcd host is unnamed if it only has the generated name of its member, and no
    // address.
    let member = cluster.etcd.members[index]
    return !member.isNameStated && member.name == machine.name && member.clientURLs.isEmpty
      && machine.address == nil
  }
}
