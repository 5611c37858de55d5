internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The label at the left of a failure domain in a wide picture.
struct PictureTab {
  private let band: PictureModel.Band
  private let frame: PictureFrame
  private let level: String
  /// The domain type.
  private let caption: [String]
  private let name: [String]

  init(_ band: PictureModel.Band, _ model: PictureModel, _ frame: PictureFrame) {
    let (caption, name) = Self.words(of: band, model.level)
    (self.band, self.frame, level) = (band, frame, model.level)
    self.caption = TextMeasure.small.wrapped(caption, frame.tab - 20)
    self.name = TextMeasure.answer.wrapped(name, frame.tab - 20)
  }

  private static func words(of band: PictureModel.Band, _ level: String) -> (String, String) {
    band.isSpread
      ? ("several", Words.plural(DomainType(level).noun))
      : (DomainType(level).noun, band.name ?? "unknown")
  }

  /// Returns the width of the longest text in the labels of a picture.
  static func textWidth(in model: PictureModel) -> Double {
    model.bands.map { words(of: $0, model.level) }
      .map { max(TextMeasure.small.width($0), TextMeasure.answer.width($1)) }.max() ?? 0
  }

  /// The height of the label's text.
  var height: Double {
    31 + TextMeasure.small.overflow(of: caption) + TextMeasure.answer.overflow(of: name)
  }

  /// Draws the label for a domain whose box starts at `y` and has the given height.
  func draw(_ canvas: inout PictureCanvas, _ y: Double, _ height: Double) {
    let x = frame.left
    canvas.open(
      band.title(level) ?? "\(DomainType(level).noun) unknown", showing: band.element(level))
    if band.name != nil {
      canvas.box(x, y, frame.tab, height, band.isFatal ? "hp-bad" : "hp-tab", radius: 6)
    }
    let ink = band.isFatal ? "hp-onbad" : "hp-ink"
    var top = y + frame.padding
    top += canvas.lines(x + 12, top + 11, caption, .small, band.isFatal ? ink : "hp-soft")
    canvas.lines(x + 12, top + 30, name, .answer, ink)
    canvas.close()
  }
}

extension PictureModel.Band {
  /// Returns the failure domain that the band shows, if it shows exactly one.
  func element(_ level: String) -> Element? {
    isSpread ? nil : name.map { Element(.domain(level), $0) }
  }
}
