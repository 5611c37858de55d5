import ClusterModel
import Syntax

struct EtcdPeerURLClientPort: Rule {
  static let about = RuleMetadata(
    name: "etcd-peer-url-client-port", category: .quorum, grades: [.refused],
    summary: "An etcd member advertises its client port as its peer port.",
    rationale: """
      Members connect to each other at their --initial-advertise-peer-urls. The client port does \
      not accept peer traffic, so the member counts toward quorum but never participates.
      """,
    remedy: "Advertise the port from --listen-peer-urls (default: 2380).",
    sources: ["etcd-io/etcd#8298", "etcd.io docs op-guide/configuration"],
    supersedes: ["etcd-initial-cluster-mismatch"],
    examples: [
      .bad(member("⟦http://10.0.0.1:2379⟧"), file: "etcd.service"),
      .good(member("http://10.0.0.1:2380"), file: "etcd.service"),
    ])

  /// Returns an example unit file for a member whose peer URL is `advertised`.
  private static func member(_ advertised: String) -> String {
    ExampleText.unit(
      "/usr/bin/etcd", "--name=e1", "--listen-client-urls=http://10.0.0.1:2379",
      "--advertise-client-urls=http://10.0.0.1:2379", "--listen-peer-urls=http://10.0.0.1:2380",
      "--initial-advertise-peer-urls=\(advertised)")
  }

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.invocations(of: .etcd).compactMap { invocation in
      var violation = firstViolation(of: invocation, view)
      // The subject, such as "etcd on m1", lets this supersede etcd-initial-cluster-mismatch.
      violation?.subject = ElectingComponent.subject(of: invocation)
      return violation
    }
  }

  /// Returns the first fault in a member's peer URLs: it advertises a client port, it advertises a
  /// local address, or its --initial-cluster has a client port.
  private func firstViolation(of invocation: Invocation, _ view: ClusterView) -> Violation? {
    let ports = ListenPorts(
      client: view.urls(of: "listen-client-urls", invocation).map(\.value.port),
      peer: view.urls(of: "listen-peer-urls", invocation).map(\.value.port))
    let advertisedURLs = view.urls(of: "initial-advertise-peer-urls", invocation)
    let listedURLs = initialClusterURLs(invocation, view)

    return advertisedClientPortViolation(advertisedURLs, ports: ports)
      ?? advertisedLocalAddressViolation(advertisedURLs, listedURLs: listedURLs)
      ?? listedClientPortViolation(listedURLs, ports: ports)
  }

  /// The ports in a member's --listen-client-urls and --listen-peer-urls.
  private struct ListenPorts {
    let client: [Int]
    let peer: [Int]

    /// Returns whether `port` cannot take peer traffic. A port in both lists can serve clients and
    /// peers on different addresses, and a port in neither may be forwarded.
    func isOnlyForClients(_ port: Int) -> Bool {
      client.contains(port) && !peer.contains(port)
    }
  }

  /// Reports the first URL in --initial-advertise-peer-urls that has a client port.
  private func advertisedClientPortViolation(
    _ advertisedURLs: [Located<EndpointURL>], ports: ListenPorts
  ) -> Violation? {
    let wrongURL = advertisedURLs.first { ports.isOnlyForClients($0.value.port) }
    // Without --listen-peer-urls, the input does not show which port to advertise instead.
    guard let wrongURL, let peerPort = ports.peer.first else { return nil }

    var violation = Violation(
      "the peer URL uses client port \(wrongURL.value.port), so other members cannot reach "
        + "this one",
      of: "etcd", at: wrongURL.span)
    violation.label = "client port"
    violation.help = "use peer port \(peerPort) in --initial-advertise-peer-urls"
    return violation
  }

  /// Reports the first URL in --initial-advertise-peer-urls that has a loopback or wildcard address.
  /// A peer that connects to such an address reaches itself.
  ///
  /// - Parameter listedURLs: The peer URLs in the member's --initial-cluster.
  private func advertisedLocalAddressViolation(
    _ advertisedURLs: [Located<EndpointURL>], listedURLs: [Located<EndpointURL>]
  ) -> Violation? {
    guard let wrongURL = advertisedURLs.first(where: isLoopbackOrWildcard) else { return nil }

    // A local address works if all members run on one machine, as in a test setup.
    let listsRoutableURL = listedURLs.contains { !isLoopbackOrWildcard($0) }
    guard listsRoutableURL else { return nil }

    var violation = Violation(
      "the peer URL uses the local address \(wrongURL.value.host), so other members cannot reach "
        + "this one",
      of: "etcd", at: wrongURL.span)
    violation.help = "use the machine's routable address in --initial-advertise-peer-urls"
    return violation
  }

  /// Reports the URLs in --initial-cluster that have one of this member's client ports. Loopback
  /// URLs are skipped, because they indicate a test cluster with all members on one machine.
  private func listedClientPortViolation(_ listedURLs: [Located<EndpointURL>], ports: ListenPorts)
    -> Violation?
  {
    let wrongURLs = listedURLs.filter { url in
      ports.isOnlyForClients(url.value.port) && !url.value.isLoopback
    }
    // Without --listen-peer-urls, the input does not show which port to list instead.
    guard let firstURL = wrongURLs.first, let peerPort = ports.peer.first else { return nil }

    var violation = Violation(
      "--initial-cluster uses client port \(firstURL.value.port), where members cannot reach "
        + "each other",
      of: "etcd", at: firstURL.span)
    violation.related = wrongURLs.dropFirst().map { .init("also here", at: $0.span) }
    violation.help = "use peer port \(peerPort) in --initial-cluster"
    return violation
  }

  private func isLoopbackOrWildcard(_ url: Located<EndpointURL>) -> Bool {
    url.value.isLoopback || IPAddress.parse(url.value.host)?.isUnspecified == true
  }

  /// Returns the peer URLs of all members, as this member's --initial-cluster lists them, and skips
  /// malformed URLs. The result is empty if the flag is unset, or its value is unknown or
  /// malformed.
  private func initialClusterURLs(_ invocation: Invocation, _ view: ClusterView)
    -> [Located<EndpointURL>]
  {
    guard let flag = invocation.flag(InitialCluster.flag)?.flag,
      let list = InitialCluster(flag, in: view.file(flag.valueSpan.file))
    else { return [] }

    return list.entries.flatMap(\.urls).compactMap { text in
      EndpointURL.parse(text.value).map { Located($0, text.span) }
    }
  }
}
