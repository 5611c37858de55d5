public import Syntax

/// One fact that two places state differently.
public struct Conflict: Sendable, Hashable {
  /// What the fact is: `kubernetesVersion`, `etcd members`.
  public let fact: String
  /// The two values as written; the first is the one that counts, where one does.
  public let first: Located<String>
  public let second: Located<String>
  /// Whether it changes a count or a membership.
  public let changesCount: Bool
  /// What is in one list and not in the other, seen from the second: `e4 is only here`.
  public let difference: String?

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
  /// Two lists of what there is, and what is in one of them alone, as seen from the second.
  public init(
    fact: String, first: Located<[String]>, second: Located<[String]>, onlyHere: [String],
    onlyThere: [String]
  ) {
    let parts = [(onlyHere, "here"), (onlyThere, "in the other list")].filter { !$0.0.isEmpty }
    let difference = parts.map { names, place in
      let rest = names.count > 3 ? " and \(names.count - 3) more" : ""
      let shown = names.prefix(3).joined(separator: ", ") + rest
      return "\(shown) \(names.count == 1 ? "is" : "are") only \(place)"
    }
    self.init(
      fact: fact, first: first.map(Self.list), second: second.map(Self.list), changesCount: true,
      difference: parts.isEmpty ? nil : difference.joined(separator: "; "))
  }

  /// "3 (m1, m2, m3)", cut short where there are many.
  public static func list(_ names: [String]) -> String {
    let shown = names.prefix(5).joined(separator: ", ")
    return "\(names.count) (\(shown)\(names.count > 5 ? ", …" : ""))"
  }
}
