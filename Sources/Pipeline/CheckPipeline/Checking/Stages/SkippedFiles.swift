internal import ClusterAssembly
internal import ClusterModel
internal import InputLoading
internal import ProjectConfig
internal import Syntax

/// Decides which of the files that no cluster uses are worth naming, and where.
///
/// A file that could change a verdict is named in that cluster's summary. One that could be another cluster, or that
/// the user passed by name, gets a notice. The others are only counted.
struct SkippedFiles {
  /// The models, with their rivals and skipped files.
  private(set) var models: ClusterModels
  /// The paths of the files that a summary names.
  private var inSummaries: Set<String>
  private var needingNotice: Set<FileID> = []

  private let configurations: [FileID: Configuration]
  private let list: InputList
  private var finder = ConfigurationFinder(.none)
  /// By path: the index of the first cluster that uses the file.
  private var clustersByPath: [String: Int] = [:]

  /// A summary names at most this many skipped files, and as many rivals. Further ones get a notice.
  private static let maxPerSummary = 3

  init(
    _ outcomes: FileOutcomes, besides models: ClusterModels, templates: RemainingTemplates,
    list: InputList, configurations: [FileID: Configuration], files: [SourceFile]
  ) {
    self.models = models
    self.configurations = configurations
    self.list = list
    let uncheckedTemplates =
      templates.unchecked.map(\.template) + models.clusters.flatMap(\.stated.uncheckedTemplates)
    inSummaries = Set(uncheckedTemplates.map(\.path))

    let skipped = outcomes.inputs.filter { $0.skipRule != nil }
    guard !models.clusters.isEmpty, !outcomes.exclusions.isEmpty || !skipped.isEmpty else { return }
    for (index, cluster) in models.clusters.enumerated().reversed() {
      for file in cluster.files.compactMap({ files[$0] }) { clustersByPath[file.path] = index }
    }

    needingNotice = list.namedFiles
    for exclusion in outcomes.exclusions where isUnused(exclusion.path) { place(exclusion) }
    for input in skipped where isUnused(input.file.path) { place(skipped: input) }
  }

  /// Returns a notice for the items whose files need one, and a detail for the others. Without a cluster, every
  /// file needs one. `notice` writes either, with the given way to list paths.
  func notices<Item>(
    for items: [Item], file: (Item) -> (id: FileID, path: String),
    notice: ([Item], _ list: ([String]) -> String) -> Notice
  ) -> [Notice] {
    func needsNotice(_ item: Item) -> Bool {
      models.clusters.isEmpty || needingNotice.contains(file(item).id)
    }
    let (named, others) = (items.filter(needsNotice), items.filter { !needsNotice($0) })

    var notices = named.isEmpty ? [] : [notice(named, Notices.list)]
    if !others.isEmpty {
      let paths = others.map { file($0).path }.filter(isUnused)
      notices.append(notice(others, Notices.fullList).asDetail(counting: paths))
    }
    return notices
  }

  /// Returns whether no cluster uses a file, and no summary names it yet.
  private func isUnused(_ path: String) -> Bool {
    clustersByPath[path] == nil && !inSummaries.contains(path)
  }

  // MARK: Deciding

  private mutating func place(_ exclusion: Exclusion) {
    let rule = exclusion.disposition.rule
    let mayBeOwnComponent = [.unrelatedEtcd, .unrelatedVIP].contains(rule)
    guard exclusion.isRealConfig || mayBeOwnComponent, !exclusion.keepsCount,
      !needingNotice.contains(exclusion.file)
    else { return }

    let file = SkippedFile(path: exclusion.path, reason: rule.reason)
    guard let index = exclusion.displacingPath.flatMap({ clustersByPath[$0] }) else {
      return add(file, id: exclusion.file, ifAnyClusterLacks: exclusion.documents)
    }

    let cluster = models.clusters[index]
    if let count = exclusion.otherNodeCount(than: cluster) {
      add(exclusion, withNodeCount: count, to: index)
    } else if rule == .leftover {
      add(file, id: exclusion.file, to: index)
    }
  }

