package import ClusterModel
package import Syntax

/// A machine or an etcd member, written as a name, an address, `host:port` or a URL.
package struct HostReference {
  package let text: Located<String>
  /// The host of an address or URL; `nil` for a plain name.
  package let host: Located<String>?
  package let isPeerURL: Bool

  package init(_ text: Located<String>) {
    let text = text.withoutCredentials
    self.text = text
    let isName =
      EndpointURL.isBareHost(text.value) && IPAddress.parse(text.value) == nil
      || Placeholder.isUnknown(text.value)
    let url = isName ? nil : EndpointURL.parse(text.value)
    host = url.map { Located($0.host, text.span) }
    isPeerURL = url?.port == StandardPort.etcdPeer
  }

  /// The host of an address or URL, or else the text.
  package var name: Located<String> { host ?? text }

  /// The member that the text refers to.
  package var member: MemberFact {
    let url = host.map { _ in text }
    return MemberFact(
      name: name, peers: [isPeerURL ? url : nil], clients: [isPeerURL ? nil : url], at: text.span)
  }
}

extension String {
  /// The text without the `user:password@` of a URL or a login.
  package var withoutCredentials: String {
    guard offset(ofFirst: "@") != nil, let sign = utf8.lastIndex(of: UInt8(ascii: "@")),
      let colon = self[..<sign].firstIndex(of: ":")
    else { return self }
    let scheme = self[colon...].hasPrefix("://") ? self[..<colon] + "://" : ""
    return String(scheme + self[utf8.index(after: sign)...])
  }
}

extension Located<String> {
  /// The text without the `user:password@` of a URL or a login.
  package var withoutCredentials: Located<String> { map(\.withoutCredentials) }
}

extension [MemberFact] {
  /// The members, with the port in each name that several of them took from the same host.
  package var distinguishedByPort: [MemberFact] {
    let counts = Dictionary(compactMap(\.name).map { ($0.value, 1) }, uniquingKeysWith: +)
    return map { member in
      guard let name = member.name, counts[name.value] ?? 0 > 1,
        let url = (member.clientURLs + member.peerURLs).first, url.span == name.span,
        let port = EndpointURL.parse(url.value)?.port
      else { return member }
      var member = member
      member.name = name.map { HostPort(host: $0, port: port).text }
      return member
    }
  }
}

extension String {
  /// The port of an address or a URL, unless it is only a default.
  package var writtenPort: Int? {
    guard let port = EndpointURL.parse(self)?.port, !EndpointURL.isBareHost(self) else {
      return nil
    }
    return hasSuffix(":\(port)") || hasSubstring(":\(port)/") ? port : nil
  }
}
