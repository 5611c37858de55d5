internal import ClusterModel
internal import Syntax

/// Ignores scanned files that are named like backups or examples, unless their content shows that
/// they describe a different cluster from the files in use.
struct BackupFilter {
  private let inUse: Neighborhood
  /// Whether any file in use describes machines.
  private let isAnyClusterInUse: Bool

  /// Returns the files to ignore.
  static func exclusions(in files: [InputFile]) -> [Exclusion] {
    let files = markingVariants(files)
    let undated = files.filter { !isInUse($0) && $0.backup?.hasNewerCopy != true }
    let first = exclusions(among: undated, inUse: files.filter(isInUse))
    // An earlier snapshot is compared with the latest one, even if that is in an archive too.
    let ignored = Set(first.map(\.file))
    let current = files.filter { $0.backup?.hasNewerCopy != true && !ignored.contains($0.id) }
    return first
      + exclusions(among: files.filter { $0.backup?.hasNewerCopy == true }, inUse: current)
  }

  private static func exclusions(among suspects: [InputFile], inUse: [InputFile]) -> [Exclusion] {
    guard !suspects.isEmpty else { return [] }
    let filter = BackupFilter(inUse.filter { $0.limit != .documentation })
    // The files of one machine share the fate of their directory.
    let groups = Dictionary(grouping: suspects) { file in
      let hasOwnFate =
        file.documents.contains(where: \.part.isWhole) || file.backup?.isLink == true
        || file.isBrokenCluster
      return hasOwnFate ? file.path : file.backup?.path ?? file.path
    }
    return groups.values.flatMap { group -> [Exclusion] in
      guard let rule = filter.rule(ignoring: SuspectGroup(group)) else { return [] }
      return group.map { file in
        var exclusion = Exclusion(
          file: file.id, path: file.path, documents: file.documents, rule: rule,
          replacement: rule == .symlink ? file.backup?.path : nil)
        exclusion.original = file.original
        return exclusion
      }
    }.sorted { $0.file < $1.file }
  }

  private init(_ files: [InputFile]) {
    inUse = Neighborhood(files.flatMap(\.documents))
    isAnyClusterInUse = files.contains(where: \.describesMachines)
  }

  private static func isInUse(_ file: InputFile) -> Bool {
    file.backup == nil && file.limit != .sample
  }

  /// Returns the rule that ignores a group of files, or `nil` if the group is used.
  ///
  /// The name decides if it is conclusive. Otherwise the group is kept only if it describes something
  /// that the files in use do not.
  private func rule(ignoring group: SuspectGroup) -> AssemblyRule? {
    // A symlink to a whole cluster would repeat it, but machines may share one config through symlinks.
    if group.isSymlink {
      let describesWholeCluster = group.documents.allSatisfy(\.part.isWhole)
      return describesWholeCluster ? .symlink : nil
    }
    if group.hasConclusiveBackupName { return .backup }

    // Any real cluster supersedes an example, but only related files supersede a backup: those
    // that are nearby, or share a host or cluster name with it.
    let relatedInUse = inUse.related(to: group.documents, in: group.directory)
    let isExample = group.isExample
    let hasOriginal =
      isExample ? isAnyClusterInUse : relatedInUse.contains(where: \.describesMachines)
    if group.isUsableAsFallback, !hasOriginal { return nil }

    // Examples usually come with third-party code, but a haplan spec may be the user's own cluster.
    if isExample, !group.hasSpec { return .example }
    if hasOriginal, group.isDecommissioned { return .backup }

    // An unreadable spec cannot be compared with the files in use. Keep it, so that its error is reported.
    if group.isUnreadableSpec { return nil }
    if group.isDisabledConfigOfOneMachine { return .backup }

    if group.describesOtherClusterOrMachine(than: relatedInUse) { return nil }
    return isExample ? .example : .backup
  }

  /// Marks machine lists that are named after another one in their directory, as `hosts-v1.ini`
  /// is after `hosts.ini`. If the machines are the same, they are an earlier or a planned state.
  private static func markingVariants(_ files: [InputFile]) -> [InputFile] {
    let lists = files.indices.filter { index in
      files[index].root != nil && files[index].backup == nil
        && files[index].documents.contains { isStandaloneList($0.part) }
    }
    let names = Dictionary(grouping: lists) { PathName.directory(of: files[$0].path) }
      .mapValues { Set($0.map { PathName.base(files[$0].path) }) }
    var files = files
    for index in lists {
      let path = files[index].path
      let siblings = names[PathName.directory(of: path)] ?? []
      let name = PathName.base(path)
      guard let original = PathClassifier.original(ofVariant: name, among: siblings) else {
        continue
      }
      files[index].backup = BackupMarker(path: path)
      files[index].original = path.dropLast(name.count) + original
    }
    return files
  }

