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

  /// Sets the fix, if the input gives the URL of each missing member or they may be made up. `names` is
  /// the phrase for these members.
  func add(to violation: inout Violation, missing: [Int], names: String) {
    guard case .flag(let set) = server.servers.source else { return }

    let writer = EtcdServersWriter(endpoints(adding: missing), like: server.servers, in: cluster)
    let addresses = placeholders(writer.membersWithoutURL.count)
    var unused = addresses[...]
    guard let listed = writer.urls(placeholder: { _ in unused.popFirst() })?.uniqued else { return }

    let isCertain = writer.isCertain && server.servers.strayNames.isEmpty
    setFix(
      of: &violation, titled: title(adding: names, count: missing.count, result: listed),
      to: listed, in: set, isCertain: isCertain, madeUp: addresses)
  }

  /// Sets a fix that adds made-up addresses to a list whose endpoints cannot be matched to members.
  func addPlaceholders(to violation: inout Violation, count: Int) {
    let listed = server.servers.endpoints.map(\.text.value).uniqued
    let addresses = placeholders(count)
    guard case .flag(let set) = server.servers.source, !addresses.isEmpty,
      let model = listed.first.flatMap({ EndpointURL.parse($0) })
    else { return }

    let added = addresses.map { "\(model.scheme ?? "https")://\($0):\(model.port)" }
    setFix(
      of: &violation, titled: "add the missing members to \(view.endpointsSetting(of: server))",
      to: listed + added, in: set, isCertain: false, madeUp: addresses)
  }

  /// Returns made-up addresses. Only a spec or a description gets any, because no API server runs from it.
  private func placeholders(_ count: Int) -> [String] {
    guard let spec, server.servers.strayNames.isEmpty, let file = view.file(spec.anchor.file)
    else { return [] }
    return MadeUpValue.addresses(count, besides: file.bytes[spec.anchor.range])
  }

  private func setFix(
    of violation: inout Violation, titled title: String, to urls: [String], in set: Int,
    isCertain: Bool, madeUp: [String]
  ) {
    var fix = Fix(
      title, safety: view.isManagedByKubeadm(server) ? .suggestion : isCertain ? .safe : .unsafe,
      [.setFlag(flagSet: set, name: "etcd-servers", value: urls.joined(separator: ","))])
    fix.madeUp = madeUp.map(MadeUpValue.init(address:))
    violation.setFix(by: fix)
    violation.listsMembersInSpec = spec != nil && server.servers.strayNames.isEmpty
    if !madeUp.isEmpty { violation.fixRisk = "the input has no address for a missing member" }
  }

  /// Returns the endpoints of the completed list. Those of the `added` members have no text yet.
  private func endpoints(adding added: [Int]) -> [EtcdEndpoint] {
    // An unknown endpoint is a typo to replace if the list has no spare entry or no member, or if
    // another API server lists exactly the voting members.
    let count = cluster.etcd.members.count(where: \.isPresentVoter)
    let isTypo =
      server.servers.endpoints.count <= count || added.count == count
      || view.serversWithStatedLists.contains { other in
        view.voters(listedBy: other).count == count
          && other.servers.endpoints.allSatisfy { $0.member != nil || $0.isUnresolved }
      }

    var unlisted = added.map { EtcdEndpoint(text: Located("", cluster.anchor), member: $0) }[...]
    var listed: [EtcdEndpoint] = []
    for endpoint in server.servers.endpoints {
      let isUnknown = endpoint.member == nil && !endpoint.isUnresolved
      if !(isTypo && isUnknown) {
        listed.append(endpoint)
      } else if let replacement = unlisted.popFirst() {
        listed.append(replacement)
      }
    }

    for endpoint in unlisted { listed.insert(endpoint, inOrderOf: \.member) }
    return listed
  }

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
