internal import Syntax

/// A haplan command that output tells the user to run.
package struct SuggestedCommand: Hashable, Sendable {
  /// The words after `haplan`.
  package let arguments: [String]

  package init(arguments: [String]) { self.arguments = arguments }

  /// The command, quoted for a shell.
  package var text: String {
    (["haplan"] + arguments.map(ShellWord.quoted)).joined(separator: " ")
  }
}
