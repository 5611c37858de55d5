/// A file that a scan did not use, although it could change a cluster's verdict.
public struct SkippedFile: Hashable, Sendable {
  public let path: String
  /// The reason, as a clause.
  public let reason: String

  public init(path: String, reason: String) {
    self.path = path
    self.reason = reason
  }
}
