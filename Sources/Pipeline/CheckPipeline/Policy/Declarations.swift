internal import ClusterAssembly
internal import ClusterModel
internal import InputLoading
internal import ProjectConfig
internal import ProvisioningFormats
internal import Reports
internal import Syntax
internal import SystemCalls

/// The entries of `clusters` that apply to a run, matched with its inputs.
struct Declarations: Sendable {
  /// The way in which the declared clusters use one input.
  struct Use: Sendable {
    /// Whether a cluster lists the file itself, or names one of its inventory groups.
    var isListed = false
    /// The listed directory that contains the file, spelled as the file's path is.
    var directory: String?
    /// By index of the cluster: the groups to read from the file, if it has any of them.
    var groups: [Int: DeclaredGroups?] = [:]
  }

  private(set) var clusters: [DeclaredCluster] = []
  private(set) var uses: [FileID: Use] = [:]
  /// The config files, which findings can point into.
  private(set) var configurations: [FileID: Configuration] = [:]
  private(set) var faults: [ConfigurationFinder.Fault] = []
  private(set) var notices: [String] = []

  private struct Match {
    let entry: ClusterEntry
    let configuration: Configuration
    var files: [SourceFile] = []
    /// The paths of the entry that this run does not cover.
    var unmatched: [Located<String>] = []
  }

  /// Matches the entries of the inputs' configs. With `isClosed`, the disk is not consulted.
  init(_ list: InputList, cache: FileCache, isClosed: Bool) {
    let (inputs, scans) = (list.inputs, list.scansWithDeclaredClusters)
    let declaring = (inputs.compactMap(\.configuration) + scans.map(\.configuration)).filter {
      !$0.clusters.isEmpty
    }
    .uniqued(by: \.path)
    guard !declaring.isEmpty else { return }
    var finder = ConfigurationFinder(.none)
    var filesByPath: [String: [SourceFile]] = [:]
    for input in inputs where list.sources[input.file.path].context == nil {
      for path in PathName.ancestorDirectories(from: finder.absolute(input.file.path)) {
        filesByPath[path, default: []].append(input.file)
      }
    }
    var matches: [Match] = []
    for configuration in declaring {
      for entry in configuration.clusters {
        var match = Match(entry: entry, configuration: configuration)
        for listed in entry.paths {
          let path = finder.absolute(configuration.path(of: listed.value))
          let files = filesByPath[path] ?? []
          for file in files { recordUse(file, at: finder.absolute(file.path), listedAs: path) }
          match.files += files
          guard files.isEmpty else { continue }
          let isScanned = scans.contains { "\(path)/".hasPrefix("\($0.root)/") }
          if !isScanned { match.unmatched.append(listed) }
          if !isClosed, System.kind(of: path) == nil {
            let message = "no such file or directory: \(listed.value)"
            report(message + " (paths are relative to this file)", listed.span, in: configuration)
          }
        }
        match.files = match.files.uniqued(by: \.id)
        if match.unmatched.count < entry.paths.count { matches.append(match) }
      }
    }
    var owners: [FileID: Int] = [:]
    for file in matches.flatMap(\.files) { owners[file.id, default: 0] += 1 }
    for (index, match) in matches.enumerated() { selectGroups(match, index, owners: owners) }
    for match in matches { add(match, cache: cache) }
  }

  private mutating func recordUse(_ file: SourceFile, at absolute: String, listedAs listed: String)
  {
    if absolute == listed { return uses[file.id, default: Use()].isListed = true }
    let below = absolute.dropFirst(listed.count)
    let isSpelledOut = file.path.hasSuffix(below) && file.path.count > below.count
    uses[file.id, default: Use()].directory =
      isSpelledOut ? String(file.path.dropLast(below.count)) : nil
  }

  /// Finds the inventories that have the entry's groups, and reports the groups that none has.
  private mutating func selectGroups(_ match: Match, _ index: Int, owners: [FileID: Int]) {
    let wanted = match.entry.controlPlaneGroups + match.entry.etcdGroups
    var known: [String] = []
    for file in match.files {
      let names = wanted.isEmpty ? [] : AnsibleInventoryFormat.groups(in: file).map(\.name)
      known += names
      let isInventory = wanted.contains { names.contains($0.value) }
      let groups = DeclaredGroups(
        controlPlane: match.entry.controlPlaneGroups.map(\.value),
        etcd: match.entry.etcdGroups.map(\.value),
        scope: owners[file.id] == 1 ? nil : match.entry.name.value)
      uses[file.id]?.groups.updateValue(isInventory ? groups : nil, forKey: index)
      if isInventory { uses[file.id]?.isListed = true }
    }
    // The group may be in a file that this run does not read.
    guard match.unmatched.isEmpty else { return }
    known = known.uniqued
    for group in wanted where !known.contains(group.value) {
      let hint =
        Spelling.nearest(to: group.value, among: known).map { "did you mean `\($0)`?" }
        ?? (known.isEmpty
          ? "its paths contain no Ansible inventory"
          : "the groups are \(known.prefix(12).joined(separator: ", "))")
      let message = "cluster \(match.entry.name.value) has no group `\(group.value)`; \(hint)"
      report(message, group.span, in: match.configuration)
    }
  }

  private mutating func add(_ match: Match, cache: FileCache) {
    let configuration = match.configuration
    let id =
      configurations.first { $0.value.path == configuration.path }?.key
      ?? cache.add(configuration.path, configuration.bytes).id
    configurations[id] = configuration
    let listed = match.files.filter { uses[$0.id]?.isListed == true }
    clusters.append(
      DeclaredCluster(
        name: match.entry.name.value, paths: listed.map(\.path),
        scannedFiles: match.files.map(\.path), declaration: match.entry.declaration(in: id)))
    guard !match.unmatched.isEmpty else { return }
    notices.append(
      "checking cluster \(match.entry.name.value) without "
        + "\(Notices.list(match.unmatched.map(\.value))): not among the inputs of this run")
  }

  /// Returns the problem of the first declared cluster that has no model, if all of its paths were read.
  func problem(ofClusterMissingFrom models: [Cluster], files: [SourceFile]) -> ProblemReport
    .Problem?
  {
    let found = Set(models.compactMap { $0.stated.declaration?.name.span })
    guard notices.isEmpty,
      let name = clusters.compactMap(\.declaration?.name).first(where: { !found.contains($0.span) }
      ),
      let file = files[name.span.file]
    else { return nil }
    let message =
      "the paths of cluster \(name.value) contain no control-plane config; "
      + "set `control-plane-group` for an Ansible inventory, or `control-planes`"
    return .init(path: file.path, problem: InputProblem(message, name.span))
  }

  private mutating func report(_ message: String, _ span: Span, in configuration: Configuration) {
    let file = SourceFile(id: FileID(0), path: configuration.path, bytes: configuration.bytes)
    faults.append(.init(file: file, problems: [InputProblem(message, span)]))
  }
}
