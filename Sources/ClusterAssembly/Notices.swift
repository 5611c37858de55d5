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
    let rules = fragments.map(\.rule.rawValue).uniqued.joined(separator: ", ")
    let (subject, step) =
      fragments.count == 1
      ? ("it is", "pass the file by name") : ("they are", "pass the files by name with --merge")
    return
      "checked \(list(fragments.map(\.path))) for mistakes only, because \(subject) not part of a known cluster; for a summary, \(step) [\(rules)]"
  }

  /// Returns the line for a file that several clusters could own.
  package static func line(forTie path: String, among count: Int, rule: AssemblyRule) -> String {
    "ignored \(path), because it could belong to \(count == 2 ? "either" : "any") of \(count) clusters; list it under `clusters` in .haplan.yaml [\(rule.rawValue)]"
  }

  /// Returns a line without the names of the rules at its end, which only `--verbose` shows.
  package static func withoutRules(_ line: String) -> String {
    guard line.hasSuffix("]"), let open = line.lastIndex(of: "[") else { return line }
    let names = line[open...].dropFirst().dropLast().split { $0 == "," || $0 == " " }
    return names.allSatisfy { AssemblyRule(rawValue: String($0)) != nil }
      ? String(line[..<open].dropLast()) : line
  }

  /// Returns the first three distinct items, and the number of the others.
  package static func list(_ items: [String]) -> String { Words.truncated(items.uniqued, after: 3) }
}
