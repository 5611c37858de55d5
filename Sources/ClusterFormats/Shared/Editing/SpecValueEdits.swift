internal import ClusterModel
internal import Syntax

/// Edits a flag that a spec or a description does not write as the component would receive it.
struct SpecValueEdits {
  let flag: Flag
  let text: EditedText

  /// YAML's other words for `false`, each with the word for `true` in the same style.
  private static let opposites = [
    "no": "yes", "No": "Yes", "NO": "YES", "n": "y", "N": "Y", "off": "on", "Off": "On",
    "OFF": "ON",
    "False": "True", "FALSE": "TRUE",
  ]

  /// Returns the edits for a list, or for a respelled Boolean or duration, or `nil` for any other value.
  func set(to value: String) -> [TextEdit]? {
    if !flag.parts.isEmpty, flag.parts.allSatisfy({ $0.nameSpan == flag.nameSpan }) {
      return setItems(to: value.split(separator: ",").map(String.init))
    }
    let written = text.file.text(flag.valueSpan)
    if flag.name == LeaderElection.electFlag, value == "true", let on = Self.opposites[written] {
      return [TextEdit(flag.valueSpan, on)]
    }
    guard LeaderElection.Timing(rawValue: flag.name) != nil, written.utf8.first?.isDigit == true,
      let old = flag.text, written != old
    else { return nil }
    // A bare number keeps its unit, which may be in the key.
    guard let number = Double(written), number > 0,
      let before = try? GoDuration.parse(old).get(), let after = try? GoDuration.parse(value).get()
    else { return [TextEdit(flag.valueSpan, isQuoted ? value : text.scalar(value))] }
    let scaled = (Double(after) / Double(before) * number * 1000).rounded() / 1000
    return [TextEdit(flag.valueSpan, Int(exactly: scaled).map(String.init) ?? "\(scaled)")]
  }

  private var isQuoted: Bool { text.quote(around: flag.valueSpan.range) != nil }

  /// Keeps the items that stay. A new item takes the place of a dropped one, or goes last.
  private func setItems(to values: [String]) -> [TextEdit]? {
    guard let last = flag.parts.last, flag.parts.allSatisfy({ $0.text?.hasSubstring(",") == false })
    else { return nil }
    let quote = text.quote(around: last.valueSpan.range)
    let added = values.filter { value in !flag.parts.contains { $0.text == value } }
      .map { ScalarText.write($0, mustBeText: true, isFlow: true, quote: quote) }
    let dropped = flag.parts.filter { !values.contains($0.text ?? "") }
    return
      (zip(dropped, added).map { TextEdit($0.entrySpan, $1) }
      + text.removal(ofItems: dropped.dropFirst(added.count).map(\.entrySpan.range))
      + text.addition(ofItems: Array(added.dropFirst(dropped.count)), after: last.entrySpan.range))
      .withoutOverlap
  }
}
