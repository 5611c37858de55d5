internal import ClusterModel
internal import FaultTolerance
package import Reporting
internal import Syntax

/// Renders the plan for a server list: what it survives, what each server runs, and the next command.
package enum ServerPlanText {
  /// More unused servers than this are counted instead of listed.
  private static let maxListedSpares = 12

  /// Returns `nil` for any other plan, or if there is no placement. `command` is the one that made the plan.
  package static func render(_ plan: Plan, command: String, on terminal: Terminal) -> [UInt8]? {
    let request = plan.request
    guard let remarks = request.servers, plan.isFeasible, let best = plan.best,
      let cluster = plan.cluster
    else { return nil }
    let planned = PlannedCluster(best.placement, request)
    let spares = planned.spares.count > maxListedSpares ? [] : planned.spares
    var table = TextGrid(on: terminal)
    table.add(
      ["Machine"] + remarks.levels.map { $0.prefix(1).uppercased() + $0.dropFirst() } + ["Runs"])
    for machine in planned.machines + spares {
      let domains = request.domains(of: machine)
      let places = remarks.levels.map { level in
        domains.first { $0.level == level }?.names.joined(separator: "+") ?? "?"
      }
      let runs =
        spares.contains(machine) ? "free for workloads" : planned.duties(of: machine, request)
      table.add(
        [machine.name] + places + [
          runs + (remarks.running.contains(machine.name) ? " (existing)" : "")
        ])
    }

    var facts: [(label: String, text: String)] = []
    if spares.count < planned.spares.count {
      facts.append(("Free", "\(planned.spares.count) other servers"))
    }
    if !remarks.workers.isEmpty { facts.append(("Workers", Words.few(remarks.workers))) }
    if !request.assumed.isEmpty {
      let goals = request.assumed.map(\.failures.described).joined(separator: " or ")
      facts.append(("Goal", "\(goals) (the default; change it with --survive)"))
    }
    facts += PlanText.availability(plan, best).map { ("Uptime", $0) }
    if !plan.isProven { facts.append(("Search", PlanText.proof(plan, best))) }
    facts += plan.remainingFindings.map { ("Not fixed", $0) } + plan.notes.map { ("Note", $0) }
    let hasPath = !cluster.balancers.isEmpty || request.endpoint != nil
    if !hasPath {
      facts.append(("Next", "choose a free IP address for clients, and pass it with --vip"))
    }
    var grid = TextGrid(on: terminal, indent: 0, hasLabels: true)
    for fact in facts { grid.add([fact.label, fact.text]) }

    var lines = terminal.paragraph(
      "\(request.name): \(Assessment(cluster).verdict)", first: "", rest: "  ")
    lines += [""] + table.lines + [""] + grid.lines
    if hasPath, request.tools.isEmpty, remarks.running.isEmpty, !plan.isUnusable {
      let tools = suggestedTools(request, best.placement).map(\.rawValue).joined(separator: ",")
      let label = Terminal.padded("Next", max(4, facts.map(\.label.count).max() ?? 0) + 2)
      let options = "--emit \(tools) --output-dir \(ShellWord.quoted(request.name))"
      let line = "\(label)\(command) \(options)"
      let broken = ["\(label)\(command) \\", Terminal.padded("", label.count + 2) + options]
      lines += (DisplayWidth.of(line) <= terminal.width ? [line] : broken).map(terminal.shown)
    }
    return Array((lines.joined(separator: "\n") + "\n").utf8)
  }

  private static func suggestedTools(_ request: PlanRequest, _ placement: Placement)
    -> [ArtifactTool]
  {
    let named = request.existing?.managingTool.flatMap { ArtifactTool(rawValue: $0.option) }
    let installer =
      named.flatMap { $0.embedsEtcd && !placement.isFullyStacked ? nil : $0 } ?? .kubeadm
    let hasOtherPort = ![nil, StandardPort.apiServer].contains(
      request.endpoint.flatMap(HostPort.parse)?.port)
    if placement.balancers > 0 || request.hasProxyOnNodes
      || hasOtherPort && !request.kept.hosted.isEmpty
    {
      return [installer, request.balancerKind == .nginx ? .nginx : .haproxy, .keepalived]
    }
    if request.kept.hosted.isEmpty || installer == .talos { return [installer] }
    return [installer, request.balancerKind == .keepalived ? .keepalived : .kubeVIP]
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
      isDedicated || holdsVIP && request.hasProxyOnNodes ? "load balancer" : nil,
      holdsVIP ? request.virtualAddress.map { "VIP \($0)" } : nil,
    ]
    return duties.compactMap(\.self).joined(separator: ", ")
  }
}
