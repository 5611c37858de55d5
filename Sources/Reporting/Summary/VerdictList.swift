internal import FaultTolerance

/// What each of several clusters survives, a line for each, the worst first.
struct VerdictList {
  typealias Entry = (name: String, standing: Standing, verdict: String)

  let entries: [Entry]

  /// Sound clusters that are named one by one, unless all are asked for.
  private static let mostSound = 8
  /// Longer names have no column.
  private static let widestName = 32

  init(_ entries: [Entry]) {
    self.entries = Standing.allCases.flatMap { standing in
      entries.filter { $0.standing == standing }
    }
  }

  /// `x` where the loss of one thing stops it, `?` where that is not known. It has no colour, so
  /// that `grep ^x` finds it.
  static func mark(_ standing: Standing) -> String {
    switch standing {
    case .fatal: "x "
    case .open: "? "
    case .sound: "  "
    }
  }

  /// `x prod: does not survive zone a`.
  static func line(_ entry: Entry, on terminal: Terminal) -> [String] {
    terminal.paragraph(
      "\(entry.name): \(entry.verdict)", first: mark(entry.standing), rest: "  ",
      entry.standing == .fatal ? .error : .strong)
  }

  /// `isWhole`: every cluster by name; else many that survive the same have one line together.
  func lines(on terminal: Terminal, isWhole: Bool) -> [String] {
    if entries.count == 1 { return Self.line(entries[0], on: terminal) }
    let sound = entries.filter { $0.standing == .sound }
    let isLong = !isWhole && sound.count > Self.mostSound
    let alike = Dictionary(grouping: isLong ? sound : [], by: \.verdict).filter { $1.count > 2 }
    let named = entries.filter { $0.standing != .sound || alike[$0.verdict] == nil }
    let widths = named.map { DisplayWidth.of(terminal.shown($0.name)) }
    let column = widths.filter { $0 <= Self.widestName }.max() ?? 0
    let lines = zip(named, widths).flatMap { entry, width -> [String] in
      guard width <= column else { return Self.line(entry, on: terminal) }
      let name = Terminal.padded(terminal.shown(entry.name), column)
      let first = "\(Self.mark(entry.standing))\(terminal.theme.paint(name, .strong))  "
      return terminal.paragraph(
        entry.verdict, first: first,
        rest: String(repeating: " ", count: column + 4), entry.standing == .fatal ? .error : nil)
    }
    let groups = sound.map(\.verdict).reduce(into: [String]()) { verdicts, verdict in
      if alike[verdict] != nil, !verdicts.contains(verdict) { verdicts.append(verdict) }
    }
    return lines
      + groups.flatMap { verdict in
        terminal.paragraph(
          "\(alike[verdict]?.count ?? 0) more: each \(verdict) (-v names them)", first: "  ",
          rest: "  ")
      }
  }
}
