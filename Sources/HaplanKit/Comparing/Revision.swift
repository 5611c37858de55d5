package import Discovery
package import Reporting
package import Settings
internal import Syntax
internal import SystemCalls

/// Reads the files of a git revision by running git, without touching the work tree.
package enum Revision {
  /// Resolves `A..B`, `A...B` (whose base is the merge base) or `A` to commits. For `A` alone,
  /// `head` is `nil`, which means the work tree.
  package static func ends(of range: String) throws(Refusal) -> (base: String, head: String?) {
    guard let dots = range.rangeOfSubstring("..") else {
      return (try commit(range), nil)
    }
    let isThree = range[dots.upperBound...].hasPrefix(".")
    let left = String(range[..<dots.lowerBound])
    let right = String(range[dots.upperBound...].dropFirst(isThree ? 1 : 0))
    let base = try commit(left.isEmpty ? "HEAD" : left)
    let head = try commit(right.isEmpty ? "HEAD" : right)
    guard isThree else { return (base, head) }
    let parted = try git(["merge-base", base, head])
    return (String(decoding: parted.prefix { $0 > 0x20 }, as: UTF8.self), head)
  }

  /// The hash of git's empty tree.
  private static let emptyTree = "4b825dc642cb6eb9a060e54bf8d69288fbee4904"

  /// Resolves a revision to a hash. In a repository without commits, HEAD is the empty tree.
  private static func commit(_ name: String) throws(Refusal) -> String {
    if name == "HEAD", (try? git(["rev-parse", "--verify", "--quiet", "HEAD"])) == nil,
      (try? git(["symbolic-ref", "--quiet", "HEAD"])) != nil
    {
      return emptyTree
    }
    let hash = try git(
      ["rev-parse", "--verify", "--quiet", "--end-of-options", "\(name)^{commit}"],
      silence: "no commit `\(name)` in this repository")
    return String(decoding: hash.prefix { $0 > 0x20 }, as: UTF8.self)
  }

  /// Returns the files under these paths (default: the current directory) as scanned inputs, and
  /// their contents. Each input uses the `.haplan.yaml` of the same revision.
  package static func inputs(
    of commit: String, below paths: [String], configuration choice: ConfigurationChoice
  ) throws(Refusal) -> (list: InputList, texts: [String: [UInt8]]) {
    let wanted = (paths.isEmpty ? ["."] : paths) + (try configurationPaths(above: paths))
    let tree = try git(["ls-tree", "-r", "-l", "-z", commit, "--"] + wanted)
    var names: [(path: String, hash: ArraySlice<UInt8>)] = []
    var list = InputList()
    for line in tree.split(separator: 0) {
      guard let tab = line.firstIndex(of: UInt8(ascii: "\t")) else { continue }
      // The fields are mode, type, hash and size. Symlinks and submodules are skipped.
      let fields = line[..<tab].split(separator: UInt8(ascii: " "))
      guard fields.count == 4, fields[0].starts(with: "100".utf8),
        let size = Int(String(decoding: fields[3], as: UTF8.self))
      else { continue }
      let path = String(decoding: line[(tab + 1)...], as: UTF8.self)
      guard size <= SyntaxLimits.fileBytes else {
        list.unreadableInScan.append((path, "is larger than \(SyntaxLimits.fileBytes >> 20) MiB"))
        continue
      }
      names.append((path, fields[2]))
    }
    names.sort { ByteSearch.isOrdered($0.path, $1.path) }
    let blobs = try contents(of: names.map(\.hash))
    var texts: [String: [UInt8]] = [:]
    for (name, blob) in zip(names, blobs) where !blob.prefix(4096).contains(0) {
      texts[name.path] = blob
    }
    var finder = ConfigurationFinder(choice, revision: texts)
    for (path, _) in names where !ConfigurationFinder.isName(PathName.base(path)) {
      let configuration = finder.configuration(inDirectory: PathName.directory(of: path) ?? ".")
      guard let bytes = texts[path], !isExcluded(path, by: configuration, paths, &finder) else {
        continue
      }
      let file = SourceFile(id: FileID(UInt32(list.inputs.count)), path: path, bytes: bytes)
      list.inputs.append(
        .init(file: file, origin: .scanned(directory: "."), configuration: configuration))
    }
    list.faults = finder.faults
    return (list, texts)
  }

  /// Returns the contents of one file of a commit, or `nil` if the commit does not have it.
  package static func file(_ path: String, of commit: String) -> [UInt8]? {
    // The fields are mode, type, hash and name.
    let entry = (try? git(["ls-tree", commit, "--", path])) ?? []
    guard let hash = entry.split(whereSeparator: \.isBlank).dropFirst(2).first else { return nil }
    return try? contents(of: [hash]).first
  }

  /// Returns whether `exclude` skips a file. As in a scan, it does not apply to the given paths.
  private static func isExcluded(
    _ path: String, by configuration: Configuration?, _ given: [String],
    _ finder: inout ConfigurationFinder
  ) -> Bool {
    guard let configuration, !configuration.excluded.isEmpty else { return false }
    let file = finder.absolute(path)
    let isGiven = (given.isEmpty ? ["."] : given).map { finder.absolute($0) }.contains {
      $0 == file || file.hasPrefix("\($0)/") && configuration.excludes(allOf: $0)
    }
    return !isGiven
      && (configuration.excludes(file, isDirectory: false)
        || configuration.excludes(allOf: PathName.directory(of: file) ?? "/"))
  }

  /// Returns the paths in the repository at which a config for these paths could be.
  private static func configurationPaths(above paths: [String]) throws(Refusal) -> [String] {
    let up = try git(["rev-parse", "--show-cdup"]).prefix { $0 > 0x20 }
    var finder = ConfigurationFinder(.none)
    let top = finder.absolute(String(decoding: up, as: UTF8.self) + ".")
    let starts = (paths.isEmpty ? ["."] : paths).map { finder.absolute($0) }
    let directories = Set(starts.flatMap(PathName.ancestorDirectories)).filter {
      "\($0)/".hasPrefix("\(top)/")
    }
    return directories.sorted().flatMap { directory in
      ConfigurationFinder.fileNames.map { "\(directory)/\($0)" }
    }
  }

  /// Returns the contents of git objects, using a single git call.
  private static func contents(
    of hashes: [ArraySlice<UInt8>]
  ) throws(Refusal) -> [[UInt8]] {
    guard !hashes.isEmpty else { return [] }
    let asked = hashes.flatMap { Array($0) + [UInt8(ascii: "\n")] }
    let answer = try git(["cat-file", "--batch"], input: asked)
    var blobs: [[UInt8]] = []
    var offset = 0
    while offset < answer.count {
      // Each object is a line `<hash> blob <size>`, the contents, and a line break.
      guard let end = answer[offset...].firstIndex(of: UInt8(ascii: "\n")),
        let word = answer[offset..<end].split(separator: UInt8(ascii: " ")).last,
        let size = Int(String(decoding: word, as: UTF8.self)), end + 1 + size <= answer.count
      else { throw Refusal("unexpected output from git cat-file") }
      blobs.append(Array(answer[(end + 1)..<(end + 1 + size)]))
      offset = end + 1 + size + 1
    }
    guard blobs.count == hashes.count else {
      throw Refusal("unexpected output from git cat-file")
    }
    return blobs
  }

  /// Runs git and returns its output. `silence` is the error message if git fails without one.
  private static func git(
    _ words: [String], input: [UInt8] = [], silence: String? = nil
  ) throws(Refusal) -> [UInt8] {
    let result: System.ProcessResult
    do throws(System.Failure) {
      result = try System.run(["git"] + words, input: input)
    } catch {
      throw Refusal("git \(error.message)")
    }
    guard result.status == 0 else {
      let said = String(decoding: result.errors, as: UTF8.self).split(separator: "\n").first
      if said == nil, let silence { throw Refusal(silence) }
      throw Refusal("git \(words.first ?? "") failed\(said.map { ": \($0)" } ?? "")")
    }
    return result.output
  }
}
