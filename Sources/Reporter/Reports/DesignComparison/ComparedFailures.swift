internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Syntax

/// The failures of a comparison. They are those of the designs' own tables, without the names of machines, and
/// `FailureList` gives every result.
struct ComparedFailures {
  let designs: [ComparedDesign]
  /// Whether more than two failures get only the row that decides quorum, to leave room for many designs.
  let isBrief: Bool

  /// The loss of several machines or failure domains of one kind.
  private struct Loss: Hashable {
    let count: Int
    let kind: ReviewGroup.Kind
  }

  var rows: [ComparisonRow] { baseline + singleRows + multipleRows }

  /// The row without any failure, if some design is down already.
  private var baseline: [ComparisonRow] {
    guard designs.contains(where: \.isDown) else { return [] }

    let cells = designs.map { design -> ReviewGrid.Cell in
      if design.failures.awaitsStart { return .init("down", detail: "will not start", .alarm) }
      return design.emphasized(design.failures.cell(for: .nothing))
    }
    return [ComparisonRow("No failure", cells)]
  }

  // MARK: Single failures

  private var singleRows: [ComparisonRow] {
    let domains = designs.flatMap(\.assessment.cluster.levelsWidestFirst).uniqued.map(
      FailureClass.domain)
    // A design's table has a row for a process or a dependency only if its loss does harm.
    let components = designs.flatMap(\.failures.reviewed).compactMap(\.failure.namedElements.first)
      .filter { !$0.isDomain && $0.failureClass != .machine }.map(\.failureClass).uniqued

    let wholes = ([.machine] + domains).map { type in
      ComparisonRow("Any 1 \(Words.noun(of: type))", designs.map { $0.cell(losingOne: type) })
    }
    return wholes
      + components.map { type in
        ComparisonRow(
          "1 \(Words.noun(of: type)) alone", designs.map { $0.cell(losingProcess: type) })
      }
  }

  // MARK: Several failures

  /// The rows for as many failures as some design survives. If none survives two, those show where all designs end.
  private var multipleRows: [ComparisonRow] {
    let rows = losses.map { loss in
      (loss: loss, cells: designs.map { $0.cell(losing: loss.count, of: loss.kind) })
    }
    func survives(_ column: Int, _ count: Int, ofEach kinds: [ReviewGroup.Kind]) -> Bool {
      rows.allSatisfy {
        $0.loss.count != count || !kinds.contains($0.loss.kind) || $0.cells[column].tone != .alarm
      }
    }
    let survived = rows.filter { $0.cells.contains { $0.tone == .good } }.map(\.loss)
    let survivedCounts = survived.filter { nodeKinds.contains($0.kind) }.map(\.count)
    let counts = survivedCounts.isEmpty ? [2] : survivedCounts

    let shown = rows.filter { loss, cells in
      if isBrief, loss.count > 2, loss.kind != nodeKinds.last { return false }
      if nodeKinds.contains(loss.kind) { return counts.contains(loss.count) }
      if loss.kind != .machine, survived.contains(loss) { return true }
      if loss.kind.isDomain { return survived.isEmpty && loss.count == 2 }

      // Load balancers, and then machines of any kind, get a row if the rows above it would promise too much.
      let kindsAbove = nodeKinds + (loss.kind == .machine ? [.balancer] : [])
      return counts.contains(loss.count)
        && designs.indices.contains {
          cells[$0].tone == .alarm && survives($0, loss.count, ofEach: kindsAbove)
        }
    }
    return shown.sorted { $0.loss.count < $1.loss.count }.map { loss, cells in
      ComparisonRow("Any \(Words.counted(loss.count, Words.noun(of: loss.kind)))", cells)
    }
  }

  private var nodeKinds: [ReviewGroup.Kind] {
    let hasEtcdHosts = designs.contains { !$0.assessment.elements(ofKind: .etcdMachine).isEmpty }
    return [.controlPlaneNode] + (hasEtcdHosts ? [.etcdMachine] : [])
  }

