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

  /// Draws a domain's banner in a narrow diagram: its name, the result and the reason. Connections
  /// pass behind it.
  func drawBanner(
    _ canvas: inout PictureCanvas, _ frame: PictureFrame, _ level: String, _ top: Double
  ) {
    let (left, right, height) = (frame.left, frame.right, bannerHeight(frame, level))
    let ink = isFatal ? "hp-onbad" : "hp-ink"
    var y = top
    canvas.open(title(level) ?? "\(DomainType(level).noun) unknown", showing: element(level))
    defer { canvas.close() }
    if name != nil {
      canvas.box(
        left, y, right - left, height, isFatal ? "hp-bad" : "hp-tab", radius: 6)
      if let answer {
        canvas.openDesignResult()
        defer { canvas.close() }
        canvas.text(right - 12, y + 20, answer.title, .bold, ink, isAtEnd: true)
        canvas.mark(right + 1 - resultWidth, y + 15, mark.sign, isFatal ? "hp-onmark" : mark.style)
      }
      y += canvas.lines(left + 12, y + 20, heading(frame, level), .answer, ink)
    } else {
      canvas.box(left + 2, y + 2, right - left - 4, height - 2, "hp-paper")
      canvas.mark(left + 18, y + 15, .question, "hp-mark", size: 6)
      y += canvas.lines(left + 32, y + 20, heading(frame, level), .answer, "hp-ink")
      if let answer {
        canvas.openDesignResult()
        defer { canvas.close() }
        canvas.mark(left + 18, y + 35, mark.sign, mark.style)
        canvas.text(left + 32, y + 40, answer.title, .bold, "hp-ink")
        y += 20
      }
    }
    canvas.openDesignResult()
    defer { canvas.close() }
    let width = gaugeWidth(frame)
    if let count = answer?.count {
      Self.drawGauge(&canvas, count, left + 12.5, y + 31, width - 8, isOnAlarm: isFatal)
    }
    for (index, line) in explanation(frame).enumerated() {
      canvas.text(left + 12 + width, y + 42 + Double(index) * 16, line, .small, ink)
    }
  }
}
