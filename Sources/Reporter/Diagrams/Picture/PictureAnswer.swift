internal import ClusterModel

/// Draws the effect of losing a failure domain: an icon, a title, one square per vote, and an
/// explanation.
extension PictureModel.Band {
  private var mark: (sign: PictureCanvas.Mark, style: String) {
    switch answer?.works {
    case true: (.tick, "hp-upmark")
    case false: (.cross, "hp-badmark")
    default: (.question, "hp-mark")
    }
  }

  /// Draws the result beside the domain and returns its height.
  func draw(_ canvas: inout PictureCanvas, _ x: Double, _ top: Double, _ room: Double) -> Double {
    var y = top
    if let answer {
      canvas.openDesignResult()
      defer { canvas.close() }
      canvas.mark(x + 6, y + 7, mark.sign, mark.style)
      canvas.text(
        x + 20, y + 12, answer.title, .answer, answer.works == false ? "hp-bad" : "hp-ink")
      y += 24
      if let count = answer.count { y += Self.drawGauge(&canvas, count, x + 0.5, y, room) + 4 }
      for line in TextMeasure.small.wrapped(answer.why, room) {
        y += 14
        canvas.text(x, y, line, .small, answer.works == true ? "hp-soft" : "hp-ink")
      }
      y += 4
    }
    guard !gap.isEmpty else { return y - top }
    y += answer == nil ? 12 : 22
    if !isSpread { canvas.mark(x + 6, y - 4, .question, "hp-mark", size: 6) }
    for line in TextMeasure.small.wrapped(gap, room - 20) {
      canvas.text(x + 20, y, line, .small, "hp-ink")
      y += 16
    }
    return y - 12 - top
  }

  /// Draws one square per member, filled if it is still up, and a bar after the required minimum.
  /// Returns the height.
  @discardableResult
  static func drawGauge(
    _ canvas: inout PictureCanvas, _ count: PictureModel.Gauge, _ x: Double, _ y: Double,
    _ room: Double, isOnAlarm: Bool = false
  ) -> Double {
    let step = min(17, room / (Double(count.total) + 0.5))
    let size = step - 4
    let upStyle = isOnAlarm ? "hp-onbad" : "hp-up"
    let downStyle = isOnAlarm ? "hp-ongone" : "hp-gone"
    for index in 0..<count.total {
      // Leave room for the bar.
      let place = x + Double(index) * step + (index >= count.needed ? 5 : 0)
      let style = index < count.left ? upStyle : downStyle
      canvas.box(place + 0.5, y + 0.5, size, size, style, radius: 2)
    }
    canvas.path(
      isOnAlarm ? "hp-onneed" : "hp-need",
      .init("M", x + Double(count.needed) * step + 0.5, y - 4), .init("v", size + 9))
    return size
  }

  /// Returns the height of a domain's banner in a narrow diagram.
  func bannerHeight(_ frame: PictureFrame, _ level: String) -> Double {
    let rest = Double(max(0, explanation(frame).count - 1)) * 16
    return (name != nil || answer == nil ? 54 : 74) + rest
      + TextMeasure.answer.overflow(of: heading(frame, level))
  }

  /// The width of the result and its mark at the right of a banner.
  private var resultWidth: Double { TextMeasure.bold.width(answer?.title ?? "") + 26 }

  /// Returns the domain's name in lines for a narrow picture.
  private func heading(_ frame: PictureFrame, _ level: String) -> [String] {
    let room = frame.right - frame.left - (name == nil ? 44 : 36 + resultWidth)
    return TextMeasure.answer.wrapped(title(level) ?? "\(DomainType(level).noun) unknown", room)
  }

  /// Returns the width of the gauge in a narrow diagram, with the space after it.
  private func gaugeWidth(_ frame: PictureFrame) -> Double {
    guard let total = answer?.count?.total else { return 0 }
    return min(17 * (Double(total) + 0.5), (frame.right - frame.left) / 3) + 8
  }

  /// Returns the failure with its explanation, or the missing fact, wrapped for a narrow diagram.
  private func explanation(_ frame: PictureFrame) -> [String] {
    TextMeasure.small.wrapped(
      answer.map { "\($0.headings[0]): \($0.why)" } ?? gap,
      frame.right - frame.left - 24 - gaugeWidth(frame))
  }

