internal import FormatSupport
internal import Syntax

/// An nginx configuration with its `include` directives expanded from nearby files.
struct NginxSource {
  /// The maximum number of included files. nginx itself has no limit.
  private static let maxIncludes = 64

  private(set) var directives: [BlockConfig.Directive] = []
  private(set) var problems: [InputProblem] = []
  /// The files that were included.
  private(set) var includedFiles: [FileID] = []
  private let input: FormatInput
  /// The first `include` that was not followed, because there are too many.
  private(set) var limitProblem: InputProblem?
  private var includesLeft = NginxSource.maxIncludes

  init(_ input: FormatInput) {
    self.input = input
    let config = BlockConfig(input.file, .nginx)
    problems = config.problems
    directives = expandingIncludes(config.directives, depth: 0)
    recoverMissingBraces()
    if !directives.contains(where: { $0.name == "stream" }) { findMainBlocks() }
  }

  private static let proxyBlockNames = ["stream", "http"]
  private static let knownBlockNames =
    proxyBlockNames + ["server", "upstream", "mail", "events", "map", "geo"]

  /// Recovers from a missing brace, as in `stream upstream api {`, by keeping the inner block.
  private mutating func recoverMissingBraces() {
    directives = directives.map { block in
      let words = block.words
      guard block.children != nil, Self.proxyBlockNames.contains(block.name),
        let place = words.lastIndex(where: { ["upstream", "server"].contains($0.text) })
      else { return block }
      problems.append(InputProblem("missing brace after `\(block.name)`", block.nameSpan))
      return BlockConfig.Directive(
        words: Array(words[place...]), children: block.children, span: block.span)
    }
  }

  /// Corrects a misspelled block name such as `streams`, and hoists `stream` and `http` blocks that
  /// a missing brace left nested.
  private mutating func findMainBlocks() {
    directives = directives.flatMap { block -> [BlockConfig.Directive] in
      let children = block.children ?? []
      let inner = children.filter { Self.proxyBlockNames.contains($0.name) && $0.children != nil }
      if let first = inner.first, Self.proxyBlockNames.contains(block.name), problems.isEmpty {
        problems.report(
          "nginx will not start with `\(first.name)` inside `\(block.name)`; move it to "
            + "the top level, "
            + "or to a file that is included there", first.nameSpan)
      }
      guard inner.isEmpty else {
        let rest = children.filter { !Self.proxyBlockNames.contains($0.name) || $0.children == nil }
        return [.init(words: block.words, children: rest, span: block.span)] + inner
      }
      if Self.proxyBlockNames.contains(block.name) { return [block] }
      let hasPools = children.contains {
        ["upstream", "server"].contains($0.name) && $0.children != nil
      }
      guard hasPools, !Self.knownBlockNames.contains(block.name) else { return [block] }
      let isHTTP = children.contains { !$0.all("location").isEmpty }
      let name = isHTTP ? "http" : "stream"
      problems.report(
        "nginx does not recognize `\(block.name.prefix(60))`; did you mean `\(name)`?",
        block.nameSpan)
      return [block.withName(name)]
    }
  }

  /// The pools in the `stream` and `http` blocks. A file with neither is treated as a snippet.
  var pools: [NginxPool] {
    let blocks = directives.filter { $0.name == "stream" || $0.name == "http" }
    guard blocks.isEmpty else {
      return blocks.flatMap { block in
        NginxPools(block.children ?? [], isHTTP: block.name == "http").all
      }
    }
    let isHTTP = directives.contains { $0.name == "server" && !$0.all("location").isEmpty }
    return NginxPools(directives, isHTTP: isHTTP).all
  }

  /// Returns the directives with each resolvable `include` replaced by the included directives.
  private mutating func expandingIncludes(
    _ directives: [BlockConfig.Directive], in block: String = "", depth: Int
  ) -> [BlockConfig.Directive] {
    guard depth < ConfigLimits.depth else { return directives }
    var result: [BlockConfig.Directive] = []
    for directive in directives {
      if directive.name == "include", let pattern = directive.argument?.text {
        let directory = PathName.directory(of: pattern).map(PathName.base)
        let files = files(of: pattern).map { ($0, BlockConfig($0, .nginx).directives) }
          .filter { file, directives in
            let isThere = PathName.directory(of: file.path).map(PathName.base) == directory
            return Self.isAllowed(directives, in: block)
              && (isThere || !directives.contains { Self.proxyBlockNames.contains($0.name) })
          }
        if files.isEmpty { result.append(directive) }
        if files.count > includesLeft, limitProblem == nil {
          limitProblem = InputProblem(
            "more than \(Self.maxIncludes) included files; the rest were skipped", directive.span)
        }
        for (file, directives) in files where includesLeft > 0 {
          includesLeft -= 1
          includedFiles.append(file.id)
          result += expandingIncludes(directives, in: block, depth: depth + 1)
        }
      } else if let children = directive.children {
        result.append(
          BlockConfig.Directive(
            words: directive.words,
            children: expandingIncludes(
              children, in: Self.proxyBlockNames.contains(directive.name) ? directive.name : block,
              depth: depth + 1), span: directive.span))
      } else {
        result.append(directive)
      }
    }
    return result
  }

  /// Whether a file's directives are valid in `block`. A flat copy of a machine's files mixes
  /// `http` and `stream` snippets in one directory.
  private static func isAllowed(_ directives: [BlockConfig.Directive], in block: String) -> Bool {
    let servers = directives.filter { $0.name == "server" }
    return switch block {
    case "stream": !servers.contains { !$0.all("location").isEmpty }
    case "http": !servers.contains { $0.last("proxy_pass") != nil }
    default: true
    }
  }

  /// Returns the files that match `pattern` below the root of a machine's files, or else its last
  /// one or two components relative to the input.
  private func files(of pattern: String) -> [SourceFile] {
    let parts = pattern.split(separator: "/").map(String.init)
    let root = input.directory.hasSuffix("/etc/nginx/") ? input.directory.dropLast(11) : ""
    let whole = pattern.hasPrefix("/") ? root + pattern : input.directory + pattern
    let shortened = [2, 1].filter { $0 <= parts.count }.map {
      input.directory + parts.suffix($0).joined(separator: "/")
    }
    for path in (root.isEmpty || parts.contains("..") ? [] : [String(whole)]) + shortened {
      if let star = path.firstIndex(of: "*") {
        let place = String(path[..<star])
        guard place.hasSuffix("/") || place.isEmpty else { continue }
        let found = input.companionsInDirectory(
          place.isEmpty ? "." : String(place.dropLast()), String(path[path.index(after: star)...]))
        let others = found.filter {
          $0.path != input.file.path && !Self.shouldSkipInclude($0, pattern)
        }
        if !others.isEmpty { return others }
      } else if let file = input.companion(path), file.path != input.file.path {
        return [file]
      }
    }
    return []
  }

  /// Whether a matched file should be skipped: module directories contain only `load_module`, and a
  /// flat copy of a machine's files may also contain keepalived.conf.
  private static func shouldSkipInclude(_ file: SourceFile, _ pattern: String) -> Bool {
    pattern.split(separator: "/").dropLast().last?.hasPrefix("modules") == true
      || FormatInput(parsing: file).mayBe(KeepalivedFormat.self)
  }
}
