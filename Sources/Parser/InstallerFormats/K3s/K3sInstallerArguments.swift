package import Syntax

/// Tracks `INSTALL_K3S_EXEC` through a script. The installer puts its words before its own arguments
/// (k3s install.sh).
package struct K3sInstallerArguments {
  private static let names = ["INSTALL_K3S_EXEC", "INSTALL_RKE2_EXEC"]

  private var value: MappedText?
  private var isExported = false

  package init() {}

  /// Records an assignment, `export` or `unset` of the variable.
  package mutating func note(_ command: ShellCommand) {
    var isNamed: Bool { command.arguments.contains { Self.names.contains($0.text.string) } }
    if command.words.isEmpty {
      value = Self.variable(Self.names, of: command) ?? value
    } else if command.program == "export" {
      let assigned = Self.assigned(Self.names, in: command.words)
      value = assigned ?? value
      isExported = isExported || isNamed || assigned != nil
    } else if command.program == "unset", isNamed {
      self = K3sInstallerArguments()
    }
  }

  /// Returns the arguments that the installer passes on when `shell` runs it.
  func words(for shell: ShellCommand) -> [Word] {
    let given = Array(shell.arguments.drop { ["-s", "-", "--"].contains($0.text.string) })
    guard let text = Self.variable(Self.names, of: shell) ?? (isExported ? value : nil) else {
      return given
    }
    let own = ShellScript(text).commands.flatMap(\.words)
    // If the variable starts with a placeholder, only the arguments can name the subcommand.
    let isOpen = own.first.map { !$0.isKnown || Placeholder.isUnknown($0.text.string) } ?? false
    return isOpen ? given + own : own + given
  }

  /// Returns the value that a command gives a variable, directly or through `sudo` or `env`.
  static func variable(_ names: [String], of command: ShellCommand) -> MappedText? {
    assigned(names, in: command.words.dropLast(command.effectiveWords.count))
      ?? command.assignments.last { names.contains($0.name) }?.value.text
  }

  private static func assigned(_ names: [String], in words: [Word]) -> MappedText? {
    words.compactMap { word in
      names.first { word.text.bytes.starts(with: "\($0)=".utf8) }
        .map { word.text.slice(($0.utf8.count + 1)..<word.text.count) }
    }.last
  }
}
