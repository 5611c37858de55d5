internal import ClusterModel
internal import Syntax

/// The tolerance of a typical topology that survives the loss of a machine. It has no names, so
/// clusters of one shape share it, and only the first has to build that topology.
package struct TypicalTolerance: Hashable, Sendable {
  /// The number of machines that can be lost, which is at least 1.
  package let machines: Int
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
    assert(shared == compute(), "the shape of \(cluster.name) lacks a fact that the answer needs")
    return shared
  }
}

/// The facts from which the typical topology of a lone kubeadm config follows. That is the usual input
/// without a node count. Any cluster with more in it has no shape, and builds its own topology.
struct SuppositionShape: Hashable {
  private let version: KubernetesVersion?
  private let nodes: [Bool]
  private let topology: EtcdCluster.Topology?
  private let memberNodes: [Int?]
  private let endpointPort: Int?
  private let isEndpointNamed: Bool
  private let etcdServers: [EtcdServers.Source]
  private let flags: [String?]

  init?(_ cluster: Cluster) {
    guard cluster.hasSupposed, !cluster.isControlPlaneComplete, Self.hasOnlyKubeadm(cluster),
      cluster.endpointNode == nil,
      let endpoint = cluster.endpoint.flatMap({ HostPort.parse($0.value) })
    else { return nil }
    let own = cluster.controlPlaneNodes
    let servers = (cluster.apiServers + [cluster.commonAPIServer].compactMap(\.self)).map(\.servers)
    // A setting that names one machine means something else once there are several.
    let machines =
      ["master-", "localhost", "127.", "::1"] + own.map(\.name)
      + own.flatMap(\.addresses).map(\.value)
    func namesMachine(_ text: String) -> Bool { machines.contains(where: text.hasSubstring) }
    let members = cluster.etcd.members
    guard own.count <= 1, !namesMachine(endpoint.host),
      servers.allSatisfy({ $0.endpoints.allSatisfy { $0.member != nil } }),
      members.flatMap(\.clientURLs).allSatisfy({ url in
        EndpointURL.parse(url.value).map { !$0.isNamed && !namesMachine($0.host) } ?? false
      })
    else { return nil }
    var flags: [String?] = []
    for set in cluster.flagSets {
      flags += [set.component.program, set.machines == .all ? nil : ""]
      for flag in set.flags where !set.isBuiltIn {
        if flag.text.map(namesMachine) == true { return nil }
        flags += [flag.name, flag.text]
      }
    }
    self.flags = flags
    version = cluster.version
    nodes = cluster.nodes.map { $0.isControlPlane && $0.address != nil }
    topology = cluster.etcd.topology?.value
    memberNodes = members.map(\.node)
    endpointPort = endpoint.port
    isEndpointNamed = IPAddress.parse(endpoint.host) == nil
    etcdServers = servers.map(\.source)
  }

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
