import ClusterModel
import Syntax

struct EtcdServersPeerPort: Rule {
  static let about = RuleMetadata(
    name: "etcd-servers-peer-port", category: .etcdEndpoints, grades: [.refused],
    summary: "An API server's etcd endpoint does not use the member's client port.",
    rationale: """
      The peer port is for traffic between members, and since etcd 3.6 it serves no client \
      requests at all. A mistyped port, such as 2397 for 2379, fails in every release. The API \
      server cannot become ready through such an endpoint.
      """,
    remedy: "Use the member's client port (default: 2379).",
    sources: ["etcd CHANGELOG-3.6, breaking changes (etcd-io/etcd#13565)"],
    examples: [
      .bad(
        ExampleCluster.external(
          "etcd-servers: https://10.0.0.21:2379,⟦https://10.0.0.22:2380⟧,https://10.0.0.23:2379"),
        fixed: ExampleCluster.external(ExampleCluster.allMembersFlag)),
      .bad(
        ExampleText.unit("/usr/local/bin/kube-apiserver", "--etcd-servers=⟦http://127.0.0.1:2380⟧"),
        file: "kube-apiserver.service", becomes: "http://127.0.0.1:2379"),
      .bad(
        ExampleText.externalEtcd("⟦https://10.0.0.21:2380⟧"), file: "kubeadm.yaml",
        becomes: "https://10.0.0.21:2379"),
      .good(ExampleCluster.external(ExampleCluster.allMembersFlag)),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    var violations: [Violation] = []
    for server in view.serversWithStatedLists {
      for endpoint in server.servers.endpoints {
        guard let url = endpoint.url else { continue }

        let reachesClientPort = endpoint.member != nil && url.port == StandardPort.etcd
        if reachesClientPort { continue }

        // Without an explicit port, `url.port` is only a default. Another rule reports such a URL.
        let hasExplicitPort = endpoint.text.value.hasSubstring(":\(url.port)")
        if hasExplicitPort, Self.hasNonClientPort(url, in: view.cluster) {
          violations.append(wrongPortViolation(endpoint, url: url, of: server, view))
        }
      }
    }
    return violations
  }

  /// Returns whether a URL has a port that serves no clients: a member's peer port, the standard
  /// peer port, or a port that the member is not known to listen on.
  static func hasNonClientPort(_ url: EndpointURL, in cluster: Cluster) -> Bool {
    let members = cluster.etcd.members

    /// Returns whether one of `memberURLs` has the host and port of `url`.
    func matchesAny(of memberURLs: [Located<String>]) -> Bool {
      memberURLs.contains { text in
        guard let memberURL = EndpointURL.parse(text.value) else { return false }
        return memberURL.host == url.host && memberURL.port == url.port
      }
    }

    // A client URL serves clients, whatever its port. That holds only if a file lists the members,
    // because inferred client URLs are copied from the endpoints that are being checked.
    if case .stated = cluster.etcd.membership {
      let isClientURL = members.contains { matchesAny(of: $0.clientURLs) }
      if isClientURL { return false }
    }

    if url.port == StandardPort.etcdPeer { return true }

    let isPeerURL = members.contains { matchesAny(of: $0.peerURLs) }
    if isPeerURL { return true }

    // Any other port is wrong only if a member on this host is known to use a different one.
    let hostServesOtherPort = members.contains { $0.listensOnOtherPort(than: url) }
    guard hostServesOtherPort else { return false }

    // Several members can share a host, so another one may serve this port.
    let isServedByAnyMember = members.contains { matchesAny(of: $0.clientURLs + $0.listenURLs) }
    return !isServedByAnyMember
  }

  /// Returns the index of the member that an endpoint with a wrong port was meant to reach, which is
  /// the first member on the endpoint's host. Returns `nil` if the port is not wrong.
  static func member(meantBy endpoint: EtcdEndpoint, _ cluster: Cluster) -> Int? {
    guard let url = endpoint.url, hasNonClientPort(url, in: cluster) else { return nil }

    return cluster.etcd.members.firstIndex { member in
      let memberURLs = member.clientURLs + member.peerURLs
      let hasURLOnHost = memberURLs.contains { EndpointURL.parse($0.value)?.host == url.host }
      if hasURLOnHost { return true }

      // The host may also be the member's name, or a name or address of its node.
      let nodeHosts = member.node.map { cluster.nodes[$0].hosts } ?? []
      return HostTable([member.name] + nodeHosts).contains(url.host)
    }
  }

  /// Reports an endpoint that has the peer port, or another wrong port such as 2397. The fix sets
  /// the client port, unless the member's own port looks like the typo.
  ///
  /// - Parameter url: The parsed form of `endpoint`.
  private func wrongPortViolation(
    _ endpoint: EtcdEndpoint, url: EndpointURL, of server: APIServer, _ view: ClusterView
  ) -> Violation {
    let clientPort = clientPort(onHost: url.host, in: view.cluster)
    let isMistypedPort =
      url.port != StandardPort.etcdPeer
      && view.cluster.etcd.members.contains { $0.listensOnOtherPort(than: url) }

    let message =
      isMistypedPort
      ? "port \(url.port) is not the client port of this etcd member"
      : "port \(url.port) is etcd's peer port, not its client port"
    var violation = Violation(message, of: view.title(of: server), at: endpoint.text.span)
    violation.label = isMistypedPort ? "wrong port" : "peer port"

    // If all other members use the endpoint's port, this member's own port is the likelier typo, so
    // the endpoint gets no fix.
    if isMistypedPort, allOtherMembersUsePort(of: url, in: view.cluster.etcd) {
      violation.help =
        "check whether the member's port \(clientPort) is a typo; the other members use \(url.port)"
      return violation
    }

    violation.help = "use client port \(clientPort) in \(view.endpointsSetting(of: server))"
    if let portSpan = span(ofPort: url.port, in: endpoint.text) {
      violation.setFix(
        "change the port to \(clientPort)", safety: .safe,
        [.replaceText(portSpan, ":\(clientPort)")])
    }
    return violation
  }

  /// Returns whether all members serve clients on the port of `url`, apart from the member that the
  /// URL was meant for. It takes at least two such members to outweigh that one.
  private func allOtherMembersUsePort(of url: EndpointURL, in etcd: EtcdCluster) -> Bool {
    /// Returns whether a member is on the URL's host, but serves clients on a different port.
    func isIntendedMember(_ member: Member) -> Bool { member.listensOnOtherPort(than: url) }

    let otherMembers = etcd.members.filter { !isIntendedMember($0) }
    guard otherMembers.count > 1 else { return false }

    return otherMembers.allSatisfy { member in
      member.clientURLs.contains { EndpointURL.parse($0.value)?.port == url.port }
    }
  }

  /// Returns the location of `:port` in a URL, or `nil` if the file does not have the URL verbatim.
  private func span(ofPort port: Int, in url: Located<String>) -> Span? {
    let text = url.value
    let portText = ":\(port)"

    // Offsets in the value apply to the file only if no escape or variable changed its length.
    let isVerbatim = url.span.range.count == text.utf8.count
    guard isVerbatim, let portRange = text.ranges(of: portText).last else { return nil }

    let offset = text.utf8.distance(from: text.startIndex, to: portRange.lowerBound)
    let start = Int(url.span.start) + offset
    return Span(url.span.file, start, start + portText.utf8.count)
  }

  /// Returns the client port of the member on `host`, or the standard one if it is unknown.
  private func clientPort(onHost host: String, in cluster: Cluster) -> Int {
    for clientURL in cluster.etcd.members.flatMap(\.clientURLs) {
      guard let url = EndpointURL.parse(clientURL.value), url.host == host else { continue }

      // A client URL that was inferred from a wrong endpoint can itself have the peer port.
      if url.port != StandardPort.etcdPeer { return url.port }
    }
    return StandardPort.etcd
  }
}
