internal import Rules
internal import Syntax

/// Renders the rule catalog as text, JSON and Markdown.
package enum RuleCatalogPage {
  private static var byCategory: [(category: Category, rules: [RuleMetadata])] {
    Category.allCases.compactMap { category in
      let rules = Catalog.rules.map { $0.about }.filter { $0.category == category }
      return rules.isEmpty ? nil : (category, rules)
    }
  }

  /// The rules by category, each with its summary, wrapped to 80 columns.
  package static var text: [UInt8] {
    var lines: [String] = []
    for (category, rules) in byCategory {
      if !lines.isEmpty { lines.append("") }
      lines.append(category.rawValue)
      for rule in rules {
        lines.append("  \(rule.name)")
        lines.append(Explanation.indent(Explanation.wrap(rule.summary, width: 74), by: 6))
      }
    }
    return Array((lines.joined(separator: "\n") + "\n").utf8)
  }

  /// The metadata of every rule, without its examples.
  package static var json: [UInt8] {
    let rules = Catalog.rules.map { value(of: $0.about) }
    return JSONValue.object([("formatVersion", "1"), ("rules", .list(rules))]).render()
  }

  private static func value(of about: RuleMetadata) -> JSONValue {
    func level(_ severity: Severity?) -> JSONValue { severity.map { .text($0.rawValue) } ?? .null }
    let grades = about.grades.map { grade -> JSONValue in
      [
        "when": .text(grade.when), "lab": level(grade.lab), "standard": level(grade.standard),
        "prod": level(grade.prod),
      ]
    }
    return [
      "name": .text(about.name), "category": .text(about.category.rawValue),
      "summary": .text(about.summary), "rationale": .text(about.rationale),
      "remedy": .text(about.remedy), "severities": .list(grades),
      "standsInFor": .texts(about.supersedes), "sources": .texts(about.sources),
    ]
  }

  /// The contents of `docs/rules.md`: one list of rules per category.
  package static var markdown: [UInt8] {
    var lines = [
      "# Rules", "",
      "Each rule is listed with its highest severity in the `standard` [profile](topics.md#profiles).",
      "Its page, or `haplan explain RULE`, has the other severities, the rationale and examples.",
    ]
    for (category, rules) in byCategory {
      lines += ["", "## \(category.rawValue)", ""]
      lines += rules.map { rule in
        let severity = rule.grades.compactMap(\.standard).max()?.rawValue ?? "off"
        return "- [`\(rule.name)`](rules/\(rule.name).md) (\(severity)): \(rule.summary)"
      }
    }
    return Array((lines.joined(separator: "\n") + "\n").utf8)
  }
}
