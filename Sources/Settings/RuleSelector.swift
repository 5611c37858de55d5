internal import Rules
internal import Syntax

/// The rule and category names that `select`, `ignore` and `severity` accept.
package enum RuleSelector {
  /// Every rule and category by name.
  package static var names: Set<String> {
    Set(Catalog.rules.map { $0.about.name }).union(Category.allCases.map(\.rawValue))
  }

  /// What is wrong with a name that is no rule's or category's; `nil` for one that is.
  package static func objection(to name: String) -> String? {
    let names = names
    if names.contains(name) { return nil }
    let guess = Spelling.nearest(to: name, among: names.sorted()).map { "; did you mean `\($0)`?" }
    return "unknown rule or category `\(name)`\(guess ?? "")"
  }
}
