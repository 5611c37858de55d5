internal import ClusterModel
internal import Discovery
internal import HaplanKit
internal import Reporting
internal import Rules
internal import Syntax

extension CheckReport {
  /// Returns the findings that `check` would report after some files have changed to `texts`.
  ///
  /// A spec that needs no other file keeps its findings unless it has changed. Such specs are read as
  /// empty files, which keeps the IDs of the others, so a fleet is not evaluated twice.
  func rechecked(_ list: InputList, reading: Reading, options: Options, texts: [String: [UInt8]])
    -> CheckReport
  {
    let settled = options.usesShortcuts ? standaloneSpecs(of: reading, besides: texts) : []
    var contents = texts
    for file in reading.files where settled.contains(file.id) { contents[file.path] = [] }
    let state = FixState(list, options: options, texts: contents)
    if settled.isEmpty { return state.report }

    // Clusters with the same name are told apart, so leaving one out may rename another.
    let positions = Dictionary(zip(clusters.map(\.name), clusters.indices)) { first, _ in first }
    guard state.reading.clusters.allSatisfy({ positions[$0.name] != nil }) else {
      return FixState(list, options: options, texts: texts).report
    }
    func position(of finding: Finding) -> Int {
      finding.cluster.flatMap { positions[$0] } ?? clusters.count
    }
    var report = state.report
    report.findings += findings.filter { settled.contains($0.span.file) }
    report.findings.sort { position(of: $0) < position(of: $1) }
    let files = state.reading.files.map { settled.contains($0.id) ? reading.file($0.id) ?? $0 : $0 }
    report.problems = ProblemReport(problems: [], files: files)
    return report
  }

  /// Returns the unchanged files whose clusters are specs without any other file.
  private func standaloneSpecs(of reading: Reading, besides texts: [String: [UInt8]]) -> Set<FileID>
  {
    let filesOfCluster = reading.filesWithCompanions()
    var standalone: Set<FileID> = []
    var shared: Set<FileID> = []
    for cluster in reading.models {
      let files = filesOfCluster(cluster)
      if cluster.formats == [.haplan], files.count == 1 {
        standalone.formUnion(files)
      } else {
        shared.formUnion(files)
      }
    }
    let changed = reading.files.filter { texts[$0.path] != nil }.map(\.id)
    return standalone.subtracting(shared).subtracting(changed)
  }
}
