import Syntax

/// The URL under which an API server's `--etcd-servers` should list an etcd member.
struct MemberEndpoint: Sendable {
  let url: String
  /// Whether the input leaves room for another host, scheme or port. It does not if a spec gives the
  /// member's address or host name, and every listed endpoint has one scheme and etcd's standard port.
  let isInferred: Bool
  /// The URL's host, if it is built from a name that haplan generated for the member.
  private(set) var madeUpHost: String?

  /// Returns `nil` unless the URL follows from the input, or there is a `placeholder` for its host. A
  /// member that is known only by name qualifies if the other endpoints use names too.
  init?(
    of member: Member, in cluster: Cluster, like servers: EtcdServers, placeholder: String? = nil
  ) {
    func remote(_ urls: [Located<String>]) -> (text: String, url: EndpointURL)? {
      urls.compactMap { text in EndpointURL.parse(text.value).map { (text.value, $0) } }
        .first { !$0.url.isLoopback }
    }
    let client = remote(member.clientURLs)
    if let client, client.url.scheme != nil {
      (url, isInferred) = (client.text, false)
      return
    }
    // A wholly stale list still shows the scheme and the port.
    let matched = servers.endpoints.filter { $0.member != nil }
    let listed = (matched.isEmpty ? servers.endpoints : matched).map(\.text)
    guard let model = remote(listed)?.url ?? listed.first.flatMap({ EndpointURL.parse($0.value) })
    else { return nil }
    let node = member.node.map { cluster.nodes[$0] }
    let name = Self.dnsName(of: member, in: cluster, like: servers)
    guard
      let host = name ?? client?.url.host ?? node?.address?.value
        ?? remote(member.peerURLs)?.url.host ?? placeholder,
      !Placeholder.isUnknown(host), EndpointURL.isBareHost(host)
    else { return nil }
    let port = client.flatMap { EndpointURL.isBareHost($0.text) ? nil : $0.url.port } ?? model.port
    url = "\(model.scheme ?? "https")://\(HostPort(host: host, port: port).text)"
    let stated = [client?.url.host, node?.address?.value, name == nil ? nil : member.name]
    let isAddressStated = cluster.spec(stating: servers.span) != nil && stated.contains(host)
    let areUniform = listed.map { EndpointURL.parse($0.value) }.allSatisfy {
      $0?.scheme == model.scheme && $0?.port == StandardPort.etcd && $0?.isLoopback == false
    }
    let isMadeUp = name != nil && Self.hasOnlyGeneratedName(member, in: cluster)
    isInferred =
      isMadeUp || !isAddressStated || !areUniform || model.scheme == nil || matched.isEmpty
    if isMadeUp { madeUpHost = host }
  }

  /// Returns whether the input only counts an external member, so that its machine is named after it.
  private static func hasOnlyGeneratedName(_ member: Member, in cluster: Cluster) -> Bool {
    guard !member.isNameStated, member.statedNode == nil, let index = member.node else {
      return false
    }
    return !cluster.nodes[index].isControlPlane && cluster.nodes[index].name == member.name
  }

  /// Returns the member's name with the DNS domain of the other endpoints, if each of them is named
  /// after its member or that member's node.
  private static func dnsName(of member: Member, in cluster: Cluster, like servers: EtcdServers)
    -> String?
  {
    let namings: [(Member) -> String?] = [
      { $0.node.flatMap { cluster.nodes[$0].isUnnamed ? nil : cluster.nodes[$0].name } },
      { $0.isNameStated ? $0.name : nil },
    ]
    let listed = servers.endpoints.compactMap { endpoint in
      endpoint.member.flatMap { index in
        EndpointURL.parse(endpoint.text.value).map { (cluster.etcd.members[index], $0.host) }
      }
    }
    // A machine that is listed by its address has that address as its name, too.
    guard listed.allSatisfy({ _, host in IPAddress.parse(host) == nil }) else { return nil }

    for name in namings {
      let domains = listed.map { other, host in
        name(other).flatMap { HostTable([$0]).contains(host) ? host.dropFirst($0.count) : nil }
      }.uniqued
      if domains.count == 1, let domain = domains[0], let own = name(member),
        !own.hasSubstring(".") || domain.isEmpty
      {
        return own + domain
      }
    }
    return nil
  }
}
