internal import Rules

/// A page in `docs/rules`. Each example has all its files and its command, so a reader can run it.
struct RulePage {
  let about: RuleMetadata

  /// The lines of the page.
  var markdown: [String] {
    introduction + severities + examples + sources + ["", "[All rules](../rules.md)"]
  }

  private var introduction: [String] {
    [
      "# \(about.name)", "", about.summary, "", Manual.wrapped(about.rationale), "",
      "## What to do", "", Manual.wrapped(about.remedy),
    ]
  }

  private var severities: [String] {
    let usualCase = about.grades.count == 1 ? "always" : "by default"
    let rows = about.grades.map { grade in
      let condition = grade.when.isEmpty ? usualCase : grade.when
      let levels = [grade.lab, grade.standard, grade.prod].map { $0?.rawValue ?? "off" }
      return "| \(condition) | \(levels.joined(separator: " | ")) |"
    }
    return ["", "## Severity", "", "| case | lab | standard | prod |", "|---|---|---|---|"] + rows
  }

  // MARK: Examples

  private var examples: [String] {
    guard let bad = about.examples.first(where: { $0.verdict == .bad }),
      let good = about.examples.first(where: { $0.verdict == .good })
    else { return [] }

    var lines = section("Example with a finding", showing: bad)
    if let fixed = bad.fixed {
      lines += ["", "## After the fix"] + file(bad.fileName, text: fixed)

      let isSameText = Explanation.removingMarkers(good.text) == Explanation.removingMarkers(fixed)
      // The good example would only repeat the fixed one.
      if isSameText, good.beside == bad.beside { return lines }
    }
    return lines + section("Example without a finding", showing: good)
  }

  private func section(_ title: String, showing example: RuleMetadata.Example) -> [String] {
    var lines = ["", "## \(title)"] + file(example.fileName, text: example.text)
    for (path, text) in example.beside.sorted(by: { $0.key < $1.key }) {
      lines += file(path, text: text)
    }
    return lines + [""] + Manual.code("sh", command(checking: example))
  }

  private func file(_ path: String, text: String) -> [String] {
    ["", "`\(path)`:", ""] + Manual.code("", Explanation.removingMarkers(text))
  }

  private func command(checking example: RuleMetadata.Example) -> String {
    var words = ["haplan", "check"]
    // By default, a short example often gets the lab profile, which turns some findings off.
    if about.grades.contains(where: { $0.lab == nil }) { words += ["--profile", "prod"] }
    words.append(example.beside.isEmpty ? example.fileName : ".")
    return words.joined(separator: " ")
  }

  // MARK: Sources

  private var sources: [String] {
    ["", "## Sources", ""] + about.sources.map { "- \(Self.linkingIssues(in: $0))" }
  }

  /// Links each GitHub issue in a source such as `etcd-io/etcd#8847, #13697`, where a bare number
  /// belongs to the repository before it. GitHub redirects the link if the number is a pull request's.
  private static func linkingIssues(in source: String) -> String {
    var repository: Substring?
    var words: [String] = []
    for word in source.split(separator: " ") {
      let parts = word.drop { $0 == "(" }.split(separator: "#", omittingEmptySubsequences: false)
      let number = parts.count == 2 ? parts[1].prefix(while: \.isNumber) : ""
      if !number.isEmpty, !parts[0].isEmpty { repository = parts[0] }

      guard !number.isEmpty, let repository else {
        words.append(String(word))
        continue
      }
      let link = "[\(parts[0])#\(number)](https://github.com/\(repository)/issues/\(number))"
      words.append("\(word[..<parts[0].startIndex])\(link)\(word[number.endIndex...])")
    }
    return words.joined(separator: " ")
  }
}
