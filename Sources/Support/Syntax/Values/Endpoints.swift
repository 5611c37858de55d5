/// The default ports of control-plane components.
public enum StandardPort {
  /// The port on which RKE2 servers register new nodes.
  public static let rke2Supervisor = 9345
  /// `--secure-port`, kubeadm's `bindPort`.
  public static let apiServer = 6443
  /// The port of a proxy on a control-plane node, where the API server has 6443.
  public static let proxyOnNodes = 8443
  /// The etcd client port.
  public static let etcd = 2379
  /// The etcd peer port.
  public static let etcdPeer = 2380
  /// The default port of `etcd gateway` and `etcd grpc-proxy`.
  public static let etcdGateway = 23790
}

/// A `host`, `host:port`, `[address]:port` or bare IPv6 address.
public struct HostPort: Hashable, Sendable {
  /// The host as written, without brackets.
  public let host: String
  public let port: Int?

  public init(host: String, port: Int?) {
    self.host = host
    self.port = port
  }

  /// Returns whether `port` is a likely typo of `other`: the same digits in a different order.
  public static func isTypo(_ port: Int, of other: Int) -> Bool {
    port != other && String(port).sorted() == String(other).sorted()
  }

  /// The `host:port` form, with an IPv6 address in brackets.
  public var text: String {
    let host = host.hasSubstring(":") ? "[\(host)]" : host
    return port.map { "\(host):\($0)" } ?? host
  }

  /// Parses `text`, or returns `nil` if the host is empty or the port is not in 1...65535.
  public static func parse(_ text: String) -> HostPort? {
    var text = text
    return text.withUTF8 { parse($0[...]) }
  }

  static func parse(_ bytes: Slice<UnsafeBufferPointer<UInt8>>) -> HostPort? {
    guard let first = bytes.first else { return nil }
    if first == UInt8(ascii: "[") {
      guard let close = bytes.firstIndex(of: UInt8(ascii: "]")) else { return nil }
      let host = String(decoding: bytes[(bytes.startIndex + 1)..<close], as: UTF8.self)
      guard IPAddress.parse(host) != nil else { return nil }
      let rest = bytes[(close + 1)...]
      if rest.isEmpty { return HostPort(host: host, port: nil) }
      guard rest.first == UInt8(ascii: ":"), let port = port(rest.dropFirst()) else { return nil }
      return HostPort(host: host, port: port)
    }
    guard let colon = bytes.firstIndex(of: UInt8(ascii: ":")) else {
      return HostPort(host: String(decoding: bytes, as: UTF8.self), port: nil)
    }
    let rest = bytes[(colon + 1)...]
    if rest.contains(UInt8(ascii: ":")) {
      let text = String(decoding: bytes, as: UTF8.self)
      return IPAddress.parse(text) == nil ? nil : HostPort(host: text, port: nil)
    }
    guard colon > bytes.startIndex, let port = port(rest) else { return nil }
    return HostPort(host: String(decoding: bytes[..<colon], as: UTF8.self), port: port)
  }

  private static func port(_ digits: Slice<UnsafeBufferPointer<UInt8>>) -> Int? {
    digits.number(digits: 5).flatMap { (1...65535).contains($0) ? $0 : nil }
  }
}

/// A URL of an etcd endpoint, such as `https://10.240.0.10:2379`.
public struct EndpointURL: Hashable, Sendable {
  /// The lowercased scheme, such as `https` or `unix`, if there is one.
  public let scheme: String?
  /// The lowercased host, without brackets.
  public let host: String
  /// The explicit port, or else the scheme's default (80 or 443), or else etcd's 2379.
  public let port: Int

  /// Whether the host is `localhost` or a loopback address.
  public var isLoopback: Bool { host == "localhost" || IPAddress.isLoopback(host) }

  /// Whether the host is a DNS name, which could resolve to any address.
  public var isNamed: Bool { host != "localhost" && IPAddress.parse(host) == nil }

  /// Returns whether the text is a host name or an address without a scheme or a port.
  public static func isBareHost(_ text: String) -> Bool {
    !text.hasSubstring("/") && HostPort.parse(text).map { $0.port == nil } == true
  }

  /// Parses a URL, or returns `nil` if it has no valid host. The scheme is optional, because some
  /// lists give it only for the first endpoint.
  public static func parse(_ text: String) -> EndpointURL? {
    var text = text
    return text.withUTF8 { parse($0) }
  }

  private static func parse(_ bytes: UnsafeBufferPointer<UInt8>) -> EndpointURL? {
    var start = 0
    var scheme: String?
    let colon = bytes.firstIndex(of: UInt8(ascii: ":")) ?? bytes.count
    if colon + 2 < bytes.count, bytes[colon + 1] == UInt8(ascii: "/"),
      bytes[colon + 2] == UInt8(ascii: "/")
    {
      let name = bytes[..<colon]
      guard !name.isEmpty, name.allSatisfy(\.isLetter) else { return nil }
      let isHTTPS = ByteSearch.starts(with: "https:", at: 0, in: bytes, limit: bytes.count)
      scheme = isHTTPS ? "https" : String(decoding: name, as: UTF8.self).inLowercase
      start = colon + 3
    }
    var end = start
    while end < bytes.count, !endsAuthority(bytes[end]) {
      guard bytes[end] > 0x20, bytes[end] != UInt8(ascii: ",") else { return nil }
      end += 1
    }
    guard let hostPort = HostPort.parse(bytes[start..<end]) else { return nil }
    let defaultPort =
      switch scheme {
      case "https": 443
      case "http": 80
      default: StandardPort.etcd
      }
    return EndpointURL(
      scheme: scheme, host: hostPort.host.inLowercase,
      port: hostPort.port ?? defaultPort)
  }

  private static func endsAuthority(_ byte: UInt8) -> Bool {
    byte == UInt8(ascii: "/") || byte == UInt8(ascii: "?") || byte == UInt8(ascii: "#")
  }
}
