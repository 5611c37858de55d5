internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// The options of a `server` or `default-server` line. Later options override earlier ones.
struct HAProxyServerOptions {
  /// Options that take a value (haproxy configuration manual 5.2).
  static let optionsWithValue: Set<String> = [
    "addr", "agent-addr", "agent-inter", "agent-port", "agent-send", "alpn", "ca-file", "cc",
    "check-alpn", "check-pool-conn-name", "check-proto", "check-sni", "ciphers", "ciphersuites",
    "client-sigalgs", "cookie", "crl-file", "crt", "curves", "downinter", "error-limit", "fall",
    "fastinter", "guid", "hash-key", "healthcheck", "id", "idle-ping", "init-addr", "init-state",
    "inter", "interface", "ktls", "log-bufsize", "log-proto", "max-reuse", "maxconn", "maxqueue",
    "minconn", "namespace", "npn", "observe", "on-error", "on-marked-down", "on-marked-up",
    "pool-conn-name", "pool-low-conn", "pool-max-conn", "pool-purge-delay", "port", "proto",
    "proxy-v2-options", "quic-cc-algo", "redir", "resolve-net", "resolve-opts", "resolve-prefer",
    "resolvers", "rise", "shard", "sigalgs", "slowstart", "sni", "socks4", "source", "ssl-max-ver",
    "ssl-min-ver", "tcp-md5sig", "tcp-ut", "track", "usesrc", "verify", "verifyhost", "weight",
    "ws",
  ]

  var values: [String: ConfigWord] = [:]
  private(set) var isChecked = false
  /// The span of `check` or `no-check`.
  private(set) var checkSpan: Span?
  /// True for `check-ssl`, false for `no-check-ssl`, and otherwise `nil`.
  private(set) var checkTLS: Bool?
  private(set) var isTLS = false
  /// The `send-proxy` or `send-proxy-v2` option, which prepends a PROXY protocol header.
  private(set) var proxyProtocolOption: ConfigWord?
  private(set) var isBackup = false
  private(set) var isDisabled = false

  mutating func read(_ words: ArraySlice<ConfigWord>) {
    var rest = words
    while let word = rest.popFirst() {
      if Self.optionsWithValue.contains(word.text) {
        values[word.text] = rest.popFirst()
      } else {
        readWord(word)
      }
    }
  }

  private mutating func readWord(_ word: ConfigWord) {
    switch word.text {
    case "check", "no-check":
      isChecked = word.text == "check"
      checkSpan = word.span
    case "check-ssl": checkTLS = true
    case "no-check-ssl": checkTLS = false
    case _ where word.text.hasPrefix("send-proxy"): proxyProtocolOption = word
    case _ where word.text.hasPrefix("no-send-proxy"): proxyProtocolOption = nil
    case "ssl": isTLS = true
    case "no-ssl": isTLS = false
    case "backup": isBackup = true
    case "no-backup": isBackup = false
    case "disabled": isDisabled = true
    case "enabled": isDisabled = false
    default: break
    }
  }

  /// Whether the server follows another server's health check.
  var isTracking: Bool { values["track"] != nil }

  /// Whether the server is enabled and has a nonzero weight.
  var receivesConnections: Bool { !isDisabled && values["weight"]?.text != "0" }

  /// Returns a duration option in milliseconds, or HAProxy's default.
  func time(_ name: String, default standard: Int64) -> Fact<Int64> {
    values[name].map { $0.fact(HAProxyTime.milliseconds) } ?? .defaulted(standard)
  }

  func count(_ name: String, default standard: Int) -> Fact<Int> {
    values[name].map { $0.fact { Int($0) } } ?? .defaulted(standard)
  }
}

/// One `server` line.
struct HAProxyServer {
  let line: HAProxyConfig.Line
  var options: HAProxyServerOptions
  /// The network address, or `nil` for another kind, such as a Unix socket.
  let address: HAProxyAddress?

  /// Parses a line. `defaults` holds the options of the preceding `default-server` lines.
  init?(_ line: HAProxyConfig.Line, defaults: HAProxyServerOptions) {
    guard line.words.count >= 3 else { return nil }
    self.line = line
    options = defaults
    options.read(line.words[3...])
    address = HAProxyAddress(line.words[2])
  }

  var label: Located<String> { line.words[1].located }
  /// The address as it is written.
  var addressWord: ConfigWord { line.words[2] }
}

/// An address such as `10.0.0.1:6443`, `ipv4@10.0.0.1:6443`, `[::1]:6443`, `2001:db8::1:6443`, `m1`
/// or `*:6443`.
struct HAProxyAddress {
  let host: String
  let port: Int?
  let span: Span

  /// The address in the form that `HostPort` parses.
  var text: String { HostPort(host: host, port: port).text }

  init?(_ word: ConfigWord) { self.init(word.located) }

  /// Parses an address. The port follows the last colon (`str2sa_range` in src/tools.c).
  init?(_ word: Located<String>) {
    var text = word.value
    if let at = text.firstIndex(of: "@") {
      let family = String(text[..<at])
      guard Self.addressFamilies.contains(family) else { return nil }
      text = String(text[text.index(after: at)...])
    }
    guard !text.hasPrefix("/"), !text.hasPrefix("abns@") else { return nil }
    span = word.span
    if text.hasSuffix("]") {
      (host, port) = (Self.removingFamilyPrefix(text), nil)
    } else if let colon = text.lastIndex(of: ":") {
      host = Self.removingFamilyPrefix(String(text[..<colon]))
      let number = text[text.index(after: colon)...]
      port = Int(number.prefix(while: \.isNumber)).flatMap {
        (1...65535).contains($0) ? $0 : nil
      }
    } else {
      (host, port) = (text, nil)
    }
  }

  private static let addressFamilies: Set<String> = [
    "ip", "ipv4", "ipv6", "tcp", "tcp4", "tcp6", "stream+ip", "stream+ipv4", "stream+ipv6",
    // Added in 3.1.
    "mptcp", "mptcp4", "mptcp6",
  ]

  private static func removingFamilyPrefix(_ host: String) -> String {
    host.hasPrefix("[") && host.hasSuffix("]") ? String(host.dropFirst().dropLast()) : host
  }
}
