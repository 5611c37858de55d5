internal import FormatSupport
internal import Syntax

/// Checks that a section defines the ACLs and the stick table that it uses.
enum HAProxyConditions {
  static func problems(of section: HAProxyConfig.Section) -> [InputProblem] {
    let names = section.lines.filter { $0.keyword == "acl" }.compactMap { $0.arguments.first?.text }
    let known = Set(names)
    let missing = section.lines.flatMap(conditions).filter { name, _ in
      !known.contains(name) && !isPredefinedACL(name) && !ValueConstraint.containsPlaceholder(name)
    }
    let hasTable = section.lines.contains { $0.keyword == "stick-table" }
    let sticking = section.lines.filter { line in
      line.keyword == "stick" && !hasTable && !line.words.contains { $0.text == "table" }
    }
    return missing.prefix(SyntaxLimits.problems).map { name, place in
      let meant = Spelling.nearest(to: name, among: names)
      return InputProblem(
        "HAProxy rejects the ACL `\(name.prefix(60))`, which is not defined in this section"
          + Spelling.hint(meant), place)
    }
      + sticking.prefix(1).map {
        InputProblem("HAProxy requires a `stick-table` in a section that uses `stick`", $0.span)
      }
  }

  /// Returns the ACL names after `if` or `unless`, skipping anonymous ACLs in braces.
  private static func conditions(of line: HAProxyConfig.Line) -> [(name: String, place: Span)] {
    guard !["acl", "server", "log-format"].contains(line.keyword),
      let start = line.words.lastIndex(where: {
        ["if", "unless"].contains($0.text) && !$0.isQuoted
      })
    else { return [] }
    var isInBraces = false
    return line.words[(start + 1)...].compactMap { word in
      let name = String(word.text.drop { $0 == "!" })
      if name == "{" { isInBraces = true }
      defer { if name == "}" { isInBraces = false } }
      return isInBraces || ["", "||", "or"].contains(name) ? nil : (name, word.span)
    }
  }

  /// Returns whether the name looks like a predefined ACL: `LOCALHOST`, `METH_GET`, `HTTP_1.1`.
  private static func isPredefinedACL(_ name: String) -> Bool {
    name.allSatisfy { $0.isUppercase || $0.isNumber || "_.".contains($0) }
  }
}
