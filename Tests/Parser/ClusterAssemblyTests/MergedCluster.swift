import ClusterAssembly
import ClusterModel
import Syntax

/// An order-independent text summary of a merged cluster.
struct MergedCluster {
  let cluster: Cluster
  let lines: [String]

  /// Merges the fragments in the given order.
  init(_ parts: [FragmentLine]) {
    let files = Dictionary(parts.map { ($0.file.id, $0.file) }, uniquingKeysWith: { $1 })
    let cluster = Cluster(merging: parts.map(\.part), name: "test") { files[$0] }
    self.cluster = cluster
    lines =
      [Self.nodes(cluster), Self.members(cluster.etcd, cluster)]
      + cluster.overrides.map { Self.members($0, cluster) }.sorted()
      + Self.servers(cluster) + Self.facts(cluster) + cluster.conflicts.map(Self.conflict).sorted()
  }

  /// The summary without the locations of conflicts, which can depend on the order.
  var meaning: Set<String> { Set(lines.map { $0.replacing(#/ in part \d+/#, with: "") }) }

  private static func list(_ items: [String]) -> String {
    items.isEmpty ? "none" : items.sorted().joined(separator: ", ")
  }

  private static func nodes(_ cluster: Cluster) -> String {
    let nodes = cluster.controlPlaneNodes.map { node in
      ([node.name] + node.domains.flatMap(\.names)).joined(separator: " in ")
    }
    return "nodes \(cluster.controlPlaneBasis.rawValue): \(list(nodes))"
  }

  private static func members(_ etcd: EtcdCluster, _ cluster: Cluster) -> String {
    let members = etcd.members.map { member in
      let place = member.node.map { " on \(cluster.nodes[$0].name)" } ?? ""
      return "\(member.name)\(place)\(member.canVote ? "" : ", not there")"
    }
    let known =
      switch etcd.membership {
      case .stated: "stated"
      case .namedByEndpoints: "by endpoints"
      case .seen: "seen"
      case .assumed: "assumed"
      case .atLeast(let count): "at least \(count)"
      }
    let topology = etcd.topology.map { " \($0.value.rawValue)" } ?? ""
    return "\(etcd.title)\(topology), \(known): \(list(members))"
  }

  private static func servers(_ cluster: Cluster) -> [String] {
    cluster.apiServers.compactMap { server in
      guard server.servers.isStated else { return nil }
      let members = server.servers.members.map { cluster.etcd.members[$0].name }
      return "\(server.name) asks: \(list(members))"
    }.sorted()
  }

  private static func facts(_ cluster: Cluster) -> [String] {
    [
      cluster.kubernetesVersion.map { "version \($0.value.drop { $0 == "v" })" },
      cluster.endpoint.map { "endpoint \($0.value)" },
      cluster.stated.otherDatastore.map { "datastore \($0.value)" },
    ].compactMap(\.self)
  }

  private static func conflict(_ conflict: Conflict) -> String {
    let sides = [conflict.first, conflict.second].map { side in
      "\(side.value) in part \(side.span.file.rawValue + 1)"
    }
    return "conflict, \(conflict.fact): \(sides.sorted().joined(separator: " and "))"
  }
}
