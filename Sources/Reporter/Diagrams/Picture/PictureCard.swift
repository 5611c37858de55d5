internal import Reports

/// The card for one machine, which spans the columns of all its components.
struct PictureCard {
  let model: PictureModel
  let frame: PictureFrame
  let index: Int

  private var machine: PictureMachines.Machine { model.machines[index] }

  /// The height that the card needs for its longest label.
  var minHeight: Double {
    34 + (cells.map { $0.measure.overflow(of: $0.lines) }.max() ?? 0)
  }

  /// The label of one column of the card.
  private struct Cell {
    let column: Int
    let lines: [String]
    let measure: TextMeasure
    /// Secondary text, shown if it fits beside the label.
    let note: String
    /// The style of the square that marks an etcd member.
    let memberMarkerStyle: String?
  }

  private var cells: [Cell] {
    guard let span = model.columns(of: index) else { return [] }
    return span.filter { machine.tiers.contains(model.tiers[$0]) }.map { column in
      let hasMark = model.singlePointMachines.contains(index) && column == span.upperBound
      return cell(column, isFirst: column == span.lowerBound, frame.cardWidth - (hasMark ? 38 : 16))
    }
  }

  func draw(_ canvas: inout PictureCanvas, _ top: Double, height: Double) {
    guard let span = model.columns(of: index) else { return }
    let (x, middle) = (frame.columns[span.lowerBound], top + height / 2)
    let width = frame.columns[span.upperBound] + frame.cardWidth - x
    let isFatal = model.singlePointMachines.contains(index)
    canvas.open(
      [machine.name, machine.address].compactMap(\.self).joined(separator: ", "),
      showing: machine.element)
    canvas.box(x, top, width, height, isFatal ? "hp-dead" : "hp-card", radius: 4)
    for cell in cells {
      draw(cell, &canvas, middle)
      if cell.column != span.lowerBound { drawConnection(&canvas, cell.column, middle) }
    }
    if isFatal { canvas.fatalBadge(x + width - 15, middle) }
    canvas.close()
  }

  /// Draws the connection between two components on the same machine.
  private func drawConnection(_ canvas: inout PictureCanvas, _ column: Int, _ middle: Double) {
    guard let way = model.connections[model.tiers[column]] else { return }
    let start = frame.columns[column] - frame.gap
    if way.inner.contains(index) {
      canvas.path("hp-way", .init("M", start + 2, middle), .init("h", frame.gap - 9))
      canvas.head(start + frame.gap - 1, middle)
    } else if way.missed.contains(index) {
      canvas.mark(start + frame.gap / 2, middle, .cross, "hp-mark", size: 3)
    }
  }

  /// Returns the machine's name for its first column, and the component that runs there for the others.
  private func cell(_ column: Int, isFirst: Bool, _ room: Double) -> Cell {
    var (word, note, room) = ("API server", "", room)
    var memberMarkerStyle: String?
    switch model.tiers[column] {
    case .balancer: note = model.kinds(of: machine)
    case .server: note = isFirst ? word : ""
    case .member:
      let member = machine.members.first.map { model.members[$0] }
      (word, note) = (member?.title ?? "etcd", machine.others.joined(separator: ", "))
      if let remark = member?.remark { (word, note) = (remark, isFirst ? remark : "") }
      memberMarkerStyle = member?.style ?? "hp-up"
      room -= 19
    }
    let measure = isFirst ? TextMeasure.bold : .plain
    let lines = measure.wrapped(isFirst ? model.shortName(machine.name) : word, room)
    let fits = measure.width(lines.last ?? "") + 6 + TextMeasure.small.width(note) <= room
    return Cell(
      column: column, lines: lines, measure: measure, note: fits ? note : "",
      memberMarkerStyle: memberMarkerStyle)
  }

  private func draw(_ cell: Cell, _ canvas: inout PictureCanvas, _ middle: Double) {
    var x = frame.columns[cell.column] + 10
    if let memberMarkerStyle = cell.memberMarkerStyle {
      canvas.box(x, middle - 6, 12, 12, memberMarkerStyle, radius: 2)
      x += 19
    }
    let half = cell.measure.overflow(of: cell.lines) / 2
    canvas.lines(x, middle + 4.5 - half, cell.lines, cell.measure, "hp-ink")
    let next = x + cell.measure.width(cell.lines.last ?? "") + 6
    canvas.text(next, middle + 4.5 + half, cell.note, .small, "hp-soft")
  }
}
