/// The words that people use for the roles of machines, in keys, group names, tables and scripts.
public enum RoleWords {
  /// How much a word shows by itself that a machine is a Kubernetes control-plane node.
  public enum Certainty: Comparable, Sendable {
    /// The word is also an ordinary noun, as in `access control` or `ingress controller`.
    case ambiguous
    /// The word is a role of machines, although other products may have it too.
    case role
    /// Only Kubernetes has such machines.
    case kubernetes
  }

  /// The words for a control-plane node, in the singular and without separators.
  private static let table: [(word: String, certainty: Certainty)] = [
    ("controlplane", .kubernetes), ("controlnode", .kubernetes), ("master", .role), ("cp", .role),
    ("controller", .ambiguous), ("control", .ambiguous), ("ctrl", .ambiguous),
  ]

  /// All words for a control-plane node.
  public static let controlPlane = words(from: .ambiguous)
  /// The words for a worker node.
  public static let worker = ["worker", "agent", "minion", "compute"]

  /// The words for a machine that may be both.
  public static let hybrid = ["hybrid", "converged", "combined", "mixed"]

  /// Returns the words for a control-plane node that are at least this certain.
  public static func words(from certainty: Certainty) -> [String] {
    table.filter { $0.certainty >= certainty }.map(\.word)
  }
}
