/// String operations on `/`-separated paths.
package enum PathName {
  private static let livePrefix = "live:"
  private static let commandPrefix = "command:"

  /// Returns the context of a live-cluster argument such as `live:prod`, an empty string for the
  /// current context, or `nil` for an ordinary path.
  package static func liveContext(of path: String) -> String? {
    path.hasPrefix(livePrefix) ? String(path.dropFirst(livePrefix.count)) : nil
  }

  /// Returns the pseudo-path of a context's live cluster.
  package static func live(context: String) -> String { livePrefix + context }

  /// Returns the pseudo-path of a command's output.
  package static func command(_ name: String) -> String { commandPrefix + name }

  /// Returns the last component without its last extension. `stdin` and dotfiles are unchanged.
  package static func stem(_ path: String) -> String {
    let name = base(path)
    guard let dot = name.offset(ofLast: "."), dot > 0 else { return name }
    return name.slice(to: dot)
  }

  private static let documentationExtensions: Set<String> = [
    "md", "markdown", "mdx", "rst", "adoc", "asciidoc", "qmd", "rmd",
  ]

  /// Returns whether the extension marks a documentation file, whose code is indented or fenced.
  package static func isPage(_ path: String) -> Bool {
    guard let dot = path.offset(ofLast: "."), path.utf8.count - dot <= 10 else { return false }
    return documentationExtensions.contains(path.slice(from: dot + 1).inLowercase)
  }

  /// Returns the last component.
  package static func base(_ path: String) -> String {
    var path = path
    while path.utf8.count > 1, path.utf8.last == UInt8(ascii: "/") { path.removeLast() }
    return path.offset(ofLast: "/").map { path.slice(from: $0 + 1) } ?? path
  }

  /// Returns a path without `.` segments, and with `..` resolved where possible.
  package static func normalized(_ path: String) -> String {
    let isAbsolute = path.hasPrefix("/")
    let mayChange = path.hasSubstring("/.") || path.hasSubstring("//") || path.hasSuffix("/")
    if isAbsolute, !mayChange { return path }

    var segments: [String] = []
    for segment in path.words(separatedBy: "/") where segment != "." {
      let goesUp = segment == ".." && (isAbsolute || segments.last ?? ".." != "..")
      if goesUp { _ = segments.popLast() } else { segments.append(segment) }
    }
    let joined = segments.joined(separator: "/")
    if isAbsolute { return "/\(joined)" }
    return joined.isEmpty ? "." : joined
  }

  /// Returns the normalized absolute form of a path, which may be relative to an absolute directory.
  package static func absolute(_ path: String, in directory: String) -> String {
    normalized(path.hasPrefix("/") ? path : "\(directory)/\(path)")
  }

  /// Returns the deepest directory that contains all the paths.
  package static func common(_ paths: [String]) -> String {
    if paths.count == 1, !paths[0].isEmpty { return paths[0] }
    let steps = paths.map { $0.fields(at: "/", keepsEmpty: true) }
    guard var shared = steps.first?[...] else { return "." }
    for other in steps {
      shared = shared.prefix(zip(shared, other).prefix { $0 == $1 }.count)
    }
    if shared.isEmpty { return "." }
    return shared == [""] ? "/" : shared.joined(separator: "/")
  }

  /// Returns a directory and its ancestors, ending with `.` or `/`.
  package static func ancestorDirectories(from directory: String) -> [String] {
    var directories = [directory]
    while let last = directories.last, last != ".", let above = Self.directory(of: last),
      above != last
    {
      directories.append(above)
    }
    if directories.last != ".", directories.last != "/" { directories.append(".") }
    return directories
  }

  /// Returns the parent directory, or `nil` if the path has no slash.
  package static func directory(of path: String) -> String? {
    path.offset(ofLast: "/").map { $0 == 0 ? "/" : path.slice(to: $0) }
  }
}
