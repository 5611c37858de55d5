internal import CheckPipeline
internal import InputLoading
internal import Reports
internal import Rules
internal import Syntax

/// The inputs with the edits so far, and their findings.
struct FixState {
  /// The edited contents, by path.
  let texts: [String: [UInt8]]
  let reading: Reading
  let report: CheckReport
  /// The findings of all rules, including those that are turned off. An edit must not add an error to them.
  let reportOfAllRules: CheckReport
  /// The files that an edit can apply to, by path.
  let files: [String: SourceFile]
  let reasonsNotToEdit: [FileID: String]
  let list: InputList
  let links: LinkedFiles
  let unlistedClusters: UnlistedClusters
  private let options: Options

  /// Reads and checks the inputs, unless the caller has their `reading` or their `report` already.
  init(
    _ list: InputList, options: Options, texts: [String: [UInt8]] = [:], reading: Reading? = nil,
    report: CheckReport? = nil, unlistedClusters: UnlistedClusters? = nil
  ) {
    self.list = list
    self.options = options
    self.texts = texts
    self.reading = reading ?? Reading.read(list.with(texts), options: options, texts: texts)

    // An old baseline is matched by the former names in the summaries.
    let detail: Checking.Detail = options.baseline == nil ? .findings : .complete
    self.report = report ?? Checking.report(of: self.reading, options: options, detail: detail)
    reportOfAllRules = Checking.reportOfAllRules(of: self.reading, options: options) ?? self.report
    reasonsNotToEdit = self.reading.reasonsNotToEdit
    links = LinkedFiles(in: self.reading)
    self.unlistedClusters = unlistedClusters ?? UnlistedClusters(besides: self.reading)

    // A file with an origin was rendered from a template.
    let editableFiles = self.reading.files.filter { $0.origin == nil }
    files = Dictionary(editableFiles.map { ($0.path, $0) }) { _, last in last }
  }

  /// The findings, or `nil` if `check` would use other options, such as the configured baseline.
  var findingsOfCheck: [Finding]? {
    options == reading.options.withConfiguredBaseline ? report.findings : nil
  }

  func path(_ id: FileID) -> String { reading.file(id)?.path ?? "" }

  /// Adds the edits of a fix to a set, through every path to their files. Returns `false` if they overlap others.
  func add(_ edits: [TextEdit], to set: inout EditSet) -> Bool {
    set.add(links.mirroring(edits), path: path)
  }

  /// Returns the edits of several fixes that do not overlap.
  func editSet(of fixes: [[TextEdit]]) -> EditSet {
    var set = EditSet()
    for edits in fixes { _ = add(edits, to: &set) }
    return set
  }

  func applying(_ edits: EditSet) -> FixState {
    FixState(list, options: options, texts: texts(after: edits), unlistedClusters: unlistedClusters)
  }

  /// Reads the inputs with more edits, without checking them.
  func reading(after edits: EditSet) -> Reading {
    let texts = texts(after: edits)
    return Reading.read(list.with(texts), options: options, texts: texts)
  }

  func texts(after edits: EditSet) -> [String: [UInt8]] {
    var texts = texts
    for path in edits.byPath.keys {
      texts[path] = edits.apply(to: texts[path] ?? files[path]?.bytes ?? [], path: path)
    }
    return texts
  }
}
