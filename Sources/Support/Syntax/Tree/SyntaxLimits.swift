/// Limits on parsing one file. Exceeding a limit reports one located problem and keeps the content
/// parsed so far.
public enum SyntaxLimits {
  /// The maximum file size: 16 MiB, far above a whole cluster's `kubectl get pods -o yaml`.
  public static let fileBytes = 16 << 20
  /// The maximum nesting depth, following aliases. Tree traversals may safely recurse this deep.
  public static let depth = 128
  /// The maximum number of nodes in a file, without expanding aliases.
  public static let nodes = 2_000_000
  /// The maximum number of documents in a file, including empty ones.
  public static let documents = 10_000
  /// The maximum number of nodes that aliases may add to a document, so a small file cannot expand
  /// into a huge tree.
  public static let aliasedNodes = 200_000
  /// The maximum number of problems reported for a file.
  public static let problems = 200
}
