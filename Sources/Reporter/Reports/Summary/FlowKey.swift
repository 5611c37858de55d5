internal import ClusterModel
internal import Syntax

/// A key of YAML in flow style. Its value is already quoted.
struct FlowKey {
  let name: String
  let text: String

  init(_ name: String, _ value: String) {
    self.name = name
    text = "\(name): \(value)"
  }

  static let datastore = FlowKey("datastore", DecidingSetting.datastore.placeholder)

  /// Returns the key that selects the inventory groups of the control-plane nodes.
  static func controlPlaneGroups(_ groups: [String]) -> FlowKey {
    let names = groups.map { YAMLText.scalar($0) }
    return FlowKey("control-plane-group", names.count == 1 ? names[0] : sequence(names))
  }

  static func sequence(_ items: [String]) -> String { "[\(items.joined(separator: ", "))]" }

  static func mapping(_ keys: [FlowKey]) -> String {
    "{\(keys.map(\.text).joined(separator: ", "))}"
  }

  /// Returns a single key as it is, and several as a mapping.
  static func line(_ keys: [FlowKey]) -> String { keys.count == 1 ? keys[0].text : mapping(keys) }
}
