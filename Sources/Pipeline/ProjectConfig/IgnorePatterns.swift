internal import Syntax

#if canImport(Glibc)
  private import Glibc
#else
  private import Darwin
#endif

/// The patterns of one .gitignore file, as specified in gitignore(5). Later lines take precedence.
package struct IgnorePatterns: Sendable {
  private struct Pattern: Sendable {
    let segments: [[UInt8]]
    /// Whether the pattern matches a path relative to its directory, instead of a name at any
    /// depth.
    let isAnchored: Bool
    let isNegated: Bool
    let isDirectoryOnly: Bool

    /// The name that a matching path must end in, unless the last segment has a wildcard.
    var literalName: [UInt8]? {
      guard let name = segments.last, !name.contains(where: { $0.isOne(of: "*?[\\") }) else {
        return nil
      }
      return name
    }
  }

  private let patterns: [Pattern]
  /// The indices of the patterns, by their `literalName`. An allowlist has a pattern for every file of its
  /// repository, so trying them all for each file would take quadratic time.
  private let indicesByName: [[UInt8]?: [Int]]

  /// Parses the contents of a .gitignore file.
  package init(text: [UInt8]) {
    let text = Array(text.trimmingPrefix("\u{FEFF}".utf8))
    let patterns = text.lines().compactMap { Self.parse(text[$0]) }
    self.patterns = patterns
    indicesByName = Dictionary(grouping: patterns.indices) { patterns[$0].literalName }
  }

  /// Whether there are no patterns.
  package var isEmpty: Bool { patterns.isEmpty }

  /// Returns `true` if a path is ignored, `false` if a negated pattern includes it again, or `nil`
  /// if no pattern matches. The path is relative to the directory of the patterns.
  package func verdict(path: String, isDirectory: Bool) -> Bool? {
    let segments = Array(path.utf8).split(separator: UInt8(ascii: "/"))
    let name = segments.last ?? []
    let candidates = (indicesByName[nil] ?? []) + (indicesByName[Array(name)] ?? [])

    for index in candidates.sorted().reversed() {
      let pattern = patterns[index]
      guard isDirectory || !pattern.isDirectoryOnly else { continue }

      let isMatch =
        pattern.isAnchored
        ? Self.matches(pattern.segments[...], segments[...])
        : Self.matchesGlob(pattern.segments[0][...], name)
      if isMatch { return !pattern.isNegated }
    }
    return nil
  }

  private static func parse(_ line: ArraySlice<UInt8>) -> Pattern? {
    var line = line
    if line.last == UInt8(ascii: "\r") { line = line.dropLast() }
    while line.last == UInt8(ascii: " "), line.dropLast().last != UInt8(ascii: "\\") {
      line = line.dropLast()
    }
    guard let first = line.first, first != UInt8(ascii: "#") else { return nil }
    let isNegated = first == UInt8(ascii: "!")
    if isNegated { line = line.dropFirst() }
    let isDirectoryOnly = line.last == UInt8(ascii: "/")
    if isDirectoryOnly { line = line.dropLast() }
    let isAnchored = line.contains(UInt8(ascii: "/"))
    let segments = line.split(separator: UInt8(ascii: "/")).map { Array($0) }
    guard !segments.isEmpty, segments.count <= 64 else { return nil }
    return Pattern(
      segments: segments, isAnchored: isAnchored, isNegated: isNegated,
      isDirectoryOnly: isDirectoryOnly)
  }

  private static func matches(
    _ pattern: ArraySlice<[UInt8]>, _ parts: ArraySlice<ArraySlice<UInt8>>
  ) -> Bool {
    guard let segment = pattern.first else { return parts.isEmpty }
    if segment.elementsEqual("**".utf8) {
      if pattern.count == 1 { return !parts.isEmpty }
      return parts.indices.contains { matches(pattern.dropFirst(), parts[$0...]) }
    }
    guard let part = parts.first, matchesGlob(segment[...], part) else { return false }
    return matches(pattern.dropFirst(), parts.dropFirst())
  }

  /// Matches a pattern within one path segment.
  private static func matchesGlob(_ glob: ArraySlice<UInt8>, _ text: ArraySlice<UInt8>) -> Bool {
    fnmatch(String(decoding: glob, as: UTF8.self), String(decoding: text, as: UTF8.self), 0) == 0
  }
}