  /// The losses in any design's table. Each count of machines is tried on every kind of machine.
  private var losses: [Loss] {
    var listed: [Loss] = []
    for case .any(let count, let kind) in designs.flatMap(\.failures.reviewed).map(\.failure)
    where count > 1 {
      listed.append(Loss(count: count, kind: kind))
    }

    let hasBalancerHosts = designs.contains(where: \.hasBalancerHosts)
    let kinds = nodeKinds + (hasBalancerHosts ? [.balancer] : []) + [.machine]
    let largestCount = listed.filter { kinds.contains($0.kind) }.map(\.count).max() ?? 1
    let ofMachines = (1...largestCount).dropFirst().flatMap { count in
      kinds.map { Loss(count: count, kind: $0) }
    }
    return (ofMachines + listed).uniqued
  }
}

extension ReviewGroup.Kind {
  fileprivate var isDomain: Bool { if case .domain = self { true } else { false } }
}

extension ComparedDesign {
  fileprivate var hasBalancerHosts: Bool {
    assessment.cluster.balancers.contains {
      $0.kind.isSelfHosted && $0.kind != .nodeLocal && $0.node == nil
    }
  }

  /// Returns the worst result of losing one machine or failure domain. If others fare better, it names the culprits.
  fileprivate func cell(losingOne type: FailureClass) -> ReviewGrid.Cell {
    if failures.isDown { return .init("down", .alarm) }

    let rows = failures.summary(of: type)
    guard let worst = rows.first else { return .notStated }
    let cell = emphasized(failures.cell(for: worst))
    let culprits = rows.filter { $0.effect.result == worst.effect.result }
    guard culprits.count < rows.count else { return cell }

    let elements = culprits.flatMap(\.failure.namedElements)
    // The name of a lost load balancer is its own explanation.
    let areBalancers = elements.allSatisfy { failures.machines.kinds[$0] == .balancer }
    return .init(
      "\(cell.text) if \(failures.phrase(for: .each(elements))) fails",
      detail: areBalancers ? nil : cell.detail, cell.tone)
  }

  fileprivate func cell(losingProcess type: FailureClass) -> ReviewGrid.Cell {
    if failures.assessment.elements(of: type).isEmpty { return cell(lacking: type) }
    return emphasized(failures.cell(for: .other(type, than: [])))
  }

  fileprivate func cell(losing count: Int, of kind: ReviewGroup.Kind) -> ReviewGrid.Cell {
    let working = failures.assessment
    let isEtcdOnNodes = working.cluster.etcd.voters.compactMap(\.node).contains(
      where: working.cluster.isControlPlaneNode)
    if kind == .etcdMachine, isEtcdOnNodes {
      // A node with a member is an etcd host too. If only some are, the members stand for their hosts.
      if working.elements(ofKind: .etcdMachine).isEmpty {
        return cell(losing: count, of: .controlPlaneNode)
      }
      let memberCount = min(count, working.elements(of: .etcdMember).count)
      let members = Requirements.Failures(
        className: FailureClass.etcdMember.name, count: memberCount)
      return emphasized(failures.cell(for: .together([members])))
    }

    let total = working.elements(ofKind: kind).count
    if total == 0 {
      return cell(
        lacking: kind == .balancer ? .loadBalancer : kind == .etcdMachine ? .etcdMember : .machine)
    }
    if kind == .balancer, !hasBalancerHosts { return .init("they run on the nodes") }

    let cell = emphasized(failures.cell(for: .any(min(count, total), kind)))
    return total < count ? .init(cell.text, detail: "it has only \(total)", cell.tone) : cell
  }

  /// Returns the reason why the design has nothing of a type that could fail.
  private func cell(lacking type: FailureClass) -> ReviewGrid.Cell {
    let cluster = assessment.cluster
    if type == .etcdMember, cluster.stated.otherDatastore != nil { return .init("no etcd") }
    if type == .loadBalancer, !cluster.balancers.isEmpty { return .init(balancerText) }
    if case .dependency = type { return .init("none") }
    return .notStated
  }

  /// Returns a result of the design's own table as a comparison shows it: every outage stands out, and the notes
  /// explain what is unknown.
  fileprivate func emphasized(_ cell: ReviewGrid.Cell) -> ReviewGrid.Cell {
    switch cell.tone {
    case .bad, .alarm: .init(cell.text, detail: cell.detail, .alarm)
    case .good where failures.awaitsStart: .init("\(cell.text) once it starts")
    case .doubtful: .init(cell.text, .doubtful)
    case .plain, .good, .degraded: cell
    }
  }
}
