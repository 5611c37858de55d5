/// Why a program takes an argument for none of its flags.
public enum RefusedArgument: Sendable, Hashable {
  /// It begins with no dash, and stands behind no flag that wants a value.
  case noFlag
  /// One dash, behind which Kubernetes' programs want flags of one letter.
  case oneDash
  /// Three or more dashes before the name, which Go's flag parsers reject as bad flag syntax.
  case extraDashes
  /// A flag and its value with a blank between them, in one argument.
  case blankForEquals
  /// Underscores, which Kubernetes' programs alone take for dashes.
  case underscores
  /// A flag that the tool which starts the program sets itself, and lets nobody else set.
  case settled(by: String)
}
