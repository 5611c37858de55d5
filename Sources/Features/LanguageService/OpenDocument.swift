internal import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
internal import Fixing
internal import InputLoading
internal import OutputSupport
internal import ProjectConfig
internal import Reports
internal import Rules
internal import Syntax
internal import SystemCalls

/// A document that is open in the editor, and the result of checking it.
struct OpenDocument {
  let uri: String
  let path: String
  let version: Int?
  let bytes: [UInt8]
  /// The document's ID among the inputs.
  private let id: FileID
  private let reading: Reading
  private let report: CheckReport
  private let fix: DocumentFix?
  private let list: InputList
  private var redactor = Redactor()

  /// Checks the document together with the rest of the workspace, using `texts` instead of the
  /// contents on disk. A file in an unsupported format gets no diagnostics.
  init(
    uri: String, path: String, version: Int?, bytes: [UInt8], texts: [String: [UInt8]],
    workspace: Workspace?
  ) {
    self.uri = uri
    self.path = path
    self.version = version
    self.bytes = bytes
    var options = Options()
    options.allowsEmpty = true
    options.paths = [path]
    (list, id) = Workspace.inputs(workspace, with: path, texts: texts)
    reading = Reading.read(list, options: options, texts: texts)

    var report = Checking.report(of: reading, options: options)
    fix = DocumentFix(
      of: SourceFile(id: id, path: path, bytes: bytes), in: list, reading: reading, report: report)
    if let fix { report.findings = fix.findings }
    self.report = report
    redactor.learn(reading)
  }

  // MARK: Positions

  private var file: SourceFile { SourceFile(id: id, path: path, bytes: bytes) }

  /// The findings that begin in this document.
  private var findings: [Finding] { report.findings.filter { $0.span.file == id } }

  /// Returns an LSP `Range`, whose lines and UTF-16 offsets start at 0.
  private func value(of range: Range<Int>, in file: SourceFile) -> JSONValue {
    // An open config is not an input, so its number may be unused or belong to another file.
    let isInput = reading.file(file.id)?.bytes == file.bytes
    let map = isInput ? report.files.lines(file.id) : LineMap(file.bytes)
    func lineAndCharacter(_ offset: Int) -> JSONValue {
      let position = map.position(of: offset)
      let line = map.range(ofLine: position.line)
      let text = file.text(line.lowerBound..<max(line.lowerBound, min(offset, line.upperBound)))
      return ["line": .integer(position.line - 1), "character": .integer(text.utf16.count)]
    }
    return ["start": lineAndCharacter(range.lowerBound), "end": lineAndCharacter(range.upperBound)]
  }

  /// Returns the line and UTF-16 offset of an LSP `Position`.
  private static func lineAndCharacter(_ node: DataNode?) -> (line: Int, character: Int) {
    (node?["line"]?.int() ?? 0, node?["character"]?.int() ?? 0)
  }

  /// Returns the byte offset of an LSP `Position`, clamped to the end of its line.
  private func offset(of node: DataNode?) -> Int {
    let lineAndCharacter = Self.lineAndCharacter(node)
    let range = LineMap(bytes).range(ofLine: lineAndCharacter.line + 1)
    var units = 0
    var offset = range.lowerBound
    for scalar in file.text(range).unicodeScalars {
      guard units < lineAndCharacter.character else { break }
      units += UTF16.width(scalar)
      offset += UTF8.width(scalar)
    }
    return offset
  }

  // MARK: Responses

  /// The parameters of `textDocument/publishDiagnostics`.
  var diagnostics: JSONValue { diagnostics(uri, version, file, configurationProblems) }

  /// The paths of all inputs, including this document.
  var paths: [String] { list.inputs.map(\.file.path) }

  /// Returns the diagnostics of another input. If it is `open`, the editor's URI and version are
  /// used.
  func diagnostics(of path: String, open: OpenDocument?) -> JSONValue {
    guard let file = list.inputs.first(where: { $0.file.path == path })?.file else { return [:] }
    return diagnostics(open?.uri ?? Self.uri(of: path), open?.version, file, [])
  }

  /// Returns whether an input has any finding or problem.
  func hasDiagnostics(of path: String) -> Bool {
    guard let file = list.inputs.first(where: { $0.file.path == path })?.file else { return false }
    return report.findings.contains { $0.span.file == file.id }
      || reading.problems.contains { $0.path == path }
  }

