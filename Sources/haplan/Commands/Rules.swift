import ArgumentParser
import UserManual

/// The formats of `rules`.
enum RulesFormat: String, ExpressibleByArgument, CaseIterable {
  case text, json, markdown
}

struct Rules: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "rules",
    abstract: "List all rules.",
    discussion: """
      EXAMPLES
        haplan rules
        haplan rules -o json | jq '.rules[].name'
      """)

  @Option(name: .output, help: "Output format.")
  var output = RulesFormat.text

  func run() throws {
    let bytes =
      switch output {
      case .text: RuleCatalogPage.text
      case .json: RuleCatalogPage.json
      case .markdown: RuleCatalogPage.markdown
      }
    try Output.print(bytes)
  }
}
