/// The evidence for a count of machines or etcd members.
public enum Basis: String, CaseIterable, Hashable, Sendable {
  /// A file states the count.
  case stated
  /// No file states the count, and the two or more that were found are assumed to be all.
  case seen
  /// The user supplied the count.
  case assumed
  /// At most one was found.
  case unknown
}
