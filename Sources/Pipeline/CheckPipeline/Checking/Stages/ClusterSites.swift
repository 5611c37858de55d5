internal import ClusterAssembly
internal import ClusterModel
internal import InputLoading
internal import ProjectConfig
internal import Syntax

/// Finds the place where further facts about each cluster can be stated, for `Next` lines and `init`.
struct ClusterSites {
  /// The parts of a `FileReading` that are needed here. Copying the whole would be slow.
  private final class Input {
    let file: SourceFile
    let origin: InputList.Origin
    let documents: [Document]
    let isTemplate: Bool

    init(_ reading: FileReading) {
      file = reading.file
      origin = reading.origin
      documents = reading.documents
      isTemplate = reading.skipRule != nil
    }

    init(superseded input: InputList.Input) {
      (file, origin, documents, isTemplate) = (input.file, input.origin, [], false)
    }
  }

  private let list: InputList
  private let configurations: [FileID: Configuration]
  private let files: [SourceFile]
  private let isMerged: Bool
  /// By file: the inputs whose facts are located in it. A unit's facts may all be in its drop-in.
  private var inputs: [FileID: [Input]] = [:]
  /// By input: the clusters that use its documents.
  private var clustersByInput: [FileID: [Cluster]] = [:]
  /// By path: the inputs that assembly left out in its favor.
  private var supersededInputs: [String: [Input]] = [:]
  /// The most clusters of one inventory that a step declares together.
  private static let maxNeighbors = 4
  /// By directory: the number of files in or below it that have facts.
  private var fileCounts: [String: Int] = [:]
  private var finder = ConfigurationFinder(.none)

  /// Returns the models, each with its `ClusterSite`: where the user can state more facts about it, and
  /// which arguments pass it to another command. Also prunes `uncheckedGroups`, the inventory groups
  /// that may be the control plane of yet another cluster.
  static func addingSites(
    to models: ClusterModels, outcomes: FileOutcomes, configurations: [FileID: Configuration],
    list: InputList, files: [SourceFile], options: Options
  ) -> ClusterModels {
    var sites = ClusterSites(
      list: list, configurations: configurations, files: files, isMerged: options.merges)
    sites.buildIndexes(of: models, outcomes: outcomes)

    let clusters = models.all
    let isOnlyCluster = clusters.count == 1
    var holders = EndpointHolders(files: files, clusters: clusters)
    lazy var checkedHosts = hostTable(of: clusters)
    var listedGroups: Set<Span> = []

    var located: [Cluster] = []
    for cluster in clusters {
      var stated = cluster.stated
      stated.uncheckedGroups = stated.uncheckedGroups.filter { group in
        // Another file or entry may describe the group's hosts.
        let isChecked = (group.hosts + group.addresses).contains(where: checkedHosts.contains)
        // Clusters may share one inventory, so only the first of them lists the group.
        return !isChecked && listedGroups.insert(group.name.span).inserted
      }

      var site = sites.site(of: cluster)
      site.input = sites.commandInput(for: cluster, isOnlyCluster: isOnlyCluster, options: options)
      // The error of a failed `live:` query belongs to the run, and does not identify a cluster.
      if isOnlyCluster { site.queryError = list.queryError }
      // A scan may include a file that defines the missing VIP in a form that is not evaluated.
      if site.isScanned, lacksSharedLoadBalancer(cluster) {
        site.holder = holders.holder(of: cluster)
      }
      stated.site = site
      located.append(cluster.with(stated: stated))
    }
    return models.replacing(with: located)
  }

  /// Returns the names and the addresses of all nodes of these clusters.
  private static func hostTable(of clusters: [Cluster]) -> HostTable {
    let nodes = clusters.flatMap(\.nodes)
    return HostTable(nodes.flatMap { node in [node.name] + node.addresses.map(\.value) })
  }

  /// Returns whether no input lists all of the cluster's load balancers, or the list has none other than
  /// a proxy on each node.
  private static func lacksSharedLoadBalancer(_ cluster: Cluster) -> Bool {
    let hasCompleteList = cluster.stated.balancersStatedAt != nil
    return !hasCompleteList || cluster.balancers.allSatisfy { $0.kind == .nodeLocal }
  }

