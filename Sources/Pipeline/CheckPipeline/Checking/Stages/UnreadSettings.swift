internal import ClusterAssembly
internal import ClusterModel
package import FormatSupport
internal import InputLoading
internal import ProjectConfig
package import Syntax
internal import SystemCalls

/// Accounts for every mention of a deciding setting. One that belongs to a cluster, and that no fact came from,
/// makes the setting unknown.
package struct UnreadSettings {
  /// The unread settings, by the name of their cluster.
  private(set) var byCluster: [String: [UnreadSetting]] = [:]

  /// The mentions that no fact came from, even if the user has stated the value.
  private(set) var mentionsByCluster: [String: [SettingMention]] = [:]

  private let clusters: [Cluster]
  private let files: [SourceFile]
  /// The indices of the clusters that consist of a file, or that were read with it.
  private let usersByFile: [FileID: [Int]]
  /// The clusters' files, under every leading part of their paths.
  private lazy var filesByPrefix = Self.filesByPrefix(of: clusters, in: files)

  private typealias ClusterFile = (cluster: Int, path: String)

  private static let decidingFlags = DecidingSetting.allCases.map(\.flag)
  /// The directories that hold other people's installers and charts.
  private static let foreignDirectories: Set<Substring> = ["ansible_collections", "charts", "helm"]

  init(_ read: ReadFiles, selected: SelectedFiles, assembly: Assembly, jobs: Int?) {
    clusters = assembly.clusters
    files = selected.files
    let readings = Dictionary((read.readings + selected.readings).map { ($0.file.id, $0) }) { $1 }
    var users: [FileID: [Int]] = [:]
    for (index, cluster) in clusters.enumerated() {
      let own = Set(cluster.files + cluster.files.flatMap { readings[$0]?.readWith ?? [] })
      for file in own { users[file, default: []].append(index) }
    }
    usersByFile = users
    if clusters.isEmpty { return }

    let candidates = files.filter { file in
      Self.maySetFlags(file, reading: readings[file.id], isUsed: users[file.id] != nil)
    }
    let readNames = Self.namesOfDecidingFlags(in: clusters)
    let mentions = Parallel.map(count: candidates.count, jobs: jobs) {
      SettingMention.all(in: candidates[$0], besides: readNames[candidates[$0].id] ?? [])
    }.joined()
    if mentions.isEmpty { return }

    let ledger = MentionLedger(
      clusters: clusters, readings: Array(readings.values),
      exclusions: selected.exclusions + assembly.exclusions, files: files)
    for mention in mentions where !ledger.accounts(for: mention) {
      let isParsed = ledger.hasUnusedFact(for: mention)
      for index in owners(of: mention) {
        // Assembly has found that this part of the cluster's file is for another one.
        let isLeftOut = isParsed && clusters[index].files.contains(mention.span.file)
        if isLeftOut || ledger.repeatsFact(mention, of: clusters[index]) { continue }
        add(mention, to: clusters[index], isParsed: isParsed)
      }
    }
    byCluster = byCluster.mapValues { $0.uniqued { [$0.component.program, $0.setting.flag] } }
  }

  /// Returns the places, by file, at which the clusters' deciding flags are written under their own names.
  private static func namesOfDecidingFlags(in clusters: [Cluster]) -> [FileID: [Range<Int>]] {
    var places: [FileID: [Range<Int>]] = [:]
    for cluster in clusters {
      for set in cluster.flagSets where !set.isBuiltIn {
        for flag in set.flags
        where flag.nameSpan.range.count == flag.name.utf8.count
          && decidingFlags.contains(flag.name)
        {
          places[flag.nameSpan.file, default: []].append(flag.nameSpan.range)
        }
      }
    }
    return places
  }

  private mutating func add(_ mention: SettingMention, to cluster: Cluster, isParsed: Bool) {
    guard let file = files[mention.span.file] else { return }
    mentionsByCluster[cluster.name, default: []].append(mention)
    for component in mention.components
    where cluster.mayBeChanged(by: mention, of: component, isParsed: isParsed) {
      byCluster[cluster.name, default: []].append(
        UnreadSetting(mention.setting, of: component, at: mention.span, in: file))
    }
  }

  /// Returns whether a file may configure a real cluster, unlike prose, a sample or an add-on's values.
  package static func maySetFlags(_ file: SourceFile, reading: FileReading?, isUsed: Bool) -> Bool {
    // haplan's own formats report their unknown keys, and a rendered template is searched as it is written.
    let isOwnFormat = reading?.isOwnFormat == true || ConfigurationFinder.isName(file.name)
    let isProse = PathName.isPage(file.path) || PathClassifier.isPlainText(file.path)
    guard !isOwnFormat, !isProse, file.origin == nil else { return false }
    if isUsed { return true }

    guard let reading, let root = reading.origin.root else { return false }
    return reading.mayBeDeployed && !isSchemaOrReport(file)
      && !isForOtherProgram(String(file.path.trimmingPrefix(root + "/")))
  }

  /// Returns whether a file is a JSON schema or a linter's report, which only quote flags.
  private static func isSchemaOrReport(_ file: SourceFile) -> Bool {
    let keys: [StaticString] = ["\"formatVersion\"", "\"check_name\"", "sarif", "json-schema.org"]
    let head = Array(file.bytes.prefix(1024))
    return head.first?.isOne(of: "{[") == true
      && keys.contains { ByteSearch.contains($0, in: head) }
  }

  private static func isForOtherProgram(_ path: String) -> Bool {
    let directories = path.fields(at: "/").dropLast()
    // Ansible Galaxy installs a role as `roles/AUTHOR.NAME`.
    let isGalaxyRole = zip(directories, directories.dropFirst()).contains {
      $0 == "roles" && $1.contains(".")
    }
    let name = PathName.base(path).inLowercase
    return isGalaxyRole || directories.contains(where: foreignDirectories.contains)
      || name.hasSubstring("values") || name.hasSubstring("compose")
  }

  /// Returns whether a file outside any cluster creates a throwaway one, or runs etcd for another product.
  package static func isForOtherCluster(_ mention: SettingMention, in file: SourceFile) -> Bool {
    let throwawayWords: [StaticString] = ["kind.x-k8s.io", "k3d cluster"]
    if throwawayWords.contains(where: { ByteSearch.contains($0, in: file.bytes) }) { return true }

    // Puppet and Salt have masters, but no etcd of their own.
    let names = file.path.fields(at: "/").map(String.init).filter {
      !["puppet", "saltstack"].contains($0)
    }
    return mention.components == [.etcd] && names.contains(where: RoleWords.namesOtherProduct)
  }

  private func isInControlPlaneTemplate(_ mention: SettingMention) -> Bool {
    let lines = files[mention.span.file]?.bytes[mention.document].split(
      whereSeparator: \.isLineBreak)
    let kind = lines?.first { $0.starts(with: "kind:".utf8) }
    return kind.map { String(decoding: $0, as: UTF8.self) }?.hasSubstring("ControlPlaneTemplate")
      == true
  }

  /// Returns the indices of the clusters that use the mention's file, or else of those that are nearest to it.
  private mutating func owners(of mention: SettingMention) -> [Int] {
    let file = mention.span.file
    let users = usersByFile[file] ?? []
    guard users.isEmpty else {
      let inDocument = users.filter { mention.isInDocument(with: clusters[$0].anchor) }
      if !inDocument.isEmpty { return inDocument }

      // A file may have the templates of several ClusterClasses, of which a cluster uses one.
      guard isInControlPlaneTemplate(mention) else { return users }
      return users.filter { index in
        ([clusters[index].etcd.anchor] + clusters[index].flagSets.map(\.anchor)).contains(
          where: mention.isInDocument)
      }
    }

    guard mention.isUnambiguous, let source = files[file],
      !Self.isForOtherCluster(mention, in: source)
    else { return [] }

    for prefix in Self.prefixes(of: source.path).reversed() {
      let nearest = (filesByPrefix[prefix] ?? []).filter {
        !PathClassifier.areInOtherEnvironments($0.path, source.path)
      }
      if !nearest.isEmpty { return nearest.map(\.cluster).uniqued }
    }
    return []
  }

  private static func filesByPrefix(of clusters: [Cluster], in files: [SourceFile]) -> [[Substring]:
    [ClusterFile]]
  {
    var index: [[Substring]: [ClusterFile]] = [:]
    for (number, cluster) in clusters.enumerated() {
      for path in cluster.files.compactMap({ files[$0]?.path }) {
        for prefix in prefixes(of: path) { index[prefix, default: []].append((number, path)) }
      }
    }
    return index
  }

  /// Returns the leading parts of a path, from none to all of it.
  private static func prefixes(of path: String) -> [[Substring]] {
    let steps = path.fields(at: "/")
    return (0...steps.count).map { Array(steps.prefix($0)) }
  }
}
