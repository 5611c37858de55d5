internal import CheckPipeline
internal import OutputSupport
internal import Syntax
internal import SystemCalls

/// The entries and blobs of a commit and its submodules, as far as they have been loaded. All paths are absolute.
struct RevisionContents {
  /// A file or a symlink.
  struct Blob {
    let hash: String
    let isLink: Bool
    let source: Source
  }

  /// A commit of the repository or of a submodule.
  struct Source: Hashable {
    let git: Git
    let commit: String
  }

  private(set) var blobs: [String: Blob] = [:]
  private(set) var directories: [String: [System.Entry]] = [:]
  /// The commit of each submodule that has not been listed yet.
  private var submodules: [String: String] = [:]
  /// The contents of the loaded blobs by their hashes.
  private var loaded: [String: Git.Content] = [:]

  /// Adds the entries of a commit whose work tree is `top`, apart from the `omitted` paths below that.
  mutating func list(_ source: Source, at top: String, omitting omitted: Set<String> = [])
    throws(Refusal)
  {
    directories[top] = []
    for line in try source.git.output(["ls-tree", "-r", "-t", "-z", "--full-tree", source.commit])
      .split(separator: 0)
    {
      let text = String(decoding: line, as: UTF8.self)
      let fields = text.prefix { $0 != "\t" }.split(separator: " ")
      let relativePath = String(text.drop { $0 != "\t" }.dropFirst())
      guard fields.count == 3 else { throw Refusal("unexpected output from git ls-tree") }
      if omitted.contains(relativePath) { continue }

      let (mode, type, hash) = (fields[0], fields[1], String(fields[2]))
      let path = "\(top)/\(relativePath)"
      if type == "blob" {
        let isLink = mode == "120000"
        blobs[path] = Blob(hash: hash, isLink: isLink, source: source)
        addEntry(at: path, kind: isLink ? .link : .file)
        continue
      }

      directories[path] = []
      addEntry(at: path, kind: .directory)
      let isCheckedOutSubmodule = type == "commit" && System.kind(of: "\(path)/.git") != nil
      if isCheckedOutSubmodule { submodules[path] = hash }
    }
  }

  /// Lists the submodule at a path, if there is one.
  mutating func enter(_ path: String) throws(Refusal) {
    guard let commit = submodules.removeValue(forKey: path) else { return }
    let git = Git(directory: path)
    try list(Source(git: git, commit: try git.commit(commit)), at: path)
  }

  private mutating func addEntry(at path: String, kind: System.EntryKind) {
    let entry = System.Entry(name: PathName.base(path), kind: kind)
    guard !System.Temporary.isName(entry.name), let directory = PathName.directory(of: path) else {
      return
    }
    directories[directory, default: []].append(entry)
  }

  /// Loads those of the blobs that are still missing.
  mutating func load(_ wanted: [Blob]) throws(Refusal) {
    for (source, blobs) in Dictionary(
      grouping: wanted.filter { loaded[$0.hash] == nil }, by: \.source)
    {
      let hashes = blobs.map(\.hash).uniqued
      try source.git.fetch(hashes, of: source.commit)
      let contents = try source.git.contents(of: hashes, limit: SyntaxLimits.fileBytes)
      loaded.merge(contents) { $1 }
    }
  }

  /// Returns the contents of a blob, which is loaded if need be.
  mutating func content(of blob: Blob) throws(Refusal) -> Git.Content? {
    try load([blob])
    return loaded[blob.hash]
  }
}