  /// Returns the arguments with which another command reads this cluster and no other.
  private func commandInput(for cluster: Cluster, isOnlyCluster: Bool, options: Options)
    -> CommandInput
  {
    var input = options.commandInput
    if !isOnlyCluster {
      input.paths = ownPaths(of: cluster)
      // Several paths need `--merge`: passed by name, they may be checked separately, and `migrate`
      // would read the second one as its target.
      input.merges = input.paths.count > 1
    } else if input.paths.isEmpty, options.collectors.isEmpty {
      // With no paths, `--ssh` or `--from-command`, this run scanned the current directory.
      input.paths = ["."]
    }
    return input
  }

  /// Fills the tables that relate files, inputs, directories and clusters.
  private mutating func buildIndexes(of models: ClusterModels, outcomes: FileOutcomes) {
    for input in outcomes.inputs where input.isRecognized {
      guard Self.contributesToCluster(input, disposition: outcomes.dispositions[input.file.id])
      else { continue }

      // A document's anchor is the location of its facts, which may be in another file.
      let filesWithFacts = Set(input.documents.map(\.part.anchor.file) + [input.file.id])
      for file in filesWithFacts { inputs[file, default: []].append(Input(input)) }
    }

    // Each of these means that another file or directory configures the same component on the same node.
    let rules: [AssemblyRule] = [.inactive, .alternativeScript, .olderVersion]
    for exclusion in outcomes.exclusions {
      guard let disposition = outcomes.dispositions[exclusion.file],
        rules.contains(disposition.rule),
        let supersedingPath = disposition.supersededBy,
        list.inputs.indices.contains(Int(exclusion.file.rawValue))
      else { continue }
      let input = Input(superseded: list.inputs[Int(exclusion.file.rawValue)])
      supersededInputs[supersedingPath, default: []].append(input)
    }

    for cluster in models.all {
      for input in inputs(of: cluster) {
        clustersByInput[input.file.id, default: []].append(cluster)
      }
    }

    // A template that a playbook applies is read through its inventory, and is not counted.
    for (id, disposition) in outcomes.dispositions where disposition.rule != .ansibleTemplate {
      guard let file = files[id] else { continue }
      for directory in PathName.ancestorDirectories(from: file.path) {
        fileCounts[directory, default: 0] += 1
      }
    }
  }

  /// Returns whether an input has documents, objects or clients of its own that a model uses.
  private static func contributesToCluster(_ input: FileReading, disposition: Disposition?) -> Bool
  {
    // The other outcomes are `superseded` and `ignored`.
    let isUsed = [.member, .shared, .fragment].contains(disposition?.outcome)
    guard isUsed else { return false }
    if !input.documents.isEmpty { return true }

    let hasObjectsOrClients = !input.objects.isEmpty || !input.clients.isEmpty
    // A template that a playbook applies is read through its inventory, and is not a separate input.
    return hasObjectsOrClients && disposition?.rule != .ansibleTemplate
  }

  /// Returns the inputs that a cluster's facts come from, each only once.
  private func inputs(of cluster: Cluster) -> [Input] {
    let all = cluster.files.flatMap { inputs[$0] ?? [] }
    return all.count > 1 ? all.uniqued(by: \.file.id) : all
  }

  /// Returns the paths that select one cluster among several, with directories where those are shorter.
  /// Falls back to the plain file paths if a template among them has no directory to replace it.
  private func ownPaths(of cluster: Cluster) -> [String] {
    let clusterInputs = inputs(of: cluster)
    return paths(of: clusterInputs, allowsRoot: false) ?? clusterInputs.map(\.file.path)
  }

  /// Returns how a cluster was found, and where the user can state more facts about it. The caller adds
  /// the arguments for other commands. Only the cache in `finder` is mutated.
  private mutating func site(of cluster: Cluster) -> ClusterSite {
    let clusterInputs = inputs(of: cluster)
    let isScanned = clusterInputs.contains { $0.origin != .named }
    let runUsesSSH = !list.hosts.isEmpty
    return ClusterSite(
      home: home(of: cluster, inputs: clusterInputs), isScanned: isScanned, hasHosts: runUsesSSH)
  }

