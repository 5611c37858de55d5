internal import Rules
internal import Syntax

/// Keeps one report from offering two values for the same flag.
enum Contradictions {
  private struct Setting: Hashable {
    let owner: [String?]
    let name: String
  }

  /// Removes each fix that gives a flag another value than a fix that `--fix` applies before it.
  static func withdraw(from findings: inout [Finding]) {
    let offering = findings.indices.filter { index in
      !findings[index].followsPlan && findings[index].hasApplicableFix
    }
    guard offering.count > 1 else { return }

    var chosen: [Setting: (value: String, rule: String)] = [:]
    for index in offering.sorted(by: { precedence(findings[$0]) > precedence(findings[$1]) }) {
      let finding = findings[index]
      let values = finding.fixes[0].values.map {
        (Setting(owner: $0.owner, name: $0.name), $0.value)
      }
      let conflict = values.firstResult { setting, value in
        chosen[setting].flatMap { $0.value == value ? nil : (flag: setting.name, rule: $0.rule) }
      }

      // The recommended command has found a way to apply a planned fix, if need be with a later value.
      if let conflict, finding.plannedFix == nil {
        findings[index].fixes = []
        findings[index].help = "fix \(conflict.rule) first, which also sets --\(conflict.flag)"
        continue
      }
      for (setting, value) in values { chosen[setting] = (value, finding.rule) }
    }
  }

  private static func precedence(_ finding: Finding) -> (Int, Severity, Int) {
    (finding.plannedFix == nil ? 0 : 1, finding.severity, finding.needsUnsafeFix ? 0 : 1)
  }
}
