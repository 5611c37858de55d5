package import ClusterModel
package import Syntax

/// A file that has been read, with everything that `SourceSelection` needs to know about it.
package struct InputFile: Sendable {
  package let id: FileID
  package let path: String
  /// The scanned directory in which the file was found, or `nil` if it was passed by name.
  package let root: String?
  /// The limit that the file's path and content put on the authority of its facts.
  package var limit = Authority.observed
  package var documents: [Document] = []
  /// The facts that a template states before it is rendered.
  package var templateDocuments: [Document] = []
  package var backup: BackupMarker?
  /// The list of machines beside this one that it is named after, if there is one.
  var original: String?
  /// Whether the file is a spec or a description that cannot be read.
  package var isBrokenCluster = false
  /// The path of the systemd unit that takes precedence over this one.
  package var overridingUnit: String?

  package init(id: FileID, path: String, root: String?) {
    self.id = id
    self.path = path
    self.root = root
  }

  /// Whether the file describes machines, rather than only load balancers or settings.
  var describesMachines: Bool { documents.contains(where: \.describesMachines) }
}

/// The evidence that a scanned file is a copy: its name, or the name of a directory above it.
package struct BackupMarker: Sendable {
  /// The file or directory that is named like a copy. For a symlink, the target.
  package let path: String
  /// Whether the file is a copy only if a file of the same name is in use.
  package let isCopyIfNameInUse: Bool
  /// Whether the name alone says that the file is disabled, as `etcd.service.off` does.
  package let isDisabledByName: Bool
  /// Whether the file is a copy whatever it contains.
  package let isAlwaysCopy: Bool
  /// Whether the same name exists with a later date.
  package let hasNewerCopy: Bool
  /// Whether the file is a symlink to another input.
  package let isLink: Bool

  package init(
    path: String, isCopyIfNameInUse: Bool = false, isDisabledByName: Bool = false,
    isAlwaysCopy: Bool = false,
    hasNewerCopy: Bool = false, isLink: Bool = false
  ) {
    self.path = path
    self.isCopyIfNameInUse = isCopyIfNameInUse
    self.isDisabledByName = isDisabledByName
    self.isAlwaysCopy = isAlwaysCopy
    self.hasNewerCopy = hasNewerCopy
    self.isLink = isLink
  }
}
