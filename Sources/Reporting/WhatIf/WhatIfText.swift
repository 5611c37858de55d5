internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// Renders the result of `what-if` for a terminal, where `grep ^x` finds the outages, or as Markdown.
package enum WhatIfText {
  /// The most scenarios to list. JSON output has them all.
  private static let maxScenarios = 40

  /// One part of the answer for a cluster, in either layout.
  private enum Block {
    case heading(String)
    case sentence(String)
    /// An assumption or a doubt.
    case caveat(String)
    /// A failure that causes an outage. As in `table`, `x` marks a single point of failure.
    case outage(String, isSingle: Bool)
    /// The cause of the preceding outage.
    case cause(String)
    /// The number of outages that are not listed.
    case omitted(String)
    /// The start of one side of a partition.
    case side(String)
    case services([Outcome], side: [String]?, adding: String?)
    case timeline([TimelineEvent])
  }

  /// The report as UTF-8.
  package static func render(_ report: WhatIfReport, on terminal: Terminal) -> [UInt8] {
    let clusters = report.clusters.map { entry in
      blocks(of: entry).flatMap { lines(of: $0, terminal) }.joined(separator: "\n") + "\n"
    }
    return Array(clusters.joined(separator: "\n").utf8)
  }

  private static func lines(of block: Block, _ terminal: Terminal) -> [String] {
    switch block {
    case .heading(let text): terminal.paragraph(text, .strong)
    case .sentence(let text): terminal.paragraph(text)
    case .caveat(let text): terminal.paragraph(text, first: "? ", rest: "  ")
    case .outage(let text, let isSingle):
      terminal.paragraph(text, first: isSingle ? "x " : "  ", rest: "  ", isSingle ? .error : nil)
    case .cause(let text): terminal.paragraph(text, rest: "    ")
    case .omitted(let text): ["  \(text)"]
    case .side(let text): [""] + terminal.paragraph(text)
    case .services(let outcomes, _, let cause): rows(outcomes, terminal, adding: cause)
    case .timeline(let events): timeline(events, terminal)
    }
  }

  private static func timeline(_ events: [TimelineEvent], _ terminal: Terminal) -> [String] {
    let width = events.map { DisplayWidth.of(terminal.shown($0.cells[0])) }.max() ?? 0
    let rest = Terminal.padded("", width + 4)
    let rows = events.map(\.cells).flatMap { cells in
      terminal.paragraph(
        cells[1], first: "  " + Terminal.padded(terminal.shown(cells[0]), width + 2), rest: rest)
        + terminal.paragraph(cells[2], first: rest + "  ", rest: rest + "  ", .faint)
    }
    return ["", terminal.theme.paint("After the failure", .strong)] + rows
      + (events.clientErrors.map { terminal.paragraph($0.clientErrorSentence) } ?? [])
  }

  /// Returns the report as Markdown, with a table of the services in each scenario or side.
  package static func markdown(_ report: WhatIfReport) -> [UInt8] {
    func escaped(_ text: String) -> String { Markdown.escaped(Visible.text(text)) }
    let paragraphs = report.clusters.flatMap { entry -> [[String]] in
      var (title, items, tables) = ([String](), [String](), [[String]]())
      for block in blocks(of: entry) {
        switch block {
        case .heading(let text): title.append("## \(escaped(text))")
        case .sentence(let text), .caveat(let text), .outage(let text, _), .omitted(let text),
          .side(let text):
          items.append("- \(escaped(text))")
        case .cause(let text): items.append("  - \(escaped(text))")
        case .services(let outcomes, let side, let cause):
          if let side {
            tables.append(["### Side \(Markdown.escaped(side.joined(separator: ", ")))"])
          }
          tables.append(table(outcomes, adding: cause))
        case .timeline(let events):
          tables.append(
            Markdown.grid(["After", "Event", "Setting"], events.map { $0.cells.map(escaped) }))
          tables.append([events.clientErrors?.clientErrorSentence].compactMap(\.self))
        }
      }
      return [title, items] + tables
    }
    let lines = paragraphs.filter { !$0.isEmpty }.joined(separator: [""])
    return Array((lines.joined(separator: "\n") + "\n").utf8)
  }

  private static func table(_ outcomes: [Outcome], adding cause: String?) -> [String] {
    let rows = zip(outcomes, outcomes.distinctReasons(adding: cause)).map { outcome, reason in
      let status = outcome.status == .works ? "up" : outcome.status.name
      let shown = outcome.status == .down ? Markdown.strong(status) : status
      return [outcome.service.spoken.sentenceCased, shown, Markdown.escaped(reason)]
    }
    return Markdown.grid(["Service", "Status", "Reason"], rows)
  }

  private static func blocks(of entry: WhatIfReport.Entry) -> [Block] {
    switch entry.answer {
    case .services(let outcomes, let left):
      let consequences: [Block?] = [
        .services(outcomes, side: nil, adding: entry.lostBalancers),
        entry.doubt.map { .caveat("\($0.sentence).") },
        ClientWords.sentence(cutOff: entry.cutOff).map { .sentence($0) },
        remainingTolerance(left).map { .sentence($0) },
        entry.timeline.isEmpty ? nil : .timeline(entry.timeline),
      ]
      return [.heading(heading(entry))] + caveats(of: entry) + consequences.compactMap(\.self)
    case .sides(let sides, let shared):
      let split = sides.map { $0.names.joined(separator: ", ") }.joined(separator: " | ")
      let note = quorumNote(sides, shared.map { entry.memberAliases[$0] ?? $0 })
      let each = sides.flatMap { side -> [Block] in
        [
          .side(title(of: side, isContested: entry.answer.isLeaderContested)),
          .services(side.services, side: side.names, adding: nil),
        ]
      }
      return [.heading(heading(entry) + ", partitioned into \(split)")] + caveats(of: entry)
        + [.sentence(note)] + each
    case .scenarios(let scenarios): return sweep(entry, scenarios)
    }
  }

  private static func caveats(of entry: WhatIfReport.Entry) -> [Block] {
    let caveats =
      entry.assumed.map { "assumed: \($0.text)" } + entry.unknown.map { "unknown: \($0.text)" }
    return ([entry.ground.map { "\($0)." }].compactMap(\.self) + caveats).map { .caveat($0) }
  }

  private static func heading(_ entry: WhatIfReport.Entry) -> String {
    let failed = entry.failed.filter { !entry.maintained.contains($0) }
    let parts = [
      failed.isEmpty ? nil : "without " + Words.listed(failed.map(entry.name(of:))),
      entry.maintained.isEmpty
        ? nil
        : "with " + Words.listed(entry.maintained.map(entry.name(of:)))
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

  private static func remainingTolerance(_ left: [WhatIfReport.Left]) -> String? {
    guard !left.isEmpty else { return nil }
    let spare = left.filter { $0.count > 0 }.map {
      Words.counted($0.count, "more \(Words.noun(of: $0.failureClass))")
    }
    let none = left.filter { $0.count == 0 }.map { Words.noun(of: $0.failureClass) }
    let outage = "more \(Words.listed(none, "or")) failure can cause an outage."
    guard !spare.isEmpty else { return "No redundancy left: one \(outage)" }
    return "Can still lose \(Words.listed(spare, "or"))." + (none.isEmpty ? "" : " One \(outage)")
  }

  private static func title(of side: WhatIfReport.Side, isContested: Bool) -> String {
    let write = side.services.first { $0.service == .apiWrite }?.status
    let clients =
      switch write {
      case .works where isContested: "up only while it reaches the etcd leader, as shown here"
      case .works: "clients here can write"
      case .down: "clients here cannot write"
      default: "unknown whether clients here can write"
      }
    return "Side \(side.names.joined(separator: ", ")): \(clients)"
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
    _ entry: WhatIfReport.Entry, _ scenarios: [WhatIfReport.Scenario]
  ) -> [Block] {
    let bad = scenarios.filter { !$0.stopped.isEmpty }
    let isPairs = scenarios.first.map { $0.failed.count > 1 } ?? false
    let kind = isPairs ? "pair" : "single failure"
    let isKnown = scenarios.contains { $0.services.contains { $0.status.reason == nil } }
    guard entry.gap == nil || isKnown else {
      return [
        .heading(
          "\(heading(entry)): the effect of \(isPairs ? "double" : "single") failures is unknown "
            + "(\(entry.gap ?? ""))")
      ]
    }
    let cause = bad.count == 1 ? "causes" : "cause"
    let alone = isPairs ? " that neither failure causes alone" : ""
    let counted =
      "\(bad.count) of \(Words.counted(scenarios.count, kind)) \(cause) an outage\(alone)"
    let open = entry.gap.map { "; there may be more (\($0))" } ?? ""
    var blocks = [.heading("\(heading(entry)): \(counted)\(open)")] + caveats(of: entry)
    for scenario in bad.prefix(maxScenarios) {
      let names = scenario.failed.map(entry.name(of:)).joined(separator: " plus ")
      blocks.append(
        .outage("losing \(names) takes down \(listed(scenario.stopped))", isSingle: !isPairs))
      if let first = scenario.services.first(where: { $0.service == scenario.stopped.first }) {
        blocks.append(.cause(first.why))
      }
    }
    if bad.count > maxScenarios {
      blocks.append(.omitted("and \(bad.count - maxScenarios) more (use -o json to list them all)"))
    }
    return blocks + (isPairs ? [] : survived(scenarios, of: entry))
  }

  /// Lists the single failures after which every service is known to be up, by type.
  private static func survived(_ scenarios: [WhatIfReport.Scenario], of entry: WhatIfReport.Entry)
    -> [Block]
  {
    let elements = scenarios.filter { $0.services.allSatisfy { $0.status == .works } }.flatMap(
      \.failed)
    return elements.map(\.failureClass).uniqued.map { failureClass in
      let names = elements.filter { $0.failureClass == failureClass }.map {
        entry.titles[$0] ?? $0.name
      }
      let lost = Words.named(Words.noun(of: failureClass), names)
      return .outage("survives the loss of \(lost)", isSingle: false)
    }
  }

  private static func listed(_ services: [Service]) -> String {
    services.count == Service.allCases.count
      ? "every service" : Words.listed(services.map(\.spoken))
  }
}

extension WhatIfReport.Entry {
  fileprivate func name(of element: Element) -> String {
    titles[element] ?? Words.nameWithType(element)
  }
}
