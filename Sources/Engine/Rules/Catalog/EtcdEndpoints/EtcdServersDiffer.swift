import ClusterModel
import FaultTolerance
import Syntax

struct EtcdServersDiffer: Rule {
  static let about = RuleMetadata(
    name: "etcd-servers-differ", category: .etcdEndpoints, grades: [.weakness],
    summary: "API servers, or the installer's config, list different etcd members.",
    rationale: """
      The lists usually diverge when a member is replaced. An API server that lists fewer live \
      members tolerates fewer etcd failures than the others. If only the manifests were edited, the \
      next upgrade restores the installer's list.
      """,
    remedy: "List every voting member in --etcd-servers on every API server.",
    sources: ["kubespray docs/operations/nodes.md: manifests are edited by hand after a change"],
    examples: [
      .bad(
        servers(
          "⟦https://10.0.0.21:2379,https://10.0.0.22:2379⟧", ["etcd: {topology: external}"])),
      .good(servers("https://10.0.0.23:2379,https://10.0.0.22:2379,https://10.0.0.21:2379")),
    ])

  /// Returns a spec in which m1 lists every etcd member and m2 has `list`.
  private static func servers(
    _ list: String, _ etcd: [String] = ExampleCluster.external
  ) -> String {
    ExampleCluster.spec(
      [
        "controlPlane:", "  nodes:",
        "    - {name: m1, apiServer: {flags: {etcd-servers: "
          + "\"https://10.0.0.21:2379,https://10.0.0.22:2379,https://10.0.0.23:2379\"}}}",
        "    - {name: m2, apiServer: {flags: {etcd-servers: \"\(list)\"}}}",
      ] + etcd)
  }

  func violations(in view: ClusterView) -> [Violation] {
    differingServers(in: view) + [staleInstallerList(in: view)].compactMap(\.self)
  }

  /// Reports an installer's list that differs from the known members, or conflicts with an API server's own list.
  private func staleInstallerList(in view: ClusterView) -> Violation? {
    let cluster = view.cluster
    // An unresolved name may be a load balancer, unless its list shares other names with the API servers' own.
    guard let list = cluster.stated.installerEtcdList, let span = list.span,
      !list.hasUnresolvedHost || cluster.etcd.isListedByEndpoints && !list.members.isEmpty,
      let server = view.serversWithStatedLists.first(where: { $0.servers.source != .list })
    else { return nil }

    // Unless a file states the members, they come from the fullest list, so a stray endpoint shows a conflict.
    let strays = list.endpoints.filter { $0.member == nil && $0.url?.isLoopback == false }
    let statedAt: Span? = if case .stated(let span) = cluster.etcd.membership { span } else { nil }
    let missing = cluster.etcd.members.indices.filter {
      cluster.etcd.members[$0].isPresentVoter && !list.members.contains($0)
    }
    guard !strays.isEmpty || statedAt != nil && !missing.isEmpty, cluster.membersHaveAddresses
    else { return nil }

    let tool = cluster.installer?.name ?? "the installer"
    let fault =
      strays.isEmpty
      ? "lack \(Words.few(missing.map { cluster.etcd.members[$0].name }))"
      : "include \(Words.few(strays.compactMap(\.url?.host))), which "
        + (statedAt == nil ? "\(server.name) does not list" : "etcd does not have")
    var violation = Violation("the etcd endpoints of \(tool) \(fault)", at: span)
    violation.notes = [
      "at the next upgrade, \(tool) replaces --etcd-servers with this list from \(view.file(span.file)?.name ?? "its config")"
    ]
    if cluster.formats.contains(.kubeadm) {
      violation.notes.append("a running cluster keeps this list in the kubeadm-config ConfigMap")
    }
    violation.related = [
      (server.servers.span, "list on \(server.name)"), (statedAt, "etcd members defined here"),
    ]
    .compactMap { span, label in span.map { .init(label, at: $0) } }.uniqued(by: \.span)
    violation.help = "list the current members in both places; `etcdctl member list` shows them"
    violation.isUnconfirmed = !list.strayNames.isEmpty || list.hasUnresolvedHost
    return violation
  }

