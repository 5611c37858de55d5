internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport

/// The present state of each machine, as `status` and `can-drain` show it.
struct MachineHealthTable {
  /// The state of a component, from the worst to the best.
  private enum State: Comparable {
    case down, unknown, up

    var cell: TextGrid.Cell {
      switch self {
      case .down: .init("down", .error)
      case .unknown: .init("unknown", .warning)
      case .up: .init("up", .fix)
      }
    }
  }

  private enum Column: String, CaseIterable {
    case etcd = "ETCD"
    case apiServer = "API SERVER"
    case loadBalancer = "LOAD BALANCER"
  }

  private let cluster: Cluster
  private var machines: [String] = []
  private var states: [String: [Column: State]] = [:]

  init(of cluster: Cluster) {
    self.cluster = cluster

    for server in cluster.apiServers {
      let machine = server.node.map { cluster.nodes[$0].name } ?? server.name
      record(state(of: .apiServer, named: server.name), on: machine, in: .apiServer)
    }
    for member in cluster.etcd.members {
      let machine = cluster.machine(ofMember: member.name)
      record(
        member.canVote ? state(of: .etcdMember, named: member.name) : .down, on: machine, in: .etcd)
    }
    for balancer in cluster.balancers where balancer.kind.isSelfHosted {
      record(state(of: balancer), on: cluster.machine(of: balancer), in: .loadBalancer)
    }
  }

  /// Returns the table, or no lines if the input has no machines.
  func lines(on terminal: Terminal) -> [String] {
    guard !machines.isEmpty else { return [] }
    let columns = Column.allCases.filter { column in states.values.contains { $0[column] != nil } }

    var grid = TextGrid(on: terminal, hasLabels: true)
    grid.add(["MACHINE"] + columns.map(\.rawValue), .strong)
    for machine in machines {
      let own = states[machine] ?? [:]
      let cells = columns.map { own[$0]?.cell ?? .init("–") }
      grid.add([.init(title(of: machine))] + cells, mark: own.values.contains(.down) ? "x" : nil)
    }
    return grid.lines
  }

  /// A machine with two components of one type shows the worse state.
  private mutating func record(_ state: State, on machine: String, in column: Column) {
    if states[machine] == nil { machines.append(machine) }
    let earlier = states[machine]?[column] ?? .up
    states[machine, default: [:]][column] = min(state, earlier)
  }

  private func state(of failureClass: FailureClass, named name: String) -> State {
    let health = cluster.stated.presence.components.first {
      $0.failureClass == failureClass && $0.name == name
    }
    return switch health?.state {
    case .up: .up
    case .down: .down
    case .unconfirmed, nil: .unknown
    }
  }

  private func state(of balancer: LoadBalancer) -> State {
    guard let outages = cluster.stated.outages else { return .unknown }

    let isReportedDown = outages.contains {
      $0.failureClass == .loadBalancer && $0.name == balancer.name
    }
    if isReportedDown || balancer.stoppedProgram != nil
      || cluster.downMachines.contains(cluster.machine(of: balancer))
    {
      return .down
    }
    return balancer.isSeenRunning && !balancer.programs.isEmpty ? .up : .unknown
  }

  /// Returns the machine's name, with the reason why it does not count even if it is up.
  private func title(of machine: String) -> String {
    let isCordoned =
      cluster.stated.outages?.contains { $0.name == machine && $0.cause == .cordoned } == true
    if isCordoned { return "\(machine) (cordoned)" }

    let isLearner = cluster.etcd.members.contains {
      $0.isLearner && cluster.machine(ofMember: $0.name) == machine
    }
    return isLearner ? "\(machine) (learner)" : machine
  }
}
