internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// Renders the result of `what-if` for a terminal, where `grep ^x` finds the outages, or as Markdown.
package enum WhatIfText {
  /// The most scenarios to list. JSON output has them all.
  private static let maxScenarios = 40

  /// The report as UTF-8.
  package static func render(_ report: WhatIfReport, on terminal: Terminal) -> [UInt8] {
    let blocks = report.clusters.map { lines(of: $0, terminal).joined(separator: "\n") + "\n" }
    return Array(blocks.joined(separator: "\n").utf8)
  }

  /// Returns the report as Markdown, with a table of the services in each scenario or side.
  package static func markdown(_ report: WhatIfReport) -> [UInt8] {
    // Every other line is one unwrapped sentence of the text report.
    let (terminal, escaped) = (Terminal(width: .max / 2), Markdown.escaped)
    func sentences(_ lines: [String]) -> [String] {
      lines.filter { !$0.isEmpty }.map { line in
        let text = line.hasPrefix("x ") || line.hasPrefix("? ") ? line.dropFirst(2) : line[...]
        return (line.hasPrefix("    ") ? "  - " : "- ") + escaped(String(text.drop { $0 == " " }))
      }
    }
    func table(_ outcomes: [Outcome], adding cause: String? = nil) -> [String] {
      let rows = zip(outcomes, outcomes.distinctReasons(adding: cause)).map { outcome, reason in
        let status = outcome.status == .works ? "up" : outcome.status.name
        let shown = outcome.status == .down ? Markdown.strong(status) : status
        return [outcome.service.spoken.sentenceCased, shown, escaped(reason)]
      }
      return Markdown.grid(["Service", "Status", "Reason"], rows)
    }
    let blocks = report.clusters.flatMap { entry -> [[String]] in
      let all = lines(of: entry, terminal, showsServices: false)
      let tables: [[String]] =
        switch entry.answer {
        case .services(let outcomes, _): [table(outcomes, adding: entry.lostBalancers)]
        case .sides(let sides, _):
          sides.flatMap {
            [["### Side \(escaped($0.names.joined(separator: ", ")))"], table($0.services)]
          }
        case .scenarios: []
        }
      return [["## \(escaped(all.first ?? ""))"], sentences(Array(all.dropFirst()))] + tables
    }
    return Array(
      (blocks.filter { !$0.isEmpty }.joined(separator: [""]).joined(separator: "\n") + "\n").utf8)
  }

  private static func lines(
    of entry: WhatIfReport.Entry, _ terminal: Terminal, showsServices: Bool = true
  ) -> [String] {
    func strong(_ text: String) -> [String] {
      terminal.paragraph(text, .strong) + ground(of: entry, terminal)
    }
    switch entry.answer {
    case .services(let outcomes, let left):
      let doubt = entry.doubt.map { terminal.paragraph("\($0.sentence).", first: "? ", rest: "  ") }
      let services = showsServices ? rows(outcomes, terminal, adding: entry.lostBalancers) : []
      let cutOff = ClientWords.sentence(cutOff: entry.cutOff).map { terminal.paragraph($0) } ?? []
      return strong(heading(entry)) + services + (doubt ?? []) + cutOff
        + remainingTolerance(left, terminal)
    case .sides(let sides, let shared):
      let split = sides.map { $0.names.joined(separator: ", ") }.joined(separator: " | ")
      return strong(heading(entry) + ", partitioned into \(split)")
        + terminal.paragraph(quorumNote(sides, shared.map { entry.memberAliases[$0] ?? $0 }))
        + sides.flatMap { side in
          lines(of: side, isContested: entry.answer.isLeaderContested, terminal)
            + (showsServices ? rows(side.services, terminal) : [])
        }
    case .scenarios(let scenarios): return sweep(entry, scenarios, terminal)
    }
  }

  private static func ground(
    of entry: WhatIfReport.Entry, _ terminal: Terminal
  ) -> [String] {
    let caveats = entry.assumed.map { "assumed: \($0)" } + entry.unknown.map { "unknown: \($0)" }
    return ([entry.ground.map { "\($0)." }].compactMap(\.self) + caveats).flatMap {
      terminal.paragraph($0, first: "? ", rest: "  ")
    }
  }

  private static func heading(_ entry: WhatIfReport.Entry) -> String {
    let failed = entry.failed.filter { !entry.maintained.contains($0) }
    let parts = [
      failed.isEmpty ? nil : "without " + Words.listed(failed.map(Words.nameWithType)),
      entry.maintained.isEmpty
        ? nil
        : "with " + Words.listed(entry.maintained.map(Words.nameWithType))
          + " in maintenance",
    ].compactMap(\.self)
    return ([entry.name] + parts).joined(separator: " ")
  }

  private static func rows(_ outcomes: [Outcome], _ terminal: Terminal, adding cause: String? = nil)
    -> [String]
  {
    let names = outcomes.map(\.service.spoken)
    let nameWidth = names.map(\.count).max() ?? 0
    let statuses = outcomes.map { $0.status == .works ? "up" : $0.status.name }
    let statusWidth = statuses.map(\.count).max() ?? 0
    let rest = String(repeating: " ", count: nameWidth + statusWidth + 6)
    return outcomes.distinctReasons(adding: cause).enumerated().flatMap { index, reason in
      let isDown = outcomes[index].status == .down
      let status = reason.isEmpty ? statuses[index] : Terminal.padded(statuses[index], statusWidth)
      let lead =
        (isDown ? "x " : "  ") + Terminal.padded(names[index], nameWidth) + "  "
        + terminal.theme.paint(status, isDown ? .error : nil)
      return reason.isEmpty ? [lead] : terminal.paragraph(reason, first: lead + "  ", rest: rest)
    }
  }

  private static func remainingTolerance(_ left: [WhatIfReport.Left], _ terminal: Terminal)
    -> [String]
  {
    guard !left.isEmpty else { return [] }
    let spare = left.filter { $0.count > 0 }.map {
      Words.counted($0.count, "more \(Words.noun(of: $0.failureClass))")
    }
    let none = left.filter { $0.count == 0 }.map { Words.noun(of: $0.failureClass) }
    let outage = "more \(Words.listed(none, "or")) failure can cause an outage."
    guard !spare.isEmpty else { return terminal.paragraph("No redundancy left: one \(outage)") }
    return terminal.paragraph(
      "Can still lose \(Words.listed(spare, "or"))." + (none.isEmpty ? "" : " One \(outage)"))
  }

  private static func lines(
    of side: WhatIfReport.Side, isContested: Bool, _ terminal: Terminal
  ) -> [String] {
    let write = side.services.first { $0.service == .apiWrite }?.status
    let clients =
      switch write {
      case .works where isContested: "up only while it reaches the etcd leader, as shown here"
      case .works: "clients here can write"
      case .down: "clients here cannot write"
      default: "unknown whether clients here can write"
      }
    return [""]
      + terminal.paragraph("Side \(side.names.joined(separator: ", ")): \(clients)")
  }

  /// Says how many sides can write, which readers need before the status of each side.
  private static func quorumNote(_ sides: [WhatIfReport.Side], _ shared: [String]) -> String {
    guard sides.sidesWithQuorum > 1 else {
      return "At most one side has etcd quorum, and only that side accepts writes."
    }
    guard !shared.isEmpty else {
      return "Each side is shown as if it kept the datastore, whose failover is not modeled."
    }
    let (names, verb) = (Words.listed(shared), shared.count == 1 ? "is" : "are")
    return "At most one side can write: the one that keeps or elects the etcd leader, which cannot "
      + "be predicted. \(names) \(verb) reachable from several sides and can vote for any of them. "
      + "Several sides are served only while \(Words.listed(shared, "or")) is the leader. For a "
      + "definite result, add \(names) to one side of --partition."
  }

  // MARK: Sweeps

  private static func sweep(
    _ entry: WhatIfReport.Entry, _ scenarios: [WhatIfReport.Scenario], _ terminal: Terminal
  ) -> [String] {
    let bad = scenarios.filter { !$0.stopped.isEmpty }
    let isPairs = scenarios.first.map { $0.failed.count > 1 } ?? false
    let kind = isPairs ? "pair" : "single failure"
    let isKnown = scenarios.contains { $0.services.contains { $0.status.reason == nil } }
    guard entry.gap == nil || isKnown else {
      return terminal.paragraph(
        "\(heading(entry)): the effect of \(isPairs ? "double" : "single") failures is unknown "
          + "(\(entry.gap ?? ""))", .strong)
    }
    let cause = bad.count == 1 ? "causes" : "cause"
    let alone = isPairs ? " that neither failure causes alone" : ""
    let counted =
      "\(bad.count) of \(Words.counted(scenarios.count, kind)) \(cause) an outage\(alone)"
    let open = entry.gap.map { "; there may be more (\($0))" } ?? ""
    var lines = terminal.paragraph("\(heading(entry)): \(counted)\(open)", .strong)
    lines += ground(of: entry, terminal)
    for scenario in bad.prefix(maxScenarios) {
      let names = scenario.failed.map(Words.nameWithType).joined(separator: " plus ")
      // As in `table`, `x` marks a single point of failure.
      lines += terminal.paragraph(
        "losing \(names) takes down \(listed(scenario.stopped))", first: isPairs ? "  " : "x ",
        rest: "  ",
        isPairs ? nil : .error)
      if let first = scenario.services.first(where: { $0.service == scenario.stopped.first }) {
        lines += terminal.paragraph(first.why, first: "    ", rest: "    ")
      }
    }
    if bad.count > maxScenarios {
      lines.append("  and \(bad.count - maxScenarios) more (use -o json to list them all)")
    }
    return lines
  }

  private static func listed(_ services: [Service]) -> String {
    services.count == Service.allCases.count
      ? "every service" : Words.listed(services.map(\.spoken))
  }
}
