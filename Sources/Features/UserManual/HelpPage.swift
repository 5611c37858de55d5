internal import CheckPipeline
internal import FormatSupport
package import OutputSupport
internal import Syntax

/// Renders `--help` from the argument parser's description of a command, within the width of the terminal.
package struct HelpPage {
  /// The name by which the user runs haplan, for the examples.
  package var program = "haplan"
  /// Replaces the usage line that is derived from the arguments.
  package var usage: String?
  /// Whether to show every command and option, as `--help-hidden` does.
  package var showsAll = false
  /// The names of the options to show, in order; `nil` for all that are not in `sharedSections`.
  package var commonOptions: [String]?
  /// The titles of the sections whose options many commands accept.
  package var sharedSections: [String] = []
  /// The commands that are only named.
  package var otherCommands: [String] = []
  /// The commands for running clusters, which have a list of their own.
  package var liveCommands: [String] = []
  /// The input that the command reads if it is given no path.
  package var defaultPath: String?

  private let command: DataNode?
  private let name: String
  private let terminal: Terminal

  /// The widest label that shares a line with its description.
  private static let maxLabelWidth = 24

  /// Creates the page from the parser's help dump, which is JSON. `name` is the command as it is typed.
  package init(dump: [UInt8], name: String, on terminal: Terminal) {
    let file = SourceFile(id: FileID(0), path: "help", bytes: dump)
    command = JSONParser.parse(file).documents.first?.root["command"]
    self.name = name
    self.terminal = terminal
  }

  /// The whole page.
  package var text: String {
    let paths = arguments.filter { $0["kind"]?.text == "positional" }
    let sections = [
      terminal.paragraph(command?["abstract"]?.text ?? ""),
      ["USAGE"] + literal("  " + (usage ?? synopsis(paths))),
      commandList,
      list("ARGUMENTS", paths.map(positionalRow)),
      list("OPTIONS", shownOptions.map(optionRow)),
      showsAll ? sharedOptions : [],
      discussion,
      footer.map { terminal.paragraph($0) } ?? [],
    ]
    return sections.filter { !$0.isEmpty }.map { $0.joined(separator: "\n") + "\n" }.joined(
      separator: "\n")
  }

  /// The lines of the sections in `sharedSections`.
  package var sharedOptions: [String] {
    let sections = sharedSections.map { title in
      list(title.uppercased(), options.filter { $0["sectionTitle"]?.text == title }.map(optionRow))
    }
    return Array(sections.filter { !$0.isEmpty }.joined(separator: [""]))
  }

  /// The long name of every option of the command, such as `--zones`.
  package var optionNames: [String] { arguments.flatMap(longNames).map { "--" + $0 } }

  /// The short name of every option that has one, such as `-o`.
  package var shortOptionNames: [String] { arguments.flatMap(shortNames).map { "-" + $0 } }

  // MARK: Commands and options

  private var arguments: [DataNode] { command?["arguments"]?.children ?? [] }

  private var subcommands: [DataNode] {
    (command?["subcommands"]?.children ?? []).filter { $0["commandName"]?.text != "help" }
  }

  private var options: [DataNode] {
    arguments.filter {
      $0["kind"]?.text != "positional"
        && Set(longNames(of: $0)).isDisjoint(with: ["help", "version"])
    }
  }

  private var shownOptions: [DataNode] {
    guard let commonOptions, !showsAll else {
      return options.filter { !sharedSections.contains($0["sectionTitle"]?.text ?? "") }
    }
    return commonOptions.compactMap { name in options.first { longNames(of: $0).contains(name) } }
  }

  private var commandList: [String] {
    let rows = subcommands.map {
      (label: $0["commandName"]?.text ?? "", text: $0["abstract"]?.text ?? "")
    }
    guard !showsAll, !otherCommands.isEmpty else { return list("COMMANDS", rows) }
    let live = rows.filter { liveCommands.contains($0.label) }
    let main = rows.filter { !(otherCommands + liveCommands).contains($0.label) }
    return list("COMMANDS FOR DESIGNS AND CONFIG", main) + [""]
      + terminal.paragraph(
        otherCommands.joined(separator: ", "), first: "  Also: ", rest: "        ")
      + [""] + list("COMMANDS FOR RUNNING CLUSTERS", live)
  }

  private var footer: String? {
    guard subcommands.isEmpty else {
      return "Run `\(name) COMMAND --help` for the options of a command."
    }
    guard !showsAll, shownOptions.count < options.count else { return nil }
    return "Run `\(name) --help-hidden` for all options."
  }

  private func synopsis(_ positionals: [DataNode]) -> String {
    guard subcommands.isEmpty else { return "\(name) COMMAND [options]" }
    let words = positionals.map(Self.usageWord)
    return ([name] + (options.isEmpty ? [] : ["[options]"]) + words).joined(separator: " ")
  }

  /// Returns a positional argument as a synopsis shows it, such as `[PATH...]`.
  static func usageWord(for argument: DataNode) -> String {
    let word = valueName(of: argument) + (argument["isRepeating"]?.bool() == true ? "..." : "")
    return argument["isOptional"]?.bool() == true ? "[\(word)]" : word
  }

  private static func valueName(of argument: DataNode) -> String {
    (argument["valueName"]?.text ?? "").uppercased()
  }

  /// Returns the word for an option's value. The parser's default only repeats the name of the option.
  private func placeholder(of option: DataNode) -> String {
    let names = longNames(of: option)
    guard names.contains(option["valueName"]?.text ?? "") else { return Self.valueName(of: option) }
    if option["completionKind"]?["file"] != nil { return "FILE" }
    if option["completionKind"]?["directory"] != nil { return "DIR" }
    return names == ["output"] ? "FORMAT" : "VALUE"
  }

  private func longNames(of option: DataNode) -> [String] { names(of: option, kind: "long") }

  private func shortNames(of option: DataNode) -> [String] { names(of: option, kind: "short") }

  private func names(of option: DataNode, kind: String) -> [String] {
    (option["names"]?.children ?? []).filter { $0["kind"]?.text == kind }.compactMap {
      $0["name"]?.text
    }
  }

  private func positionalRow(_ argument: DataNode) -> (label: String, text: String) {
    let isPaths = argument["isRepeating"]?.bool() == true
    return (
      Self.valueName(of: argument),
      Self.description(of: argument, default: isPaths ? defaultPath : nil)
    )
  }

  private func optionRow(_ option: DataNode) -> (label: String, text: String) {
    let short = shortNames(of: option)
    // The first long name is the current one, and any other is kept for compatibility.
    let long = longNames(of: option).prefix(showsAll ? .max : 1)
    let names = (short.map { "-" + $0 } + long.map { "--" + $0 }).joined(separator: ", ")
    let value = option["kind"]?.text == "option" ? " " + placeholder(of: option) : ""
    return (names + value, Self.description(of: option))
  }

  /// Returns the help for an argument, with its values and its default.
  static func description(of argument: DataNode, default standard: String? = nil) -> String {
    let values = (argument["allValues"]?.children ?? []).map(\.text)
    let notes = [
      values.isEmpty ? nil : "values: \(values.joined(separator: ", "))",
      (standard ?? argument["defaultValue"]?.text).map { "default: \($0)" },
    ].compactMap(\.self)
    return (argument["abstract"]?.text ?? "")
      + (notes.isEmpty ? "" : " (\(notes.joined(separator: "; ")))")
  }

  // MARK: Layout

  /// Returns a heading and its rows in two columns; nothing without rows.
  private func list(_ heading: String, _ rows: [(label: String, text: String)]) -> [String] {
    guard !rows.isEmpty else { return [] }
    let limit = min(Self.maxLabelWidth, terminal.width / 3)
    let width = rows.map(\.label.count).filter { $0 <= limit }.max() ?? 4
    let indent = String(repeating: " ", count: width + 4)
    return [heading]
      + rows.flatMap { label, text in
        label.count > width
          ? literal("  " + label) + terminal.paragraph(text, rest: indent)
          : terminal.paragraph(text, first: Terminal.padded("  " + label, width + 4), rest: indent)
      }
  }

  /// The command's own text. Indented lines keep their layout, and the others are paragraphs.
  private var discussion: [String] {
    guard let text = command?["discussion"]?.text, !text.isEmpty else { return [] }
    return text.split(separator: "\n", omittingEmptySubsequences: false).flatMap {
      line -> [String] in
      if line.isEmpty { return [""] }
      return line.hasPrefix(" ") ? literal(String(line)) : terminal.paragraph(String(line))
    }
  }

  /// Returns an indented line as it is, unless it is too wide.
  private func literal(_ line: String) -> [String] {
    let line =
      line.hasPrefix("  haplan ") ? "  " + program + line.dropFirst("  haplan".count) : line
    guard line.count > terminal.width else { return [line] }
    // An example's explanation follows it after several spaces.
    let parts = line.split(separator: "  ").map(\.trimmingBlanks).filter { !$0.isEmpty }
    let indent = String(line.prefix { $0 == " " })
    return parts.enumerated().flatMap { index, part in
      let lines = terminal.paragraph(part, rest: indent + "    ")
      return index == 0 ? [indent + lines[0][...].trimmingBlanks] + lines.dropFirst() : lines
    }
  }
}