  /// Places a template or an encrypted file.
  private mutating func place(skipped input: FileReading) {
    guard let rule = input.skipRule, !input.limit.isIllustration, input.backup == nil else {
      return
    }

    // Nothing is known about the content of an encrypted file, and each spec is a cluster of its own.
    if rule == .encrypted || input.isOwnFormat
      || input.unrendered.contains(where: mayBeOtherCluster)
    {
      needingNotice.insert(input.file.id)
      return
    }
    let file = SkippedFile(path: input.file.path, reason: rule.reason)
    add(file, id: input.file.id, ifAnyClusterLacks: input.unrendered)
  }

  /// Returns whether a template describes a whole cluster that is unlike all of those with a verdict.
  private func mayBeOtherCluster(_ template: Document) -> Bool {
    let part = template.part
    // A kubeadm config names no more than one node, and is rendered for the nodes of another file.
    guard part.isWhole, part.format != .kubeadm else { return false }
    guard models.clusters.contains(where: { $0.formats.contains(part.format) }) else { return true }

    let addresses = part.nodes.flatMap(\.addresses).map(\.value).filter {
      IPAddress.parse($0) != nil
    }
    let known = HostTable(models.clusters.flatMap(\.nodes).flatMap(\.hosts))
    return !addresses.isEmpty && !addresses.contains(where: known.contains)
  }

  // MARK: Adding to summaries

  /// Adds a file that gives a cluster another number of nodes, as a rival if the user could select it.
  private mutating func add(
    _ exclusion: Exclusion, withNodeCount count: Located<Int>, to index: Int
  ) {
    let cluster = models.clusters[index]
    guard !exclusion.createsMachines(of: cluster) else {
      let reason = "Terraform would create \(Words.counted(count.value, "control-plane node"))"
      return add(SkippedFile(path: exclusion.path, reason: reason), id: exclusion.file, to: index)
    }

    // An entry under `clusters` has chosen the cluster's files.
    guard cluster.stated.declaration == nil else { return }
    guard cluster.stated.rivals.count < Self.maxPerSummary, let source = rivalSource(of: exclusion)
    else {
      needingNotice.insert(exclusion.file)
      return
    }
    inSummaries.insert(exclusion.path)
    update(index) { $0.rivals.append(Rival(source, nodeCount: count.value, at: count.span)) }
  }

  /// Adds a file to the cluster that lacks its facts. If several do, it gets a notice.
  private mutating func add(
    _ file: SkippedFile, id: FileID, ifAnyClusterLacks documents: [Document]
  ) {
    let lacking = models.clusters.indices.lazy.filter { [models] in
      documents.mayComplete(models.clusters[$0])
    }
    guard let index = lacking.first else { return }

    if models.clusters.count == 1 { return add(file, id: id, to: index) }
    needingNotice.insert(id)
  }

  private mutating func add(_ file: SkippedFile, id: FileID, to index: Int) {
    guard models.clusters[index].stated.skippedFiles.count < Self.maxPerSummary else {
      needingNotice.insert(id)
      return
    }
    inSummaries.insert(file.path)
    update(index) { $0.skippedFiles.append(file) }
  }

  private mutating func update(_ index: Int, _ change: (inout StatedFacts) -> Void) {
    var stated = models.clusters[index].stated
    change(&stated)
    models.clusters[index] = models.clusters[index].with(stated: stated)
  }

  /// Returns an excluded file as a rival, with the pattern under `exclude` that selects it.
  private mutating func rivalSource(of exclusion: Exclusion) -> Rival.Source? {
    guard let displacingPath = exclusion.displacingPath,
      let root = list.inputs.first(where: { $0.file.id == exclusion.file })?.origin.root
    else { return nil }

    let fileName = ConfigurationFinder.fileNames[0]
    let config =
      configurations[exclusion.file]?.path ?? (root == "." ? fileName : "\(root)/\(fileName)")
    let directory = finder.absolute(PathName.directory(of: config) ?? ".")
    let path = finder.absolute(displacingPath)
    guard path.hasPrefix(directory + "/") else { return nil }

    // The leading slash keeps the pattern from matching in other directories.
    return .file(
      path: exclusion.path, pattern: String(path.dropFirst(directory.count)), config: config)
  }
}