  private static func isStandaloneList(_ part: ClusterFragment) -> Bool {
    part.isWhole && part.identities.isEmpty && part.refersTo.isEmpty
      && (part.nodes.contains { !$0.hasGeneratedName } || part.name != nil && !part.nodes.isEmpty)
  }
}

/// Files that are named like a backup or an example, and that are used or ignored together.
private struct SuspectGroup {
  let documents: [Document]
  /// The file whose path and markers represent the group.
  private let firstFile: InputFile

  init(_ files: [InputFile]) {
    documents = files.flatMap(\.documents)
    firstFile = files[0]
  }

  var backup: BackupMarker? { firstFile.backup }
  var isSymlink: Bool { backup?.isLink == true }
  var hasConclusiveBackupName: Bool { backup?.isAlwaysCopy == true }
  var isUnreadableSpec: Bool { firstFile.isBrokenCluster }
  var hasSpec: Bool { documents.contains { $0.part.format == .haplan } }
  /// The directory in which to look for the original.
  var directory: String { PathName.directory(of: backup?.path ?? firstFile.path) ?? "." }
  /// The name of the file or directory that suggests a copy.
  private var suspectName: String { PathName.base(backup?.path ?? "") }

  /// Whether it is a sample or a disabled file, which is better than no input at all.
  var isUsableAsFallback: Bool {
    // A group that is not marked as a backup is suspect only because it is a sample.
    guard let backup else { return true }
    return backup.isDisabledByName
  }

  var isExample: Bool {
    let isClassifiedAsSample = firstFile.limit == .sample
    if isClassifiedAsSample { return true }
    guard PathClassifier.isExampleDirectory(suspectName) else { return false }

    // A guide that lists real addresses may describe the user's own cluster.
    let hasRealNodes =
      documents.contains { !$0.part.nodes.isEmpty } && Fingerprint(documents).hasRealAddress
    return !hasRealNodes
  }

  /// Whether the name marks a retired cluster, which is ignored even if it differs from those in use.
  var isDecommissioned: Bool {
    // Only the files in an archive directory get this marker.
    let isArchived = backup?.isCopyIfNameInUse == true
    return isArchived && PathClassifier.isDecommissioned(suspectName)
  }

  /// Whether it is the disabled config of a single machine, such as `etcd.service.off`.
  var isDisabledConfigOfOneMachine: Bool {
    backup?.isDisabledByName == true && !documents.contains(where: \.part.isWhole)
      && Fingerprint(documents).machines.count < 2
  }

  /// Returns whether the content shows that the group is not a copy of `originals`.
  func describesOtherClusterOrMachine(than originals: [Document]) -> Bool {
    let suspect = Fingerprint(documents)
    let original = Fingerprint(originals)
    if suspect.isOtherCluster(than: original) { return true }

    // A later snapshot replaces an earlier one only if it is of the same machine.
    return backup?.hasNewerCopy == true && !suspect.machines.isEmpty
      && suspect.machines.isDisjoint(with: original.machines)
  }
}

/// The names and hosts that distinguish one cluster's documents from another's.
private struct Fingerprint {
  let clusterNames: Set<String>
  let hosts: Set<String>
  let machines: Set<String>

  init(_ documents: [Document]) {
    clusterNames = Set(documents.compactMap(\.distinctName))
    hosts = Set(documents.flatMap(\.hosts))
    machines = Set(documents.compactMap(\.part.machineHint?.value))
  }

  /// Whether any address is outside the ranges reserved for documentation.
  var hasRealAddress: Bool { hosts.contains { IPAddress.parse($0)?.isDocumentation == false } }

  func isOtherCluster(than other: Fingerprint) -> Bool {
    let isIdentifiable = !clusterNames.isEmpty || !hosts.isEmpty
    guard isIdentifiable, clusterNames.isDisjoint(with: other.clusterNames) else { return false }

    // Addresses decide if both sides have some, because node names repeat across clusters.
    let addresses = self.addresses
    let otherAddresses = other.addresses
    if !addresses.isEmpty, !otherAddresses.isEmpty {
      return addresses.isDisjoint(with: otherAddresses)
    }

    let areBothNamed = !clusterNames.isEmpty && !other.clusterNames.isEmpty
    return areBothNamed || hosts.isDisjoint(with: other.hosts)
  }

  private var addresses: Set<String> { hosts.filter { IPAddress.parse($0) != nil } }
}