  /// Returns the place where the user can state more facts: the cluster's spec, its entry in
  /// `.haplan.yaml`, or else a new entry if one can list exactly this cluster's files. The result is
  /// `.mergedSpec` if an entry cannot list the inputs at all, and `.shared` if no entry can separate
  /// this cluster from others. Only the cache in `finder` is mutated.
  private mutating func home(of cluster: Cluster, inputs: [Input]) -> ClusterSite.Home {
    if let path = specPath(of: cluster, among: inputs) { return .spec(path: path) }
    if let entry = existingEntry(for: cluster) { return .entry(entry) }

    guard let others = otherClustersToDeclare(with: cluster, sharing: inputs) else {
      return .shared
    }

    // An entry cannot list live or merged inputs, so their facts go into a spec passed with `--merge`.
    let canListInputs = inputs.allSatisfy(isOnDisk) && !isMerged
    guard canListInputs, let firstInput = inputs.first else { return .mergedSpec }
    guard let paths = entryPaths(of: inputs, firstInput: firstInput) else { return .shared }

    var entry = newEntry(for: cluster, listing: paths, firstInput: firstInput)
    entry.others = others
    return .entry(entry)
  }

  /// Returns the entry in `.haplan.yaml` that already declares the cluster. It needs no more paths.
  private func existingEntry(for cluster: Cluster) -> ClusterSite.Entry? {
    guard let name = cluster.stated.declaration?.name, let config = files[name.span.file]?.path
    else { return nil }
    return .init(config: config, existing: .entry, name: name.value, paths: [])
  }

  /// Returns the path of the cluster's spec or free-form description, unless another tool also reads that file.
  private func specPath(of cluster: Cluster, among inputs: [Input]) -> String? {
    guard cluster.formats.contains(.haplan),
      let spec = inputs.first(where: { $0.documents.contains { $0.part.format == .haplan } })
    else { return nil }

    // haplan's keys do not belong among the variables of Ansible, Helm or Terraform.
    let belongsToAnotherTool =
      cluster.stated.isDescription && PathClassifier.holdsAnotherToolsVariables(spec.file.path)
    return belongsToAnotherTool ? nil : spec.file.path
  }

  /// Returns the other clusters that use one of these inputs, and so must be declared too. Returns
  /// `nil` if they are too many, or if the groups of a single inventory do not distinguish them.
  private func otherClustersToDeclare(with cluster: Cluster, sharing clusterInputs: [Input])
    -> [ClusterSite.Neighbor]?
  {
    // Only a file with documents describes clusters. One with just webhooks or clients does not count.
    let sharedInput = clusterInputs.first { input in
      let belongsToOneCluster = clustersByInput[input.file.id]?.count == 1
      return !input.documents.isEmpty && !belongsToOneCluster
    }
    guard let sharedInput else { return [] }

    // Entries that list the same file can differ only in the inventory groups that they select.
    func isDefinedByInventoryGroups(_ cluster: Cluster) -> Bool {
      cluster.stated.countSource?.groups != nil && inputs(of: cluster).count == 1
    }
    let clusters = clustersByInput[sharedInput.file.id] ?? []
    guard clusters.count <= Self.maxNeighbors, clusters.allSatisfy(isDefinedByInventoryGroups)
    else { return nil }

    let otherClusters = clusters.filter { $0 !== cluster }
    return otherClusters.map { other in
      ClusterSite.Neighbor(name: other.name, groups: other.stated.countSource?.groups ?? [])
    }
  }

  /// Returns whether an input is a file on disk, which a config can list.
  private func isOnDisk(_ input: Input) -> Bool {
    let index = Int(input.file.id.rawValue)
    // A file that is not in the list was read from disk along with another input.
    guard list.inputs.indices.contains(index) else { return true }
    // The other inputs come from a query, a command or a pipe.
    return list.inputs[index].freshness == .stored
  }

  /// Returns the absolute paths for a new entry, or `nil` if no paths select only these inputs.
  ///
  /// - Parameter firstInput: The input whose config receives the entry, as in `newEntry`.
  private mutating func entryPaths(of inputs: [Input], firstInput: Input) -> [String]? {
    // List the files that these inputs supersede too, or they would become clusters of their own.
    let places =
      supersededInputs.isEmpty
      ? [] : inputs.flatMap { PathName.ancestorDirectories(from: $0.file.path) }
    let listed =
      inputs + places.uniqued.flatMap { supersededInputs[$0] ?? [] }.uniqued(by: \.file.id)

    // The scanned directory can stand for the cluster, unless the config is in it: listing `.` would
    // assign the whole repository to this cluster. A new config usually goes there, so the same applies.
    var allowsRoot = false
    if let root = firstInput.origin.root, let configuration = configurations[firstInput.file.id] {
      allowsRoot = configuration.directory != finder.absolute(root)
    }
    return paths(of: listed, allowsRoot: allowsRoot)?.map { finder.absolute($0) }
  }

