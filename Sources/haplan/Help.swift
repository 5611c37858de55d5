import ArgumentParser
import OutputSupport
import Syntax
import UserManual

/// Chooses what each help page shows. Man pages and completions have every command and option.
enum Help {
  /// The name of the `explain` page for the options of every `ClusterCommand`.
  static let optionsTopic = "options"

  /// The options that `--help` shows, by command. A command that is missing shows its own options.
  private static let commonOptions = [
    "check":
      "output fail-on survive failover fix unsafe-fixes diff select ignore add-ignore",
    "improve": "output survive failover diff write control-planes",
    "diff": "output rev strict",
    "table": "output topology members zones compare summary survive assume check update",
    "report": "compare survive assume output-file",
    "what-if": "output fail maintain partition all-pairs",
    "plan":
      "output zones survive failover topology vip endpoint load-balancers emit output-dir",
    "migrate": "output survive dead recover tool control-planes",
    "status": "output context ssh",
    "can-drain": "output wait leave context ssh",
  ]

  /// Returns the page that the arguments ask for; `nil` if they ask for something else, such as the version.
  static func page(for arguments: [String]) -> String? {
    let words = arguments.prefix { $0 != "--" }
    let showsAll = words.contains { ["--help-hidden", "-help-hidden"].contains($0) }
    let isOther = words.contains { word in
      ["--version", "--experimental-dump-help", "--generate-completion-script", "---completion"]
        .contains(where: word.hasPrefix)
    }
    guard !isOther else { return nil }
    var command: any ParsableCommand.Type = Haplan.self
    var path: [String] = []
    for word in words {
      guard let child = command.configuration.subcommands.first(where: { $0._commandName == word })
      else { continue }
      command = child
      path.append(word)
    }
    var page = helpPage(of: command, named: ([Plugin.title] + path).joined(separator: " "))
    page.showsAll = showsAll
    page.commonOptions = commonOptions[path.joined(separator: " ")]?.split(separator: " ").map(
      String.init)
    if path.isEmpty {
      page.otherCommands = Haplan.otherCommands.map { $0._commandName }
      page.liveCommands = Haplan.liveCommands.map { $0._commandName }
    }
    if command is any ClusterCommand.Type { page.defaultPath = defaultPath(of: path[0]) }
    return page.text
  }

  /// The `explain` page for the options of every `ClusterCommand`.
  static var optionsPage: String {
    let page = helpPage(of: Check.self, named: "")
    let introduction = "\(optionsTopic): options of every command that reads a cluster\n"
    return ([introduction] + page.sharedOptions).joined(separator: "\n") + "\n"
  }

  /// Returns the page of a command, with all of its own options.
  static func helpPage(of command: any ParsableCommand.Type, named name: String) -> HelpPage {
    var page = HelpPage(
      dump: Array(command._dumpHelp().utf8), name: name,
      on: Terminal(width: Output.width(of: .results)))
    page.program = Plugin.title
    page.usage = command.configuration.usage
    page.sharedSections = [InputOptions.title, LiveFlags.title]
    return page
  }

  /// Returns the input that a command reads if it is given no path.
  private static func defaultPath(of command: String) -> String? {
    if ["plan", "diff", "migrate"].contains(command) { return nil }
    return Plugin.isActive || ["status", "can-drain"].contains(command)
      ? "live:" : "the current directory"
  }
}
