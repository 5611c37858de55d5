import ArgumentParser
import CheckPipeline
import OutputSupport
import Reports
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
        haplan table --members 3,5       compare stacked and external etcd
        haplan plan --zones a,b,c --survive 2    tolerate 2 machine failures
        haplan improve cluster.yaml      find the fewest changes that help
        haplan check .                   check every cluster in this directory
        haplan table cluster.yaml        print a table for a design review
        haplan can-drain m1              check whether m1 can be taken down now
        kubectl … | haplan check -       read from standard input

      EXIT STATUS
        0  the check passed, or the answer is yes
        1  the check failed, or the answer is no
        2  the command failed, or an input is invalid
      """,
    version: HaplanVersion.text,
    subcommands: [
      Check.self, Improve.self, Diff.self, Table.self, Report.self, WhatIf.self, PlanCommand.self,
      Init.self, Explain.self,
    ] + liveCommands + otherCommands)

  /// The commands for running clusters.
  static let liveCommands: [any ParsableCommand.Type] = [Status.self, CanDrain.self, Migrate.self]

  /// The commands that `--help` only names.
  static let otherCommands: [any ParsableCommand.Type] = [
    Diagram.self, Convert.self, Inputs.self, Rules.self, SchemaCommand.self, Config.self, LSP.self,
    Completions.self, Man.self,
  ]

  static var commandNames: [String] {
    configuration.subcommands.compactMap { $0.configuration.commandName }
  }

  /// The arguments of this run.
  static var arguments: [String] {
    Plugin.arguments(Array(CommandLine.arguments.dropFirst()), commands: commandNames)
  }

  private static var givenCommand: (any ParsableCommand.Type)? {
    configuration.subcommands.first { $0.configuration.commandName == arguments.first }
  }

  /// The commands that do what other tools offer under these names.
  private static let equivalents = [
    "fix": ["improve --write", "check --fix"], "validate": ["check"], "lint": ["check"],
    "compare": ["diff", "table --compare"], "improve --fix": ["improve --write"],
    "check --write": ["check --fix", "improve --write"], "check --dry-run": ["check --diff"],
    "improve --dry-run": ["improve --diff"], "check --format": ["check -o FORMAT"],
    "version": ["--version"],
  ]

  /// The commands that the user probably meant, if the first argument is not one.
  private static var meantCommands: [String] {
    let words = CommandLine.arguments.dropFirst()
    guard let word = words.first, !word.hasPrefix("-") else { return [] }
    if let meant = words.firstResult({ equivalents["\(word) \($0)"] }) { return meant }
    if commandNames.contains(word) { return formatGivenAsFlag.map { ["\(word) -o \($0)"] } ?? [] }
    if let meant = equivalents[word] { return meant }

    let isPath = System.kind(of: word) != nil || word.contains { "./".contains($0) }
    if isPath { return ["check \(ShellWord.quoted(Visible.text(word)))"] }
    return [Spelling.nearest(to: word, among: commandNames)].compactMap(\.self)
  }

  /// The format in a flag such as `--json`, if the command accepts it as the value of `-o`.
  private static var formatGivenAsFlag: String? {
    let words = arguments
    return words.indices.firstResult { index in
      guard words[index].hasPrefix("--") else { return nil }

      let format = String(words[index].dropFirst(2))
      var corrected = words
      corrected.replaceSubrange(index...index, with: ["-o", format])
      return (try? parseAsRoot(corrected)) == nil ? nil : format
    }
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
      var command = try parseAsRoot(arguments)
      for flags in (command as? any ClusterCommand)?.ignoredFlags ?? [] {
        Output.notice(flags.warning)
      }
      if let warning = (command as? any ClusterCommand)?.formatWarning(arguments: arguments) {
        Output.notice(warning)
      }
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
      printUsageError(text)
      return .impossible
    }
    let help = Help.page(for: arguments) ?? text + "\n"
    do throws(ExitStatus) { try Output.print(help) } catch { return error }
    return .done
  }

  /// Returns the error for an unknown command or option, which replaces the parser's. The parser calls
  /// a command an unexpected argument, and it checks an unknown option's value as a path first.
  private static func unknownWordError(_ hints: ExampleHints, suggestsOption: Bool) -> String? {
    if let name = hints.unknownCommand { return "unknown command `\(Visible.text(name))`" }
    guard let option = hints.unknownOption else { return nil }

    let error = "Unknown option '\(Visible.text(option))'."
    guard suggestsOption, let meant = hints.option(meantBy: option) else { return error }
    return "\(error) Did you mean '\(meant)'?"
  }

  /// Prints the parser's error, followed by the commands that the user may have meant.
  private static func printUsageError(_ text: String) {
    let hints = ExampleHints(arguments: arguments)
    let meant = meantCommands.map { "'haplan \($0)'" }

    var problem = text.trimmingPrefix("Error: ").replacing("[<paths> ...]", with: "[PATHS...]")
      .replacing("[<options>]", with: "[options]")
    if let reason = unknownWordError(hints, suggestsOption: meant.isEmpty),
      let usage = problem.ranges(of: "\nUsage: ").last
    {
      problem = reason + problem[usage.lowerBound...]
    }
    Output.printToStandardError("haplan: \(problem)\n")

    if !meant.isEmpty {
      Output.printToStandardError("Did you mean \(Words.listed(meant, "or"))?\n")
    }
    if let file = fileGivenAsFormat, givenCommand is any ClusterCommand.Type {
      Output.printToStandardError("-o selects a format. Did you mean '--output-file \(file)'?\n")
    }
    Output.printToStandardError(hints.afterUsageError)
  }
}
