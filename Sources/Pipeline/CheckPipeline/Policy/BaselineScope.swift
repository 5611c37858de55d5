internal import InputLoading
internal import OutputSupport
internal import Reports
internal import Rules
internal import Syntax
internal import SystemCalls

/// The baseline entries that a run can show to be obsolete. A run says nothing about a file that it did
/// not check, or about a rule that was turned off.
struct BaselineScope {
  private let root = Repository.root
  private let settings: RuleSettings
  private let isOfStoppedCluster: (FileID) -> Bool
  /// The checked files, by the path that an entry would have.
  private var checkedFiles: [String: FileID] = [:]

  init(_ reading: Reading, settings: RuleSettings) {
    self.settings = settings
    isOfStoppedCluster = reading.stoppedClusterTest()

    // A scan loads every file, and may not recognize a spec that is damaged badly enough.
    let unrecognized = reading.inputs.filter { !$0.isRecognized }.map(\.file.path)
    let unchecked = Set(unrecognized).subtracting(reading.usedPaths)
      .union((reading.skipped + reading.unchecked).map(\.path))
      .union(reading.problems.map(\.path))

    for file in reading.files where !unchecked.contains(file.path) {
      checkedFiles[root.relative(file.path) ?? file.path] = file.id
    }
  }

  /// Returns whether the run would have reported the entry's finding, if that still existed.
  func covers(_ entry: Baseline.Entry) -> Bool {
    guard let file = checkedFiles[entry.path] else { return entry.isFileGone }
    guard let rule = Catalog.rule(named: entry.rule) else { return true }

    let isAboutFailures = [.requirements, .failureDomain].contains(rule.about.category)
    if isAboutFailures, isOfStoppedCluster(file) { return false }
    return settings.isEnabled(rule.about, in: file)
  }

}

extension Baseline.Entry {
  /// Whether the entry's file has been deleted or renamed.
  var isFileGone: Bool {
    // The names of running clusters, commands and hosts have a colon, as in `live:prod`.
    let isFile = !path.contains(":") && PathName.base(path) != InputGatherer.standardInputName
    return isFile && System.kind(of: Repository.root.resolving(path)) == nil
  }
}
