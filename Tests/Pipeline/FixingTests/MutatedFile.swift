import Rules
import TestSupport

/// A file with one fault, and the same file without it. Both are generated independently of haplan.
struct MutatedFile {
  let title: String
  let rule: String
  let safety: Fix.Safety
  let place: String
  let beside: [String: String]
  let before: String
  let after: String

  /// Generates the file, either plain or with random comments and whitespace. Returns `nil` if the
  /// format cannot express the fault.
  init?(_ fault: FlagFault, _ shape: Shape, _ random: SeededRandom? = nil) {
    let quote: String
    var injector: NoiseInjector?
    if let random {
      var made = NoiseInjector(
        random: random, takesCarriageReturns: shape.takesCarriageReturns,
        takesByteOrderMark: shape.takesByteOrderMark)
      quote = made.quote()
      injector = made
    } else {
      quote = ""
    }
    guard let pairs = shape.pairs(for: fault, quote: quote) else { return nil }
    title = "\(fault.title) in \(shape)"
    rule = fault.rule
    safety = fault.safety
    place = shape.place(fault)
    beside = shape.beside(fault)
    let texts = Self.texts(pairs, injector)
    before = texts.before
    after = texts.after
  }

  init(_ fault: TextFault, _ random: SeededRandom? = nil) {
    let isUnit = fault.place.hasSuffix(".service")
    var pairs = fault.pairs
    // A block is added or removed together with its comments.
    let isCopied = fault.place.hasSuffix("keepalived.conf") && fault.rule.hasPrefix("lb-backend")
    for index in pairs.indices {
      let isInside = pairs[index].before?.hasPrefix(" ") == true
      // A line that is inserted above another goes below that line's comments.
      let isBelowNew = index > 0 && pairs[index - 1].before == nil
      pairs[index].takesAbove = !isBelowNew && !isCopied && (!isUnit || !isInside)
      pairs[index].takesComment = !isUnit && !isCopied
      pairs[index].takesBlanks = !isUnit && !isCopied
    }
    let injector = random.map {
      NoiseInjector(
        random: $0, takesCarriageReturns: !isUnit,
        takesByteOrderMark: fault.place.hasSuffix(".yaml"))
    }
    title = "\(fault.rule) in \(fault.place)"
    rule = fault.rule
    safety = fault.safety
    place = fault.place
    beside = fault.beside
    let texts = Self.texts(pairs, injector)
    before = texts.before
    after = texts.after
  }

  private static func texts(
    _ pairs: [LinePair], _ injector: NoiseInjector?
  ) -> (before: String, after: String) {
    if var injector { return injector.addNoise(pairs) }
    return (
      pairs.compactMap(\.before).joined(separator: "\n") + "\n",
      pairs.compactMap(\.after).joined(separator: "\n") + "\n"
    )
  }
}
