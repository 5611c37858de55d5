package import OutputSupport
internal import Rules
internal import Syntax

/// SARIF 2.1.0 (OASIS), for code scanning and editors.
package struct CheckSARIF {
  /// The key of the fingerprint in `partialFingerprints`.
  static let fingerprintName = "haplan/v1"

  private let report: CheckReport
  private let root: SourceRoot
  private var files: FileTexts { report.files }

  /// Returns the report as UTF-8. Paths are relative to `%SRCROOT%`, the repository root.
  /// Suppressed findings are included and marked, and input problems become notifications.
  package static func render(_ report: CheckReport, root: SourceRoot) -> [UInt8] {
    CheckSARIF(report: report, root: root).document.render()
  }

  private static func message(_ text: String) -> JSONValue { ["text": .text(escaped(text))] }

  /// A single brace starts a placeholder (SARIF 2.1.0, section 3.11.5).
  private static func escaped(_ text: String) -> String {
    text.replacing("{", with: "{{").replacing("}", with: "}}")
  }

  private var document: JSONValue {
    [
      "$schema": "https://json.schemastore.org/sarif-2.1.0.json", "version": "2.1.0",
      "runs": [
        [
          "tool": ["driver": driver],
          "originalUriBaseIds": [
            "%SRCROOT%": ["description": ["text": "The repository root."]]
          ],
          "columnKind": "unicodeCodePoints", "invocations": [invocation],
          "results": .list(results),
        ]
      ],
    ]
  }

  // MARK: Tool

  private var driver: JSONValue {
    [
      "name": "haplan", "semanticVersion": .text(report.version),
      "rules": .list(report.rules.map(Self.rule)),
      "notifications": [
        [
          "id": "input-problem",
          "shortDescription": ["text": "An input file could not be read completely."],
        ]
      ],
    ]
  }

  private static func rule(_ about: RuleMetadata) -> JSONValue {
    let escaped = Markdown.escaped
    let sources = about.sources.map { "- \(escaped($0))" }.joined(separator: "\n")
    let grade = about.grades.first
    return [
      "id": .text(about.name),
      "shortDescription": Self.message(about.summary),
      "fullDescription": Self.message(about.rationale),
      "help": [
        "text": .text(Self.escaped("\(about.rationale)\n\nHow to fix: \(about.remedy)")),
        "markdown":
          "\(escaped(about.rationale))\n\n**How to fix:** \(escaped(about.remedy))\n\n\(sources)",
      ],
      "defaultConfiguration": ["level": .text((grade?.standard ?? grade?.prod ?? .note).rawValue)],
      "properties": ["tags": [.text(about.category.rawValue)]],
    ]
  }

  private var invocation: JSONValue {
    let problems = report.problems.problems.map { problem -> JSONValue in
      let physicalLocation: JSONValue = [
        "artifactLocation": artifact(problem.path), "region": problem.problem.span.map(region),
      ]
      return [
        "descriptor": ["id": "input-problem"], "level": "error",
        "message": Self.message(problem.problem.message),
        "locations": [["physicalLocation": physicalLocation]],
      ]
    }
    return [
      "executionSuccessful": .boolean(problems.isEmpty),
      "toolExecutionNotifications": problems.isEmpty ? nil : .list(problems),
    ]
  }

  // MARK: Results

  private var results: [JSONValue] {
    let indices = Dictionary(
      report.rules.enumerated().map { ($0.element.name, $0.offset) }, uniquingKeysWith: { $1 })
    var prints = Fingerprints(files, root: root)
    let found = report.findings.map { finding in
      result(finding, indices, prints.fingerprint(of: finding))
    }
    return found
      + report.suppressed.map { accepted in
        let suppression: JSONValue = [
          "kind": accepted.isInSource ? "inSource" : "external",
          "justification": accepted.reason.isEmpty ? nil : .text(accepted.reason),
        ]
        return result(
          accepted.finding, indices, prints.fingerprint(of: accepted.finding),
          suppressions: [suppression])
      }
  }

  private func result(
    _ finding: Finding, _ indices: [String: Int], _ fingerprint: String,
    suppressions: JSONValue? = nil
  ) -> JSONValue {
    let help = finding.help.map { ". \($0.sentence)" } ?? ""
    let related = finding.related.enumerated().map { index, related -> JSONValue in
      [
        "id": .integer(index + 1), "physicalLocation": physicalLocation(related.span),
        "message": Self.message(related.message),
      ]
    }
    let fixes = finding.fixes.filter { !files.publishedEdits(of: $0).isEmpty }.map(fix)
    return [
      "ruleId": .text(finding.rule), "ruleIndex": indices[finding.rule].map(JSONValue.integer),
      "level": .text(finding.severity.rawValue), "message": Self.message(finding.message + help),
      "locations": [
        [
          "physicalLocation": physicalLocation(finding.span),
          "logicalLocations": finding.cluster.map { [["fullyQualifiedName": .text($0)]] },
        ]
      ],
      "relatedLocations": related.isEmpty ? nil : .list(related),
      "partialFingerprints": .object([(Self.fingerprintName, .text(fingerprint))]),
      "fixes": fixes.isEmpty ? nil : .list(fixes), "suppressions": suppressions,
    ]
  }

  private func fix(_ fix: Finding.FixEdits) -> JSONValue {
    let safety = fix.safety == .safe ? "" : " (\(fix.safety.rawValue))"
    let byFile = Dictionary(grouping: files.publishedEdits(of: fix), by: \.span.file).sorted {
      $0.key < $1.key
    }
    let changes = byFile.map { file, edits -> JSONValue in
      let replacements = edits.map { edit -> JSONValue in
        let text = edit.replacement
        return [
          "deletedRegion": region(edit.span),
          "insertedContent": text.isEmpty ? nil : ["text": .text(text)],
        ]
      }
      return [
        "artifactLocation": artifact(files.file(file)?.path ?? ""),
        "replacements": .list(replacements),
      ]
    }
    return ["description": Self.message(fix.title + safety), "artifactChanges": .list(changes)]
  }

  // MARK: Locations

  private func physicalLocation(_ span: Span) -> JSONValue {
    [
      "artifactLocation": artifact(files.file(span.file)?.path ?? ""), "region": region(span),
    ]
  }

  private func artifact(_ path: String) -> JSONValue {
    if let relative = root.relative(path) {
      return ["uri": .text(Self.encoded(relative)), "uriBaseId": "%SRCROOT%"]
    }
    return ["uri": "file://\(Self.encoded(root.absolute(path)))"]
  }

  private func region(_ span: Span) -> JSONValue {
    let (start, end) = (files.start(of: span), files.end(of: span))
    return [
      "startLine": .integer(start.line), "startColumn": .integer(start.column),
      "endLine": .integer(end.line), "endColumn": .integer(end.column),
    ]
  }

  /// Percent-encodes every byte except `/` and RFC 3986's unreserved characters.
  package static func encoded(_ path: String) -> String {
    var result = ""
    for byte in path.utf8 {
      let isPlain = byte.isNamePart || "-.~/".utf8.contains(byte)
      result += isPlain ? String(Unicode.Scalar(byte)) : "%" + byte.hex(2).uppercased()
    }
    return result
  }
}
