internal import ClusterModel
internal import Syntax

/// Adds clients to the cluster that has their address. A path only decides between several such
/// clusters, so no client joins on a guess.
struct ClientPlacement {
  private let clusters: [Cluster]
  private let roles: [AddressRoles]
  private let objects: ObjectPlacement
  private let clustersByHost: HostIndex
  private var placed: [Int: [(client: APIClient, file: FileID)]] = [:]
  /// By cluster: the certificate names of the servers whose config only joins.
  private var servingNames: [Int: [ServingNames]] = [:]

  /// Prepares the placement among `clusters`, which were assembled from `documents`.
  init(_ clusters: [Cluster], documents: [Document], declared: [DeclaredCluster]) {
    self.clusters = clusters
    roles = clusters.map(AddressRoles.init)
    objects = ObjectPlacement(clusters, documents: documents, declared: declared)
    clustersByHost = HostIndex(Array(clusters.indices)) { Self.hosts(of: clusters[$0]) }
  }

  private static func hosts(of cluster: Cluster) -> [String] {
    var texts = cluster.nodes.flatMap(\.addresses) + [cluster.endpoint].compactMap(\.self)
    for balancer in cluster.balancers where balancer.kind != .nodeLocal {
      texts += [balancer.vip, balancer.address].compactMap(\.self) + balancer.listenAddresses
    }
    texts += cluster.stated.servingNames.flatMap { $0.additionalNames ?? [] }
    let hosts = (texts.map(\.value) + cluster.nodes.map(\.name)).map(HostName.addressKey)
    return hosts.filter { !HostName.isLoopback($0) }
  }

  /// Adds the clients of a file, and returns the rule that placed any of them.
  mutating func place(_ clients: [APIClient], of file: SourceFile) -> AssemblyRule? {
    let (near, rule) = objects.candidates(for: file.id, path: file.path)
    let isCertain = rule == .sameFile || rule == .declared
    func isNear(_ index: Int) -> Bool { near.contains { $0 === clusters[index] } }
    var result: AssemblyRule?
    for client in clients {
      let hosts = client.servers.map { HostName.addressKey($0.value) }
      var found = clustersByHost.matching(hosts)
      if isCertain || found.count > 1 { found = found.filter(isNear) }
      // Only a kubeconfig can have an address of its own for each of several clusters.
      if found.count > 1, client.servers.count == 1 { continue }
      if found.isEmpty, near.count == 1, isCertain || client.isJoining && rule == .directory {
        found = clusters.indices.filter(isNear)
      }
      for index in found { add(client, of: file, to: index) }
      if !found.isEmpty { result = isCertain ? rule : .clientAddress }
    }
    return result
  }

  private mutating func add(_ written: APIClient, of file: SourceFile, to index: Int) {
    let (cluster, roles) = (clusters[index], roles[index])
    var client = written
    // The other contexts of a kubeconfig are for other clusters. The current one may be an unknown
    // name for this cluster.
    let own = client.servers.filter { server in
      let host = HostName.addressKey(server.value)
      let owners = clustersByHost.matching([host])
      return owners.contains(index) || ![.unknown, .loopback].contains(roles[host])
        || server == client.servers[0] && owners.isEmpty && IPAddress.parse(host) == nil
    }
    if !own.isEmpty { client.servers = own }
    let steps = file.path.words(separatedBy: "/").dropLast() + [PathName.stem(file.path)]
    let table = HostTable(cluster.nodes, hosts: \.hosts)
    let node = steps.firstResult { table[$0] }.map { cluster.nodes[$0] }
    if client.kind != .networkAgent { client.machine = node?.name }
    if client.kind == .joiningAgent, node?.isControlPlane == true {
      client.kind = .joiningServer
      if client.setting == "server", let server = client.servers.first {
        servingNames[index, default: []].append(
          ServingNames(
            additionalNames: [], own: [], isShared: !server.value.hasSuffix(":9345"),
            span: server.span))
      }
    }
    placed[index, default: []].append((client, file.id))
  }

  /// The clusters with their clients.
  var result: [Cluster] {
    clusters.enumerated().map { index, cluster in
      guard let added = placed[index] else { return cluster }
      let names = servingNames[index] ?? []
      @Sendable func adding(_ cluster: Cluster) -> Cluster {
        var stated = cluster.stated
        stated.clients += added.map(\.client)
        // Without any complete config, the names may come from a file that is not in the input.
        if !stated.servingNames.isEmpty { stated.servingNames += names }
        return cluster.with(
          supposed: adding, stated: stated,
          files: (cluster.files + added.map(\.file)).uniqued.sorted())
      }
      return adding(cluster)
    }
  }
}
