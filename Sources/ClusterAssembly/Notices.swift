package import Syntax

/// Messages for standard error that name the files without a verdict, and the rules responsible.
package enum Notices {
  /// Returns one line for each rule that excluded facts. `isUsed` says whether other facts of the
  /// same file are still in use.
  package static func lines(for exclusions: [Exclusion], isUsed: (FileID) -> Bool) -> [String] {
    let relevant = exclusions.filter { !$0.documents.isEmpty && !$0.disposition.rule.isLossless }
    let byRule = Dictionary(grouping: relevant, by: \.disposition.rule)
    return AssemblyRule.allCases.compactMap { rule in
      guard let found = byRule[rule]?.sorted(by: { $0.file < $1.file }) else { return nil }
      let paths = found.map { isUsed($0.file) ? "part of \($0.path)" : $0.path }
      let replacements = found.compactMap(\.disposition.supersededBy).uniqued
      let using = replacements.isEmpty ? "" : " in favor of \(list(replacements))"
      return "ignored \(list(paths))\(using): \(rule.reason) [\(rule.rawValue)]"
    }
  }

  /// Returns the line that lists fragments.
  package static func line(forFragments fragments: [(path: String, rule: AssemblyRule)]) -> String?
  {
    guard !fragments.isEmpty else { return nil }
    let noun = fragments.count == 1 ? "a fragment" : "fragments"
    let rules = fragments.map(\.rule.rawValue).uniqued.joined(separator: ", ")
    return "linted \(list(fragments.map(\.path))) as \(noun), with no verdict; to get one, "
      + "pass \(fragments.count == 1 ? "the file by name" : "the files by name with --merge") [\(rules)]"
  }

  /// Returns the first three distinct items, and the number of the others.
  package static func list(_ items: [String]) -> String { Words.truncated(items.uniqued, after: 3) }
}