  /// Returns an entry for the config that applies to `firstInput`, or else for a new config file.
  private mutating func newEntry(for cluster: Cluster, listing paths: [String], firstInput: Input)
    -> ClusterSite.Entry
  {
    guard let configuration = configurations[firstInput.file.id] else {
      let directory = directory(for: paths, root: firstInput.origin.root)
      let fileName = ConfigurationFinder.fileNames[0]
      return ClusterSite.Entry(
        config: directory == "." ? fileName : "\(directory)/\(fileName)", existing: .nothing,
        name: cluster.name, paths: relativePaths(paths, to: directory))
    }

    // A second entry of the same name would make the config invalid.
    let isNameTaken = configuration.clusters.contains { $0.name.value == cluster.name }
    let existingPart: ClusterSite.Entry.Existing = configuration.hasClustersKey ? .section : .file
    return ClusterSite.Entry(
      config: configuration.path, existing: existingPart,
      name: isNameTaken ? "\(cluster.name)-\(PathName.stem(firstInput.file.path))" : cluster.name,
      paths: relativePaths(paths, to: configuration.directory))
  }

  /// Makes absolute paths relative to a directory. Those outside it stay absolute.
  private mutating func relativePaths(_ paths: [String], to directory: String) -> [String] {
    // The directory of a config at the root of the file system is empty.
    let base = finder.absolute(directory.isEmpty ? "/" : directory)
    return paths.map { path in
      if path == base { return "." }
      return path.hasPrefix(base + "/") ? String(path.dropFirst(base.count + 1)) : path
    }
  }

  /// Returns the directory for a new config: the first that contains all `paths`, of the scanned
  /// directory `root`, the current directory, and the paths' closest common ancestor.
  private mutating func directory(for paths: [String], root: String?) -> String {
    for candidate in [root, "."].compactMap(\.self) {
      let prefix = finder.absolute(candidate) + "/"
      let containsAllPaths = paths.allSatisfy { path in "\(path)/".hasPrefix(prefix) }
      if containsAllPaths { return candidate }
    }

    let parents = paths.map { PathName.directory(of: $0) ?? "/" }
    return PathName.common(parents)
  }

  /// Returns paths that select exactly these inputs: `prod` for `prod/a.yaml` and `prod/b.yaml`, if that
  /// directory has no other file with facts. `allowsRoot` permits the scanned directory itself.
  ///
  /// Listing a template by name is an input error, so the result is `nil` if no directory can replace one.
  private func paths(of inputs: [Input], allowsRoot: Bool) -> [String]? {
    if inputs.count == 1, !inputs[0].isTemplate { return [inputs[0].file.path] }

    var inputCounts: [String: Int] = [:]
    for directory in inputs.flatMap({ PathName.ancestorDirectories(from: $0.file.path) }) {
      inputCounts[directory, default: 0] += 1
    }

    // Only a scanned input has a root, and `fileCounts` is complete only within a scanned directory.
    func canReplace(_ input: Input, with directory: String) -> Bool {
      let holdsNoOtherFile = inputCounts[directory] == fileCounts[directory]
      guard let root = input.origin.root, holdsNoOtherFile else { return false }

      // The paths from a scan of `.` have no `./` prefix.
      let isBelowRoot = root == "." ? directory != "." : directory.hasPrefix(root + "/")
      // A template needs a directory. Other files get one only if that shortens the list.
      if input.isTemplate { return isBelowRoot || directory == root }
      let isAllowed = isBelowRoot || (allowsRoot && directory == root)
      return isAllowed && inputCounts[directory, default: 0] > 1
    }

    var paths: [String] = []
    for input in inputs {
      // The first element is the path of the file itself.
      let ancestors = PathName.ancestorDirectories(from: input.file.path).dropFirst()
      let outermost = ancestors.last { canReplace(input, with: $0) }
      if input.isTemplate, outermost == nil { return nil }
      paths.append(outermost ?? input.file.path)
    }
    return paths.uniqued
  }
}
