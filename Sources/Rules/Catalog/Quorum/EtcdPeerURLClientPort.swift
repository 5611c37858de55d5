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

  private static func member(_ advertised: String) -> String {
    ExampleText.unit(
      "/usr/bin/etcd", "--name=e1", "--listen-client-urls=http://10.0.0.1:2379",
      "--advertise-client-urls=http://10.0.0.1:2379", "--listen-peer-urls=http://10.0.0.1:2380",
      "--initial-advertise-peer-urls=\(advertised)")
  }

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.invocations(of: .etcd).compactMap { invocation in
      var violation = violation(invocation, view)
      violation?.subject = ElectingComponent.subject(of: invocation)
      return violation
    }
  }

  /// Returns the first fault in a member's peer URLs: it advertises a client port, it advertises a
  /// local address, or its --initial-cluster has a client port.
  private func violation(_ invocation: Invocation, _ view: ClusterView) -> Violation? {
    let clientPorts = view.urls(of: "listen-client-urls", invocation).map(\.value.port)
    let peerPorts = view.urls(of: "listen-peer-urls", invocation).map(\.value.port)
    /// Returns whether the URL has a port that the member uses for clients but not for peers.
    func isForClients(_ url: Located<EndpointURL>) -> Bool {
      clientPorts.contains(url.value.port) && !peerPorts.contains(url.value.port)
    }
    let advertised = view.urls(of: "initial-advertise-peer-urls", invocation)
    let listed = initialClusterURLs(invocation, view)

    if let peerPort = peerPorts.first, let wrong = advertised.first(where: isForClients) {
      var violation = Violation(
        "the peer URL uses client port \(wrong.value.port), so other members cannot reach this one",
        of: "etcd", at: wrong.span)
      violation.label = "client port"
      violation.help = "use peer port \(peerPort) in --initial-advertise-peer-urls"
      return violation
    }

    // A peer that connects to a loopback or wildcard address reaches itself.
    if let wrong = advertised.first(where: isLoopbackOrWildcard),
      listed.contains(where: { !isLoopbackOrWildcard($0) })
    {
      var violation = Violation(
        "the peer URL uses the local address \(wrong.value.host), so other members cannot reach "
          + "this one",
        of: "etcd", at: wrong.span)
      violation.help = "use the machine's routable address in --initial-advertise-peer-urls"
      return violation
    }

    let wrongEntries = listed.filter { isForClients($0) && !$0.value.isLoopback }
    guard let first = wrongEntries.first, let peerPort = peerPorts.first else { return nil }

    var violation = Violation(
      "--initial-cluster uses client port \(first.value.port), where members cannot reach each other",
      of: "etcd", at: first.span)
    violation.related = wrongEntries.dropFirst().map { .init("also here", at: $0.span) }
    violation.help = "use peer port \(peerPort) in --initial-cluster"
    return violation
  }

  private func isLoopbackOrWildcard(_ url: Located<EndpointURL>) -> Bool {
    url.value.isLoopback || IPAddress.parse(url.value.host)?.isUnspecified == true
  }

  /// Returns the peer URLs in --initial-cluster.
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
