import ArgumentParser
import OutputSupport
import Syntax
import UserManual

struct Explain: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "explain",
    abstract: "Explain a rule, a topic or a key of the cluster spec.",
    discussion: """
      EXAMPLES
        haplan explain                 list the topics
        haplan explain etcd-servers-incomplete
        haplan explain quorum
        haplan explain topologies      stacked or external etcd
        haplan explain spec.etcd       the keys of a cluster spec
      """)

  /// The formats of `explain`.
  enum Format: String, ExpressibleByArgument, CaseIterable {
    case text, markdown
  }

  @Argument(
    help: "Rule name, topic, spec key, or words to search for (default: list the topics).",
    completion: .list(Self.names))
  var name: [String] = []

  @Option(name: .output, help: "Output format. Markdown is available for rules and manual pages.")
  var output = Format.text

  private static var names: [String] { Explanation.names + [Help.optionsTopic] }

  /// The most rules that are listed for an unknown name.
  private static let maxRules = 8

  func run() throws {
    if name.isEmpty { return try Output.print(Explanation.index) }

    let name = name.joined(separator: " ")
    if name == Help.optionsTopic { return try Output.print(Help.optionsPage) }
    let page = output == .text ? Explanation.text(of:) : Manual.markdown(of:)
    guard let text = page(name) ?? Explanation.pageName(forAlias: name).flatMap(page) else {
      let guess = Spelling.hint(Spelling.nearest(to: name, among: Self.names))
      Output.notice("unknown rule or topic `\(name)`\(guess)")
      Output.printToStandardError(Self.pages(mentioning: name))
      throw ExitStatus.impossible
    }
    try Output.print(text)
  }

  /// Returns the topics, rules and examples that mention a name, or else how to list all pages.
  private static func pages(mentioning name: String) -> String {
    let words = SearchWords([name])
    let (topics, rules) = Explanation.pages(mentioning: words)
    let examples = ExampleHints.examples(mentioning: words)
    if topics.isEmpty, rules.isEmpty, examples.isEmpty {
      return "\nRun `haplan explain` to list the topics, or `haplan rules` to list the rules.\n"
    }

    let share = rules.count > maxRules ? " (\(maxRules) of \(rules.count))" : ""
    return ExampleHints.section("Topics that mention it", topics)
      + ExampleHints.section("Rules that mention it\(share)", Array(rules.prefix(maxRules)))
      + ExampleHints.section("Examples", examples)
  }
}
