import ArgumentParser
import Syntax

/// Decides which of the options that commands share appear in a command's help.
///
/// The parser leaves a hidden option out of completions and man pages too, so options are hidden only
/// in a run that asks for help.
enum SharedOptions {
  /// The name of the `explain` page that lists them all.
  static let topic = "options"

  private static let words = Plugin.arguments(
    Array(CommandLine.arguments.dropFirst()), commands: Haplan.commandNames
  ).prefix { $0 != "--" }

  /// The shared options to show, or `nil` to show all.
  private static let shown: [String]? = {
    guard words.first == "help" || words.contains("-h") || words.contains("--help") else {
      return nil
    }
    return switch words.first(where: Haplan.commandNames.contains) {
    case "check": ["output-file", "profile", "control-planes", "ssh", "verbose"]
    case "status", "can-drain": ["output-file", "context", "kubeconfig", "from-command", "ssh"]
    case "plan": ["output-file"]
    case "migrate": ["context", "ssh"]
    default: ["output-file", "control-planes", "merge"]
    }
  }()

  /// Returns the help of a shared option.
  static func help(_ name: String, _ text: String, valueName: String? = nil) -> ArgumentHelp {
    ArgumentHelp(
      text, valueName: valueName, visibility: shown?.contains(name) == false ? .hidden : .default)
  }

  /// Returns whether the command in this run's arguments accepts a shared option.
  static func isAccepted(_ name: String) -> Bool {
    let given = words.first(where: Haplan.commandNames.contains)
    let command = Haplan.configuration.subcommands.first { $0.configuration.commandName == given }
    return command?.helpMessage(includeHidden: true).hasSubstring("\n  --\(name) ") == true
  }

  /// The line that ends the help of a command which has shared options.
  static var pointer: String? {
    guard shown != nil, isAccepted("kubeconfig") else { return nil }
    return "Run '\(Plugin.title) explain \(topic)' for the options that most commands share."
  }

  private struct All: ParsableArguments {
    @OptionGroup(title: "Input and output") var input: InputOptions
    @OptionGroup(title: "Running clusters") var live: LiveFlags
  }

  /// The page that lists them all.
  static var page: String {
    let sections = All.helpMessage().split(separator: "\n\n").filter {
      $0.hasPrefix("INPUT AND OUTPUT:") || $0.hasPrefix("RUNNING CLUSTERS:")
    }
    let introduction = """
      \(topic): options that most commands share

      Every command that reads a cluster accepts these. `migrate` accepts only
      those for running clusters.
      """
    return ([introduction[...]] + sections).joined(separator: "\n\n") + "\n"
  }
}
