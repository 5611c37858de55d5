/// The reason why a component rejects an argument.
public enum RefusedArgument: Sendable, Hashable {
  /// The argument has no leading dash, and does not follow a flag that takes a value.
  case noFlag
  /// A single dash, which Kubernetes components accept only for one-letter flags.
  case oneDash
  /// Three or more dashes before the name, which Go's flag parsers reject as bad flag syntax.
  case extraDashes
  /// A flag and its value in one argument, separated by a space.
  case blankForEquals
  /// Underscores in the name, which only Kubernetes components accept in place of dashes.
  case underscores
  /// A flag that the installer manages and does not let users override.
  case settled(by: String)
  /// A setting that the installer rejects next to another one.
  case excluded(by: String, tool: String)
}
