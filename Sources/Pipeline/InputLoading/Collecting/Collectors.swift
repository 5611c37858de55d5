/// The inputs that haplan obtains by running programs. They come from the command line only, never from a file.
package struct Collectors: Sendable {
  /// The shell commands of `--from-command`.
  package var commands: [String] = []
  /// The hosts of `--ssh`.
  package var hosts: [SSHHost] = []
  /// Receives a status line while hosts are being read, and `nil` at the end.
  package var progress: (@Sendable (String?) -> Void)?

  package init() {}

  /// Whether there is nothing to run.
  package var isEmpty: Bool { commands.isEmpty && hosts.isEmpty }
}

extension Collectors: Equatable {
  /// Returns whether both run the same programs.
  package static func == (left: Collectors, right: Collectors) -> Bool {
    left.commands == right.commands && left.hosts == right.hosts
  }
}
