public import Syntax

/// A failure domain at one level, such as `zone: eu-1a`. Several names are redundant feeds, so a
/// machine fails only when all of them have failed.
public struct FailureDomain: Sendable, Hashable {
  public var level: String
  /// Never empty.
  public var names: [String]
  public let span: Span
  /// The name as the file has it, if `names` adds the site or the room that it is local to.
  public private(set) var localName: String?
  /// Whether letter case distinguishes the names, as it does under the keys of a spec.
  public var isExact: Bool

  public init(level: String, names: [String], span: Span, isExact: Bool = false) {
    self.isExact = isExact
    self.level = level
    self.names = names
    self.span = span
  }

  /// Returns the domain under a name that starts with those of wider domains, as `oslo-r1` does.
  public func within(_ outer: [String]) -> FailureDomain {
    var domain = self
    domain.names = names.map { (outer + [$0]).joined(separator: "-") }
    domain.localName = names[0]
    return domain
  }
}

extension FailureDomain {
  /// The prefix of the node label for a type that Kubernetes has no label for, such as a rack.
  public static let labelPrefix = "topology.haplan.dev/"

  /// The key and value of the node label for this domain; `nil` if it would not be a valid label.
  public var nodeLabel: (String, String)? {
    func isValid(_ text: String) -> Bool {
      let name = text.replacing("_", with: "-")
      return name.count <= 63 && HostName.isPlain(name) && HostName.isPlain(String(name.suffix(1)))
    }
    guard names.count == 1, isValid(level), isValid(names[0]) else { return nil }
    return (
      (DomainType(level).has(.labeled) ? "topology.kubernetes.io/" : Self.labelPrefix) + level,
      names[0]
    )
  }
}

extension [FailureDomain] {
  /// Returns whether both lists have a failure-domain type with different domains.
  public func differ(from other: [FailureDomain]) -> Bool {
    contains { own in other.contains { $0.level == own.level && Set($0.names) != Set(own.names) } }
  }
}
