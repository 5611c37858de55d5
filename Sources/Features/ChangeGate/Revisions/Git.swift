internal import CheckPipeline
internal import OutputSupport
internal import Syntax
internal import SystemCalls

/// Runs git in one repository. Every failure becomes a `Refusal`.
struct Git: Hashable {
  /// A directory of the repository.
  let directory: String

  /// Returns the output of a command.
  func output(_ words: [String], input: [UInt8] = []) throws(Refusal) -> [UInt8] {
    guard let output = try outputIfFound(words, input: input) else {
      throw Refusal("git \(Self.subcommand(in: words)) failed\(place)")
    }
    return output
  }

  /// Returns the output of a lookup, or `nil` if it fails without a message, as git does if it finds nothing.
  func outputIfFound(_ words: [String], input: [UInt8] = []) throws(Refusal) -> [UInt8]? {
    let result: System.ProcessResult
    do throws(System.Failure) {
      result = try System.git(words, in: directory, input: input)
    } catch {
      throw Refusal("git \(error.message)")
    }
    if result.status == 0 { return result.output }

    guard let message = Self.lines(result.errors).first else { return nil }
    throw Refusal("git \(Self.subcommand(in: words)) failed\(place): \(message)")
  }

  /// Returns the first line of a lookup's output, or `nil` if it finds nothing.
  func line(_ words: [String]) throws(Refusal) -> String? {
    try outputIfFound(words).flatMap { Self.lines($0).first }
  }

  /// The end of a message about missing history; empty unless the clone is shallow.
  var shallowCloneHint: String {
    get throws(Refusal) {
      guard try line(["rev-parse", "--is-shallow-repository"]) == "true" else { return "" }
      return "; this is a shallow clone, so set `fetch-depth: 0` in actions/checkout or "
        + "`GIT_DEPTH: 0` on GitLab, or run `git fetch --unshallow`"
    }
  }

  /// Resolves a revision to the hash of its commit.
  func commit(_ name: String) throws(Refusal) -> String {
    if let hash = try line([
      "rev-parse", "--verify", "--quiet", "--end-of-options", "\(name)^{commit}",
    ]) {
      return hash
    }
    let repository = directory == "." ? "this repository" : directory
    throw Refusal("no commit `\(name)` in \(repository)\(try shallowCloneHint)")
  }

  /// Fetches those of a commit's blobs that a partial clone lacks, in one request. Git would make one for each.
  func fetch(_ hashes: [String], of commit: String) throws(Refusal) {
    let setting = try line(["config", "--get-regexp", #"^remote\..*\.promisor$"#, "true"])
    guard let remote = setting?.wholeMatch(of: /remote\.(.*)\.promisor true/)?.1 else { return }

    let objects = Set(
      Self.lines(try output(["rev-list", "--objects", "--missing=print", "--no-walk", commit])))
    let missing = hashes.filter { objects.contains("?" + $0) }
    if missing.isEmpty { return }

    // Without a commit to negotiate from, the remote does not assume that the clone has these blobs.
    let options = [
      "--no-tags", "--no-write-fetch-head", "--recurse-submodules=no", "--filter=blob:none",
      "--stdin",
    ]
    _ = try output(
      ["-c", "fetch.negotiationAlgorithm=noop", "fetch", "--quiet"] + options + [
        "--", String(remote),
      ],
      input: Self.input(missing))
  }

  /// The result of asking for a blob.
  enum Content {
    case bytes([UInt8])
    case tooLarge
    /// The clone lacks the object, and cannot fetch it.
    case missing
  }

  /// Returns the contents of blobs of at most `limit` bytes, by their hashes.
  func contents(of hashes: [String], limit: Int) throws(Refusal) -> [String: Content] {
    let sizes = Self.lines(
      try output(["cat-file", "--batch-check=%(objectsize)"], input: Self.input(hashes)))
    var blobs: [String: Content] = [:]
    var wanted: [(hash: String, size: Int)] = []
    for (hash, size) in zip(hashes, sizes) {
      blobs[hash] = Int(size) == nil ? .missing : .tooLarge
      if let size = Int(size), size <= limit { wanted.append((hash, size)) }
    }

    // With an empty format, each blob is between two line breaks.
    var rest = try output(["cat-file", "--batch="], input: Self.input(wanted.map(\.hash)))[...]
    for (hash, size) in wanted {
      guard rest.count >= size + 2 else { throw Refusal("unexpected output from git cat-file") }
      blobs[hash] = .bytes(Array(rest.dropFirst().prefix(size)))
      rest = rest.dropFirst(size + 2)
    }
    return blobs
  }

  private var place: String { directory == "." ? "" : " in \(directory)" }

  private static func subcommand(in words: [String]) -> String { words[words[0] == "-c" ? 2 : 0] }

  private static func lines(_ bytes: [UInt8]) -> [String] {
    bytes.split(separator: UInt8(ascii: "\n")).map { String(decoding: $0, as: UTF8.self) }
  }

  private static func input(_ lines: [String]) -> [UInt8] {
    Array(lines.map { $0 + "\n" }.joined().utf8)
  }
}
