public import Syntax

/// The hosts that a k3s or RKE2 server puts in its serving certificate.
public struct ServingNames: Sendable {
  /// The `tls-san` entries; `nil` if they are not all known, or the server accepts any name.
  public let additionalNames: [Located<String>]?
  /// The server's own name and addresses, which it adds by itself.
  public let own: [String]
  /// Whether all servers share one certificate with the names of each, as in k3s.
  public let isShared: Bool
  /// The `tls-san` key, or else the start of the server's config.
  public let span: Span

  public init(additionalNames: [Located<String>]?, own: [String], isShared: Bool, span: Span) {
    self.additionalNames = additionalNames
    self.own = own
    self.isShared = isShared
    self.span = span
  }

  /// Returns whether the certificate is, or may be, valid for a host.
  public func mayCover(_ host: String) -> Bool {
    guard let additionalNames else { return true }
    return (additionalNames.map(\.value) + own).map(HostName.key).contains { name in
      name == host || name.hasPrefix("*.") && name.dropFirst() == host.drop { $0 != "." }
    }
  }
}
