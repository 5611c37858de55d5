package import Syntax

/// One file as the formats see it: its bytes, and its documents, parsed once for all of them and
/// only when one asks. It belongs to the task that reads the file.
package final class FormatInput {
  package let file: SourceFile

  /// The YAML or JSON documents of the file.
  package private(set) lazy var documents: ParsedDocuments = {
    if looksLikeJSON { return JSONParser.parse(file) }
    let parsed = YAMLParser.parse(file)
    return parsed.problems.isEmpty
      ? parsed : TouchingDocuments.parse(file, isPrinted: command != nil) ?? parsed
  }()

  /// The keys and kinds at the top of its documents, found without parsing; what a claim asks first.
  package private(set) lazy var outline = FileOutline(
    file.bytes, file.byteOrderMarkLength..<file.bytes.count, isJSON: looksLikeJSON)

  /// Whether a document says at its top what it is, as Kubernetes objects do.
  private(set) lazy var hasObjects: Bool = outline.hasObjects

  private let companions: (any Companions)?
  /// The files beside it that it was read with.
  package private(set) var readWith: Set<FileID> = []

  /// Whether somebody asks about this very file, and so takes it for a control plane's.
  package var isNamed = false

  /// The command that printed the text, where it stood above it in a paste.
  private let command: String?

  /// `companions` are the files beside it.
  package init(
    _ file: SourceFile, companions: (any Companions)? = nil, printedBy command: String? = nil
  ) {
    self.file = file
    self.companions = companions
    self.command = command
  }

  /// Whether it is a file, and no text within another one.
  var isFile: Bool { companions != nil }

  /// Another text in place of the file's, read with the same files beside it.
  func with(_ text: SourceFile, printedBy command: String? = nil) -> FormatInput {
    FormatInput(text, companions: companions, printedBy: command)
  }

  /// Whether the command that printed the text had this option.
  func isPrinted(with option: StaticString) -> Bool {
    command.map { $0.split(separator: " ").contains { $0 == "\(option)" } } ?? contains(option)
  }

  /// The folder of the file, with a `/` at its end; empty where its path has none.
  var folder: String { file.path.lastIndex(of: "/").map { String(file.path[...$0]) } ?? "" }

  /// The file of a path, where it can be read; only files beside an input are asked for.
  func companion(_ path: String) -> SourceFile? {
    guard let file = companions?.file(path) else { return nil }
    note(file)
    return PlaceholderWords.joined(FormatInput(file)) ?? file
  }

  /// The files of a folder with this ending, in name order.
  func companionsInFolder(_ folder: String, _ ending: String) -> [SourceFile] {
    let folder = folder.isEmpty ? "." : folder.last == "/" ? String(folder.dropLast()) : folder
    let files = companions?.files(inFolder: folder, ending: ending) ?? []
    for file in files { note(file) }
    return files
  }

  /// The Terraform modules of the run, which are read before any single file.
  var terraform: TerraformWorkspace? { companions?.terraform }

  /// Records files that contributed to the facts of this one.
  func note(companions ids: Set<FileID>) { readWith.formUnion(ids.subtracting([file.id])) }

  /// A file that includes itself is still one of its own.
  private func note(_ companion: SourceFile) {
    if companion.id != file.id { readWith.insert(companion.id) }
  }

  /// The names of what stands in a folder beside the input, in name order; none where there is no
  /// such folder.
  func companionNames(inFolder folder: String) -> (files: [String], folders: [String]) {
    companions?.names(inFolder: folder) ?? ([], [])
  }

  /// Whether the text begins as JSON does.
  package private(set) lazy var looksLikeJSON: Bool = file.looksLikeJSON

  /// The ending of the file's name, in lower case and without the dot; empty where it has none.
  private(set) lazy var ending: String = {
    let name = file.name.utf8
    guard let dot = name.lastIndex(of: UInt8(ascii: ".")), dot > name.startIndex else { return "" }
    return String(file.name[file.name.utf8.index(after: dot)...]).lowercased()
  }()

  /// Whether the file is a page by its ending: what it shows as code is indented or fenced.
  package private(set) lazy var isPage: Bool = PathName.isPage(file.name)

  /// Whether the bytes hold the word anywhere.
  package func contains(_ word: StaticString) -> Bool { file.bytes.contains(word) }

  /// Whether the bytes hold one of the words anywhere.
  func contains(oneOf words: StaticString...) -> Bool { words.contains(where: file.bytes.contains) }

  /// Whether its name is one under which people save what a command printed.
  var isSavedOutput: Bool { ["", "txt", "log", "out"].contains(ending) }

  /// That the file is a template whose control flow decides what it says.
  var controlFlow: InputProblem? {
    TemplateScan.firstControlFlow(in: file).map {
      InputProblem("this file is a template; render it first", $0)
    }
  }

  /// The same of a text by Jinja's marks alone, since Go's braces may be an argument.
  var template: InputProblem? { contains("{%") ? controlFlow : nil }

  /// Whether a line is `- word`, with or without quotes and a path before the word.
  func hasListItem(_ word: String) -> Bool {
    file.lines.contains { line in
      let item = file.bytes[line].drop(while: \.isWhitespace)
      guard item.first == UInt8(ascii: "-") else { return false }
      let text = item.dropFirst().filter { !$0.isWhitespace && !$0.isQuote }
      return text.reversed().starts(with: word.utf8.reversed())
        && !text.contains(UInt8(ascii: "=")) && !text.contains(UInt8(ascii: ":"))
        && text.first != UInt8(ascii: "-")
    }
  }

  /// Whether the file is rather a program, or a page about it, that has such documents in it.
  private(set) lazy var looksLikeScript: Bool =
    file.bytes.starts(with: "#!".utf8) || file.bytes.contains("```") || hasHeredoc

  /// Whether it is a shell's program by its first line or its name: documents in it are the shell's to write.
  package private(set) lazy var isShellScript: Bool =
    hasHeredoc && (file.bytes.starts(with: "#!".utf8) || ["sh", "bash"].contains(ending))

  /// `<<` and a word behind it, as `<<EOF`, `<<-'END'` or `<< "X"`.
  package var hasHeredoc: Bool {
    guard file.bytes.contains("<<") else { return false }
    return file.lines.contains { line in
      var rest = file.bytes[line]
      while let place = rest.firstIndex(of: UInt8(ascii: "<")) {
        rest = rest[(place + 1)...]
        guard rest.first == UInt8(ascii: "<") else { continue }
        let word = rest.dropFirst().drop { $0 == UInt8(ascii: "-") || $0.isWhitespace }
        let name = word.drop(while: \.isQuote)
        if let first = name.first, first.isUppercase || first == 0x5F { return true }
      }
      return false
    }
  }
}

