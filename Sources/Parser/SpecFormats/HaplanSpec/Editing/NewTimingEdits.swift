package import ClusterModel
internal import ComponentFormats
package import FormatSupport
package import Syntax

/// Adds a leader election duration to a spec or a description, beside another one and in its notation.
package struct NewTimingEdits {
  let set: FlagSet
  let text: EditedText

  package init(set: FlagSet, text: EditedText) {
    self.set = set
    self.text = text
  }

  /// Returns `nil` unless the flag is a duration, and its list or mapping has another.
  package func add(_ name: String, _ value: String) -> [TextEdit]? {
    guard let timing = LeaderElection.Timing(rawValue: name) else { return nil }

    // A short key such as `lease` does not show how to spell the others.
    let models = set.flags.filter { LeaderElection.Timing(rawValue: $0.name) != nil }
    return models.firstResult { add(timing, value, like: $0) }
  }

  private func add(_ timing: LeaderElection.Timing, _ value: String, like model: Flag)
    -> [TextEdit]?
  {
    if set.style == .argumentList {
      let own = FlagSet(
        component: set.component, flags: [model], style: set.style, anchor: set.anchor,
        format: set.format)
      return ListEdits(set: own, text: text).add(timing.flag, value)
    }
    guard case .mapping = set.style,
      let modelTiming = LeaderElection.Timing(rawValue: model.name),
      let key = Self.key(text.file.text(model.nameSpan), of: modelTiming, for: timing),
      let old = model.text, model.entrySpan.contains(model.valueSpan),
      model.nameSpan.end <= model.valueSpan.start, model.entrySpan.start <= model.nameSpan.start
    else { return nil }
    // The new entry is a copy of the model's, with another key and value.
    let isRespelled = text.file.text(model.valueSpan) != old
    let respelled = isRespelled ? SpecValueEdits(flag: model, text: text).set(to: value) : nil
    let entry = model.entrySpan.range
    let new =
      text.file.text(entry.lowerBound..<Int(model.nameSpan.start)) + key
      + text.file.text(Int(model.nameSpan.end)..<Int(model.valueSpan.start))
      + (respelled?.first?.replacement ?? value)
      + text.file.text(Int(model.valueSpan.end)..<entry.upperBound)
    let prefix = text.prefix(of: entry.lowerBound)
    if text.isJSON || text.isFlow(after: set.anchor) { return text.addition(new, behind: entry) }
    guard prefix.allSatisfy(\.isWhitespace), text.endsLine(at: entry.upperBound) else { return nil }
    return [text.insertionOfLines([prefix + new], below: entry.upperBound)]
  }

  /// Returns `leaseDuration` for `renewDeadline`, or `lease_duration_ms` for `renew_deadline_ms`.
  private static func key(
    _ written: String, of model: LeaderElection.Timing, for timing: LeaderElection.Timing
  ) -> String? {
    func words(_ timing: LeaderElection.Timing) -> [String] {
      timing.flag.split(separator: "-").suffix(2).map(String.init)
    }
    let spellings: [(String) -> String] = [
      { $0 }, { $0.prefix(1).uppercased() + $0.dropFirst() }, { $0.uppercased() },
    ]
    var key = written
    for (old, new) in zip(words(model), words(timing)) {
      guard let spelled = spellings.first(where: { key.hasSubstring($0(old)) }) else { return nil }
      key = key.replacing(spelled(old), with: spelled(new))
    }
    return key
  }
}
