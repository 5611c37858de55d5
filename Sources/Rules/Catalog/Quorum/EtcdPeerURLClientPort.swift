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

  private func violation(_ invocation: Invocation, _ view: ClusterView) -> Violation? {
    let clients = view.urls(of: "listen-client-urls", invocation).map(\.value.port)
    let peers = view.urls(of: "listen-peer-urls", invocation).map(\.value.port)
    /// Returns whether the URL has a port that the member uses for clients but not for peers.
    func isForClients(_ url: Located<EndpointURL>) -> Bool {
      clients.contains(url.value.port) && !peers.contains(url.value.port)
    }
    let own = view.urls(of: "initial-advertise-peer-urls", invocation)
    let listed = entries(invocation, view)
    if let peer = peers.first, let wrong = own.first(where: isForClients) {
      var violation = Violation(
        "the peer URL uses client port \(wrong.value.port), so other members cannot reach this one",
        of: "etcd", at: wrong.span)
      violation.label = "client port"
      violation.help = "use peer port \(peer) in --initial-advertise-peer-urls"
      return violation
    }
    // A peer that connects to a loopback or wildcard address reaches itself.
    if let wrong = own.first(where: isOwn), listed.contains(where: { !isOwn($0) }) {
      var violation = Violation(
        "the peer URL uses the local address \(wrong.value.host), so other members cannot reach "
          + "this one",
        of: "etcd", at: wrong.span)
      violation.help = "use the machine's routable address in --initial-advertise-peer-urls"
      return violation
    }
    let others = listed.filter { isForClients($0) && !$0.value.isLoopback }
    guard let first = others.first, let peer = peers.first else { return nil }
    var violation = Violation(
      "--initial-cluster uses client port \(first.value.port), where members cannot reach each other",
      of: "etcd", at: first.span)
    violation.related = others.dropFirst().map { .init("also here", at: $0.span) }
    violation.help = "use peer port \(peer) in --initial-cluster"
    return violation
  }

  private func isOwn(_ url: Located<EndpointURL>) -> Bool {
    url.value.isLoopback || IPAddress.parse(url.value.host)?.isUnspecified == true
  }

  /// Returns the peer URLs in --initial-cluster.
  private func entries(_ invocation: Invocation, _ view: ClusterView) -> [Located<EndpointURL>] {
    invocation.flag(InitialCluster.flag).flatMap { flag, _ in
      InitialCluster(flag, in: view.file(flag.valueSpan.file))
    }?.entries.flatMap(\.urls).compactMap { text in
      EndpointURL.parse(text.value).map { Located($0, text.span) }
    } ?? []
  }
}
