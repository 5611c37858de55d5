internal import CheckPipeline
internal import ClusterModel
internal import InputLoading
internal import Syntax
internal import SystemCalls

/// Finds the proposals that change a cluster which is not among the inputs, but reads an edited file.
///
/// Such a cluster is near the file, as a sibling inventory is, or near a symlink to it. One instance serves a whole
/// run, so that the disk is searched once.
final class UnlistedClusters {
  /// The most directory entries in which to look for symlinks.
  private static let maxEntries = 20_000

  private let reading: Reading
  private let directory = System.currentDirectory
  private var symlinksByRoot: [String: [(path: String, target: String)]] = [:]
  private var surroundings: [[String]: Reading] = [:]

  private lazy var scannedDirectories = reading.list.inputs.compactMap(\.origin.root).uniqued.map(
    absolute)
  private lazy var listedMainFiles = Set(
    reading.models.compactMap { Self.location(of: $0, in: reading) })

  init(besides reading: Reading) { self.reading = reading }

  func conflicts(in batch: [Proposal], before: FixState) -> [FixConflict] {
    guard reading.list.tree.isOnDisk else { return [] }

    let clusters = Dictionary(before.reading.models.map { ($0.name, $0) }) { first, _ in first }
    let suspects = batch.compactMap { proposal -> (proposal: Proposal, directories: [String])? in
      // A finding without a cluster is about the text itself, so every cluster that reads it has the fault.
      guard let cluster = proposal.cluster.flatMap({ clusters[$0] }) else { return nil }

      let directories = proposal.edits.map(\.span.file).uniqued.flatMap {
        unscannedDirectories(around: $0, of: cluster, in: before)
      }
      return directories.isEmpty ? nil : (proposal, directories.uniqued.sorted())
    }

    return suspects.grouped(by: \.directories).flatMap { group -> [FixConflict] in
      let (proposals, directories) = (group.map(\.proposal), group[0].directories)
      let isHarmless =
        proposals.count > 1 && names(changedBy: proposals, in: directories, before).isEmpty
      return isHarmless
        ? []
        : proposals.compactMap { proposal in
          FixConflict(of: proposal, changing: names(changedBy: [proposal], in: directories, before))
        }
    }
  }

  // MARK: Comparing

  /// Returns the unlisted clusters in some directories that the proposals change.
  private func names(changedBy proposals: [Proposal], in directories: [String], _ before: FixState)
    -> [String]
  {
    var options = reading.options
    options.paths = directories
    options.collectors = Collectors()
    options.merges = false
    let original = surroundings[directories] ?? Reading.read(options)
    surroundings[directories] = original

    func unlisted(in reading: Reading) -> [Cluster] {
      reading.describedClusters.filter {
        Self.location(of: $0, in: reading).map(listedMainFiles.contains) == false
      }
    }
    if unlisted(in: original).isEmpty { return [] }

    func clusters(with texts: [String: [UInt8]]) -> [Cluster] {
      let byRealPath = Dictionary(texts.map { (System.realPath($0.key), $0.value) }) { first, _ in
        first
      }
      var texts: [String: [UInt8]] = [:]
      for file in original.files where !byRealPath.isEmpty {
        texts[file.path] = System.realPath(file.path).flatMap { byRealPath[$0] }
      }
      return unlisted(
        in: texts.isEmpty
          ? original : Reading.read(original.list.with(texts), options: options, texts: texts))
    }

    let edited = clusters(with: before.texts(after: before.editSet(of: proposals.map(\.edits))))
    let specs = Dictionary(edited.map { ($0.name, $0.specText) }) { first, _ in first }
    return clusters(with: before.texts).filter { specs[$0.name] != $0.specText }.map(\.name)
  }

  private static func location(of cluster: Cluster, in reading: Reading) -> String? {
    reading.file(cluster.mainFile).flatMap { System.realPath($0.path) }
  }

  // MARK: Searching

  /// Returns the directories with the other clusters that may read a cluster's file, unless the run has scanned them.
  private func unscannedDirectories(around file: FileID, of cluster: Cluster, in state: FixState)
    -> [String]
  {
    // Whatever reads the file that lists the nodes is the same cluster.
    let (path, mainPath) = (absolute(state.path(file)), absolute(state.path(cluster.mainFile)))
    guard path != mainPath, reading.sources[state.path(file)] == .local,
      let real = System.realPath(path)
    else { return [] }

    let home = PathName.common([path, mainPath].map(Self.directory(ofReaders:)))
    let links = symlinks(around: home).filter { "\(real)/".hasPrefix($0.target + "/") }.map {
      $0.path + real.dropFirst($0.target.count)
    }
    var directories = (links + [real]).filter { $0 != path }.map(Self.directory(ofReaders:))

    // A file that was not passed has been found beside the main one, and so could be found from another.
    let isInput = reading.list.inputs.indices.contains(Int(file.rawValue))
    if !isInput || Self.directory(ofReaders: path) != PathName.directory(of: path) {
      directories.append(home)
    }

    return directories.filter { directory in
      !scannedDirectories.contains { "\(directory)/".hasPrefix($0 + "/") }
    }
  }

  /// Returns the directory whose clusters read a file: its own, or the one that holds its `group_vars` or `host_vars`.
  private static func directory(ofReaders path: String) -> String {
    let directories = PathName.ancestorDirectories(from: path).dropFirst()
    let variables = directories.first { ["group_vars", "host_vars"].contains(PathName.base($0)) }
    return PathName.directory(of: variables ?? path) ?? "/"
  }

  /// Returns the symlinks in a directory's Git repository. Outside Git, the current directory stands for that.
  private func symlinks(around home: String) -> [(path: String, target: String)] {
    let root =
      Repository.top(of: home) ?? ("\(home)/".hasPrefix(directory + "/") ? directory : home)
    if let known = symlinksByRoot[root] { return known }

    var links: [(path: String, target: String)] = []
    var pending = [root][...]
    var entryCount = 0
    while entryCount < Self.maxEntries, let parent = pending.popFirst() {
      let entries = ((try? System.list(parent)) ?? []).filter { !$0.name.hasPrefix(".") }
      entryCount += entries.count
      for entry in entries {
        let path = "\(parent)/\(entry.name)"
        let kind = entry.kind ?? System.kind(of: path, followingLinks: false)
        if kind == .directory { pending.append(path) }
        if kind == .link, let target = System.realPath(path) { links.append((path, target)) }
      }
    }
    symlinksByRoot[root] = links
    return links
  }

  private func absolute(_ path: String) -> String { PathName.absolute(path, in: directory) }
}