  /// Reports the first API server whose --etcd-servers has other members than the first list.
  private func differingServers(in view: ClusterView) -> [Violation] {
    let servers = view.serversWithStatedLists.filter { hasComparableList($0, view) }
    guard let first = servers.first, let firstSpan = first.servers.span else { return [] }

    let firstKeys = endpointKeys(first, view)
    guard let other = servers.first(where: { endpointKeys($0, view) != firstKeys }),
      let otherSpan = other.servers.span
    else { return [] }

    let otherKeys = endpointKeys(other, view)
    var violation = Violation(
      "\(other.name) and \(first.name) list different etcd members: \(other.name) has "
        + describeDifference(of: otherKeys, from: firstKeys), at: otherSpan)
    // Two names may be aliases of one member, unless one list contains the other.
    let isContained = otherKeys.isSubset(of: firstKeys) || firstKeys.isSubset(of: otherKeys)
    violation.isUnconfirmed =
      !isContained
      && (first.servers.endpoints + other.servers.endpoints).contains { $0.url?.isNamed == true }
    violation.related = [.init("list on \(first.name)", at: firstSpan)]
    violation.help =
      "list every voting member in \(view.cluster.etcdEndpointsSetting) on every API server"

    // etcd-servers-incomplete supersedes this finding if it has the same subject, so use the
    // subject of the list that lacks members.
    let serverMissingMembers = otherKeys.isSuperset(of: firstKeys) ? first : other
    violation.subject = EtcdServersUnknownEndpoint.subject(of: serverMissingMembers)
    return [violation]
  }

  /// Returns whether an API server's list should have the same members as the other lists.
  private func hasComparableList(_ server: APIServer, _ view: ClusterView) -> Bool {
    // kubeadm lists only the local member by design, so its lists always differ.
    if listsOnlyLocalEtcd(server, view.cluster) { return false }

    // A load balancer, or a hostname that no input resolves, may reach any member.
    if server.servers.hasUnresolvedHost { return false }

    // A list without any member has a finding of its own.
    return !endpointKeys(server, view).isEmpty
  }

  /// Returns whether an API server lists only loopback URLs, or only the member on its own node.
  private func listsOnlyLocalEtcd(_ server: APIServer, _ cluster: Cluster) -> Bool {
    let endpoints = server.servers.endpoints
    if endpoints.allSatisfy({ $0.url?.isLoopback == true }) { return true }

    let areAllMembers = endpoints.allSatisfy { $0.member != nil }
    return areAllMembers && server.listsOnlyLocalMember(of: cluster.etcd.members)
  }

  /// Returns a key for each endpoint: its member if known, or else its URL. Skips the endpoints
  /// that etcd-servers-unknown-endpoint reports.
  private func endpointKeys(_ server: APIServer, _ view: ClusterView) -> Set<String> {
    let unknownEndpoints = EtcdServersUnknownEndpoint.unknownEndpoints(of: server, view)
    let unknownSpans = unknownEndpoints.map(\.text.span)

    var keys: Set<String> = []
    for endpoint in server.servers.endpoints where !unknownSpans.contains(endpoint.text.span) {
      // An endpoint with the wrong port has its own finding, and counts as its member here.
      let member = endpoint.member ?? EtcdServersPeerPort.member(meantBy: endpoint, view.cluster)
      if let member {
        keys.insert("member \(member)")
      } else {
        keys.insert(endpoint.text.value)
      }
    }
    return keys
  }

  /// Returns a phrase such as "1 fewer" or "1 missing and 2 extra" for two sets of endpoint keys.
  private func describeDifference(of other: Set<String>, from expected: Set<String>) -> String {
    let missing = expected.subtracting(other).count
    let extra = other.subtracting(expected).count
    if extra == 0 { return "\(missing) fewer" }
    if missing == 0 { return "\(extra) more" }
    return "\(missing) missing and \(extra) extra"
  }
}
