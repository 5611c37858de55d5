/// The column layout, in pixels. More machines make a diagram taller, never wider.
struct PictureFrame {
  /// The minimum width for showing results beside their domains instead of above them.
  private static let minWideWidth = 600.0
  /// The space between two cards in a column.
  static let rowGap = 8.0

  let width: Double
  let margin: Double
  let isWide: Bool
  /// The vertical padding inside a domain.
  let padding: Double
  /// The space between two columns, where connections run.
  let gap: Double
  /// The width of a domain's label.
  let tab: Double
  /// The width of an inner domain's label, or 0 if there are no inner domains.
  let rack: Double
  /// The width of the column that shows the effect of losing a domain.
  let answer: Double
  let cardWidth: Double
  /// The left side of each column.
  let columns: [Double]

  var left: Double { margin }
  var right: Double { width - margin }
  /// The width of a card that spans all columns.
  var fullCardWidth: Double { (columns.last ?? 0) - (columns.first ?? 0) + cardWidth }
  var answerX: Double { right - answer + 6 }

  /// `rackLabel` is the width of the longest label of an inner domain, or `nil` if there are none.
  /// `tabLabel` is that of the longest label of a domain.
  init(width: Double, margin: Double?, columns count: Int, rackLabel: Double?, tabLabel: Double) {
    self.width = width
    isWide = width >= Self.minWideWidth
    self.margin = margin ?? (isWide ? 24 : 12)
    padding = isWide ? 14 : 12
    gap = isWide ? 28 : 20
    tab = isWide ? min(max(tabLabel.rounded(.up) + 22, 84), 164) : 0
    rack = isWide ? rackLabel.map { min(max($0.rounded(.up) + 18, 54), 78) } ?? 0 : 0
    answer = isWide ? 226 : 0
    let room = width - 2 * self.margin - tab - rack - answer - (isWide ? 16 : 10)
    let each = (room - Double(count) * gap) / Double(max(1, count))
    cardWidth = min(each, isWide ? 190 : 140)
    let (start, step) = (self.margin + tab + rack + gap, cardWidth + gap)
    columns = (0..<count).map { start + Double($0) * step }
  }

  /// Assigns each machine in a domain to the first row where its columns are free, widest first.
  static func packed(_ spans: [(machine: Int, columns: ClosedRange<Int>)]) -> [Int: Int] {
    var taken: [Set<Int>] = []
    var rows: [Int: Int] = [:]
    for count in Set(spans.map(\.columns.count)).sorted(by: >) {
      for (machine, columns) in spans where columns.count == count {
        let row = taken.firstIndex { $0.isDisjoint(with: columns) } ?? taken.count
        if row == taken.count { taken.append([]) }
        taken[row].formUnion(columns)
        rows[machine] = row
      }
    }
    return rows
  }
}
