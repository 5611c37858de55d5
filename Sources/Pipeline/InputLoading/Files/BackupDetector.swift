internal import ClusterAssembly
internal import SystemCalls

/// Detects backups, disabled files and outdated copies among the entries of one directory.
struct BackupDetector {
  private let directory: String
  private let directories: Set<String>
  private let files: Set<String>
  /// The names for which a copy with a later date exists.
  private let namesWithNewerCopy: Set<String>

  /// `kinds` has the type of each entry in `names`.
  init(directory: String, names: [String], kinds: [System.EntryKind?]) {
    self.directory = directory
    directories = Set(zip(names, kinds).lazy.filter { $0.1 == .directory }.map(\.0))
    files = Set(names).subtracting(directories)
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
    for name: String, at path: String, isDirectory: Bool, inherited: BackupMarker?
  ) -> BackupMarker? {
    if namesWithNewerCopy.contains(name) { return BackupMarker(path: path, hasNewerCopy: true) }
    if let inherited { return inherited }
    let isCopy =
      isDirectory
      ? PathClassifier.original(of: name).map(directories.contains) ?? false
      : PathClassifier.isBackup(name, among: files)
    let isDisabledByName = PathClassifier.isDisabled(name, in: directory, isDirectory: isDirectory)
    guard isDisabledByName || isCopy else { return nil }
    let isAlwaysCopy = isCopy && !isDirectory && PathClassifier.isCertainBackup(name)
    return BackupMarker(path: path, isDisabledByName: isDisabledByName, isAlwaysCopy: isAlwaysCopy)
  }
}
