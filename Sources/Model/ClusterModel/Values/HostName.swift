public import Syntax

/// The spellings of host names and IP addresses. `HostTable` decides whether two are one machine.
public enum HostName {
  /// Returns the form in which hosts are compared. Addresses are canonicalized, and names are
  /// lowercased with `-` for `_`, which node names cannot contain.
  public static func key(_ host: String) -> String {
    if isNormalized(host) { return host }
    // An IPv4 address has only one spelling.
    if host.utf8.contains(UInt8(ascii: ":")), let address = IPAddress.parse(host) {
      return address.description
    }
    let name = host.inLowercase
    guard name.utf8.contains(UInt8(ascii: "_")) else { return name }
    return String(name.map { $0 == "_" ? "-" : $0 })
  }

  /// Returns the key of the host in an address or URL, which may have a scheme and a port.
  public static func addressKey(_ address: String) -> String {
    isNormalized(address) ? address : key(EndpointURL.parse(address)?.host ?? address)
  }

  /// Returns the form in which the host and port of endpoints are compared.
  public static func endpointKey(_ url: EndpointURL) -> String { "\(key(url.host)) \(url.port)" }

  /// Returns the form in which URLs are compared, including their scheme.
  public static func urlKey(_ url: String) -> String {
    guard let parsed = EndpointURL.parse(url) else { return url }
    return "\(url.prefix { $0 != ":" }.inLowercase) \(endpointKey(parsed))"
  }

  /// Returns whether the text is a bare IPv4 address or lowercase name, and so is its own key.
  static func isNormalized(_ host: String) -> Bool {
    var host = host
    return host.withUTF8 { bytes in
      bytes.allSatisfy {
        $0.isLowercase || $0.isDigit || $0 == UInt8(ascii: ".") || $0 == UInt8(ascii: "-")
      }
    }
  }

  /// Returns whether two addresses differ only in the last byte. One machine rarely has both.
  public static func areInSameSubnet(_ left: String, _ right: String) -> Bool {
    guard let left = IPAddress.parse(left), let right = IPAddress.parse(right) else { return false }
    return left != right && left.bytes.dropLast() == right.bytes.dropLast()
  }

  /// Returns whether two addresses in one subnet have transposed digits: `10.0.0.31` and
  /// `10.0.0.13`.
  public static func haveTransposedDigits(_ left: String, _ right: String) -> Bool {
    left.utf8.count == right.utf8.count && left.utf8.sorted() == right.utf8.sorted()
      && areInSameSubnet(left, right)
  }

  /// Returns whether a host leads only to the machine that connects.
  public static func isLoopback(_ host: String) -> Bool {
    host == "localhost" || IPAddress.isLoopback(host)
  }

  /// Returns whether a host is a name with a domain.
  public static func isQualified(_ host: String) -> Bool { label(host) != nil }

  /// Returns the key of a host without its domain.
  public static func shortName(_ host: String) -> String {
    let key = key(host)
    return label(key) ?? key
  }

  /// Returns the number in a name of the form that haplan generates, such as 2 for `etcd-2`.
  public static func number(in name: String, after prefix: String) -> Int? {
    name.hasPrefix("\(prefix)-") ? Int(shortName(name).dropFirst(prefix.count + 1)) : nil
  }

  /// Returns the first label, such as `m1` for `m1.example.com`, or `nil` for an IP address or an
  /// unqualified name.
  public static func label(_ key: String) -> String? {
    guard let end = key.offset(ofFirst: "."), end > 0, key.offset(ofFirst: ":") == nil,
      IPAddress.parse(key) == nil
    else { return nil }
    return key.slice(to: end)
  }
}

extension HostName {
  /// Returns whether a name is safe as a directory name, a hostname and a word in every format.
  public static func isPlain(_ name: String) -> Bool {
    guard let first = name.utf8.first, name.utf8.count <= 253 else { return false }
    return (first.isLetter || first.isDigit)
      && name.utf8.allSatisfy { $0.isLetter || $0.isDigit || "-.".utf8.contains($0) }
  }
}
