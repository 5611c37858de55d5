import ClusterModel
import FaultTolerance
import Syntax

/// Builds the fix that gives one `--etcd-servers` flag the members that it lacks.
struct EtcdListFix {
  let server: APIServer
  let view: ClusterView

  private var cluster: Cluster { view.cluster }
  /// The spec or description that has the flag; `nil` if an API server runs from its file.
  private var spec: MachineDocument? { cluster.spec(stating: server.servers.span) }

  /// Sets a fix that adds the members at the indices `missing`, unless one of them has neither a known
  /// URL nor a placeholder. `names` is their phrase in the fix's title, such as "e2 and e3".
  func add(to violation: inout Violation, missing: [Int], names: String) {
    guard case .flag(let set) = server.servers.source else { return }

    let writer = EtcdServersWriter(endpoints(adding: missing), like: server.servers, in: cluster)
    // A real API server must not get a host that may not exist.
    guard spec != nil || writer.madeUpHosts.isEmpty else { return }

    let addresses = placeholders(writer.membersWithoutURL.count)
    var unusedAddresses = addresses[...]
    guard let listed = writer.urls(placeholder: { _ in unusedAddresses.popFirst() })?.uniqued else {
      return
    }

    let isCertain = writer.isCertain && server.servers.strayNames.isEmpty
    setFix(
      of: &violation, titled: title(adding: names, count: missing.count, result: listed),
      to: listed, in: set, isCertain: isCertain,
      madeUp: writer.madeUpHosts + addresses.map(MadeUpValue.init(address:)))
  }

  /// Offers the member on the API server's own node, if a full list would miss the limit on the takeover time. It
  /// becomes the fix if no lease timings can make up for the full list.
  func offerLocalMember(in violation: inout Violation) {
    guard cluster.hasMemberBesideEachAPIServer, case .flag(let set) = server.servers.source,
      server.servers.endpoints.contains(where: { $0.url != nil })
    else { return }

    let url = server.servers.loopbackURL
    let title = "list only the local member, \(url), in \(view.endpointsSetting(of: server))"
    switch view.failover.leaseChoiceAfterLongerLists {
    case .set:
      violation.notes.append(
        "with every member listed, the failover limit needs shorter lease timings; to avoid that, \(title)"
      )
    case .impossible:
      violation.notes.append("with every member listed, no lease timings meet the failover limit")
      violation.setFix(
        by: Fix(title, safety: .unsafe, [.setFlag(flagSet: set, name: "etcd-servers", value: url)]))
      violation.listsMembersInSpec = false
      violation.fixRisk = EtcdServers.riskOfLoopback
    case .keep, .unknown, nil: break
    }
  }

  /// Sets a fix that adds made-up addresses to a list whose endpoints cannot be matched to members.
  func addPlaceholders(to violation: inout Violation, count: Int) {
    let listed = server.servers.endpoints.map(\.text.value).uniqued
    let addresses = placeholders(count)
    guard case .flag(let set) = server.servers.source, !addresses.isEmpty,
      let template = listed.first.flatMap({ EndpointURL.parse($0) })
    else { return }

    let added = addresses.map { "\(template.scheme ?? "https")://\($0):\(template.port)" }
    setFix(
      of: &violation, titled: "add the missing members to \(view.endpointsSetting(of: server))",
      to: listed + added, in: set, isCertain: false,
      madeUp: addresses.map(MadeUpValue.init(address:)))
  }

  /// Returns made-up addresses. Only a spec or a description gets any, because no API server runs from it.
  private func placeholders(_ count: Int) -> [String] {
    guard let spec, server.servers.strayNames.isEmpty, let file = view.file(spec.anchor.file)
    else { return [] }
    return MadeUpValue.addresses(count, besides: file.bytes[spec.anchor.range])
  }

  /// Sets a fix that writes `urls` to the flag. `madeUp` has the placeholder hosts among them.
  private func setFix(
    of violation: inout Violation, titled title: String, to urls: [String], in set: Int,
    isCertain: Bool, madeUp: [MadeUpValue]
  ) {
    let safety: Fix.Safety =
      if view.isManagedByKubeadm(server) {
        .suggestion
      } else if isCertain {
        .safe
      } else {
        .unsafe
      }

    var fix = Fix(
      title, safety: safety,
      [.setFlag(flagSet: set, name: "etcd-servers", value: urls.joined(separator: ","))])
    fix.madeUp = madeUp
    violation.setFix(by: fix)
    violation.listsMembersInSpec = spec != nil && server.servers.strayNames.isEmpty
    if !madeUp.isEmpty { violation.fixRisk = "the input has no address for a missing member" }
  }

  /// Returns the endpoints of the completed list. Those of the `added` members have no text yet.
  private func endpoints(adding added: [Int]) -> [EtcdEndpoint] {
    let replacesUnknown = areUnknownEndpointsTypos(missingCount: added.count)
    var unlisted = ArraySlice(
      added.map { EtcdEndpoint(text: Located("", cluster.anchor), member: $0) })

    var listed: [EtcdEndpoint] = []
    for endpoint in server.servers.endpoints {
      let isUnknown = endpoint.member == nil && !endpoint.isUnresolved
      if isUnknown, replacesUnknown {
        // A missing member takes the position of the typo, which is dropped if none is left.
        if let replacement = unlisted.popFirst() { listed.append(replacement) }
      } else {
        listed.append(endpoint)
      }
    }

    for endpoint in unlisted { listed.insert(endpoint, inOrderOf: \.member) }
    return listed
  }

  /// Returns whether the endpoints that match no member should be replaced rather than kept.
  private func areUnknownEndpointsTypos(missingCount: Int) -> Bool {
    let voterCount = cluster.etcd.members.count(where: \.isPresentVoter)
    let hasNoSpareEntry = server.servers.endpoints.count <= voterCount
    let listsNoVoter = missingCount == voterCount
    if hasNoSpareEntry || listsNoVoter { return true }

    // Another API server that lists exactly the voting members shows the intended list.
    return view.serversWithStatedLists.contains { other in
      view.voters(listedBy: other).count == voterCount
        && other.servers.endpoints.allSatisfy { $0.member != nil || $0.isUnresolved }
    }
  }

  /// Returns the title of a fix that adds `count` members and leaves the URLs `result` in the list.
  private func title(adding names: String, count: Int, result: [String]) -> String {
    let setting = view.endpointsSetting(of: server)
    let replaced = server.servers.endpoints.map(\.text.value).filter { !result.contains($0) }
      .map { EndpointURL.parse($0)?.host ?? "an unknown endpoint" }
    guard !replaced.isEmpty else { return "add \(names) to \(setting)" }
    return
      "replace \(Words.listed(replaced)) with the \(Words.noun("URL", for: count)) of \(names) in \(setting)"
  }
}

extension ClusterView {
  /// Returns the voting members that an API server lists, including any listed with the peer port.
  func voters(listedBy server: APIServer) -> Set<Int> {
    let meant = server.servers.endpoints.compactMap { endpoint in
      endpoint.member ?? EtcdServersPeerPort.member(meantBy: endpoint, cluster)
    }
    return Set(meant.filter { cluster.etcd.members[$0].isPresentVoter })
  }
}
