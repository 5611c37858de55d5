public import Syntax

/// The encryption or signing keys of one API server, which the other API servers must accept.
///
/// The location is the flag that names the key file, so that output never quotes a secret.
public struct KeyRing: Sendable {
  /// The purpose of the keys.
  public enum Purpose: Sendable {
    /// Encrypting Secrets in etcd.
    case storage
    /// Signing service account tokens.
    case tokens
  }

  public let purpose: Purpose
  /// The provider and name of the active key, such as `aescbc key1` or `identity`.
  public let name: Located<String>
  /// The active key; `nil` if its file is not in the input.
  public let own: String?
  /// The keys that the API server accepts.
  public let known: Set<String>

  public init(_ purpose: Purpose, name: Located<String>, own: String?, known: Set<String>) {
    self.purpose = purpose
    self.name = name
    self.own = own
    self.known = known
  }

  /// Returns whether `other` accepts the active key. If that key is unknown, returns whether the
  /// two have any key in common.
  public func isKnown(by other: KeyRing) -> Bool {
    own.map(other.known.contains) ?? !known.isDisjoint(with: other.known)
  }
}
