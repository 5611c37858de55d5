internal import FaultTolerance
internal import OutputSupport
internal import Syntax

/// Collects SVG elements. Lengths are in pixels, and all text is escaped.
struct PictureCanvas {
  private(set) var elements: [String] = []

  /// An icon, drawn as a path because fonts vary.
  enum Mark { case cross, tick, question }

  /// Starts a group. If it shows an element that can fail, its first shape must be a `box`, which
  /// the report's script uses as the outline.
  /// It is also lost if all of `places` are.
  mutating func open(_ title: String, showing element: Element? = nil, in places: [Element] = []) {
    let list = String(
      decoding: JSONValue.texts(places.map(\.label)).render(isCompact: true), as: UTF8.self)
    let within =
      places.isEmpty ? "" : " data-places=\"\(XMLText.escaped(list.filter { $0 != "\n" }))\""
    let label = element.map { " data-element=\"\(XMLText.escaped($0.label))\"" } ?? ""
    elements.append("<g\(label)\(within)><title>\(XMLText.escaped(title))</title>")
  }

  /// Starts a group for results that assume no other failure, which a report hides during a selection.
  mutating func openDesignResult() { elements.append("<g class=\"hp-design\">") }

  mutating func close() { elements.append("</g>") }

  /// Draws text that starts, or ends, at a baseline point. `textLength` keeps the layout the same
  /// if the viewer substitutes another font.
  mutating func text(
    _ x: Double, _ y: Double, _ text: String, _ measure: TextMeasure = .plain, _ fill: String,
    isAtEnd: Bool = false
  ) {
    guard !text.isEmpty else { return }
    let shown = Visible.text(text)
    let size =
      switch measure.size {
      case 12: " hp-s"
      case 15: " hp-m"
      case 22: " hp-l"
      default: ""
      }
    elements.append(
      "<text x=\"\(Self.number(x))\" y=\"\(Self.number(y))\" class=\"\(fill)\(size)"
        + "\(measure.isBold ? " hp-b" : "")\"\(isAtEnd ? " text-anchor=\"end\"" : "") "
        + "textLength=\"\(Self.number(measure.width(shown)))\" lengthAdjust=\"spacingAndGlyphs\">"
        + "\(XMLText.escaped(shown))</text>")
  }

  /// Writes lines of text below one another, and returns the height they need beyond the first.
  @discardableResult
  mutating func lines(
    _ x: Double, _ y: Double, _ lines: [String], _ measure: TextMeasure, _ fill: String
  ) -> Double {
    for (index, line) in lines.enumerated() {
      text(x, y + Double(index) * measure.leading, line, measure, fill)
    }
    return measure.overflow(of: lines)
  }

  mutating func box(
    _ x: Double, _ y: Double, _ width: Double, _ height: Double, _ style: String, radius: Double = 0
  ) {
    let corner = radius > 0 ? " rx=\"\(Self.number(radius))\"" : ""
    elements.append(
      "<rect x=\"\(Self.number(x))\" y=\"\(Self.number(y))\" width=\"\(Self.number(width))\" "
        + "height=\"\(Self.number(height))\"\(corner) class=\"\(style)\"/>")
  }

  /// Draws a path from SVG path commands.
  mutating func path(_ style: String, _ parts: PathPart...) {
    let text = parts.map { part in
      part.letter + part.numbers.map(Self.number).joined(separator: " ")
    }
    elements.append("<path d=\"\(text.joined())\" class=\"\(style)\"/>")
  }

  struct PathPart {
    let letter: String
    let numbers: [Double]

    init(_ letter: String, _ numbers: Double...) { (self.letter, self.numbers) = (letter, numbers) }
  }

  /// Draws a right-pointing arrowhead with its tip at the given point.
  mutating func head(_ x: Double, _ y: Double) {
    path("hp-head", .init("M", x, y), .init("l", -7, -4), .init("v", 8), .init("z"))
  }

  /// Draws an icon centered on the given point. `size` is half its width.
  mutating func mark(
    _ x: Double, _ y: Double, _ mark: Mark, _ style: String, size: Double = 5
  ) {
    switch mark {
    case .cross:
      path(
        style, .init("M", x - size, y - size), .init("l", 2 * size, 2 * size),
        .init("m", 0, -2 * size), .init("l", -2 * size, 2 * size))
    case .tick:
      path(
        style, .init("M", x - size - 1, y), .init("l", size * 0.8, size * 0.9),
        .init("l", size * 1.4, -size * 1.9))
    case .question:
      let (wide, high) = (size * 0.75, size * 0.8)
      path(
        style, .init("M", x - size * 0.7, y - size * 0.5), .init("q", 0, -high, wide, -high),
        .init("q", wide, 0, wide, size * 0.7), .init("q", 0, size * 0.5, -wide, size * 0.95),
        .init("v", size * 0.3), .init("m", 0, size * 0.62), .init("v", 0.1))
    }
  }

  /// Formats a number with at most one decimal place.
  static func number(_ value: Double) -> String {
    let tenths = Int((value * 10).rounded())
    return (tenths < 0 ? "-" : "") + abs(tenths).decimals(per: 10)
  }
}
