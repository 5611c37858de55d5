package import ClusterModel
package import Syntax

/// The clusters that a set of documents describes, and the outcome for each of their files.
///
/// Documents arrive classified (`PathClassifier`) and selected (`SourceSelection`). `Partition`
/// divides them into candidates, each `LinkRule` proposes links between candidates, `Resolver`
/// accepts the strongest links, and the documents of each remaining candidate are merged. Objects and
/// clients then join the clusters that they belong to.
package struct Assembly {
  /// The settings of a run that affect assembly.
  package struct Options {
    /// Whether all documents form one cluster.
    package var merges = false
    package var declared: [DeclaredCluster] = []
    /// The control-plane nodes of any cluster whose files do not give their number.
    package var controlPlanes: AssumedMachines?
    /// The name of the current directory.
    package var currentDirectory = "."
    /// The names of the directories that hold the input's checkouts, which say nothing about a cluster.
    package var checkouts: Set<String> = []
    /// The scanned files that no format recognized.
    package var otherFiles: [SourceFile] = []
    package var attachments: [Attachment] = []
    /// The settings that files mention but no document has, by the name of their cluster.
    package var unreadSettings: [String: [UnreadSetting]] = [:]
    /// Calls a function for each index below a count, and may do so in parallel.
    package var map: (Int, @escaping @Sendable (Int) -> Cluster) -> [Cluster] = { (0..<$0).map($1) }

    package init() {}
  }

  /// The clusters, in the order of their first files.
  package private(set) var clusters: [Cluster] = []
  /// The models of files that can be linted, but are too incomplete for a verdict.
  package private(set) var incompleteClusters: [Cluster] = []
  /// The outcome for each file that is part of a cluster, complete or not.
  package private(set) var dispositions: [FileID: Disposition] = [:]
  package private(set) var exclusions: [Exclusion] = []
  /// By file: the machines that it configures.
  package private(set) var machines: [FileID: [String]] = [:]
  /// Messages for standard error about links that are guesses or ties.
  package private(set) var notices: [Notice] = []
  /// Errors in the `sources` of specs.
  package private(set) var problems: [InputProblem] = []
  /// The webhooks and other objects, by the clusters that they joined.
  package private(set) var objects = PlacedObjects()
  /// The files with clients, and whether any of those joined a cluster.
  package private(set) var clientFiles: [FileID: Bool] = [:]

  /// The documents that form one cluster, and their model.
  private struct Group {
    let candidate: Candidate
    /// The documents with the shared files applied.
    let merged: [Document]
    let model: Cluster
  }

  /// Assembles `documents`, whose order does not matter. `file` returns the text of a file.
  package init(
    _ documents: [Document], options: Options, file: @escaping @Sendable (FileID) -> SourceFile?
  ) {
    // The sort is stable, so the documents of one file keep their reader's order.
    let all = documents.sorted { $0.file < $1.file }.identifiedByBindAddress.markingKubeadmCommands
    let resolved = resolve(applyingReferences(all, options), options)
    let candidates = removingUnrelated(resolved, options, file).sorted {
      ($0.documents[0].part.anchor, $0.path) < ($1.documents[0].part.anchor, $1.path)
    }
    let names = ClusterNames.of(candidates, checkouts: options.checkouts)
    var groups = Self.groups(of: candidates, named: names, options, file)
    let sources = options.attachments.withRelevantObjects
    if !sources.isEmpty {
      let described = zip(groups, Self.incompleteRules(groups, options)).filter { $1 == nil }.map(
        \.0)
      let placement = ObjectPlacement(
        (described.isEmpty ? groups : described).map(\.model), documents: all,
        declared: options.declared)
      objects = PlacedObjects(sources, by: placement, file: file)
      groups = addingObjects(to: groups, named: names, options, file)
    }
    for (group, rule) in zip(groups, Self.incompleteRules(groups, options)) {
      record(group, incompleteRule: rule, file: file)
    }
    excludeRemaining(all)
    dispositions.merge(objects.dispositions) { own, _ in own }
    placeClients(among: all, options)
  }

  private typealias Names = (name: ClusterName, former: ClusterName?)

  private static func groups(
    of candidates: [Candidate], named names: [Names], _ options: Options,
    _ file: @escaping @Sendable (FileID) -> SourceFile?
  ) -> [Group] {
    let merged = zip(candidates, names).map { candidate, names in
      CommonFiles.applyingSharedFiles(
        RepeatedOutputs.latest(candidate.documents).placingKubeadmCommands
      )
      .adding(options.unreadSettings[names.name.text] ?? [])
    }
    let assumed = options.controlPlanes
    let models = options.map(merged.count) { index in
      let documents = merged[index]
      let declared = documents.firstResult(\.part.stated.declaration?.machines?.value)
      return Cluster(
        merging: documents, name: names[index].name, formerName: names[index].former,
        assuming: assumed ?? declared ?? Self.provisionedMachines(documents), file: file)
    }
    return candidates.indices.map {
      Group(candidate: candidates[$0], merged: merged[$0], model: models[$0])
    }
  }

  /// Merges the groups that received objects again.
  private func addingObjects(
    to groups: [Group], named names: [Names], _ options: Options,
    _ file: @escaping @Sendable (FileID) -> SourceFile?
  ) -> [Group] {
    let changed = groups.indices.compactMap { index -> (index: Int, candidate: Candidate)? in
      var candidate = groups[index].candidate
      guard let documents = objects.adding(to: candidate.documents) else { return nil }
      candidate.documents = documents
      return (index, candidate)
    }
    var result = groups
    let merged = Self.groups(
      of: changed.map(\.candidate), named: changed.map { names[$0.index] }, options, file)
    for (entry, group) in zip(changed, merged) { result[entry.index] = group }
    return result
  }

  /// Returns, for each group, the rule that denies it a verdict, or `nil` if it is a cluster.
  private static func incompleteRules(_ groups: [Group], _ options: Options) -> [AssemblyRule?] {
    let complete = groups.filter { CandidateFilter.hasStatedSize($0.model) }
    let hasRealCluster = complete.contains { group in
      group.model.installer?.isThrowaway != true
        && group.candidate.documents.contains { $0.part.authority > .sample }
    }
    return groups.map { group in
      let (documents, model) = (group.candidate.documents, group.model)
      if hasRealCluster, model.installer?.isThrowaway == true, CandidateFilter.areScanned(documents)
      {
        return .throwaway
      }
      // With --control-planes, the user says that the only candidate is a cluster.
      if options.controlPlanes != nil, groups.count == 1 { return nil }
      return CandidateFilter.incompleteRule(
        for: documents, model, hasCompleteCluster: !complete.isEmpty)
    }
  }

  private mutating func record(
    _ group: Group, incompleteRule: AssemblyRule?, file: @escaping @Sendable (FileID) -> SourceFile?
  ) {
    record(group.candidate.documents, in: group.model.name, incompleteRule: incompleteRule)
    if incompleteRule == .throwaway {
      // Only the settings are linted, since the topology of a test cluster does not matter.
      let settings = group.merged.map(CandidateFilter.withoutTopology)
      return incompleteClusters.append(
        Cluster(merging: settings, name: group.model.identity, assuming: nil, file: file))
    }
    if incompleteRule == nil {
      clusters.append(group.model)
    } else {
      incompleteClusters.append(group.model)
    }
    recordMachines(group.merged)
  }

  /// Adds the clients of the files that are not excluded to their clusters.
  private mutating func placeClients(among documents: [Document], _ options: Options) {
    let withClients = options.attachments.filter { !$0.clients.isEmpty }
    guard !withClients.isEmpty else { return }
    let excluded = Set(exclusions.map(\.file))
    var placement = ClientPlacement(clusters, documents: documents, declared: options.declared)
    for attachment in withClients {
      let id = attachment.file.id
      guard dispositions[id].map({ $0.outcome != .fragment }) ?? !excluded.contains(id) else {
        continue
      }
      let rule = placement.place(attachment.clients, of: attachment.file)
      clientFiles[id] = rule != nil
      if let rule, dispositions[id] == nil { dispositions[id] = Disposition(.member, rule) }
    }
    clusters = placement.result
  }

  /// Merges included files, Kustomize patches, ClusterClasses and spec sources into the documents
  /// that refer to them.
  private mutating func applyingReferences(_ all: [Document], _ options: Options) -> [Document] {
    var includers: [FileID: String] = [:]
    for document in all {
      for file in document.part.includedFiles where includers[file] == nil {
        includers[file] = document.path
      }
    }
    let own = includers.isEmpty ? all : all.filter { $0.part.isWhole || includers[$0.file] == nil }
    exclusions += Exclusion.ofFiles(in: all, missingFrom: own, .included) { includers[$0.file] }
    let patched = Patches.applied(own)
    lazy var patch = own.first(where: \.part.isPatch)?.path
    exclusions += Exclusion.ofFiles(in: own, missingFrom: patched, .kustomizeBase) { _ in patch }
    let sources = SourceFiles(
      Patches.withClasses(patched), currentDirectory: options.currentDirectory)
    problems = sources.problems
    exclusions += sources.exclusions
    return sources.documents
  }

  private mutating func resolve(_ documents: [Document], _ options: Options) -> [Candidate] {
    let directory = options.currentDirectory
    if options.merges {
      return Partition.merged(documents, by: .merge, currentDirectory: directory).map { [$0] } ?? []
    }
    let paths = DeclaredPaths(options.declared)
    var declared = options.declared.map { _ in [Document]() }
    let undeclared = documents.filter { document in
      // A spec belongs to the cluster that lists its sources.
      let own = paths.clusters(containing: document.path)
      let owners =
        own.isEmpty
        ? document.attached.flatMap { paths.clusters(containing: $0.path) }.uniqued : own
      for owner in owners where (document.declaredOwner ?? owner) == owner {
        declared[owner].append(document)
      }
      return owners.isEmpty
    }
    let related = removingExcluded(from: undeclared, among: documents, directory)
    let partition = Partition(related, currentDirectory: directory)
    let resolver = Resolver(partition.candidates, currentDirectory: directory)
    exclusions += partition.exclusions + resolver.exclusions
    notices += resolver.ties.map {
      Notices.line(forTie: $0.path, among: $0.clusterCount, rule: $0.rule)
    }
    let resolved = NamedDirectory(related, currentDirectory: directory).uniting(resolver.resolved)
    let groups = resolved.filter {
      $0.kind == .explicit && $0.documents.allSatisfy { $0.part.nodesStatedAt == nil }
    }
    let separate = groups.map(\.path)
    let fileCount = Set(groups.flatMap(\.documents).map(\.path)).count
    let manner = fileCount > groups.count ? "in \(groups.count) groups" : "separately"
    if separate.count > 1 {
      notices.append(
        Notice(
          "checking \(fileCount) per-node files \(manner); pass --merge to "
            + "check them as one cluster"))
    } else if let path = separate.first, resolved.contains(where: { $0.path != path }) {
      notices.append(
        Notice(
          "checking \(path) separately, because no address ties it to another input; pass --merge to check them as one cluster"
        ))
    }
    return resolved.flatMap(Partition.placingMachines).notingNearbyEtcd(
      otherFiles: options.otherFiles)
      + zip(options.declared, declared).map { cluster, documents in
        let merged = Partition.merged(documents, by: .declared, currentDirectory: directory)
        let own = merged?.documents ?? []
        return Candidate(
          cluster.declaration?.applied(to: own) ?? own, name: cluster.name,
          path: merged?.path ?? cluster.name)
      }
  }

  /// Removes the files that a declared file supersedes, or shows to be an unrelated etcd cluster, so
  /// that declaring one cluster does not create another.
  private mutating func removingExcluded(
    from undeclared: [Document], among all: [Document], _ directory: String
  ) -> [Document] {
    guard undeclared.count < all.count, !undeclared.isEmpty else { return undeclared }
    let own = Set(undeclared.map(\.file))
    let declared = Set(all.filter { !own.contains($0.file) }.map(\.path))
    let partition = Partition(all, currentDirectory: directory)
    let resolver = Resolver(partition.candidates, currentDirectory: directory)
    let kept = Set(resolver.resolved.flatMap(\.documents).map(\.file))
    let unrelated = (partition.exclusions + resolver.exclusions).filter {
      let isSuperseded =
        $0.disposition.supersededBy.map(declared.contains) == true && !kept.contains($0.file)
      return own.contains($0.file) && (isSuperseded || $0.disposition.rule == .unrelatedEtcd)
    }
    exclusions += unrelated
    let files = Set(unrelated.map(\.file))
    return undeclared.filter { !files.contains($0.file) }
  }

  private mutating func removingUnrelated(
    _ candidates: [Candidate], _ options: Options, _ file: (FileID) -> SourceFile?
  ) -> [Candidate] {
    candidates.filter { candidate in
      guard !candidate.documents.isEmpty else { return false }
      guard candidate.documents[0].link != .declared,
        let rule = CandidateFilter.rule(
          ignoring: candidate.documents, isOnlyCandidate: candidates.count == 1,
          otherFiles: options.otherFiles, file: file)
      else { return true }
      exclusions += candidate.documents.map { Exclusion($0, rule) }
      return false
    }
  }

  private static func provisionedMachines(_ documents: [Document]) -> AssumedMachines? {
    let counts = documents.compactMap(\.provisionedCount).uniqued
    guard counts.count == 1, let count = counts.first else { return nil }
    var machines = AssumedMachines(count: count)
    machines.isFromProvisioner = true
    return machines
  }

  private mutating func record(
    _ documents: [Document], in name: String, incompleteRule: AssemblyRule?
  ) {
    var guesses: [AssemblyRule: [String]] = [:]
    for document in documents.uniqued(by: \.file) {
      let earlier = dispositions[document.file]
      if let incompleteRule {
        dispositions[document.file] = earlier ?? Disposition(.fragment, incompleteRule)
        continue
      }
      let isShared =
        earlier != nil && earlier?.outcome != .fragment
        && [.backends, .ansibleRole, .declared, .sources].contains(document.link)
      dispositions[document.file] = Disposition(isShared ? .shared : .member, document.link)
      if document.link.isGuess { guesses[document.link, default: []].append(document.path) }
    }
    for (rule, paths) in guesses.sorted(by: { $0.key.rawValue < $1.key.rawValue }) {
      notices.append(
        Notice(
          "assumed that cluster \(name) includes \(Notices.list(paths)): \(rule.reason)",
          rules: [rule]))
    }
  }

  private mutating func recordMachines(_ documents: [Document]) {
    var seen: [FileID: Set<String>] = [:]
    for document in documents where !document.part.isWhole {
      let file = document.part.anchor.file
      guard let machine = document.machine, seen[file, default: []].insert(machine).inserted
      else { continue }
      machines[file, default: []].append(machine)
    }
  }

  /// Accounts for the files that machine assignment dropped, such as an idle unit next to the
  /// static pod of the same component, and for ClusterClasses that no cluster uses.
  private mutating func excludeRemaining(_ all: [Document]) {
    let excluded = Set(exclusions.map(\.file))
    let remaining = all.filter { dispositions[$0.file] == nil && !excluded.contains($0.file) }
    guard !remaining.isEmpty else { return }
    let used = Neighborhood(all.filter { dispositions[$0.file] != nil })
    exclusions += remaining.map { document in
      guard document.part.isPerMachine, document.part.format != .clusterAPI,
        let other = used.related(to: [document], in: document.directory)
          .first(where: { !$0.part.roles.isDisjoint(with: document.part.roles) })
      else { return Exclusion(document, .unused) }
      return Exclusion(document, .inactive, replacement: other.path)
    }
  }
}
