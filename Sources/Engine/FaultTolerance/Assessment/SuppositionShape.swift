internal import ClusterModel
internal import Syntax

/// The machine failures that an incomplete cluster would survive with a typical topology, such as three
/// control-plane nodes where the input gives no node count.
///
/// Building that topology is slow. This result contains no machine names, so it is computed once and reused
/// for all clusters with an equal `SuppositionShape`.
package struct TypicalTolerance: Hashable, Sendable {
  /// The number of machines that can be lost, which is at least 1.
  package let machines: Int
  /// Whether that number includes the path from clients to the API servers.
  package let coversClientAccess: Bool
}

extension Assessment {
  /// Computes the value that `typicalTolerance` caches.
  func findTypicalTolerance() -> TypicalTolerance? {
    guard gone.isEmpty, let shape = SuppositionShape(cluster) else { return nil }

    func compute() -> TypicalTolerance? {
      guard let supposed, supposed.status(of: .controlPlane) == .works,
        let machines = supposed.tolerance(against: .machine).proven, machines > 0
      else { return nil }
      return TypicalTolerance(machines: machines, coversClientAccess: supposed.coversClientAccess)
    }

    let shared = SharedAnswers.typicalTolerance(of: shape, compute: compute)
    // Debug builds recompute the answer, to catch a cache key that omits a relevant fact.
    assert(shared == compute(), "the shape of \(cluster.name) lacks a fact that the answer needs")
    return shared
  }
}

/// The cache key for a `TypicalTolerance`: every fact of a lone kubeadm config that can affect it. Such a
/// config is the usual input without a node count. Any other cluster has no key, and is not cached.
struct SuppositionShape: Hashable {
  private let version: KubernetesVersion?
  /// For each node, whether it is a control-plane node with an address.
  private let nodes: [Bool]
  private let topology: EtcdCluster.Topology?
  private let memberNodes: [Int?]
  private let endpointPort: Int?
  private let isEndpointNamed: Bool
  private let etcdServers: [EtcdServers.Source]
  private let flags: [String?]

  /// Returns `nil` if the cluster's typical topology could depend on a fact that the key lacks.
  init?(_ cluster: Cluster) {
    guard cluster.hasSupposed, !cluster.isControlPlaneComplete, Self.hasOnlyKubeadm(cluster),
      cluster.endpointNode == nil,
      let endpoint = cluster.endpoint.flatMap({ HostPort.parse($0.value) })
    else { return nil }

    let controlPlaneNodes = cluster.controlPlaneNodes
    guard controlPlaneNodes.count <= 1 else { return nil }

    // The key has no machine names, so no setting may refer to one machine: by a generated name
    // (`master-1`), a loopback address, or the node's own name or address.
    let machineNames =
      ["master-", "localhost", "127.", "::1"] + controlPlaneNodes.map(\.name)
      + controlPlaneNodes.flatMap(\.addresses).map(\.value)
    func namesMachine(_ text: String) -> Bool { machineNames.contains(where: text.hasSubstring) }
    if namesMachine(endpoint.host) { return nil }

    // The key has no etcd URLs either. So each `--etcd-servers` entry must be a known member, and
    // each member must have an IP address that is not the node's.
    var serverLists = cluster.apiServers.map(\.servers)
    if let common = cluster.commonAPIServer { serverLists.append(common.servers) }
    let listOnlyKnownMembers = serverLists.allSatisfy { list in
      list.endpoints.allSatisfy { $0.member != nil }
    }
    guard listOnlyKnownMembers else { return nil }

    let members = cluster.etcd.members
    for clientURL in members.flatMap(\.clientURLs) {
      guard let url = EndpointURL.parse(clientURL.value), !url.isNamed, !namesMachine(url.host)
      else { return nil }
    }

    // The flags are flattened into one list, which is only ever compared.
    var flags: [String?] = []
    for set in cluster.flagSets {
      // Any two distinct values would do, to tell flags for all machines from those for one.
      let scopeMarker: String? = set.machines == .all ? nil : ""
      flags += [set.component.program, scopeMarker]
      if set.isBuiltIn { continue }
      for flag in set.flags {
        if flag.text.map(namesMachine) == true { return nil }
        flags.append(flag.name)
        flags.append(flag.text)
      }
    }

    self.flags = flags
    version = cluster.version
    nodes = cluster.nodes.map { $0.isControlPlane && $0.address != nil }
    topology = cluster.etcd.topology?.value
    memberNodes = members.map(\.node)
    endpointPort = endpoint.port
    isEndpointNamed = IPAddress.parse(endpoint.host) == nil
    etcdServers = serverLists.map(\.source)
  }

  /// Returns whether the cluster is a single kubeadm file, with none of the features that the key omits.
  private static func hasOnlyKubeadm(_ cluster: Cluster) -> Bool {
    let stated = cluster.stated
    return cluster.formats == [.kubeadm] && cluster.files.count == 1 && cluster.refused.isEmpty
      && cluster.balancers.isEmpty && cluster.overrides.isEmpty && cluster.levels.isEmpty
      && cluster.conflicts.isEmpty && cluster.datastoreName == nil && stated.declaration == nil
      && stated.dependencies.isEmpty && stated.clients.isEmpty && stated.outages == nil
      && stated.maintenance.certificates.isEmpty && stated.start == nil
      && stated.marks.allSatisfy { $0.kind != .placeholder }
  }
}
