internal import ClusterModel
internal import FaultTolerance
package import OutputSupport
internal import Reports
internal import Syntax

/// Renders a plan for the terminal: the verdict, the machines, the alternative and the next command.
package struct PlanText {
  /// More unused servers than this are counted instead of listed.
  private static let maxListedSpares = 12

  private let plan: Plan
  private let terminal: Terminal
  private var request: PlanRequest { plan.request }

  package init(_ plan: Plan, on terminal: Terminal) {
    self.plan = plan
    self.terminal = terminal
  }

  /// Returns the report. This also runs the searches for alternatives, and more of them if it `isVerbose`.
  package func render(
    next: PlanNextCommand?, isVerbose: Bool, progress: ((PlanProgress) -> Void)? = nil
  ) -> [UInt8] {
    var screen = Screen(on: terminal)
    screen.add(summary.heading(name: request.name, on: terminal))
    guard let best = plan.best else {
      screen.add(labeled: .init("Reason", [plan.reason]) + caveats)
      return screen.bytes
    }

    let planned = PlannedCluster(best.placement, request)
    let details = PlanDetails(plan, best: best, isVerbose: isVerbose, progress: progress)
    screen.add(machines(of: planned))
    screen.add(labeled: facts(about: planned) + details.lines + caveats)
    screen.add(details.comparison(on: terminal))
    if let next { screen.add(commands: [next.command], after: next.invitation) }
    return screen.bytes
  }

  private var summary: Summary {
    guard plan.isFeasible, let cluster = plan.cluster else {
      return Summary(plan.isProven ? .fatal : .open, plan.refusal)
    }

    var summary = Assessment(cluster).designSummary
    if plan.isUnusable || plan.missesOtherRequirement { summary.standing = .fatal }
    if !plan.remainingFindings.isEmpty { summary.headline += ", apart from the findings below" }
    return summary
  }

  private func machines(of planned: PlannedCluster) -> [String] {
    let levels = request.servers?.levels ?? (request.hasDomains ? [request.level] : [])
    let spares =
      request.servers == nil || planned.spares.count > Self.maxListedSpares ? [] : planned.spares
    let added = Set(PlanChanges(plan, planned)?.added ?? [])

    var table = TextGrid(on: terminal, hasLabels: true)
    table.add(["MACHINE"] + levels.map { $0.uppercased() } + ["RUNS"], .strong)
    for machine in planned.machines + spares {
      let domains = request.domains(of: machine)
      let places = levels.map { level in
        domains.first { $0.level == level }?.names.joined(separator: "+") ?? "unknown"
      }
      let runs =
        spares.contains(machine) ? "free for workloads" : planned.duties(of: machine, request)
      table.add([machine.name + (added.contains(machine) ? " (new)" : "")] + places + [runs])
    }
    return table.lines
  }

  /// The result of each requirement that the user stated. The headline may word them differently.
  private var statedRequirements: [String] {
    guard plan.isFeasible, let cluster = plan.cluster else { return [] }

    let assessment = Assessment(cluster)
    return zip(assessment.requirements, RequirementResult.all(of: assessment)).compactMap {
      outcome, result in
      let line = "\(result.text): \(result.result)"
      guard case .takeover = outcome.kind else { return request.assumed.isEmpty ? line : nil }

      let time = result.detail.map { " (\($0))" } ?? ""
      return line + time + (request.retiming.summary.map { ", \($0)" } ?? "")
    }
  }

  private func facts(about planned: PlannedCluster) -> [LabeledLine] {
    var lines = [LabeledLine]("Required", statedRequirements)
    if plan.isFeasible {
      lines += .init(PlanNote.Kind.tradeOff.rawValue, request.retiming.tradeOffs)
    }
    if let reason = plan.reason {
      lines += .init("Reason", [reason])
      lines += .init("Shown", ["the best design for the other requirements"])
    }
    if let steps = PlanChanges(plan, planned)?.steps {
      lines += .init("Changes", steps.isEmpty ? ["none to the topology"] : steps)
    }

    let managed = request.kept.all(in: planned).filter { $0.node == nil }
    lines += .init(
      "Kept",
      managed.map {
        "the \($0.kind.rawValue) load balancer" + ($0.kind == .nodeLocal ? "" : " \($0.name)")
      })
    if !request.keptDependencies.isEmpty {
      lines += .init("Kept", [PlanEvaluation.names(request.keptDependencies)])
    }

    if let servers = request.servers {
      if planned.spares.count > Self.maxListedSpares {
        lines += .init("Free", ["\(planned.spares.count) other servers"])
      }
      if !servers.workers.isEmpty { lines += .init("Workers", [Words.few(servers.workers)]) }
    }
    return lines + .init("Not fixed", plan.remainingFindings)
  }

  private var caveats: [LabeledLine] {
    let notes = plan.requestNotes + [plan.clientAccessNote].compactMap(\.self) + plan.limits
    let kinds = PlanNote.Kind.allCases.filter { $0 != .change || request.changedCluster == nil }
    return kinds.flatMap { kind in
      [LabeledLine](kind.rawValue, notes.filter { $0.kind == kind }.map(\.text))
    }
  }
}

extension PlannedCluster {
  /// Returns what a machine runs, such as `control plane, etcd, VIP 10.0.0.5`.
  func duties(of machine: Machine, _ request: PlanRequest) -> String {
    let isDedicated = balancers.contains(machine)
    let holdsVIP = balancerHosts(request).contains(machine)
    let duties: [String?] = [
      nodes.contains(machine) ? "control plane" : nil,
      machine.member != nil || members.contains(machine) ? "etcd" : nil,
      isDedicated || (holdsVIP && (request.hasProxyOnNodes || request.virtualAddress == nil))
        ? "load balancer" : nil,
      holdsVIP ? request.virtualAddress.map { "VIP \($0)" } : nil,
    ]
    return duties.compactMap(\.self).joined(separator: ", ")
  }
}
