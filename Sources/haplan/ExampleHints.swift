import ArgumentParser
import OutputSupport
import Syntax
import UserManual

/// Chooses the examples from `--help` that lead from a wrong command line to a right one.
///
/// The examples that mention the user's words come first. A command's first examples fill the rest,
/// so those must show its main options.
struct ExampleHints {
  private static let limit = 4
  /// The most examples that are chosen for their words, which leaves room for the main options.
  private static let matchLimit = 2
  /// The options that users guess by their meaning, which no spelling leads to.
  private static let synonyms = [
    "--master": "--control-planes", "--masters": "--control-planes",
    "--control-plane-nodes": "--control-planes", "--tolerate": "--survive",
  ]

  private let command: any ParsableCommand.Type
  /// The arguments after the command's name, without values after `=`.
  private let words: [String]

  init(arguments: [String]) {
    var command: any ParsableCommand.Type = Haplan.self
    var rest = arguments.prefix { $0 != "--" }
    while let child = command.configuration.subcommands.first(where: {
      $0._commandName == rest.first
    }) {
      command = child
      rest.removeFirst()
    }

    self.command = command
    words = rest.map { String($0.prefix { $0 != "=" }) }
  }

  /// The word in the place of a command, if no command has that name.
  var unknownCommand: String? {
    guard !command.configuration.subcommands.isEmpty, let word = words.first else { return nil }
    return word.hasPrefix("-") || word == "help" ? nil : word
  }

  /// The first option that the command does not have.
  var unknownOption: String? { unknownOptions.first }

  /// Returns the option of this command that the user probably meant by an unknown one.
  func option(meantBy unknown: String) -> String? {
    let names = Help.helpPage(of: command, named: "").optionNames
    if let synonym = Self.synonyms[unknown], names.contains(synonym) { return synonym }
    return Spelling.nearest(to: unknown, among: names)
  }

  /// The examples to print after a usage error. If only a value or a combination is wrong, they are
  /// limited to those with the same options.
  var afterUsageError: String {
    if let unknownCommand { return section(examples(forCommand: unknownCommand)) }

    let unknown = unknownOptions
    if unknown.isEmpty { return section(ownExamplesWithSameOptions) }
    return section(examples(forOptions: unknown) + Self.examples(of: command))
  }

  /// The examples to print if a command has been given too little to work with.
  var forIncompleteCommand: String {
    section(ownExamplesWithSameOptions.prefix(Self.matchLimit) + Self.examples(of: command))
  }

  /// Returns the best examples of any command but `explain` that mention the words.
  static func examples(mentioning words: SearchWords) -> [CommandExample] {
    let all = Haplan.configuration.subcommands.flatMap(examples(of:)).uniqued(by: \.command)
      .filter { !$0.command.hasPrefix("haplan explain") }
    return Array(ranked(all) { words.matches(in: $0.text) }.prefix(matchLimit))
  }

  /// Returns a blank line, a heading and the examples; nothing without examples.
  static func section(_ heading: String, _ examples: [CommandExample]) -> String {
    if examples.isEmpty { return "" }

    let terminal = Terminal(width: Output.width(of: .notices))
    return "\n\(heading):\n" + examples.text(program: Plugin.title, on: terminal)
  }

  private func section(_ examples: [CommandExample]) -> String {
    Self.section("Examples", Array(examples.uniqued(by: \.command).prefix(Self.limit)))
  }

  /// The words that look like options. A negative number and a lone `-` are not.
  private var options: [String] {
    words.filter { $0.hasPrefix("-") && $0.contains(where: \.isLetter) }
  }

  private var unknownOptions: [String] {
    let page = Help.helpPage(of: command, named: "")
    let known = page.optionNames + page.shortOptionNames
    // A short option may be followed by its value, as in `-ojson`.
    return options.filter { !known.contains($0.hasPrefix("--") ? $0 : String($0.prefix(2))) }
  }

  private var ownExamplesWithSameOptions: [CommandExample] {
    let longOptions = options.filter { $0.hasPrefix("--") }
    return Self.ranked(Self.examples(of: command)) { longOptions.count(where: $0.uses) }
  }

  /// Returns the command's examples that best match the options, and then the best one of any command,
  /// which may have the options that this one lacks.
  private func examples(forOptions unknown: [String]) -> [CommandExample] {
    let search = SearchWords(unknown)
    func score(_ example: CommandExample) -> Int {
      let mentions = search.matches(in: example.text)
      return mentions == 0 ? 0 : mentions + options.count(where: example.uses)
    }

    let own = Self.ranked(Self.examples(of: command), by: score)
    let all = Haplan.configuration.subcommands.flatMap(Self.examples(of:))
    let withUnknownOption = all.filter { unknown.contains(where: $0.uses) }
    let elsewhere = Self.ranked(withUnknownOption, by: score).prefix(1)

    // An example with exactly these options beats one that only has a similar word.
    let best = Self.ranked(Array(own.prefix(Self.matchLimit)) + elsewhere, by: score)
    return own.isEmpty ? best + ownExamplesWithSameOptions.prefix(1) : best
  }

  /// Returns the examples of any command or topic that mention the words, followed by the main ones.
  private func examples(forCommand name: String) -> [CommandExample] {
    let commands = command.configuration.subcommands
    let topics = command == Haplan.self ? Explanation.topicExamples : []

    // A command's summary describes its first example.
    var summaries: [CommandExample: String] = [:]
    for command in commands {
      guard let first = Self.examples(of: command).first else { continue }
      summaries[first] = command.configuration.abstract
    }

    // An example counts more than a summary. A path says nothing about the user's intent.
    func ranked(for words: [String]) -> [CommandExample] {
      let search = SearchWords(words.filter { !$0.contains { "./".contains($0) } })
      return Self.ranked(topics + commands.flatMap(Self.examples(of:))) { example in
        [example.text, "\(example.text) \(summaries[example] ?? "")"].map(search.matches).reduce(
          0, +)
      }
    }

    // The name alone may be the best clue, or the other words may say more about the question.
    let byName = ranked(for: [name])
    let byAllWords = ranked(for: words)
    let byBoth = byAllWords.filter(byName.contains)
    let found =
      [byBoth.first, byName.first].compactMap(\.self) + byAllWords.prefix(Self.matchLimit)
    return Array(found.uniqued.prefix(Self.limit - 1)) + Self.examples(of: command)
  }

  /// Returns the examples of a command, or those of its subcommands if it has none.
  private static func examples(of command: any ParsableCommand.Type) -> [CommandExample] {
    let own = CommandExample.all(inHelp: command.configuration.discussion)
    return own.isEmpty ? command.configuration.subcommands.flatMap(examples(of:)) : own
  }

  /// Returns the examples with a positive score, highest first. Ties keep their order.
  private static func ranked(_ examples: [CommandExample], by score: (CommandExample) -> Int)
    -> [CommandExample]
  {
    examples.map { (example: $0, score: score($0)) }.filter { $0.score > 0 }
      .sorted { $0.score > $1.score }.map(\.example)
  }
}
