import ArgumentParser

/// The shells that completions are written for.
enum Shell: String, ExpressibleByArgument, CaseIterable {
  case bash, zsh, fish
}

struct Completions: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "completions",
    abstract: "Print a shell completion script.",
    discussion: """
      EXAMPLES
        haplan completions bash > /etc/bash_completion.d/haplan
      """)

  @Argument(help: "Shell to generate completions for.")
  var shell: Shell

  func run() throws {
    let script =
      switch shell {
      case .bash: Haplan.completionScript(for: .bash)
      case .zsh: Haplan.completionScript(for: .zsh)
      case .fish: Haplan.completionScript(for: .fish)
      }
    try Output.print(script.hasSuffix("\n") ? script : script + "\n")
  }
}
