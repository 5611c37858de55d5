internal import ClusterAssembly
internal import ClusterModel
internal import Discovery
internal import Syntax

extension Reading {
  /// Returns the one cluster that the SSH hosts form with the inputs that were passed by name, and gives each host's
  /// documents the name of its node. `claimed` are the files of clusters that `.haplan.yaml` declares.
  mutating func joinHosts(
    _ hosts: [InputList.Host], _ readings: inout [FileReading], claimed: Set<FileID>
  ) -> [DeclaredCluster] {
    guard let first = hosts.first else { return [] }
    let named = readings.filter { $0.origin == .named && !claimed.contains($0.file.id) }
    let parts = named.flatMap(\.documents).map(\.part)
    let known = parts.flatMap { part in
      part.nodes.flatMap { node in
        ([node.name] + node.addresses.map(\.value)).map { ($0, node.name) }
      }
        + part.workers.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    }
    for host in hosts {
      // The name on the command line may be an alias from ssh's config.
      let node = [host.name, host.hostName].lazy.compactMap { name in
        known.first { HostName.areEquivalent($0.0, name) }?.1
      }.first
      let own = readings.indices.filter { readings[$0].origin.root == host.root }
      for index in own {
        for place in readings[index].documents.indices {
          readings[index].documents[place].host = node ?? host.name
        }
      }
      if own.allSatisfy({ readings[$0].documents.isEmpty && readings[$0].problems.isEmpty }) {
        notices.append("found no control-plane or load balancer config on \(host.name)")
      }
    }
    let paths = named.map(\.file.path)
    let name =
      paths.lazy.compactMap(PathName.liveContext).first { !$0.isEmpty }
      ?? parts.lazy.compactMap(\.name?.value).first ?? "ssh:\(first.name)"
    return [DeclaredCluster(name: name, paths: paths, scannedFiles: hosts.map(\.root))]
  }
}
