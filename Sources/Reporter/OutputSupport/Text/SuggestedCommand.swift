package import ClusterModel
internal import Syntax

/// A haplan command that output tells the user to run.
package struct SuggestedCommand: Hashable, Sendable {
  /// The words after `haplan`.
  package let arguments: [String]

  /// Creates the command. `words` are its name and its own flags, and `trailing` follows the input.
  package init(_ words: [String], input: CommandInput, trailing: [String] = []) {
    arguments = words + input.arguments + trailing
  }

  /// The command, quoted for a shell.
  package var text: String {
    (["haplan"] + arguments.map(ShellWord.quoted)).joined(separator: " ")
  }
}
