internal import ClusterAssembly
internal import SystemCalls

/// Detects backups, disabled files and outdated copies among the entries of one directory.
struct BackupDetector {
  private let folder: String
  private let folders: Set<String>
  private let files: Set<String>
  /// The names for which a copy with a later date exists.
  private let namesWithNewerCopy: Set<String>

  /// `kinds` has the type of each entry in `names`.
  init(folder: String, names: [String], kinds: [System.EntryKind?]) {
    self.folder = folder
    folders = Set(zip(names, kinds).lazy.filter { $0.1 == .folder }.map(\.0))
    files = Set(names).subtracting(folders)
    let snapshotSeriesAndDate = names.compactMap { name in
      PathClassifier.snapshotSeriesAndDate(name).map {
        (name: name, series: $0.series, date: $0.date)
      }
    }
    let newest = Dictionary(
      snapshotSeriesAndDate.map { ($0.series, $0.date) }, uniquingKeysWith: max)
    namesWithNewerCopy = Set(
      snapshotSeriesAndDate.filter { $0.date < newest[$0.series] ?? "" }.map(\.name))
  }

  /// Returns the marker for an entry, or `nil` if the entry is in use. `inherited` is the marker of
  /// the directory itself.
  func marker(
    for name: String, at path: String, isFolder: Bool, inherited: BackupMarker?
  ) -> BackupMarker? {
    if namesWithNewerCopy.contains(name) { return BackupMarker(path: path, hasNewerCopy: true) }
    if let inherited { return inherited }
    let isCopy =
      isFolder
      ? PathClassifier.original(of: name).map(folders.contains) ?? false
      : PathClassifier.isBackup(name, among: files)
    let isDisabledByName = PathClassifier.isDisabled(name, in: folder, isFolder: isFolder)
    guard isDisabledByName || isCopy else { return nil }
    let isAlwaysCopy = isCopy && !isFolder && PathClassifier.isCertainBackup(name)
    return BackupMarker(path: path, isDisabledByName: isDisabledByName, isAlwaysCopy: isAlwaysCopy)
  }
}
