import Rules

/// A fault in a load balancer config or another document, written as a diff: `-` lines exist only
/// before the fix, and `+` lines only after it.
struct TextFault: Sendable {
  let rule: String
  let safety: Fix.Safety
  /// The file's path, relative to the input directory.
  let place: String
  let beside: [String: String]
  let lines: [String]

  init(
    _ rule: String, _ safety: Fix.Safety, in place: String, beside: [String: String] = [:],
    _ text: String
  ) {
    self.rule = rule
    self.safety = safety
    self.place = place
    self.beside = beside
    lines = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
  }

  /// The same fault, indented with tabs.
  var withTabs: TextFault {
    let text = lines.map { line in
      let mark = line.prefix(1)
      let rest = line.dropFirst()
      let blanks = rest.prefix { $0 == " " }.count
      return mark + String(repeating: "\t", count: blanks / 2) + rest.dropFirst(blanks)
    }
    return TextFault(rule, safety, in: place, beside: beside, text.joined(separator: "\n"))
  }

  /// A removed line followed by an added line is one changed line.
  var pairs: [LinePair] {
    var pairs: [LinePair] = []
    for line in lines {
      let text = String(line.dropFirst())
      switch line.first {
      case "-": pairs.append(LinePair(before: text, after: nil))
      case "+":
        if let last = pairs.last, last.before != nil, last.after == nil {
          pairs[pairs.count - 1].after = text
        } else {
          pairs.append(LinePair(before: nil, after: text))
        }
      default: pairs.append(LinePair(text))
      }
    }
    return pairs
  }
}
