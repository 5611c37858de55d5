internal import ClusterModel
internal import Syntax

extension SpecBuilder {
  /// Returns the expiry dates of a node's certificates. The loopback certificate ends with its process.
  func certificates(of node: Node) -> JSONValue {
    let own = cluster.certificates.filter { $0.machine == node.name && $0.role != .loopback }
      .sorted { $0.role.rawValue < $1.role.rawValue }
    return .object(own.map { ($0.role.rawValue, .text($0.date)) })
  }

  /// The backup schedule; `nil` if it is unknown or the installer's default.
  var backup: JSONValue? {
    guard let backup = cluster.backup, !backup.isDefault else { return nil }
    if backup.isOff { return .text("none") }
    guard let interval = backup.interval else { return nil }
    var map = SpecMap()
    map.add("every", Timestamp.duration(interval))
    map.add("keptOn", backup.storage?.rawValue)
    return map.value
  }
}
