import ChangeGate
import CheckPipeline
import FormatSupport
import InputLoading
import Reports
import SpecFormats
import Syntax
import SystemCalls

/// The content of an existing file that `--output-file` or `--report` is about to replace.
enum OutputTarget {
  /// Probably an earlier result. Plain text has no mark that would prove it.
  case replaceable
  /// A spec of the same clusters as the new spec, with comments or values that the new one lacks.
  case earlierSpec
  /// Another spec, a baseline, or the config of haplan or another tool.
  case config
  /// A page with the user's own text, where haplan's tables are or would go.
  case usersPage

  /// No report has one of these extensions, so such a file is config even if it has a syntax error.
  private static let configExtensions: Set = [
    "yaml", "yml", "cfg", "conf", "ini", "toml", "tf", "tfvars", "hcl", "service", "env", "j2",
  ]
  private static let pageExtensions: Set = ["md", "markdown", "html", "htm"]
  /// These reports quote config, so their content could be mistaken for it.
  private static let reportExtensions: Set = ["txt", "log", "out", "xml", "sarif", "diff", "patch"]

  /// Classifies the file at `path`, which would get the `result`.
  init(at path: String, for result: [UInt8]) {
    guard let bytes = try? System.read(path, limit: SyntaxLimits.fileBytes), !bytes.isEmpty,
      bytes != result
    else {
      // The file is missing, unreadable, empty or already up to date.
      self = .replaceable
      return
    }

    // If the path is a symlink, the name of its target shows what kind of file would be replaced.
    let realPath = System.realPath(path) ?? path
    self = Self.classify(
      SourceFile(id: FileID(0), path: realPath, bytes: bytes),
      for: SourceFile(id: FileID(0), path: realPath, bytes: result))
  }

  /// Classifies the content of an existing file, given the `result` that would replace it.
  private static func classify(_ old: SourceFile, for result: SourceFile) -> OutputTarget {
    let fileExtension = old.name.inLowercase.words(separatedBy: ".").last ?? ""
    let oldText = String(decoding: old.bytes, as: UTF8.self)

    // A page may mix haplan's tables with text that the user wrote, which must not be lost.
    let hasTable = TableCheck.hasTable(oldText)
    if hasTable || pageExtensions.contains(fileExtension) {
      let involvesTable =
        hasTable || TableCheck.hasTable(String(decoding: result.bytes, as: UTF8.self))
      return involvesTable && TableFileKind.hasUsersText(oldText) ? .usersPage : .replaceable
    }
    if reportExtensions.contains(fileExtension) { return .replaceable }

    // Both JSON reports and baselines have a `formatVersion`, but only a report can be generated again.
    if let root = roots(of: old).first, root["formatVersion"] != nil {
      let isBaseline = root["accepted"] != nil && root["clusters"] == nil
      return isBaseline ? .config : .replaceable
    }

    // A spec of the same clusters is probably an earlier result, which the user may have edited since.
    let oldSpecNames = specNames(in: old)
    if !oldSpecNames.isEmpty, oldSpecNames.isSubset(of: specNames(in: result)) {
      return old.isPreserved(by: result) ? .replaceable : .earlierSpec
    }

    let isConfig =
      configExtensions.contains(fileExtension) || ServerTableFormat.isSpreadsheet(old)
      || ConfigFileHeuristics.isClearlyConfig(old)
    return isConfig ? .config : .replaceable
  }

  /// Returns the names of the specs with a header, which is how haplan writes them.
  private static func specNames(in file: SourceFile) -> Set<String> {
    let specs = roots(of: file).filter { $0["apiVersion"]?.text == ClusterSchema.apiVersion }
    return Set(specs.compactMap { $0["metadata"]?["name"]?.text })
  }

  private static func roots(of file: SourceFile) -> [DataNode] {
    YAMLParser.parse(file).documents.map(\.root)
  }
}
