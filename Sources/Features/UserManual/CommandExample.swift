internal import CheckPipeline
package import OutputSupport
internal import Syntax

/// A command line from the help, with its explanation.
package struct CommandExample: Hashable {
  package let command: String
  /// Empty if the command needs no explanation.
  package let explanation: String

  /// Returns the entries under EXAMPLES in a help text. An explanation follows after several spaces.
  package static func all(inHelp help: String) -> [CommandExample] {
    let lines = help.split(separator: "\n", omittingEmptySubsequences: false)
    return lines.drop { $0 != "EXAMPLES" }.dropFirst().prefix { !$0.isEmpty }.map { line in
      let parts = line.split(separator: "  ").map(\.trimmingBlanks).filter { !$0.isEmpty }
      return CommandExample(
        command: parts.first ?? "", explanation: parts.dropFirst().joined(separator: " "))
    }
  }

  /// The command and its explanation, for searching.
  package var text: String { "\(command) \(explanation)" }

  /// Returns whether the command passes an option, such as `--zones`.
  package func uses(_ option: String) -> Bool {
    command.split(separator: " ").contains { $0 == option }
  }
}

extension [CommandExample] {
  /// Returns one indented line for each example, ready to paste. An explanation becomes a shell
  /// comment, and is omitted if it does not fit. `program` is the name by which the user runs haplan.
  package func text(program: String, on terminal: Terminal) -> String {
    let commands = map {
      "  "
        + ($0.command.hasPrefix("haplan ")
          ? program + $0.command.dropFirst("haplan".count) : $0.command)
    }
    let column = zip(commands, self).filter { !$1.explanation.isEmpty }.map(\.0.count).max() ?? 0

    return zip(commands, self).map { command, example in
      if example.explanation.isEmpty { return command + "\n" }

      let commented = [Terminal.padded(command, column), command].map {
        "\($0)  # \(example.explanation)"
      }
      return (commented.first { $0.count <= terminal.width } ?? command) + "\n"
    }.joined()
  }
}
