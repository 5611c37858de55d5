internal import ClusterAssembly
internal import ClusterModel
package import ProjectConfig
internal import Syntax
package import SystemCalls

/// Finds and reads the files that the paths on the command line refer to.
package struct InputGatherer {
  /// The default name of standard input.
  package static let standardInputName = "stdin"

  var list = InputList()
  private(set) var found: [Found] = []
  var seen: Set<String> = []
  var finder: ConfigurationFinder
  let live: LiveOptions
  /// Whether `exclude` covers the directory that the user passed. If so, `exclude` is not applied.
  var overridesExclude = false

  struct Found {
    let path: String
    let origin: InputList.Origin
    let bytes: [UInt8]
    let sourceMap: SourceMap?
    var copy: Copy?
    var isLink = false
    var freshness = InputList.Freshness.stored
  }

  typealias Copy = BackupMarker

  var tree: any FileTree { list.tree }

  private init(_ configuration: ConfigurationChoice, _ live: LiveOptions, in tree: any FileTree) {
    finder = ConfigurationFinder(configuration, in: tree)
    list.tree = tree
    self.live = live
  }

  /// Reads `paths`, which may be files, directories, `live:` contexts or `-`. The result is
  /// deduplicated and sorted by path, so the order of the arguments does not matter.
  package static func gather(
    _ paths: [String], standardInputName: String? = nil,
    configuration: ConfigurationChoice = .nearest, live: LiveOptions = LiveOptions(),
    collectors: Collectors = Collectors(), in tree: any FileTree = DiskTree()
  ) -> InputList {
    var live = live
    live.hasHosts = !collectors.hosts.isEmpty
    var gatherer = InputGatherer(configuration, live, in: tree)
    for path in paths.isEmpty && collectors.isEmpty ? ["."] : paths {
      gatherer.add(path, standardInputName: standardInputName ?? Self.standardInputName)
    }
    // A query may wait for leases, and the collected evidence must not be older than that wait.
    gatherer.collect(collectors)
    return gatherer.finish()
  }

  /// Returns a text that haplan generated as the only input, as if it were a file in the current
  /// directory.
  package static func gather(text: String, named name: String, configuration: ConfigurationChoice)
    -> InputList
  {
    var gatherer = InputGatherer(configuration, LiveOptions(), in: DiskTree())
    gatherer.addFile(name, .named, InputText(bytes: Array(text.utf8)))
    return gatherer.finish()
  }

  /// Reads the paths under `clusters` that a scan has skipped, such as those in .gitignore.
  private mutating func addDeclaredPaths(below root: String) {
    guard let configuration = finder.configuration(inDirectory: root),
      !configuration.clusters.isEmpty
    else { return }
    let top = finder.absolute(root)
    list.scansWithDeclaredClusters.append((top, configuration))
    for listed in configuration.clusters.flatMap(\.paths) {
      let absolute = finder.absolute(configuration.path(of: listed.value))
      guard absolute.hasPrefix("\(top)/") else { continue }
      let below = String(absolute.dropFirst(top.count + 1))
      let path = root == "." ? below : "\(root)/\(below)"
      let count = found.count
      switch tree.kind(of: path) {
      case .file: read(path, .scanned(directory: root))
      case .directory where !found.contains(where: { $0.path.hasPrefix("\(path)/") }):
        scan(path, root: root, depth: 0, ignores: GitIgnores(below: path))
      default: continue
      }
      guard found.count > count else { continue }
      list.testData.removeAll { "\(path)/".hasPrefix("\($0)/") }
      list.notices.removeAll { $0 == Self.notice(ofIgnored: path) }
    }
  }

  private mutating func add(_ path: String, standardInputName: String) {
    if path == "-" {
      do throws(System.Failure) {
        addFile(standardInputName, .named, try InputText.read(descriptor: 0), freshness: .piped)
      } catch {
        list.unreadable.append((standardInputName, error.message))
      }
    } else if let context = PathName.liveContext(of: path) {
      queryCluster(context)
    } else if tree.kind(of: path) == .directory {
      let directory = Self.trimmed(path)
      overridesExclude =
        finder.configuration(inDirectory: directory)?.excludes(allOf: finder.absolute(directory))
        ?? false
      scan(directory, root: directory, depth: 0, ignores: GitIgnores(above: directory, in: tree))
      addDeclaredPaths(below: directory)
    } else {
      read(path, .named)
    }
  }

  private mutating func queryCluster(_ context: String) {
    let path = PathName.live(context: context)
    do throws(System.Failure) {
      let cluster = try LiveCluster.read(context, live)
      let path = PathName.live(context: cluster.context)
      list.sources[path] = .cluster(context: cluster.context)
      addFile(path, .named, InputText(bytes: cluster.bytes), freshness: .queried)
      list.notices += cluster.notices
    } catch {
      list.sources[path] = .cluster(context: context)
      if error.isProgramMissing { list.sources.isKubectlMissing = true }
      list.queryError =
        KnownError.first(in: error.message) ?? (Kubectl.isTimeout(error) ? .unanswered : nil)
      list.unreadable.append((path, error.message))
    }
  }

  private mutating func read(_ path: String, _ origin: InputList.Origin) {
    guard !seen.contains(path) else { return }
    do throws(System.Failure) {
      if System.Temporary.isName(PathName.base(path)) {
        throw System.Failure(message: "is a temporary file from an interrupted run: delete it")
      }
      let isPipe = tree.kind(of: path) == .other
      addFile(
        path, origin, try InputText.read(path, in: tree), freshness: isPipe ? .piped : .stored)
    } catch {
      seen.insert(path)
      list.unreadable.append((path, error.message))
    }
  }

  mutating func addFile(
    _ path: String, _ origin: InputList.Origin, _ text: InputText, copy: Copy? = nil,
    isLink: Bool = false, freshness: InputList.Freshness = .stored
  ) {
    guard seen.insert(path).inserted else { return }
    found.append(
      Found(
        path: path, origin: origin, bytes: TextEncoding.utf8(text.bytes),
        sourceMap: text.sourceMap, copy: copy, isLink: isLink, freshness: freshness))
  }

  /// Marks symlinks to other inputs as copies, and removes backup markers that turn out to be
  /// wrong.
  ///
  /// A file in an archive directory is a backup only if its original exists. keepalived calls its
  /// standby BACKUP, and users name files after it, so a file with a priority of its own is not a
  /// backup.
  private mutating func resolveBackupMarkers() {
    for index in found.indices where found[index].isLink && found[index].copy == nil {
      let link = found[index]
      let target = found.first {
        !$0.isLink && $0.bytes == link.bytes && tree.isSame($0.path, link.path)
      }
      if let target { found[index].copy = Copy(path: target.path, isLink: true) }
    }
    guard found.contains(where: { $0.copy != nil }) else { return }
    let inUse = found.filter { $0.copy == nil }
    let names = Set(inUse.map { PathName.base($0.path) })
    let priorities = Set(inUse.compactMap { Self.priority($0.bytes) })
    let machines = Set(
      found.compactMap { file -> String? in
        guard let copy = file.copy, PathName.stem(copy.path).inLowercase.hasSuffix("backup"),
          let priority = Self.priority(file.bytes), !priorities.contains(priority)
        else { return nil }
        return copy.path
      })
    func isCopy(_ file: Found) -> Bool {
      guard let copy = file.copy, !machines.contains(copy.path) else { return false }
      guard copy.isCopyIfNameInUse else { return true }
      let name = PathName.base(file.path)
      return [name, PathClassifier.nameInUse(name)].contains(where: names.contains)
    }
    for index in found.indices where found[index].copy?.isLink != true && !isCopy(found[index]) {
      found[index].copy = nil
    }
  }

  /// Returns the first `priority` in a keepalived config.
  private static func priority(_ bytes: [UInt8]) -> String? {
    guard ByteSearch.contains("vrrp_instance", in: bytes) else { return nil }
    let words = String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isWhitespace)
    return words.firstIndex(of: "priority").flatMap { words[($0 + 1)...].first.map(String.init) }
  }

  private mutating func finish() -> InputList {
    resolveBackupMarkers()
    found.sort { ByteSearch.isOrdered($0.path, $1.path) }
    for (index, item) in found.enumerated() {
      let file = SourceFile(
        id: FileID(UInt32(index)), path: item.path, bytes: item.bytes, sourceMap: item.sourceMap)
      let directory = item.freshness == .queried ? nil : PathName.directory(of: item.path)
      let configuration = finder.configuration(inDirectory: directory ?? ".")
      list.inputs.append(
        .init(
          file: file, origin: item.origin, copy: item.copy, configuration: configuration,
          freshness: item.freshness))
    }
    list.faults = finder.faults
    list.notices += finder.notices.uniqued.sorted(by: ByteSearch.isOrdered)
    list.unreadable.sort { ByteSearch.isOrdered($0.path, $1.path) }
    return list
  }

  /// Returns a directory path without a leading `./` or a trailing `/`.
  package static func trimmed(_ path: String) -> String {
    var path = Substring(path)
    while path.count > 1, path.hasSuffix("/") { path = path.dropLast() }
    while path.hasPrefix("./"), path.count > 2 { path = path.dropFirst(2) }
    return String(path)
  }
}
