internal import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
internal import FormatRegistry
internal import FormatSupport
internal import Syntax

/// Writes out the parts of a spec whose short form, such as a count, cannot express the changes.
extension TopologyWriter {
  /// The edits that result from generating a spec for the cluster before and after the changes, and
  /// applying the difference to the document. It is `nil` for a description, which does not use the
  /// spec's keys.
  var rewritingEdits: [TextEdit]? { rewritingEdits(omitting: []) }

  /// The edits that rewrite only the endpoint and the load balancers, and update the counts of the nodes and
  /// the members in place. It is `nil` if the file lists both.
  var editsKeepingCounts: [TextEdit]? {
    guard cluster.nodes.contains(where: \.isUnnamed),
      let counts = machineEdits(in: [.nodes, .members]),
      !counts.isEmpty
    else { return nil }
    return rewritingEdits(omitting: ["nodes", "count", "etcd"]).map { counts + $0 }
  }

  private func rewritingEdits(omitting keys: [String]) -> [TextEdit]? {
    if editor.isDescription(at: document.anchor) { return nil }

    // If etcd is a guess, write only its topology, so that the user has one line to confirm.
    let isEtcdSupposed = !cluster.suppositions.isEmpty && cluster.etcd.members.isEmpty
    let omitted = keys + (isEtcdSupposed ? ["members", "etcdEndpoints", "seen"] : [])
    func spec(of version: Cluster) -> JSONValue {
      omitted.reduce(generatedSpec(of: version)) { $0.removing(key: $1) }
    }
    let edits = editor.edits(
      from: spec(of: cluster), to: spec(of: resultWithOriginalLists),
      adding: addedMachines.flatMap(additions).map(\.edit), at: document.anchor)
    return [edits, endpointEdits].allJoined
  }

  /// The changed cluster with each `--etcd-servers` as it is now, so that only `endpointEdits` touches
  /// that flag. A new node is written as a copy of the last one.
  private var resultWithOriginalLists: Cluster {
    let servers = option.cluster.apiServers.map { server in
      let original = cluster.apiServers.first { $0.name == server.name } ?? cluster.apiServers.last
      guard server.servers.isStated, let original else { return server }
      return APIServer(
        name: server.name, node: server.node, invocation: server.invocation,
        servers: original.servers)
    }
    return option.cluster.with(apiServers: servers)
  }

  /// Generates the spec of the original or the changed cluster, without the load balancer settings
  /// that other files state.
  private func generatedSpec(of version: Cluster) -> JSONValue {
    let spec = SpecBuilder(version).spec
    guard statesBalancers else { return spec.removing(key: "loadBalancers") }

    let backends = cluster.balancers.flatMap(\.listedBackends)
    let statesBackends = backends.allSatisfy { document.states($0.text.span) }
    return statesBackends ? spec : spec.removing(key: "backends")
  }
}

extension JSONValue {
  /// Returns the value without a key, at any depth.
  fileprivate func removing(key: String) -> JSONValue {
    switch self {
    case .object(let entries):
      .object(entries.filter { $0.key != key }.map { ($0.key, $0.value.removing(key: key)) })
    case .list(let items): .list(items.map { $0.removing(key: key) })
    default: self
    }
  }
}
