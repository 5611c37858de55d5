package import Syntax

/// A file and its lazily parsed documents, shared by all formats. An instance is confined to the
/// task that reads the file.
package final class FormatInput {
  /// The text that readers see, which has no comments.
  package let file: SourceFile
  /// The formats that read this file, and any file that it embeds.
  package let formats: any FormatCatalog.Type

  /// The YAML or JSON documents of the file.
  package private(set) lazy var documents: ParsedDocuments = {
    if looksLikeJSON { return JSONParser.parse(file) }
    let parsed = YAMLParser.parse(file)
    return parsed.problems.isEmpty
      ? parsed : ConcatenatedDocuments.parse(file, isPrinted: command != nil) ?? parsed
  }()

  /// The top-level keys and kinds of the documents, which format detection uses to avoid parsing.
  package private(set) lazy var outline = FileOutline(
    file.bytes, file.textStart..<file.bytes.count, isJSON: looksLikeJSON)

  /// Whether the file holds nothing but haplan specs. No other reader applies to it, so a run on
  /// specs never builds the scanner.
  package private(set) lazy var hasOnlySpecs: Bool =
    usesShortcuts && ["yaml", "yml"].contains(fileExtension) && contains("haplan.dev/")
    && outline.isManifest
    && !outline.contains { !$0.apiVersion.hasPrefix("haplan.dev/") || !$0.has("spec") }
    && !looksLikeScript
  /// The signatures' words that occur in the file.
  private(set) lazy var foundWords: WordScanner.Found = formats.scanner.scan(file.bytes)

  /// Whether the name of a server or of kubeadm appears outside a sentence.
  private(set) lazy var mayRunProgram: Bool = Signature.hasProgramOutsideProse(self)

  /// Whether anything could read the file.
  package private(set) lazy var hasSignature: Bool =
    !usesShortcuts || hasOnlySpecs || matchesCatalog

  /// Whether any document has a `kind` or an `apiVersion`.
  package private(set) lazy var hasObjects: Bool = outline.hasObjects

  /// The result of each format's detection so far. Formats ask about each other, and some tests are slow.
  var detections: [ObjectIdentifier: Detection] = [:]

  private let companions: (any Companions)?
  /// Whether filters may skip work that cannot change the result. Only tests turn them off.
  package var usesShortcuts: Bool { companions?.usesShortcuts != false }
  /// The companion files that were read together with this one.
  package private(set) var readWith: Set<FileID> = []

  /// Whether the user passed this file explicitly, which suggests that it describes a control plane.
  package var isNamed = false { didSet { detections = [:] } }
  /// Set if the file is read as a list of servers.
  package var serverListUse: ServerListUse? { didSet { detections = [:] } }
  /// The node label or inventory variable that the user has declared for each failure-domain type.
  package var domainKeys: [String: String] = [:]

  /// The command that printed the text, if a paste shows it.
  private let command: String?

  /// Creates an input. `companions` provides access to nearby files.
  package convenience init(
    _ file: SourceFile, formats: any FormatCatalog.Type, companions: (any Companions)? = nil,
    printedBy command: String? = nil
  ) {
    self.init(
      code: file.withoutComments, formats: formats, companions: companions, command: command)
  }

  private init(
    code: SourceFile, formats: any FormatCatalog.Type, companions: (any Companions)?,
    command: String?
  ) {
    file = code
    self.formats = formats
    self.companions = companions
    self.command = command
  }

  /// Creates an input for a text that one reader parses for itself, so that no other format reads it.
  package convenience init(parsing file: SourceFile) { self.init(file, formats: NoFormats.self) }

  /// Whether the input is a file of its own rather than text embedded in another file.
  package var isFile: Bool { companions != nil }

  /// Returns an input with different text and the same companion files.
  package func with(_ text: SourceFile, printedBy command: String? = nil) -> FormatInput {
    let input = FormatInput(text, formats: formats, companions: companions, printedBy: command)
    input.domainKeys = domainKeys
    return input
  }

  /// Returns an input with the same text and other companion files.
  package func with(companions: any Companions) -> FormatInput {
    FormatInput(code: file, formats: formats, companions: companions, command: nil)
  }

  /// Whether the command that printed the text had this option.
  package func isPrinted(with option: StaticString) -> Bool {
    command.map { $0.split(separator: " ").contains { $0 == "\(option)" } } ?? contains(option)
  }

  /// The file's directory with a trailing `/`, or an empty string if the path has none.
  package var directory: String {
    file.path.lastIndex(of: "/").map { String(file.path[...$0]) } ?? ""
  }

  /// Returns the nearby file at `path`, if it can be read.
  package func companion(_ path: String) -> SourceFile? {
    guard let file = companions?.file(path) else { return nil }
    note(companions: [file.id])
    return PlaceholderWords.joined(FormatInput(parsing: file)) ?? file
  }

  /// Returns the nearby file at `path` as it is written, without recording it as a companion.
  package func peek(_ path: String) -> SourceFile? { companions?.file(path) }

  /// Adds a rendering of a template to the files of the run, and returns its ID.
  package func add(_ rendering: TemplateOrigin, of template: SourceFile) -> FileID? {
    companions?.add(rendering, at: template.path)
  }

  /// Returns the files in a directory whose names end in `ending`, sorted by name.
  package func companionsInDirectory(_ directory: String, _ ending: String) -> [SourceFile] {
    var directory = directory.isEmpty ? "." : directory
    if directory.last == "/" { directory.removeLast() }
    let files = companions?.files(inDirectory: directory, ending: ending) ?? []
    note(companions: Set(files.map(\.id)))
    return files
  }

  /// Returns a result that depends only on its type and a path, and that other inputs of the run may have already.
  package func shared<Value: Sendable>(for path: String, _ compute: () -> Value) -> Value {
    guard usesShortcuts, let results = companions?.shared else { return compute() }
    return results.result(for: path, compute)
  }

  /// The object that a reader has computed once for the whole run, if any.
  package var runContext: AnyObject? { companions?.runContext }

  /// Whether an `apiVersion` mentions haplan, even with a typo elsewhere.
  package private(set) lazy var hasOurHeader = outline.contains {
    $0.apiVersion.inLowercase.hasSubstring("haplan")
  }

  /// Whether the file has the name that the manual gives a description.
  package var isNamedCluster: Bool {
    file.name.hasPrefix("cluster.") && isData && PathName.stem(file.name) == "cluster"
  }

  /// Records files that contributed to the facts of this one. A file that includes itself is not its own
  /// companion.
  package func note(companions ids: Set<FileID>) { readWith.formUnion(ids.subtracting([file.id])) }

  /// Returns the sorted names of the entries in a nearby directory, or none if it does not exist.
  package func companionNames(inDirectory directory: String) -> (
    files: [String], directories: [String]
  ) {
    companions?.names(inDirectory: directory) ?? ([], [])
  }

  /// Whether the text starts like JSON.
  package private(set) lazy var looksLikeJSON: Bool = file.looksLikeJSON

  /// The lowercase file extension without the dot, or an empty string.
  package private(set) lazy var fileExtension: String = {
    let name = file.name.utf8
    guard let dot = name.lastIndex(of: UInt8(ascii: ".")), dot > name.startIndex else { return "" }
    return String(file.name[file.name.utf8.index(after: dot)...]).inLowercase
  }()

  /// Whether the extension is that of a documentation page, whose code is indented or fenced.
  package private(set) lazy var isPage: Bool = PathName.isPage(file.name)

  /// Whether the file may contain a command-line flag.
  package private(set) lazy var mayHaveFlags: Bool = contains("--")

  /// Whether the file contains `word`.
  package func contains(_ word: StaticString) -> Bool { file.bytes.contains(word) }

  /// Whether the file contains any of `words`.
  package func contains(oneOf words: StaticString...) -> Bool {
    words.contains(where: file.bytes.contains)
  }

  /// Whether the extension is that of YAML or JSON.
  package var isData: Bool { ["yaml", "yml", "json"].contains(fileExtension) }

  /// Whether the extension is that of a spreadsheet's export.
  package private(set) lazy var isSpreadsheet: Bool = ["csv", "tsv"].contains(fileExtension)

  /// Whether the extension is typical of saved command output.
  package var isSavedOutput: Bool { ["", "txt", "log", "out"].contains(fileExtension) }

  /// The problem to report if the file is a template with control flow.
  package var controlFlow: InputProblem? {
    TemplateScan.firstControlFlow(in: file).map {
      InputProblem("this file is a template; render it first", $0)
    }
  }

  /// Like `controlFlow`, but only for Jinja, since a Go template may be a command's argument.
  package var template: InputProblem? { contains("{%") ? controlFlow : nil }

  /// Whether a line is `- word`, with or without quotes and a path before the word.
  package func hasListItem(_ word: String) -> Bool {
    lines(containing: word).contains { line in
      let item = file.bytes[line].drop(while: \.isWhitespace)
      guard item.first == UInt8(ascii: "-") else { return false }
      let text = item.dropFirst().filter { !$0.isWhitespace && !$0.isQuote }
      return text.reversed().starts(with: word.utf8.reversed())
        && !text.contains(UInt8(ascii: "=")) && !text.contains(UInt8(ascii: ":"))
        && text.first != UInt8(ascii: "-")
    }
  }

  private func lines(containing word: String) -> some Sequence<Range<Int>> {
    sequence(state: 0) { [file] start in
      guard let found = ByteSearch.firstIndex(of: word, in: file.bytes, from: start) else {
        return nil
      }
      let line = file.line(at: found)
      start = line.upperBound
      return line
    }
  }

  /// Whether the file is a script or a documentation page that may embed other documents.
  package private(set) lazy var looksLikeScript: Bool =
    file.bytes.starts(with: "#!".utf8) || file.bytes.contains("```") || hasHeredoc

  /// Whether the file is a shell script with heredocs, based on its shebang or extension.
  package private(set) lazy var isShellScript: Bool =
    hasHeredoc && (file.bytes.starts(with: "#!".utf8) || ["sh", "bash"].contains(fileExtension))

  /// Whether the file contains a heredoc such as `<<EOF`, `<<-'END'` or `<< "X"`.
  package private(set) lazy var hasHeredoc: Bool = {
    var start = 0
    while let found = ByteSearch.firstIndex(of: "<<", in: file.bytes, from: start) {
      start = found + 1
      let word = file.bytes[(found + 2)...].drop { $0.isOne(of: "- \t\r") }
      let name = word.drop(while: \.isQuote)
      if let first = name.first, first.isUppercase || first == UInt8(ascii: "_") { return true }
    }
    return false
  }()
}

extension [UInt8] {
  /// Whether the bytes contain `word`.
  package func contains(_ word: StaticString) -> Bool { ByteSearch.contains(word, in: self) }
}
