internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The "failures tolerated" table: the failures of each type that services always survive, and the
/// smallest outage.
struct ToleranceTable {
  /// The number of failures tolerated, or a word such as `unknown`.
  struct Cell: Equatable {
    let text: String
    /// Whether the service is down or a single failure takes it down.
    var isFatal = false
  }

  /// Services with the same figures.
  struct Column {
    var services: [Service]
    /// One cell per row.
    let cells: [Cell]
    let weakest: Cell

    var title: String {
      services.map { $0 == .nodeHeartbeats ? "node heartbeats" : $0.spoken }.joined(separator: ", ")
    }
  }

  /// The subject of a row: a component type, or the machines with one role.
  private struct Kind {
    let title: String
    let failureClass: FailureClass
    /// The machines, or `nil` for every element of `failureClass`.
    var elements: [Element]?
  }

  /// The row titles, such as `10 machines` or `3 zones`.
  let rows: [String]
  let columns: [Column]

  static let weakest = "smallest outage"

  private static let services: [Service] = [
    .apiWrite, .nodeHeartbeats, .scheduling, .reconciliation, .etcdQuorum, .controlPlane,
  ]

  init(_ assessment: Assessment) {
    let kinds = Self.kinds(assessment)
    rows = kinds.map(\.title)
    var columns: [Column] = []
    for service in Self.services {
      let column = Self.column(service, kinds, assessment)
      let same = columns.firstIndex {
        $0.cells == column.cells && $0.weakest == column.weakest
      }
      if let same {
        // The control plane is the sum of the other services, so it is not listed beside them.
        if service != .controlPlane { columns[same].services.append(service) }
      } else {
        columns.append(column)
      }
    }
    self.columns = columns
  }

  /// Returns the rows in order: all machines and etcd members if roles are separated, then
  /// control-plane nodes, load balancers and failure-domain types.
  private static func kinds(_ assessment: Assessment) -> [Kind] {
    let groups = ReviewGroup.machines(of: assessment.cluster)
    var kinds: [Kind] = []
    func add(_ failureClass: FailureClass) {
      let count = assessment.elements(of: failureClass).count
      guard count > 0 else { return }
      let title = Words.counted(count, Words.noun(of: failureClass))
      kinds.append(Kind(title: title, failureClass: failureClass))
    }
    if assessment.elements(of: .machine).count > (groups.first?.elements.count ?? 0) {
      add(.machine)
    }
    if groups.count > 1 { add(.etcdMember) }
    kinds += groups.filter { $0.kind == .controlPlaneNode }.map {
      Kind(
        title: Words.counted($0.elements.count, Words.noun(of: .controlPlaneNode)),
        failureClass: .node,
        elements: $0.elements)
    }
    for failureClass in [.loadBalancer] + assessment.cluster.levels.map(FailureClass.domain) {
      add(failureClass)
    }
    return kinds
  }

  private static func column(
    _ service: Service, _ kinds: [Kind], _ assessment: Assessment
  ) -> Column {
    let status = assessment.status(of: service)
    var cuts: [[Element]] = []
    let cells = kinds.map { kind in
      let row = assessment.tolerance(of: service, against: kind.failureClass)
      let figures =
        kind.elements.map { assessment.figures(of: service, among: $0) } ?? row?.figures
      if let cut = figures?.weakestCut { cuts.append(cut) }
      return cell(figures, isUpperBound: row?.isUpperBound ?? false, status)
    }
    return Column(services: [service], cells: cells, weakest: weakest(cuts, status))
  }

  private static func cell(
    _ figures: ToleranceRow.Figures?, isUpperBound: Bool, _ status: ServiceStatus
  ) -> Cell {
    guard let figures else {
      return Cell(text: status == .down ? "down" : "unknown", isFatal: status == .down)
    }
    guard figures.weakestCut != nil else { return Cell(text: isUpperBound ? "unknown" : "any") }
    if figures.guaranteed == 0 { return Cell(text: "none", isFatal: true) }
    return Cell(text: "\(isUpperBound ? "≤ " : "")\(figures.guaranteed)")
  }

  /// Returns the cell for the smallest cut set. In a tie, machines come before domains.
  private static func weakest(_ cuts: [[Element]], _ status: ServiceStatus) -> Cell {
    switch status {
    case .down: return Cell(text: "already down", isFatal: true)
    case .unknown(let reason): return Cell(text: "unknown: \(reason)")
    case .works: break
    }
    guard let least = cuts.min(by: { $0.count < $1.count }) else { return Cell(text: "–") }
    return Cell(text: least.map(Words.spoken).joined(separator: " + "))
  }
}