  private func diagnostics(
    _ uri: String, _ version: Int?, _ file: SourceFile, _ more: [InputProblem]
  ) -> JSONValue {
    let problems = more + report.problems.problems.filter { $0.path == file.path }.map(\.problem)
    let findings = report.findings.filter { $0.span.file == file.id }
    let diagnostics =
      problems.map { problem -> JSONValue in
        [
          "range": value(of: problem.span?.range ?? 0..<0, in: file), "severity": 1,
          "code": "input-problem", "source": "haplan", "message": .text(problem.message),
        ]
      } + findings.map { value(of: $0, in: file) }
    return [
      "uri": .text(uri), "version": version.map(JSONValue.integer),
      "diagnostics": .list(diagnostics),
    ]
  }

  private var configurationProblems: [InputProblem] {
    ConfigurationFinder.isName(PathName.base(path))
      ? ConfigurationReader.read(file, directory: PathName.directory(of: path) ?? "/").problems : []
  }

  private func value(of finding: Finding, in file: SourceFile) -> JSONValue {
    let related = finding.related.compactMap { note -> JSONValue? in
      guard let other = reading.file(note.span.file) else { return nil }
      return [
        "location": [
          "uri": .text(Self.uri(of: other.path)), "range": value(of: note.span.range, in: other),
        ],
        "message": .text(note.message),
      ]
    }
    let help =
      finding.followsPlan
      ? finding.plannedFix.map { redactor.message($0.title) } : finding.help
    return [
      "range": value(of: finding.span.range, in: file),
      "severity": .integer(finding.severity.lspSeverity), "code": .text(finding.rule),
      "source": "haplan",
      "message": .text(finding.message + (help.map { "\n\($0)" } ?? "")),
      // 1 is `DiagnosticTag.Unnecessary`, which editors show faded.
      "tags": finding.category == .suppression ? [1] : nil,
      "relatedInformation": related.isEmpty ? nil : .list(related),
    ]
  }

  /// Returns the fixes for the findings in a range, followed by an action that applies all safe
  /// fixes.
  func codeActions(_ parameters: DataNode) -> [JSONValue] {
    let asked = parameters["range"]
    let start = offset(of: asked?["start"])
    let end = max(start, offset(of: asked?["end"]))
    let only = parameters["context"]?["only"].map { $0.items.map(\.text) }
    func wants(_ kind: String) -> Bool {
      only?.contains { kind == $0 || kind.hasPrefix("\($0).") } ?? true
    }
    let touched = findings.filter {
      $0.span.range.lowerBound <= end && start <= $0.span.range.upperBound
    }
    let actions = wants("quickfix") ? quickFixes(for: touched) : []

    let all = wants("source.fixAll.haplan") ? fixed() : nil
    guard let all, all != bytes else { return actions }
    return actions + [
      ["title": "Apply all safe fixes", "kind": "source.fixAll.haplan", "edit": edit(to: all)]
    ]
  }

  private func quickFixes(for findings: [Finding]) -> [JSONValue] {
    // Verifying a fix reads the inputs again, so it waits until the editor asks for actions.
    let verifier = FixVerifier(list, reading: reading, options: reading.options)
    let own = findings.filter { !$0.followsPlan }.flatMap { finding in
      finding.fixes.filter { !$0.edits.isEmpty }.compactMap { verifier.verified($0, for: finding) }
        .map { action($0, for: finding) }
    }
    let following = findings.filter(\.followsPlan)
    guard let fix, !following.isEmpty else { return own }

    let whole: JSONValue = [
      "title": .text(redactor.message(fix.title)), "kind": "quickfix",
      "isPreferred": .boolean(true),
      "diagnostics": .list(following.map { value(of: $0, in: file) }), "edit": edit(to: fix.bytes),
    ]
    return own + [whole]
  }

  /// Returns the LSP `WorkspaceEdit` that gives the document a new text.
  private func edit(to text: [UInt8]) -> JSONValue {
    let edits = report.files.narrowed(UnifiedDiff.edits(of: file, to: text)).map {
      edit -> JSONValue in
      ["range": value(of: edit.span.range, in: file), "newText": .text(edit.replacement)]
    }
    return ["changes": .object([(uri, .list(edits))])]
  }

  private func fixed() -> [UInt8]? {
    let path = path
    let result = Fixer.fix(list, options: reading.options, way: .fix(unsafe: false)) { other in
      other == path ? nil : "another file"
    }
    return result.changes.first { $0.path == path }?.after
  }

