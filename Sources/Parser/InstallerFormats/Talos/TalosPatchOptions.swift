internal import FormatSupport
internal import Syntax

/// The patch files that the `talosctl` commands in nearby scripts list, in order.
struct TalosPatchOptions {
  struct Option {
    /// The components of the path, each as the texts around its variables.
    fileprivate let steps: [[Substring]]
    /// Whether the option is only for the control plane, or else only for workers; `nil` if it is for both.
    let isForControlPlane: Bool?

    fileprivate func matches(_ path: String) -> Bool {
      zip(steps.reversed(), path.split(separator: "/").reversed()).allSatisfy { texts, name in
        texts.count == 1
          ? name == texts[0] : name.hasPrefix(texts[0]) && name.hasSuffix(texts[texts.count - 1])
      }
    }
  }

  private let options: [Option]
  /// For each word in a variable such as `CONTROL_PLANES` or `WORKERS`, whether it is of the control plane.
  private var roles: [Substring: Bool] = [:]

  init(near directory: String, _ input: FormatInput) {
    let scripts = [".", "scripts", "..", "../scripts"].flatMap { place in
      let directory = PathName.normalized("\(directory)/\(place)")
      return input.companionNames(inDirectory: directory).files.filter { name in
        name.hasSuffix(".sh") || ["Makefile", "justfile", "Taskfile"].contains(PathName.stem(name))
      }.compactMap { input.peek(PathName.normalized("\(directory)/\($0)")) }
    }
    let texts = scripts.filter { $0.bytes.contains("talosctl") }.map { $0.text($0.span) }
    options = texts.flatMap { text in
      text.matches(
        of:
          /\s(?:--config-patch(-control-plane|-worker)?|--patch|-p)[ =]+["']?@((?:\{\{.*?\}\}|[^\s;])+)/
      ).map { match in
        let path = match.2.filter { !"\"'".contains($0) }.replacing(
          /\$\{.*?\}|\$\(.*?\)|\$\w+|\{\{.*?\}\}/, with: "*")
        let steps = path.split(separator: "/").filter { $0 != "." && $0 != ".." }
        return Option(
          steps: steps.map { $0.split(separator: "*", omittingEmptySubsequences: false) },
          isForControlPlane: match.1.map { $0 != "-worker" })
      }
    }
    for variable in texts.flatMap({
      $0.matches(of: #/(?m)^\s*(?:export )?(\w+)\s*[:?]?[:=](\([^)]*|.*)/#)
    }) {
      guard let role = TalosFile.isControlPlane(name: String(variable.1)) else { continue }
      for word in variable.2.split(whereSeparator: { $0.isWhitespace || "()[],\"'".contains($0) }) {
        roles[word] = role
      }
    }
  }

  /// Returns whether a script lists a machine's patch, name or address under the control plane, or else under the workers.
  func isForControlPlane(_ file: TalosFile) -> Bool? {
    option(listing: file.file)?.element.isForControlPlane
      ?? [file.hostname?.value, file.address?.value].compactMap(\.self).firstResult {
        roles[$0[...]]
      }
  }

  /// Returns the option that lists a file, with its position. One that spells out the name is preferred.
  func option(listing file: SourceFile) -> (offset: Int, element: Option)? {
    let matches = options.enumerated().filter { $0.element.matches(file.path) }
    return matches.first { $0.element.steps.last?.count == 1 } ?? matches.first
  }
}
