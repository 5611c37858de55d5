internal import ClusterAssembly
internal import SystemCalls

/// Detects backups, disabled files and outdated copies among the entries of one directory.
struct BackupDetector {
  private let folder: String
  private let folders: Set<String>
  private let files: Set<String>
  /// The names for which a copy with a later date exists.
  private let outdated: Set<String>

  /// `kinds` has the type of each entry in `names`.
  init(folder: String, names: [String], kinds: [System.EntryKind?]) {
    self.folder = folder
    folders = Set(zip(names, kinds).lazy.filter { $0.1 == .folder }.map(\.0))
    files = Set(names).subtracting(folders)
    let dated = names.compactMap { name in
      PathClassifier.dated(name).map { (name: name, series: $0.series, date: $0.date) }
    }
    let newest = Dictionary(dated.map { ($0.series, $0.date) }, uniquingKeysWith: max)
    outdated = Set(dated.filter { $0.date < newest[$0.series] ?? "" }.map(\.name))
  }

  /// Returns the marker for an entry, or `nil` if the entry is in use. `inherited` is the marker of
  /// the directory itself.
  func marker(
    for name: String, at path: String, isFolder: Bool, inherited: BackupMarker?
  ) -> BackupMarker? {
    if outdated.contains(name) { return BackupMarker(path: path, isEarlier: true) }
    if let inherited { return inherited }
    let isCopy =
      isFolder
      ? PathClassifier.original(of: name).map(folders.contains) ?? false
      : PathClassifier.isBackup(name, among: files)
    let isOff = PathClassifier.isDisabled(name, in: folder, isFolder: isFolder)
    guard isOff || isCopy else { return nil }
    let isCertain = isCopy && !isFolder && PathClassifier.isCertainBackup(name)
    return BackupMarker(path: path, isOff: isOff, isCertain: isCertain)
  }
}
