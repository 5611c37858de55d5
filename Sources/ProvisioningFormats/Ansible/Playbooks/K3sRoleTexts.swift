internal import FormatSupport
internal import Syntax

/// The statements about k3s's datastore in the tasks, defaults and templates of the roles near an inventory.
struct K3sRoleTexts {
  private var texts: [[UInt8]] = []
  /// The most files that are searched.
  private static let maxFiles = 400

  init(_ input: FormatInput, homes: [String]) {
    let roles = homes.flatMap { home in
      let directory = PathName.normalized("\(home)/roles")
      return input.companionNames(inDirectory: directory).directories.map { "\(directory)/\($0)" }
    }
    let paths = roles.flatMap { role in
      ["tasks", "defaults", "templates"].flatMap { kind in
        input.companionNames(inDirectory: "\(role)/\(kind)").files.map { "\(role)/\(kind)/\($0)" }
      }
    }
    texts = paths.prefix(Self.maxFiles).compactMap(input.peek).map(\.bytes)
  }

  /// Whether a server starts embedded etcd.
  var initializesCluster: Bool { texts.contains { $0.contains("cluster-init") } }

  /// Whether the servers get an external datastore. A role that can do both leaves the choice to the variables.
  var setsDatastore: Bool {
    !initializesCluster
      && texts.contains {
        $0.contains("datastore-endpoint") || $0.contains("K3S_DATASTORE_ENDPOINT")
      }
  }
}
