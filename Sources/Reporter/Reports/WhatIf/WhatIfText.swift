internal import ClusterModel
internal import FaultTolerance
package import OutputSupport
internal import Syntax

/// Renders the result of `what-if` for a terminal, where `grep ^x` finds the outages, or as Markdown.
package enum WhatIfText {
  /// One part of the answer for a cluster, in either layout.
  private enum Block {
    case heading(String)
    case sentence(String)
    /// An outage that an unknown location could add.
    case caveat(String)
    /// The headline of `check`.
    case verdict(Summary, name: String)
    case grid(ReviewGrid)
    /// The start of one side of a partition.
    case side(String)
    case services([Outcome], side: [String]?, adding: String?)
    case timeline([TimelineEvent])
  }

  /// The answer for one cluster, and everything that follows it.
  private struct Page {
    let blocks: [Block]
    let labeled: [LabeledLine]
    let notes: [String]
    /// Markdown omits the command, because the reader of a document does not have the author's files.
    let next: (invitation: String, command: SuggestedCommand)?
  }

  /// The report as UTF-8.
  package static func render(_ report: WhatIfReport, on terminal: Terminal) -> [UInt8] {
    var screen = Screen(on: terminal)
    for entry in report.clusters {
      let page = page(of: entry)
      screen.add(page.blocks.flatMap { lines(of: $0, terminal) })
      screen.add(labeled: page.labeled)
      for note in page.notes { screen.add(terminal.paragraph(note)) }
      if let next = page.next { screen.add(commands: [next.command.text], after: next.invitation) }
    }
    if let sentence = report.unaffectedSentence { screen.add(terminal.paragraph(sentence)) }
    return screen.bytes
  }

  private static func lines(of block: Block, _ terminal: Terminal) -> [String] {
    switch block {
    case .heading(let text): terminal.paragraph(text, .strong)
    case .sentence(let text): terminal.paragraph(text)
    case .caveat(let text): terminal.paragraph(text, first: "? ", rest: "  ")
    case .verdict(let summary, let name): summary.heading(name: name, on: terminal)
    case .grid(let grid): [""] + TableText.lines(of: .grid(grid), terminal)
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
      let page = page(of: entry)
      for block in page.blocks {
        switch block {
        case .heading(let text): title.append("## \(escaped(text))")
        case .sentence(let text), .caveat(let text), .side(let text):
          items.append("- \(escaped(text))")
        case .verdict(let summary, let name):
          title.append("## \(escaped("\(name): \(summary.title)"))")
        case .grid(let grid): tables.append(TableMarkdown.paragraphs(of: .grid(grid)))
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
      let closing = page.labeled.map { "\($0.label): \($0.text)." } + page.notes
      return [title, items] + tables + closing.map { [Markdown.prose($0)] }
    }
    let ending = [report.unaffectedSentence].compactMap(\.self).map(escaped)
    let lines = (paragraphs + [ending]).filter { !$0.isEmpty }.joined(separator: [""])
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
        sentence(onServersWithoutEtcd: entry.serversWithoutEtcd).map { .sentence($0) },
        remainingTolerance(left).map { .sentence($0) },
        entry.timeline.isEmpty ? nil : .timeline(entry.timeline),
      ]
      return [.heading(heading(entry))] + consequences.compactMap(\.self)
    case .sides(let sides, let shared):
      let split = sides.map { $0.names.joined(separator: ", ") }.joined(separator: " | ")
      let note = quorumNote(sides, shared.map { entry.memberAliases[$0] ?? $0 })
      let each = sides.flatMap { side -> [Block] in
        [
          .side(title(of: side, isContested: entry.answer.isLeaderContested)),
          .services(side.services, side: side.names, adding: nil),
        ]
      }
      return [.heading(heading(entry) + ", partitioned into \(split)")]
        + [.sentence(note)] + each + (entry.timeline.isEmpty ? [] : [.timeline(entry.timeline)])
    case .failures(let sweep): return blocks(of: sweep, entry)
    // Only JSON lists the scenarios one by one.
    case .scenarios: return [.heading(heading(entry))]
    }
  }

  private static func page(of entry: WhatIfReport.Entry) -> Page {
    let worstCases = entry.worstCases.map {
      "\(entry.name(of: $0)) fails, because losing another \(Words.noun(of: $0.failureClass)) is no worse"
    }
    let assumed =
      [entry.ground.map { "a typical topology: \($0)" }] + worstCases + entry.assumed.map(\.text)
    let unknown = [LabeledLine]("Unknown", entry.unknown.map(\.text))
    guard case .failures(let sweep) = entry.answer else {
      return Page(
        blocks: blocks(of: entry), labeled: [LabeledLine]("Assumed", assumed) + unknown,
        notes: entry.answer.stopsScheduling ? [FailureSweep.outageNote] : [], next: nil)
    }

    let assumptions = [LabeledLine]("Assumed", assumed + sweep.assumptions)
    return Page(
      blocks: blocks(of: entry), labeled: sweep.labeledLines + assumptions + unknown,
      notes: [ClientWords.sentence(cutOff: entry.cutOff)].compactMap(\.self) + sweep.notes,
      next: sweep.nextCommand)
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

  private static func rows(_ outcomes: [Outcome], _ terminal: Terminal, adding cause: String?)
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

  private static func sentence(onServersWithoutEtcd names: [String]) -> String? {
    guard !names.isEmpty else { return nil }
    return names.count == 1
      ? "The API server on \(names[0]) stops serving, because it lists no other etcd member."
      : "The API servers on \(Words.few(names)) stop serving, because they list no other etcd member."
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

  private static func blocks(of sweep: FailureSweep, _ entry: WhatIfReport.Entry) -> [Block] {
    let base = entry.failed.map { element in
      if entry.maintained.contains(element) { return "\(entry.name(of: element)) in maintenance" }
      return entry.name(of: element)
        + (entry.unavailable.contains(element) ? " (unavailable now)" : "")
    }
    let grid = sweep.grid(base: Words.listed(base))
    return [.verdict(sweep.summary, name: entry.name)] + (grid.rows.isEmpty ? [] : [.grid(grid)])
  }
}

extension WhatIfReport.Entry {
  fileprivate func name(of element: Element) -> String {
    titles[element] ?? Words.nameWithType(element)
  }
}
