package import Discovery
package import Rendering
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
    let parted = try git(
      ["merge-base", base, head], silence: "`\(range)` has no merge base\(shallowCloneHint)")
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
      silence: "no commit `\(name)` in this repository\(shallowCloneHint)")
    return String(decoding: hash.prefix { $0 > 0x20 }, as: UTF8.self)
  }

  /// The end of a message about missing history; empty unless the clone is shallow.
  private static var shallowCloneHint: String {
    let answer = (try? git(["rev-parse", "--is-shallow-repository"])) ?? []
    guard answer.starts(with: "true".utf8) else { return "" }
    return "; this is a shallow clone, so set `fetch-depth: 0` in actions/checkout or "
      + "`GIT_DEPTH: 0` on GitLab, or run `git fetch --unshallow`"
  }

  /// Returns the inputs that `check` would find at these paths (default: the current directory) in a
  /// checkout of the commit. A path that the commit does not have adds none.
  package static func inputs(
    of commit: String, below paths: [String], configuration: ConfigurationChoice
  ) throws(Refusal) -> InputList {
    let paths = paths.isEmpty ? ["."] : paths
    let tree = try RevisionTree(of: commit, preloading: paths)
    let existing = paths.filter { tree.kind(of: $0) != nil }
    if existing.isEmpty { return InputList() }

    return InputGatherer.gather(existing, configuration: configuration, in: tree)
  }

  /// Returns the contents of one file of a commit, or `nil` if the commit does not have it.
  package static func file(_ path: String, of commit: String) -> [UInt8]? {
    // The fields are mode, type, hash and name.
    let entry = (try? git(["ls-tree", commit, "--", path])) ?? []
    guard let hash = entry.split(whereSeparator: \.isBlank).dropFirst(2).first else { return nil }
    return try? contents(of: [hash]).first
  }

  /// Returns the contents of git objects, using a single git call.
  static func contents(
    of hashes: [ArraySlice<UInt8>], in repository: String = "."
  ) throws(Refusal) -> [[UInt8]] {
    guard !hashes.isEmpty else { return [] }
    let asked = hashes.flatMap { Array($0) + [UInt8(ascii: "\n")] }
    let answer = try git(["cat-file", "--batch"], in: repository, input: asked)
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
  static func git(
    _ words: [String], in repository: String = ".", input: [UInt8] = [],
    silence: @autoclosure () -> String? = nil
  ) throws(Refusal) -> [UInt8] {
    let result: System.ProcessResult
    do throws(System.Failure) {
      result = try System.run(["git", "-C", repository] + words, input: input)
    } catch {
      throw Refusal("git \(error.message)")
    }
    guard result.status == 0 else {
      let said = String(decoding: result.errors, as: UTF8.self).split(separator: "\n").first
      if said == nil, let silence = silence() { throw Refusal(silence) }
      throw Refusal("git \(words.first ?? "") failed\(said.map { ": \($0)" } ?? "")")
    }
    return result.output
  }
}