  /// The distances in a banner, in pixels.
  private enum Banner {
    /// The space between the side of the banner and its text.
    static let padding = 12.0
    static let cornerRadius = 6.0
    /// The height of a row with a heading or a result. Its baseline is at the bottom.
    static let rowHeight = 20.0
    /// The distance from the top of a row to the center of its mark.
    static let markOffset = 15.0
    /// The distances from the left side to the marks and the text, if the domain has no name.
    static let markIndent = 18.0
    static let textIndent = 32.0
    /// The space that the box of an unnamed domain leaves free around it.
    static let inset = 2.0
    static let questionMarkSize = 6.0
    /// The distances from the top of the last row to the gauge, and to the first baseline of the explanation.
    static let gaugeOffset = 31.0
    static let explanationOffset = 42.0
    static let explanationLineHeight = 16.0
    /// The space between the gauge and the explanation.
    static let gaugeSpacing = 8.0
    /// The shift that puts a one-pixel outline on whole pixels.
    static let halfPixel = 0.5
  }

  /// The style of the text in a banner.
  private var bannerInk: String { isFatal ? "hp-onbad" : "hp-ink" }

  /// Draws a domain's banner in a narrow diagram: its name, the result and the reason. Connections
  /// pass behind it.
  func drawBanner(
    _ canvas: inout PictureCanvas, _ frame: PictureFrame, _ level: String, _ top: Double
  ) {
    canvas.open(title(level) ?? "\(DomainType(level).noun) unknown", showing: element(level))
    defer { canvas.close() }

    let lastRowTop =
      name == nil
      ? drawUnnamedHeading(&canvas, frame, level, top: top)
      : drawNamedHeading(&canvas, frame, level, top: top)
    drawExplanation(&canvas, frame, belowRowAt: lastRowTop)
  }

  /// Draws a filled box with the name at the left and the result at the right. Returns the top of the last row.
  private func drawNamedHeading(
    _ canvas: inout PictureCanvas, _ frame: PictureFrame, _ level: String, top: Double
  ) -> Double {
    let baseline = top + Banner.rowHeight
    canvas.box(
      frame.left, top, frame.right - frame.left, bannerHeight(frame, level),
      isFatal ? "hp-bad" : "hp-tab", radius: Banner.cornerRadius)

    if let answer {
      canvas.openDesignResult()
      defer { canvas.close() }
      canvas.text(
        frame.right - Banner.padding, baseline, answer.title, .bold, bannerInk, isAtEnd: true)

      let markCenter = frame.right + 1 - resultWidth
      canvas.mark(
        markCenter, top + Banner.markOffset, mark.sign, isFatal ? "hp-onmark" : mark.style)
    }

    let heightOfExtraLines = canvas.lines(
      frame.left + Banner.padding, baseline, heading(frame, level), .answer, bannerInk)
    return top + heightOfExtraLines
  }

  /// Draws a plain box with a question mark and the heading, and the result in a row of its own. Returns the
  /// top of the last row.
  private func drawUnnamedHeading(
    _ canvas: inout PictureCanvas, _ frame: PictureFrame, _ level: String, top: Double
  ) -> Double {
    let markCenter = frame.left + Banner.markIndent
    let textStart = frame.left + Banner.textIndent
    canvas.box(
      frame.left + Banner.inset, top + Banner.inset, frame.right - frame.left - 2 * Banner.inset,
      bannerHeight(frame, level) - Banner.inset, "hp-paper")
    canvas.mark(
      markCenter, top + Banner.markOffset, .question, "hp-mark", size: Banner.questionMarkSize)

    let heightOfExtraLines = canvas.lines(
      textStart, top + Banner.rowHeight, heading(frame, level), .answer, "hp-ink")
    guard let answer else { return top + heightOfExtraLines }

    let resultTop = top + heightOfExtraLines + Banner.rowHeight
    canvas.openDesignResult()
    defer { canvas.close() }
    canvas.mark(markCenter, resultTop + Banner.markOffset, mark.sign, mark.style)
    canvas.text(textStart, resultTop + Banner.rowHeight, answer.title, .bold, "hp-ink")
    return resultTop
  }

  /// Draws the gauge of etcd members, if there is one, and the explanation to its right.
  private func drawExplanation(
    _ canvas: inout PictureCanvas, _ frame: PictureFrame, belowRowAt rowTop: Double
  ) {
    canvas.openDesignResult()
    defer { canvas.close() }

    let start = frame.left + Banner.padding
    let gaugeWidth = gaugeWidth(frame)
    if let count = answer?.count {
      Self.drawGauge(
        &canvas, count, start + Banner.halfPixel, rowTop + Banner.gaugeOffset,
        gaugeWidth - Banner.gaugeSpacing, isOnAlarm: isFatal)
    }

    for (index, line) in explanation(frame).enumerated() {
      let baseline =
        rowTop + Banner.explanationOffset + Double(index) * Banner.explanationLineHeight
      canvas.text(start + gaugeWidth, baseline, line, .small, bannerInk)
    }
  }
}
