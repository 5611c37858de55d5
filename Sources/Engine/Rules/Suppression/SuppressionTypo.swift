import Syntax

/// The likely intent of a suppression that names no known rule.
struct SuppressionTypo {
  let message: String
  let help: String
  /// The edits that correct it; empty if the intent is not clear enough.
  let edits: [TextEdit]

  /// Returns `nil` if the suppression has no recognizable mistake.
  static func find(in suppression: Suppression, of file: SourceFile) -> SuppressionTypo? {
    if suppression.names.isEmpty { return missingBracketsTypo(suppression, in: file) }
    guard let name = suppression.names.first(where: { !isRuleName($0.rule) }) else { return nil }
    if Category(rawValue: name.rule) != nil {
      return SuppressionTypo(
        message: "`\(name.rule)` is a category, and a suppression must name a rule",
        help: "name the rule of the finding, or use `per-file-ignores` in .haplan.yaml", edits: [])
    }
    guard let rule = rule(like: name.rule) else { return nil }
    return SuppressionTypo(
      message: "this suppression names the unknown rule `\(name.rule)`; did you mean `\(rule)`?",
      help: "write `\(rule)`",
      edits: suppression.isComment ? [TextEdit(name.span, name.text(rule: rule))] : [])
  }

  /// Handles `ignore rule`, `ignore=rule`, `ignore(rule)` and the like.
  private static func missingBracketsTypo(_ suppression: Suppression, in file: SourceFile)
    -> SuppressionTypo
  {
    let text = file.text(suppression.span)
    let keyword = text.rangeOfSubstring("ignore-file") ?? text.rangeOfSubstring("ignore")
    var rest = text[(keyword?.upperBound ?? text.endIndex)...]
    func isSeparator(_ character: Character) -> Bool { " \t,:=()[]{}".contains(character) }
    var rules: [String] = []
    while let word = rest.split(maxSplits: 1, whereSeparator: isSeparator).first,
      let rule = Self.rule(like: String(word))
    {
      rules.append(rule)
      rest = rest[word.endIndex...]
    }
    let head = "# haplan: \(keyword.map { text[$0] } ?? "ignore")"
    guard !rules.isEmpty else {
      return SuppressionTypo(
        message: "this suppression names no rule, so it has no effect",
        help: "name the rule in brackets: `\(head)[rule-name] reason`", edits: [])
    }
    let comment = "\(head)[\(rules.joined(separator: ", "))]"
    let reason = rest.drop { " \t,:)]}".contains($0) }
    return SuppressionTypo(
      message: "this suppression has no effect, because the rule name is not in brackets",
      help: "write `\(comment)`",
      edits: [TextEdit(suppression.span, reason.isEmpty ? comment : "\(comment) \(reason)")])
  }

  private static func isRuleName(_ name: String) -> Bool {
    name == Suppression.regression || Catalog.rule(named: name) != nil
  }

  private static let names = Catalog.rules.map { $0.about.name } + [Suppression.regression]

  private static func rule(like word: String) -> String? {
    isRuleName(word) ? word : Spelling.nearest(to: word, among: names, most: 4)
  }
}
