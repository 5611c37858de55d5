import Syntax

/// The type of a command's `-o` option.
protocol OutputFormat {
  /// The values that `-o` accepts.
  static var names: [String] { get }
  /// The format that `--output-file` gets without `-o`.
  static var fileDefault: String { get }
}

extension OutputFormat where Self: CaseIterable & RawRepresentable<String> {
  static var names: [String] { allCases.map(\.rawValue) }
  static var fileDefault: String { names[0] }
}

extension Optional: OutputFormat where Wrapped: OutputFormat {
  static var names: [String] { Wrapped.names }
  static var fileDefault: String { Wrapped.fileDefault }
}

extension AnswerFormat: OutputFormat {}
extension CheckFormat: OutputFormat {}
extension ConvertFormat: OutputFormat {}
extension DiagramFormat: OutputFormat {}
extension ImproveFormat: OutputFormat {}
extension PageFormat: OutputFormat {}
extension PlanFormat: OutputFormat {}
extension ReportFormat: OutputFormat {}
extension StatusFormat: OutputFormat {}

extension TableFormat: OutputFormat {
  static var fileDefault: String { markdown.rawValue }
}

/// The formats that each file extension stands for. haplan writes none of the binary ones.
private let formatsByExtension: [String: [String]] = [
  "csv": ["csv"], "dot": ["dot"], "gv": ["dot"], "htm": ["html"], "html": ["html"],
  "json": ["json"], "markdown": ["markdown"], "md": ["markdown"], "mmd": ["mermaid"], "pdf": [],
  "png": [], "prom": ["prometheus"], "sarif": ["sarif"], "svg": ["svg"], "txt": ["text"],
  "xml": ["junit", "checkstyle", "openpsa"], "yaml": ["yaml"], "yml": ["yaml"],
]

extension ClusterCommand {
  /// Returns a warning if `--output-file` gets the default format, although its extension names another.
  /// The parser does not record whether an option was given, so this needs the `arguments`.
  func formatWarning(arguments: [String]) -> String? {
    let isFormatChosen = arguments.prefix { $0 != "--" }.contains {
      $0.hasPrefix("-o") || $0.hasPrefix("--output=") || ["--output", "--diff"].contains($0)
    }
    guard !isFormatChosen, let path = input.outputFile,
      let suffix = PathName.base(path).split(separator: ".").dropFirst().last,
      let meant = formatsByExtension[suffix.lowercased()], !meant.contains(Format.fileDefault)
    else { return nil }

    let options = meant.filter(Format.names.contains).map { "-o \($0)" }
    let advice =
      options.isEmpty
      ? "-o accepts only \(Words.listed(Format.names, "or"))"
      : "pass \(Words.listed(options, "or")) to match its extension"
    return "warning: writing \(Format.fileDefault), the default format, to \(path); \(advice)"
  }
}
