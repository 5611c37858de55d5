/// The label at the left of a failure domain in a wide picture.
struct PictureTab {
  private let band: PictureModel.Band
  private let frame: PictureFrame
  /// The domain type, or the prefix that all domain names share.
  private let caption: [String]
  private let name: [String]
  private let measure: TextMeasure

  init(_ band: PictureModel.Band, _ model: PictureModel, _ frame: PictureFrame) {
    let (prefix, room) = (model.commonDomainPrefix, frame.tab - 20)
    var (caption, name) = (model.level, "?")
    if band.isSpread {
      (caption, name) = ("several", Wording.plural(model.level))
    } else if let full = band.name {
      (caption, name) = (prefix.isEmpty ? caption : prefix, String(full.dropFirst(prefix.count)))
    }
    let measure =
      [22, 15, 13].map { TextMeasure(size: $0, isBold: true) }.first { $0.width(name) <= room }
      ?? TextMeasure(size: 12, isBold: true)
    self.band = band
    self.frame = frame
    self.caption = TextMeasure.small.wrapped(caption, room)
    self.name = measure.wrapped(name, room)
    self.measure = measure
  }

  /// The height of the label's text.
  var height: Double {
    (band.isFatal ? 51 : 33) + TextMeasure.small.overflow(of: caption) + measure.overflow(of: name)
  }

  /// Draws the label for a domain whose box starts at `y` and has the given height.
  func draw(_ canvas: inout PictureCanvas, _ y: Double, _ height: Double) {
    let x = frame.left
    if band.name != nil {
      let edge = band.isFatal ? 0 : 0.5
      let bend = 6 - edge
      canvas.path(
        band.isFatal ? "hp-bad" : "hp-tab", .init("M", x + frame.tab, y + edge),
        .init("H", x + 6), .init("q", -bend, 0, -bend, 6), .init("V", y + height - 6),
        .init("q", 0, bend, bend, bend), .init("H", x + frame.tab), .init("z"))
    }
    let ink = band.isFatal ? "hp-onbad" : "hp-ink"
    var top = y + frame.padding
    top += canvas.lines(x + 14, top + 11, caption, .small, band.isFatal ? ink : "hp-soft")
    top += canvas.lines(x + 14, top + 33, name, measure, ink)
    if band.isFatal { canvas.text(x + 14, top + 51, "SPOF", .bold, ink) }
  }
}
