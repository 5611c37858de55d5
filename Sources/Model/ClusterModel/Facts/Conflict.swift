public import Syntax

/// A fact for which two sources give different values.
public struct Conflict: Sendable, Hashable {
  /// The name of the fact, such as `kubernetesVersion` or `etcd members`.
  public let fact: String
  /// The first value as written. If either value takes effect, it is this one.
  public let first: Located<String>
  public let second: Located<String>
  /// Whether the conflict affects a count or a membership.
  public let changesCount: Bool
  /// The difference between two lists, phrased from the second: `e4 is only here`.
  public let difference: String?
  /// Whether `first` is that of a running process, and `second` takes effect when it restarts.
  public var awaitsRestart = false
  /// Whether `first` is declared in `.haplan.yaml`, and overrides the `second` of a file.
  public var isDeclared = false
  /// The requirements that depend on which value is right, if either is from `.haplan.yaml`.
  public var reach: Doubt.Reach?
  /// Set if kubeadm passes both values to one component.
  public var repetition: Repetition?

  /// The origin of a flag that kubeadm passes twice.
  public enum Repetition: Sendable, Hashable {
    /// Both values are in `extraArgs`.
    case extraArguments
    /// kubespray writes the first value itself, from this variable.
    case kubespray(variable: String)
  }

  public init(
    fact: String, first: Located<String>, second: Located<String>, changesCount: Bool,
    difference: String? = nil
  ) {
    self.fact = fact
    self.first = first
    self.second = second
    self.changesCount = changesCount
    self.difference = difference
  }
  /// Creates a conflict between two lists. `onlyHere` has the names that only `second` contains.
  public init(
    fact: String, first: Located<[String]>, second: Located<[String]>, onlyHere: [String],
    onlyThere: [String]
  ) {
    let parts = [(onlyHere, "here"), (onlyThere, "in the other list")].filter { !$0.0.isEmpty }
    let difference = parts.map { names, place in
      "\(Words.truncated(names, after: 3)) \(names.count == 1 ? "is" : "are") only \(place)"
    }
    self.init(
      fact: fact, first: first.map(Self.list), second: second.map(Self.list), changesCount: true,
      difference: parts.isEmpty ? nil : difference.joined(separator: "; "))
  }

  /// Formats a list as "3 (m1, m2, m3)", truncated after five names.
  public static func list(_ names: [String]) -> String {
    let shown = names.prefix(5).joined(separator: ", ")
    return "\(names.count) (\(shown)\(names.count > 5 ? ", …" : ""))"
  }
}
