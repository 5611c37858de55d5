internal import Syntax

/// An address in a generated file. If the request gives none, it is a documentation address with a
/// note that tells the user to replace it.
struct EmittedAddress: Hashable {
  let text: String
  /// A description of the placeholder, such as `address of master-1`, or `nil` for a real address.
  let placeholderNote: String?

  /// The form to use in a URL or before a port, with an IPv6 address in brackets.
  var host: String { isIPv6 ? "[\(text)]" : text }

  var isIPv6: Bool { text.hasSubstring(":") }

  /// The address as the last value on a line of YAML.
  var markedYAML: String { YAMLText.scalar(text) + Self.mark(self) }

  /// Returns the client URL of an etcd member at the address.
  static func clientURL(_ address: String) -> String {
    "https://\(EmittedAddress(text: address, placeholderNote: nil).host):\(StandardPort.etcd)"
  }

  /// Returns a comment such as `  # replace: address of master-1`, or an empty string.
  static func mark(_ addresses: EmittedAddress?...) -> String { mark(addresses) }

  /// Returns one trailing comment for all the placeholders on a line.
  static func mark(_ addresses: [EmittedAddress?]) -> String {
    note(addresses).map { "  # \($0)" } ?? ""
  }

  /// Returns the text of that comment, or `nil` if there are no placeholders.
  static func note(_ addresses: [EmittedAddress?]) -> String? {
    let placeholderNote = addresses.compactMap { $0?.placeholderNote }.uniqued
    return placeholderNote.isEmpty ? nil : "replace: " + placeholderNote.joined(separator: ", ")
  }
}

/// Allocates documentation addresses. Each role has its own network, so adding machines to one role
/// does not renumber another.
struct DocumentationNet {
  /// RFC 5737.
  static let controlPlane = DocumentationNet("192.0.2.")
  static let members = DocumentationNet("198.51.100.")
  static let balancers = DocumentationNet("203.0.113.")
  /// The placeholder VIP: the last host in the load balancer network, which is never allocated.
  static let shared = "203.0.113.254"
  /// The number of addresses available per network.
  static let most = 253

  private let prefix: String
  private var allocatedCount = 0

  init(_ prefix: String) { self.prefix = prefix }

  /// Returns the next address, or `nil` if the network is exhausted.
  mutating func next() -> String? {
    guard allocatedCount < Self.most else { return nil }
    allocatedCount += 1
    return "\(prefix)\(allocatedCount)"
  }
}
