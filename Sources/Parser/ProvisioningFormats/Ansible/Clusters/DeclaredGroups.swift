internal import FormatSupport
package import Syntax

/// The inventory groups that the user has named for one cluster, in place of a guess.
package struct DeclaredGroups: Sendable {
  let controlPlane: [String]
  let etcd: [String]
  /// The cluster's name, if other clusters share the inventory. Any group that is not named here
  /// then belongs to the cluster only if its name contains this one.
  let scope: String?

  package init(controlPlane: [String], etcd: [String], scope: String?) {
    self.controlPlane = controlPlane
    self.etcd = etcd
    self.scope = scope
  }

  /// Returns whether a group that the user has not named may belong to the cluster.
  func covers(_ group: String) -> Bool {
    func padded(_ name: String) -> String {
      "_" + name.inLowercase.split { !$0.isLetter && !$0.isNumber }.joined(separator: "_") + "_"
    }
    return scope.map { padded(group).hasSubstring(padded($0)) } ?? true
  }
}

extension AnsibleInventoryFormat {
  /// Returns the groups of an inventory with their numbers of hosts, whatever they are called.
  /// Returns no groups if the file is not an inventory.
  package static func groups(in file: SourceFile) -> [(name: String, hostCount: Int)] {
    let input = FormatInput(parsing: file)
    guard !input.looksLikeScript, !input.isPage, let inventory = InventoryDirectory.read(file)
    else { return [] }
    return inventory.groups.map { ($0.name, inventory.hosts(of: $0.name).count) }
  }
}

extension Inventory {
  /// Returns whether the inventory has a group of this name.
  func has(_ group: String) -> Bool { self[group] != nil }
}
