/// The inputs that haplan obtains by running programs. They come from the command line only, never from a file.
package struct Collectors: Sendable {
  /// The shell commands of `--from-command`.
  package var commands: [String] = []

  package init() {}

  /// Whether there is nothing to run.
  package var isEmpty: Bool { commands.isEmpty }
}
