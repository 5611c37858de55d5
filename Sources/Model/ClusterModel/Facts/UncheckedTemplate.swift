/// A template that contributes to a verdict, and that the rules could not check in full.
public struct UncheckedTemplate: Hashable, Sendable {
  public let path: String
  /// The first line that could not be evaluated, or that is invalid; `nil` if it was not rendered.
  public let line: Int?
  /// Whether the rules checked the settings whose values are known.
  public let isPartlyChecked: Bool
  /// Whether the program would not accept the line once it is rendered, which a finding reports.
  public let isInvalid: Bool

  /// The reason, as a clause.
  public var reason: String {
    guard let line else {
      return "no play was found that installs it; render it, and check the result"
    }
    return "line \(line) " + (isInvalid ? "must be fixed first" : "could not be evaluated")
  }

  public init(path: String, line: Int?, isPartlyChecked: Bool, isInvalid: Bool) {
    self.path = path
    self.line = line
    self.isPartlyChecked = isPartlyChecked
    self.isInvalid = isInvalid
  }
}
