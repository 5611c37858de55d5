import ArgumentParser
import ProjectConfig

struct Config: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "config",
    abstract: "Inspect the settings in .haplan.yaml.", subcommands: [ConfigShow.self])
}

struct ConfigShow: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "show",
    abstract: "Show the settings that apply to a path, and the file they come from.",
    discussion: """
      EXAMPLES
        haplan config show
        haplan config show clusters/prod.yaml
      """)

  @Argument(help: "File or directory to show the settings for.", completion: .file())
  var path = "."

  @Option(
    help: "Use this config file instead of HAPLAN_CONFIG or the nearest .haplan.yaml.",
    completion: .file())
  var config: String?

  func run() throws {
    let (text, faults) = ConfigurationText.text(for: path, ConfigurationChoice(asked: config))
    guard faults.isEmpty else { throw Output.printDiagnostics(faults) }
    try Output.print(text)
  }
}
