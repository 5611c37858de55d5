/// A command that asks etcd for its state. The raw value is the command for etcdctl.
public enum EtcdQuery: String, Sendable {
  case memberStatus = "etcdctl endpoint status -w json"
  case clusterStatus = "etcdctl endpoint status --cluster"
  case members = "etcdctl member list"
  case alarms = "etcdctl alarm list"

  /// Returns the command for a cluster of this tool. Talos has neither a shell nor etcdctl.
  public func command(for tool: ManagingTool?, nodes: [String] = []) -> String {
    guard tool == .talos else { return rawValue }
    let targets = nodes.isEmpty ? "NODE,NODE,NODE" : nodes.joined(separator: ",")
    return "talosctl -n \(targets) etcd \(self == .members ? "members" : "status")"
  }
}
