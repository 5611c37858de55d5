internal import Rules
internal import Syntax

/// The rule and category names that `select`, `ignore` and `severity` accept.
package enum RuleSelector {
  /// The names of all rules and categories.
  package static var names: Set<String> {
    Set(Catalog.rules.map { $0.about.name }).union(Category.allCases.map(\.rawValue))
  }

  /// Returns an error message for an unknown name, or `nil` if the name is valid.
  package static func validationError(to name: String) -> String? {
    let names = names
    if names.contains(name) { return nil }
    let guess = Spelling.nearest(to: name, among: names.sorted()).map { "; did you mean `\($0)`?" }
    return "unknown rule or category `\(name)`\(guess ?? "")"
  }
}
