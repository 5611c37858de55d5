package import ClusterModel
package import FormatSupport
package import Syntax

/// Edits a flag that a spec or a description does not write as the component would receive it.
package struct SpecValueEdits {
  let flag: Flag
  let text: EditedText

  package init(flag: Flag, text: EditedText) {
    self.flag = flag
    self.text = text
  }

  /// YAML's other words for `false`, each with the word for `true` in the same style.
  private static let opposites = [
    "no": "yes", "No": "Yes", "NO": "YES", "n": "y", "N": "Y", "off": "on", "Off": "On",
    "OFF": "ON",
    "False": "True", "FALSE": "TRUE",
  ]

  /// Returns the edits for a list, or for a respelled Boolean or duration, or `nil` for any other value.
  package func set(to value: String) -> [TextEdit]? {
    if !flag.parts.isEmpty, flag.parts.allSatisfy({ $0.nameSpan == flag.nameSpan }) {
      return setItems(to: value.split(separator: ",").map(String.init))
    }
    let written = text.file.text(flag.valueSpan)
    if written.hasPrefix(">") || written.hasPrefix("|") { return setBlockScalar(to: value) }
    if flag.name == LeaderElection.electFlag, value == "true", let on = Self.opposites[written] {
      return [TextEdit(flag.valueSpan, on)]
    }
    guard LeaderElection.Timing(rawValue: flag.name) != nil, written.utf8.first?.isDigit == true,
      let old = flag.text, written != old
    else { return nil }
    // A number keeps its unit, which may be a word after it or in the key.
    let digits = written.prefix { $0.isNumber || $0 == "." }
    let unit = written.dropFirst(digits.count)
    guard let number = Double(digits), number > 0,
      let before = GoDuration.parse(old), let after = GoDuration.parse(value)
    else { return [TextEdit(flag.valueSpan, isQuoted ? value : text.scalar(value))] }
    let scaled = (Double(after) / Double(before) * number * 1000).rounded() / 1000
    let amount = Int(exactly: scaled).map(String.init) ?? "\(scaled)"
    return [TextEdit(flag.valueSpan, amount + unit)]
  }

  /// Replaces the content of a `>` or `|` string, if it is on one line.
  private func setBlockScalar(to value: String) -> [TextEdit]? {
    let content = text.bytes[flag.valueSpan.range].drop { $0 != UInt8(ascii: "\n") }
    guard let old = flag.text.map({ String($0[...].trimmed) }), !old.isEmpty,
      let range = content.rangeOfSubstring(old)
    else { return nil }
    return [TextEdit(text.span(range), String(value[...].trimmed))]
  }

  private var isQuoted: Bool { text.quote(around: flag.valueSpan.range) != nil }

  /// Keeps the items that stay. A new item takes the place of a dropped one, or else its position among
  /// the values.
  private func setItems(to values: [String]) -> [TextEdit]? {
    guard let last = flag.parts.last, flag.parts.allSatisfy({ $0.text?.hasSubstring(",") == false })
    else { return nil }
    let quote = text.quote(around: last.valueSpan.range)
    var dropped = flag.parts.filter { !values.contains($0.text ?? "") }[...]
    var edits: [TextEdit] = []
    var pending: [String] = []
    for value in values {
      if let part = flag.parts.first(where: { $0.text == value }) {
        edits += text.addition(ofItems: pending, before: part.entrySpan.range)
        pending = []
        continue
      }
      let item = ScalarText.write(value, mustBeText: true, isFlow: true, quote: quote)
      if let old = dropped.popFirst() {
        edits.append(TextEdit(old.entrySpan, item))
      } else {
        pending.append(item)
      }
    }
    edits += text.removal(ofItems: dropped.map(\.entrySpan.range))
    return (edits + text.addition(ofItems: pending, after: last.entrySpan.range)).withoutOverlap
  }
}
