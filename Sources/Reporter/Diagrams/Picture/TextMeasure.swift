internal import OutputSupport
internal import Syntax

/// Measures text in the metric-compatible fonts Helvetica, Arial and Liberation Sans, so that a
/// diagram can be laid out without loading a font.
struct TextMeasure {
  let size: Double
  var isBold = false

  static let small = TextMeasure(size: 12)
  static let plain = TextMeasure(size: 13)
  static let bold = TextMeasure(size: 13, isBold: true)
  static let answer = TextMeasure(size: 15, isBold: true)
  static let large = TextMeasure(size: 22, isBold: true)

  /// Returns the width of `text` in pixels.
  func width(_ text: String) -> Double {
    let table = isBold ? Self.boldWidths : Self.widths
    let sum = text.unicodeScalars.reduce(0) { sum, scalar in
      let index = Int(scalar.value) - 32
      return sum + (table.indices.contains(index) ? table[index] : Self.nonASCIIWidth(scalar))
    }
    return Double(sum) * size / 1000
  }

  private static func nonASCIIWidth(_ scalar: Unicode.Scalar) -> Int {
    switch scalar {
    case "…": 1000
    case "·": 333
    default: [0, 600, 1000][DisplayWidth.of(scalar)]
    }
  }

  /// Returns the first of several wordings that fits, or the last if none does.
  func first(of forms: [String], _ room: Double) -> String {
    forms.first { width($0) <= room } ?? forms.last ?? ""
  }

  /// Breaks text into lines that fit. No character is dropped: a word that is too long for a line
  /// continues on the next.
  func wrapped(_ text: String, _ room: Double) -> [String] {
    var lines: [String] = []
    for word in Words.keepingUnits(Visible.text(text).split(separator: " ")) {
      if let last = lines.last, width("\(last) \(word)") <= room {
        lines[lines.count - 1] = "\(last) \(word)"
      } else {
        lines += pieces(of: word, room)
      }
    }
    return lines
  }

  /// Splits a word into pieces that fit, after a hyphen, dot or slash where possible.
  private func pieces(of word: Substring, _ room: Double) -> [String] {
    var pieces: [String] = []
    var rest = word
    while !rest.isEmpty {
      var used = 0.0
      var piece = rest.prefix { character in
        used += width(String(character))
        return used <= room + 0.001
      }
      if piece.isEmpty { piece = rest.prefix(1) }
      if piece.endIndex < rest.endIndex, let stop = piece.lastIndex(where: { "-./".contains($0) }) {
        piece = piece[...stop]
      }
      pieces.append(String(piece))
      rest = rest[piece.endIndex...]
    }
    return pieces
  }

  /// The distance between the baselines of two lines.
  var leading: Double { size + 3 }

  /// Returns the height that lines need beyond the first.
  func overflow(of lines: [String]) -> Double { Double(max(0, lines.count - 1)) * leading }

  /// The glyph widths from space to `~`, in thousandths of the font size.
  private static let widths = [
    278, 278, 355, 556, 556, 889, 667, 191, 333, 333, 389, 584, 278, 333, 278, 278, 556, 556, 556,
    556, 556, 556, 556, 556, 556, 556, 278, 278, 584, 584, 584, 556, 1015, 667, 667, 722, 722,
    667, 611, 778, 722, 278, 500, 667, 556, 833, 722, 778, 667, 778, 722, 667, 611, 722, 667, 944,
    667, 667, 611, 278, 278, 278, 469, 556, 333, 556, 556, 500, 556, 556, 278, 556, 556, 222, 222,
    500, 222, 833, 556, 556, 556, 556, 333, 500, 278, 556, 500, 722, 500, 500, 500, 334, 260, 334,
    584,
  ]
  private static let boldWidths = [
    278, 333, 474, 556, 556, 889, 722, 238, 333, 333, 389, 584, 278, 333, 278, 278, 556, 556, 556,
    556, 556, 556, 556, 556, 556, 556, 333, 333, 584, 584, 584, 611, 975, 722, 722, 722, 722, 667,
    611, 778, 722, 278, 556, 722, 611, 833, 722, 778, 667, 778, 722, 667, 611, 722, 667, 944, 667,
    667, 611, 333, 278, 333, 584, 556, 333, 556, 611, 556, 611, 556, 333, 611, 611, 278, 278, 556,
    278, 889, 611, 611, 611, 611, 389, 556, 333, 611, 556, 778, 556, 556, 500, 389, 280, 389, 584,
  ]
}
