/// One of haplan's commands, as the argument parser describes it.
package struct Subcommand: Sendable {
  /// The commands that read no config, and so cannot print a part of it. Any new command counts as reading one.
  private static let withoutInput: Set = [
    "explain", "rules", "schema", "init", "config", "lsp", "completions", "man", "help",
  ]

  package let name: String
  /// The names of its options and arguments, such as `output`.
  package let valueNames: [String]
  /// The cases of the enum behind `-o`; empty if the command has no such option.
  package let formats: [String]

  /// Returns the commands that read config.
  package static func allWithInput() throws -> [Subcommand] {
    let help = try Haplan.run(["--experimental-dump-help"]).json()["command"] as? [String: Any]
    let commands = (help?["subcommands"] as? [[String: Any]] ?? []).map { command in
      let arguments = command["arguments"] as? [[String: Any]] ?? []
      let output = arguments.first { $0["valueName"] as? String == "output" }
      return Subcommand(
        name: command["commandName"] as? String ?? "",
        valueNames: arguments.compactMap { $0["valueName"] as? String },
        formats: output?["allValues"] as? [String] ?? [])
    }
    return commands.filter { !withoutInput.contains($0.name) }
  }
}