  private func action(_ fix: Finding.FixEdits, for finding: Finding) -> JSONValue {
    let byFile = Dictionary(grouping: report.files.narrowed(fix.edits), by: \.span.file).sorted {
      $0.key < $1.key
    }
    let changes = byFile.compactMap { id, edits -> (key: String, value: JSONValue)? in
      guard let other = reading.file(id) else { return nil }
      let edits = edits.map { edit -> JSONValue in
        ["range": value(of: edit.span.range, in: other), "newText": .text(edit.replacement)]
      }
      return (id == self.id ? uri : Self.uri(of: other.path), .list(edits))
    }
    let safety = fix.safety == .safe ? "" : " (\(fix.safety.rawValue))"
    return [
      "title": "\(fix.title)\(safety)", "kind": "quickfix",
      "isPreferred": .boolean(fix.safety == .safe), "diagnostics": [value(of: finding, in: file)],
      "edit": ["changes": .object(changes)],
    ]
  }

  /// The verdict of each cluster, shown above its first line.
  var codeLenses: [JSONValue] {
    reading.clusters.filter { $0.anchor.file == id }.map { cluster in
      let start = Int(cluster.anchor.start)
      return [
        "range": value(of: start..<start, in: file),
        "command": ["title": .text(redactor.message(Assessment(cluster).verdict)), "command": ""],
      ]
    }
  }

  /// Returns the help for the key and the findings at a position, followed by the fault tolerance
  /// of the document's clusters. Returns `nil` if there is none of these.
  func hover(_ parameters: DataNode) -> JSONValue? {
    let (line, character) = Self.lineAndCharacter(parameters["position"])
    let offset = offset(of: parameters["position"])
    let own = findings.filter {
      $0.span.range.lowerBound <= offset && offset <= $0.span.range.upperBound
    }
    let blocks = own.compactMap { Catalog.rule(named: $0.rule)?.about }.map { about in
      "**\(about.name)**: \(about.summary)\n\n\(about.rationale)\n\n\(about.remedy)"
    }
    let key = KeyHelp(path: path, bytes: bytes)?.text(line: line, character: character)
    let clusters = reading.clusters.filter { $0.files.contains(id) }
    let text =
      [key].compactMap(\.self) + blocks + clusters.map(Self.tolerance).map(redactor.message)
    if text.isEmpty { return nil }
    return [
      "contents": ["kind": "markdown", "value": .text(text.joined(separator: "\n\n---\n\n"))]
    ]
  }

  /// Returns the keys and values that are valid at a position.
  func completions(_ parameters: DataNode) -> [JSONValue] {
    let (line, character) = Self.lineAndCharacter(parameters["position"])
    let words = KeyHelp(path: path, bytes: bytes)?.words(line: line, character: character) ?? []
    return words.map { word in
      [
        "label": .text(word.text),
        // These are `CompletionItemKind.Property` and `.Value`.
        "kind": word.isKey ? 10 : 12,
        "insertText": .text(word.isKey ? "\(word.text): " : word.text),
        "documentation": word.about.isEmpty ? nil : .text(word.about),
      ]
    }
  }

  private static func tolerance(of cluster: Cluster) -> String {
    let assessment = Assessment(cluster)
    let rows = (assessment.onceStarted ?? assessment).tolerance(of: .controlPlane).map { row in
      let number =
        switch row.tolerance {
        case .unknown: "unknown"
        case .exact(0), .atMost(0): "**none**"
        case .exact(let count): row.figures?.weakestCut == nil ? "any" : "\(count)"
        case .atMost(let count): "≤ \(count)"
        }
      return "| \(Words.plural(of: row.failureClass)) | \(row.total) | \(number) |"
    }
    let summary = assessment.summary
    let items = summary.markdownItems()
    return
      (["**\(cluster.name)**: \(summary.title)", ""] + (items.isEmpty ? [] : items + [""])
      + (rows.isEmpty ? [] : ["| | total | failures tolerated |", "|---|---|---|"] + rows))
      .joined(separator: "\n")
  }

  private static func uri(of path: String) -> String {
    // The path of a config is relative to the current directory.
    "file://"
      + CheckSARIF.encoded(path.hasPrefix("/") ? path : "\(System.currentDirectory)/\(path)")
  }
}

extension Severity {
  /// The LSP `DiagnosticSeverity`.
  fileprivate var lspSeverity: Int {
    switch self {
    case .error: 1
    case .warning: 2
    case .note: 3
    }
  }
}
