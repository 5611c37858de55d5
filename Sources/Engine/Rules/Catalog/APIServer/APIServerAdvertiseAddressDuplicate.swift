import ClusterModel
import Syntax

struct APIServerAdvertiseAddressDuplicate: Rule {
  private static let flag = "advertise-address"

  static let about = RuleMetadata(
    name: "apiserver-advertise-address-duplicate", category: .apiServer, grades: [.weakness],
    summary: "Several API servers advertise the same address.",
    rationale: """
      The kubernetes Service has one endpoint per advertised address. If two API servers advertise the \
      same address, pods reach only one of them. When that one is down, the other keeps renewing the \
      endpoint, so connections from pods fail even though an API server is up. Advertising a load \
      balancer's address sends pod traffic on a detour through the load balancer.
      """,
    remedy: "Set --advertise-address to each node's own address, or remove the flag.",
    sources: ["pkg/controlplane/reconcilers/lease.go"],
    supersedes: ["advertise-address-is-vip", "node-address-in-shared-config"],
    fixRisk: "the serving certificates must include the new addresses",
    examples: [
      .bad(
        nodes(
          "{name: m1, address: 10.0.0.1, apiServer: {flags: {advertise-address: 10.0.0.1}}}",
          "{name: m2, address: 10.0.0.2, apiServer: {flags: {advertise-address: ⟦10.0.0.1⟧}}}"),
        becomes: "10.0.0.2"),
      .bad(ExampleText.apiServer("advertise-address: ⟦10.0.0.4⟧")),
      .good(
        nodes(
          "{name: m1, address: 10.0.0.1, apiServer: {flags: {advertise-address: 10.0.0.1}}}",
          "{name: m2, address: 10.0.0.2, apiServer: {flags: {advertise-address: 10.0.0.2}}}",
          "{name: m3, address: 10.0.0.3, apiServer: {flags: {advertise-address: 10.0.0.3}}}")),
      .good(ExampleText.apiServer("advertise-address: 0.0.0.0")),
    ])

  private static func nodes(_ nodes: String...) -> String {
    ExampleCluster.spec(
      ["controlPlane:", "  etcdEndpoints: local", "  nodes:"] + nodes.map { "    - \($0)" }
        + ["etcd: stacked"])
  }

  /// An API server and its --advertise-address.
  private struct Advertiser {
    let server: APIServer
    let address: String
    let span: Span
    let flagSet: Int

    init?(_ server: APIServer) {
      // A node that a proposed change adds borrows another's flags, but will have its own address.
      if let machine = server.invocation.machine, machine != server.name { return nil }
      guard let (flag, set) = server.invocation.flag(APIServerAdvertiseAddressDuplicate.flag),
        let text = flag.text, let address = IPAddress.parse(text), !address.isUnspecified
      else { return nil }
      self.server = server
      self.address = String(describing: address)
      span = flag.valueSpan
      flagSet = set
    }
  }

  func violations(in view: ClusterView) -> [Violation] {
    let advertisers = view.cluster.apiServers.compactMap(Advertiser.init)
    return advertisers.grouped(by: \.address).compactMap { violation($0, view) }
  }

  private func violation(_ group: [Advertiser], _ view: ClusterView) -> Violation? {
    guard let first = group.first, let second = group.dropFirst().first else { return nil }
    let names = group.map(\.server.name)
    let who = "\(Words.listed(names)) \(names.count == 2 ? "both" : "all")"
    let place = group.first { $0.span != first.span } ?? second
    var violation = Violation(
      "\(who) advertise \(first.address), so the kubernetes Service counts them as one",
      of: "kube-apiserver", at: place.span)
    violation.related = group.uniqued(by: \.span).filter { $0.span != place.span }.map {
      .init("advertised by \($0.server.name)", at: $0.span)
    }
    let set = view.cluster.flagSets[first.flagSet]
    violation.help =
      set.format == .k0sctl && set.style == .derived
      ? "remove `api.address`, so that each controller advertises its own address"
      : "set --advertise-address to each node's own address"
    if view.cluster.balancers.contains(where: { $0.kind == .nodeLocal }), set.format == .k0sctl {
      violation.notes = ["node-local load balancing then has only one upstream"]
    }
    violation.subject = HostName.addressKey(first.address)
    if let owner = view.addressRoles[first.address].balancerOwner(in: view.cluster) {
      violation.related.append(owner.related)
    }
    violation.fix = fix(group, view)
    return violation
  }

  /// Returns a fix that advertises each node's own address, if every node has an IP address and a
  /// flag set of its own.
  private func fix(_ group: [Advertiser], _ view: ClusterView) -> Fix? {
    var changes: [Change] = []
    for advertiser in group {
      guard let node = advertiser.server.node, view.cluster.nodes.indices.contains(node),
        let address = view.cluster.nodes[node].address.flatMap({ IPAddress.parse($0.value) }),
        !view.isShared(flagSet: advertiser.flagSet)
      else { return nil }
      let text = String(describing: address)
      if text != advertiser.address {
        changes.append(
          .setFlag(flagSet: advertiser.flagSet, name: Self.flag, value: text))
      }
    }
    return changes.isEmpty
      ? nil : Fix("advertise each node's own address", safety: .unsafe, changes)
  }
}
