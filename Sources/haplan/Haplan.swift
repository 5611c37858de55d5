import ArgumentParser
import HaplanKit
import Reporting
import Syntax
import SystemCalls

/// The command line. Each command is one file below `Commands/`.
@main
struct Haplan: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: Plugin.title,
    abstract: "Check which failures a Kubernetes control plane survives, and how to improve it.",
    discussion: """
      EXAMPLES
        haplan check cluster.yaml        show findings and fault tolerance
        haplan check .                   check every cluster in this directory
        haplan table cluster.yaml        print a table for a design review
        haplan improve cluster.yaml      find the fewest changes that help
        haplan what-if --fail zone=a .   simulate the loss of zone a
        haplan status                    show the health of the running cluster
        haplan can-drain m1              check whether m1 can be taken down now
        kubectl … | haplan check -       read from standard input

      EXIT STATUS
        0  no findings at or above --fail-on
        1  findings at or above --fail-on
        2  the command failed, or an input is invalid
      """,
    version: HaplanVersion.text,
    groupedSubcommands: [
      CommandGroup(
        name: "Analysis",
        subcommands: [Check.self, Table.self, WhatIf.self, Report.self, Diagram.self]),
      CommandGroup(name: "Live", subcommands: [Status.self, CanDrain.self]),
      CommandGroup(
        name: "Planning", subcommands: [Improve.self, PlanCommand.self, Migrate.self, Diff.self]),
      CommandGroup(name: "Reference", subcommands: [Explain.self, Rules.self, SchemaCommand.self]),
      CommandGroup(name: "Input", subcommands: [Inputs.self, Convert.self]),
      CommandGroup(
        name: "Setup",
        subcommands: [Init.self, Config.self, LSP.self, Completions.self, Man.self]),
    ])

  static var commandNames: [String] {
    configuration.subcommands.compactMap { $0.configuration.commandName }
  }

  /// The commands that do what other tools offer under these names.
  private static let equivalents = [
    "fix": ["improve --write", "check --fix"], "validate": ["check"], "lint": ["check"],
    "compare": ["diff", "table --compare"],
  ]

  /// The commands that the user probably meant, if the first argument is not one.
  private static var meantCommands: [String] {
    let words = CommandLine.arguments.dropFirst()
    guard let word = words.first, !word.hasPrefix("-") else { return [] }
    if word == "improve", words.contains("--fix") { return ["improve --write"] }
    if commandNames.contains(word) { return [] }
    return equivalents[word] ?? [Spelling.nearest(to: word, among: commandNames)].compactMap(\.self)
  }

  /// The value of `-o`, if it looks like a file name. No format has a dot or a slash.
  private static var fileGivenAsFormat: String? {
    let words = CommandLine.arguments
    let values = zip(words, words.dropFirst()).filter { ["-o", "--output"].contains($0.0) }.map(\.1)
    let joined = words.filter { $0.hasPrefix("--output=") }.map { String($0.dropFirst(9)) }
    return (values + joined).first { $0.contains { "./".contains($0) } }.map(ShellWord.quoted)
  }

  /// Runs the command. A usage error exits with status 2 instead of the parser's 64.
  static func main() {
    System.ignoreBrokenPipes()
    System.growHeapInLargeSteps()
    do {
      let words = Array(CommandLine.arguments.dropFirst())
      if !Plugin.isActive, let request = CheckFastPath.check(words) { try request.run() }
      var command = try parseAsRoot(Plugin.arguments(words, commands: commandNames))
      try command.run()
    } catch let status as ExitStatus {
      Output.exit(status)
    } catch let refusal as Refusal {
      Output.notice(refusal.message)
      Output.exit(.impossible)
    } catch {
      Output.exit(
        printParserMessage(fullMessage(for: error), isAsked: exitCode(for: error) == .success))
    }
  }

  /// Prints the parser's message: the requested help or version, or a usage error.
  private static func printParserMessage(_ text: String, isAsked: Bool) -> ExitStatus {
    guard isAsked else {
      let meant = meantCommands.map { "'haplan \($0)'" }
      // The parser suggests the flag with the closest spelling, which is not the one that was meant.
      let message = meant.isEmpty ? text : text.replacing(" Did you mean '--diff'?", with: "")
      Output.printToStandardError(message + "\n")
      if !meant.isEmpty {
        Output.printToStandardError("Did you mean \(Words.listed(meant, "or"))?\n")
      }
      if let file = fileGivenAsFormat, SharedOptions.isAccepted("output-file") {
        Output.printToStandardError("-o selects a format. Did you mean '--output-file \(file)'?\n")
      }
      return .impossible
    }
    let text = text + (SharedOptions.pointer.map { "\n\($0)" } ?? "")
    let help = Plugin.isActive ? text.replacing("\n  haplan ", with: "\n  kubectl haplan ") : text
    do throws(ExitStatus) { try Output.print(help + "\n") } catch { return error }
    return .done
  }
}
