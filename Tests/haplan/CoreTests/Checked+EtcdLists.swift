import ClusterModel
import Rules
import Testing

extension Checked {
  /// Checks API servers with these `--etcd-servers` lists. One list is shared by three nodes, and several
  /// belong to m1, m2 and so on. In a list such as `1 2:2380 http:3`, N stands for https://10.7.1.N:2379.
  convenience init(lists: [String], etcd: String, profile: Profile = .standard) throws {
    let nodes = zip(1..., lists).map { "{name: m\($0), \(Self.flags($1))}" }
    let controlPlane =
      lists.count == 1
      ? "count: 3, \(Self.flags(lists[0]))" : "nodes: [\(nodes.joined(separator: ", "))]"
    try self.init("controlPlane: {\(controlPlane)}", etcd, profile: profile)
  }

  private static func flags(_ list: String) -> String {
    let urls = list.split(separator: " ").map { item in
      if item.contains("://") { return String(item) }

      let scheme = item.hasPrefix("http:") ? "http" : "https"
      let parts = item.trimmingPrefix("http:").split(separator: ":")
      let host = Int(parts[0]) == nil ? String(parts[0]) : "10.7.1.\(parts[0])"
      return "\(scheme)://\(host):\(parts.count > 1 ? parts[1] : "2379")"
    }
    return "apiServer: {flags: {etcd-servers: '\(urls.joined(separator: ","))'}}"
  }

  /// Returns the safety of the first finding's fix and the first node's new list, such as `safe: 1 2 3`.
  func listFix() throws -> String {
    guard let finding = findings(in: .etcdEndpoints).first,
      let (safety, result) = try applyingFix(of: finding)
    else { return "none" }

    let urls = try #require(result.cluster.apiServers[0].invocation.flag("etcd-servers")?.flag.text)
    let list = urls.replacing(/https:\/\/|10\.7\.1\.|:2379/, with: "").replacing("//", with: "")
    return "\(safety): \(list.replacing(",", with: " "))"
  }
}
