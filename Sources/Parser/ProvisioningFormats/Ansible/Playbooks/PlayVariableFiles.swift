internal import FormatSupport
internal import Syntax

/// The files that the plays of a run load with `vars_files` or `include_vars`.
struct PlayVariableFiles: Sendable {
  /// By file name: the directory that the play can reach, and the end of the path that it gives.
  private var references: [String: [(project: String, path: String)]] = [:]

  init(_ inputs: [SourceFile]) {
    for file in inputs
    where PathName.isYAML(file.name)
      && (file.bytes.contains("vars_files:") || file.bytes.contains("include_vars:"))
    {
      let directories = PathName.ancestorDirectories(from: PathName.directory(of: file.path) ?? ".")
      for written in YAMLParser.parse(file).documents.flatMap({ Self.paths(in: $0.root) }) {
        let steps = written.words(separatedBy: "/")
        let literal = steps.reversed().prefix { $0 != "." && $0 != ".." && !$0.hasSubstring("}}") }
        guard let name = literal.first else { continue }
        let project = directories[min(steps.count { $0 == ".." }, directories.count - 1)]
        references[name, default: []].append((project, literal.reversed().joined(separator: "/")))
      }
    }
  }

  /// Ansible looks for the path beside the playbook, and in its `vars` directory.
  func contains(_ file: SourceFile) -> Bool {
    (references[file.name] ?? []).contains { project, path in
      let base = project == "." ? "" : project + "/"
      return [base + path, "\(base)vars/\(path)"].contains(file.path)
    }
  }

  private static func paths(in list: DataNode) -> [String] {
    PlaybookFiles.arguments(of: ["vars_files", "include_vars"], in: list)
      .flatMap { ($0["file"] ?? $0).oneOrMore.map(\.value) }
  }
}
