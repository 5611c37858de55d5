package import Syntax

/// A message for standard error about the inputs of a run.
package struct Notice: Sendable, Hashable {
  package let text: String
  /// The assembly rules that it reports on.
  package let rules: [AssemblyRule]

  /// Whether only `--verbose` prints the notice.
  package private(set) var isDetail = false
  /// The paths of a detail that the one line for all details counts.
  package private(set) var countedPaths: [String] = []

  package init(_ text: String, rules: [AssemblyRule] = []) {
    (self.text, self.rules) = (text, rules)
  }

  /// Returns the notice as one that only `--verbose` prints.
  package func asDetail(counting paths: [String] = []) -> Notice {
    var detail = self
    (detail.isDetail, detail.countedPaths) = (true, paths)
    return detail
  }

  /// The word for the `countedPaths`, if they are of a familiar kind.
  package var countedKind: String? {
    guard !countedPaths.isEmpty else { return nil }
    return switch rules.first {
    case .template: Words.noun("template", for: countedPaths.count)
    case .example: Words.noun("example", for: countedPaths.count)
    case .backup: Words.noun("backup", for: countedPaths.count)
    case .documentation: "documentation"
    case .testData: "test data"
    default: nil
    }
  }

  /// Returns the line to print. Only a verbose one names the rules.
  package func line(isVerbose: Bool) -> String {
    guard isVerbose, !rules.isEmpty else { return text }
    return "\(text) [\(rules.map(\.rawValue).joined(separator: ", "))]"
  }
}

/// The notices that name the files without a verdict, and the rules responsible.
package enum Notices {
  /// Returns the line for the files that one rule excluded. `isUsed` says whether other facts of the
  /// same file are still in use, and `list` joins paths.
  package static func line(
    for exclusions: [Exclusion], rule: AssemblyRule, isUsed: (FileID) -> Bool,
    list: ([String]) -> String
  ) -> Notice {
    let sorted = exclusions.sorted { $0.file < $1.file }
    let paths = sorted.map { isUsed($0.file) ? "part of \($0.path)" : $0.path }
    let replacements = sorted.filter { $0.disposition.supersededBy != $0.path }
      .compactMap(\.disposition.supersededBy)
    let using = replacements.isEmpty ? "" : " in favor of \(Self.list(replacements))"
    return Notice("ignored \(list(paths))\(using): \(rule.reason)", rules: [rule])
  }

  /// Returns the line for the Terraform that still gives the number of nodes, if there is any.
  package static func lines(forCounts exclusions: [Exclusion]) -> [Notice] {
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

  /// Returns all distinct items.
  package static func fullList(_ items: [String]) -> String {
    items.uniqued.joined(separator: ", ")
  }

  /// Returns the first three distinct items, and the number of the others.
  package static func list(_ items: [String]) -> String { Words.truncated(items.uniqued, after: 3) }
}