/// Gives the files that stand beside an input.
package protocol Companions: AnyObject {
  func file(_ path: String) -> SourceFile?
  func files(inFolder folder: String, ending: String) -> [SourceFile]
  func names(inFolder folder: String) -> (files: [String], folders: [String])
  var terraform: TerraformWorkspace? { get }
}

extension Companions {
  /// Without a workspace, each Terraform file is read by itself.
  package var terraform: TerraformWorkspace? { nil }

  /// No folder is known.
  package func names(inFolder folder: String) -> (files: [String], folders: [String]) { ([], []) }
}

extension [UInt8] {
  /// Whether the word stands anywhere among the bytes.
  func contains(_ word: StaticString) -> Bool { ByteSearch.contains(word, in: self) }
}

/// Objects between which no line `---` stands, as `cat manifests/*.yaml` prints those of kubeadm.
enum TouchingDocuments {
  /// What they say; `nil` where a file has none.
  /// - Parameter isPrinted: a command printed them, so that nobody has left the line out.
  static func parse(_ file: SourceFile, isPrinted: Bool) -> ParsedDocuments? {
    var starts = [file.byteOrderMarkLength]
    var missing: [Span] = []
    var hasVersion = false
    var hasKind = false
    for line in file.lines {
      let text = file.bytes[line]
      if text.starts(with: "---".utf8) {
        (hasVersion, hasKind) = (false, false)
      } else if text.starts(with: "kind:".utf8) {
        hasKind = true
      } else if text.starts(with: "apiVersion:".utf8) {
        if hasVersion, hasKind {
          starts.append(line.lowerBound)
          missing.append(Span(file.id, line.lowerBound, line.lowerBound + "apiVersion".utf8.count))
          hasKind = false
        }
        hasVersion = true
      }
    }
    guard let first = missing.first, missing.count < SyntaxLimits.documents else { return nil }
    let ends = starts.dropFirst() + [file.bytes.count]
    let parsed = zip(starts, ends).map { YAMLParser.parse(file, range: $0..<$1) }
    let problem = InputProblem(
      "missing `---` separator above this document", first,
      related: missing.dropFirst().prefix(8).map { .init("also missing above this document", $0) })
    return ParsedDocuments(
      documents: parsed.flatMap(\.documents),
      problems: parsed.flatMap(\.problems) + (isPrinted ? [] : [problem]))
  }
}
