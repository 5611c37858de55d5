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
    view.serversWithStatedLists.flatMap { server in
      server.servers.endpoints.compactMap { endpoint -> Violation? in
        guard let url = endpoint.url else { return nil }

        let reachesClientPort = endpoint.member != nil && url.port == StandardPort.etcd
        if reachesClientPort { return nil }

        // Another rule reports a URL without a port.
        let hasPort = endpoint.text.value.hasSubstring(":\(url.port)")
        guard hasPort, Self.isPeerPort(url, view.cluster) else { return nil }
        return violation(endpoint, url, server, view)
      }
    }
  }

  /// Returns whether a URL has a port that serves no clients: a member's peer port, the standard
  /// peer port, or a port that the member is not known to listen on.
  static func isPeerPort(_ url: EndpointURL, _ cluster: Cluster) -> Bool {
    func isURL(in texts: [Located<String>]) -> Bool {
      texts.contains { text in
        guard let other = EndpointURL.parse(text.value) else { return false }
        return other.host == url.host && other.port == url.port
      }
    }

    // A stated client URL serves clients, whatever its port.
    let members = cluster.etcd.members
    if case .stated = cluster.etcd.membership, members.contains(where: { isURL(in: $0.clientURLs) })
    {
      return false
    }

    if url.port == StandardPort.etcdPeer { return true }
    if members.contains(where: { isURL(in: $0.peerURLs) }) { return true }

    // Several members can share a host, so another one may serve this port.
    let hostServesOtherPort = members.contains { $0.listensOnOtherPort(than: url) }
    return hostServesOtherPort && !members.contains { isURL(in: $0.clientURLs + $0.listenURLs) }
  }

  /// Returns the index of the member that an endpoint with a peer port was meant to reach.
  static func member(meantBy endpoint: EtcdEndpoint, _ cluster: Cluster) -> Int? {
    guard let url = endpoint.url, isPeerPort(url, cluster) else { return nil }
    return cluster.etcd.members.firstIndex { member in
      let memberURLs = member.clientURLs + member.peerURLs
      if memberURLs.contains(where: { EndpointURL.parse($0.value)?.host == url.host }) {
        return true
      }

      let nodeHosts = member.node.map { cluster.nodes[$0].hosts } ?? []
      return HostTable([member.name] + nodeHosts).contains(url.host)
    }
  }

  /// Returns the violation for an endpoint that has the peer port, or another wrong port such as 2397.
  private func violation(
    _ endpoint: EtcdEndpoint, _ url: EndpointURL, _ server: APIServer, _ view: ClusterView
  ) -> Violation {
    let port = clientPort(url.host, view.cluster)
    let isMistypedPort =
      url.port != StandardPort.etcdPeer
      && view.cluster.etcd.members.contains { $0.listensOnOtherPort(than: url) }
    var violation = Violation(
      "port \(url.port) "
        + (isMistypedPort
          ? "is not the client port of this etcd member"
          : "is etcd's peer port, not its client port"),
      of: view.title(of: server), at: endpoint.text.span)
    violation.label = isMistypedPort ? "wrong port" : "peer port"

    // If all other members use the endpoint's port, this member's own port is the likelier typo.
    let others = view.cluster.etcd.members.filter { !$0.listensOnOtherPort(than: url) }
    let othersUseListedPort = others.allSatisfy { member in
      member.clientURLs.contains { EndpointURL.parse($0.value)?.port == url.port }
    }
    if isMistypedPort, others.count > 1, othersUseListedPort {
      violation.help =
        "check whether the member's port \(port) is a typo; the other members use \(url.port)"
      return violation
    }

    violation.help = "use client port \(port) in \(view.endpointsSetting(of: server))"
    if let span = span(ofPort: url.port, in: endpoint.text) {
      violation.setFix(
        "change the port to \(port)", safety: .safe, [.replaceText(span, ":\(port)")])
    }
    return violation
  }

  /// Returns the location of `:port` in a URL, or `nil` if the file does not have the URL verbatim.
  private func span(ofPort port: Int, in url: Located<String>) -> Span? {
    let text = url.value
    let portText = ":\(port)"
    let isVerbatim = url.span.range.count == text.utf8.count
    guard isVerbatim, let portRange = text.ranges(of: portText).last else { return nil }

    let offset = text.utf8.distance(from: text.startIndex, to: portRange.lowerBound)
    let start = Int(url.span.start) + offset
    return Span(url.span.file, start, start + portText.utf8.count)
  }

  /// Returns the client port of the member on `host`, or the standard one if it is unknown.
  private func clientPort(_ host: String, _ cluster: Cluster) -> Int {
    let urls = cluster.etcd.members.flatMap(\.clientURLs).compactMap { EndpointURL.parse($0.value) }
    return urls.first { $0.host == host && $0.port != StandardPort.etcdPeer }?.port
      ?? StandardPort.etcd
  }
}
