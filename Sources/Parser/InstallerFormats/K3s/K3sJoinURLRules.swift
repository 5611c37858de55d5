internal import Syntax

/// Corrects the `server` URL through which a server joins. RKE2 registers servers on port 9345, and
/// k3s on the API port.
struct K3sJoinURLRules {
  private static let scheme = "https://"
  private static let rke2Port = 9345

  /// Whether the input identifies k3s. This takes precedence over `isRKE2`; both may be false.
  let isK3s: Bool
  let isRKE2: Bool
  /// Whether the input has the command that starts the server, not only a config file.
  let isFromCommand: Bool

  /// Returns the URL with the required scheme and port: `cp1` becomes `https://cp1:9345` for RKE2.
  func completingSchemeAndPort(of url: String) -> String {
    // k3sup takes a bare host, and Rancher's agent takes Rancher's URL.
    if isFromCommand { return url.hasSubstring(":") ? Self.usingHTTPS(url) : url }

    let secureURL = Self.usingHTTPS(url)
    guard isRKE2, !isK3s else { return secureURL }

    // RKE2's registration port is not a URL default, so it must be explicit.
    let hasOnlyHost = secureURL.dropFirst(Self.scheme.count).allSatisfy { $0 != ":" && $0 != "/" }
    return hasOnlyHost ? "\(secureURL):\(Self.rke2Port)" : secureURL
  }

  /// Returns the URL with the registration port, if it ends in a port that is a likely mistake.
  func correctingPort(of url: String) -> String {
    guard let port = EndpointURL.parse(url)?.port, isMistake(port), url.hasSuffix(":\(port)") else {
      return url
    }

    let registrationPort = isK3s ? StandardPort.apiServer : Self.rke2Port
    return url.dropLast(String(port).count) + String(registrationPort)
  }

  /// Returns whether the port is the other distribution's, or a typo. Any other port may be a load
  /// balancer's.
  private func isMistake(_ port: Int) -> Bool {
    if isK3s { return port == Self.rke2Port || HostPort.isTypo(port, of: StandardPort.apiServer) }
    guard isRKE2 else { return false }

    return port == StandardPort.apiServer || HostPort.isTypo(port, of: Self.rke2Port)
      || Spelling.distance(String(port), String(Self.rke2Port)) == 1
  }

  /// Replaces a missing, plain or malformed scheme, as in `cp1`, `http://cp1` or `https:/cp1`.
  private static func usingHTTPS(_ url: String) -> String {
    let firstWord = url.prefix(while: \.isLetter)
    let afterScheme = url.dropFirst(["http", "https"].contains(firstWord) ? firstWord.count : 0)
    return scheme + afterScheme.drop { ":/".contains($0) }
  }
}
