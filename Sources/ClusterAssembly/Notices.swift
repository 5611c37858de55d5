package import Syntax

/// A message for standard error about the inputs of a run.
package struct Notice: Sendable, Hashable {
  package let text: String
  /// The assembly rules that it reports on.
  package let rules: [AssemblyRule]

  package init(_ text: String, rules: [AssemblyRule] = []) {
    (self.text, self.rules) = (text, rules)
  }

  /// Returns the line to print. Only a verbose one names the rules.
  package func line(isVerbose: Bool) -> String {
    guard isVerbose, !rules.isEmpty else { return text }
    return "\(text) [\(rules.map(\.rawValue).joined(separator: ", "))]"
  }
}

/// The notices that name the files without a verdict, and the rules responsible.
package enum Notices {
  /// Returns one line for each rule that excluded facts. `isUsed` says whether other facts of the
  /// same file are still in use.
  package static func lines(for exclusions: [Exclusion], isUsed: (FileID) -> Bool) -> [Notice] {
    let relevant = exclusions.filter {
      !$0.documents.isEmpty && !$0.disposition.rule.isLossless && !$0.keepsCount
    }
    let byRule = Dictionary(grouping: relevant, by: \.disposition.rule)
    return countLines(for: exclusions.filter(\.keepsCount))
      + AssemblyRule.allCases.compactMap { rule in
        guard let found = byRule[rule]?.sorted(by: { $0.file < $1.file }) else { return nil }
        let paths = found.map { isUsed($0.file) ? "part of \($0.path)" : $0.path }
        let replacements = found.filter { $0.disposition.supersededBy != $0.path }
          .compactMap(\.disposition.supersededBy).uniqued
        let using = replacements.isEmpty ? "" : " in favor of \(list(replacements))"
        return Notice("ignored \(list(paths))\(using): \(rule.reason)", rules: [rule])
      }
  }

  private static func countLines(for exclusions: [Exclusion]) -> [Notice] {
    guard !exclusions.isEmpty else { return [] }

    let installers = exclusions.compactMap(\.disposition.supersededBy)
    let text =
      "assumed that Terraform (\(list(exclusions.map(\.path)))) creates the machines for \(list(installers))"
    return [Notice(text, rules: [.terraformCount])]
  }

  /// Returns the line that lists the files of incomplete clusters.
  package static func line(forLintedOnly files: [(path: String, rule: AssemblyRule)]) -> Notice? {
    guard !files.isEmpty else { return nil }
    let (subject, step) =
      files.count == 1
      ? ("it is", "pass the file by name") : ("they are", "pass the files by name with --merge")
    return Notice(
      "checked \(list(files.map(\.path))) for mistakes only, because \(subject) not part of a "
        + "known cluster; for a summary, \(step)", rules: files.map(\.rule).uniqued)
  }

  /// Returns the line for a file that several clusters could own.
  package static func line(forTie path: String, among count: Int, rule: AssemblyRule) -> Notice {
    Notice(
      "ignored \(path), because it could belong to \(count == 2 ? "either" : "any") of \(count) "
        + "clusters; list it under `clusters` in .haplan.yaml", rules: [rule])
  }

  /// Returns the first three distinct items, and the number of the others.
  package static func list(_ items: [String]) -> String { Words.truncated(items.uniqued, after: 3) }
}
