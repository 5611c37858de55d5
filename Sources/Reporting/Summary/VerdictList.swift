internal import FaultTolerance

/// A list of verdicts, one line per cluster, worst first.
struct VerdictList {
  typealias Entry = (name: String, standing: Standing, verdict: String)

  let entries: [Entry]

  /// The most healthy clusters to list individually, unless all are requested.
  private static let mostSound = 8
  /// The width of the name column. Longer names are not aligned.
  private static let widestName = 32

  init(_ entries: [Entry]) {
    self.entries = Standing.allCases.flatMap { standing in
      entries.filter { $0.standing == standing }
    }
  }

  /// Returns `x` for an outage or a single point of failure, and `?` if that is not ruled out. The
  /// mark has no color, so that `grep ^x` finds it.
  static func mark(_ standing: Standing) -> String {
    switch standing {
    case .fatal: "x "
    case .open: "? "
    case .sound: "  "
    }
  }

  /// Returns the marked name and verdict of one cluster.
  static func line(_ entry: Entry, on terminal: Terminal) -> [String] {
    terminal.paragraph(
      "\(entry.name): \(entry.verdict)", first: mark(entry.standing), rest: "  ",
      entry.standing == .fatal ? .error : .strong)
  }

  /// Returns the list. Unless `isWhole`, many healthy clusters with one verdict share a line.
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
