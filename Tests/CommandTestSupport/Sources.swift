import Foundation
import TestSupport

/// haplan's own source files.
package enum Sources {
  package struct File: Sendable {
    /// The slash-separated path relative to `Sources`.
    package let path: String
    package let lines: [Substring]

    /// The target name, which is the first path component.
    package var target: String { path.split(separator: "/").first.map(String.init) ?? "" }

    /// The imported modules, regardless of access level and compilation conditions.
    package var imports: [String] {
      lines.compactMap { line in
        guard line.contains("import ") else { return nil }
        let words = line.split(separator: " ")
        guard let index = words.firstIndex(of: "import"), index + 1 < words.count else {
          return nil
        }
        let before = words[..<index].allSatisfy { Self.access.contains($0) || $0.hasPrefix("@") }
        return before ? String(words[index + 1]) : nil
      }
    }

    private static let access: Set<Substring> = ["package", "internal", "private", "fileprivate"]
  }

  package static let all: [File] = {
    let top = Haplan.root.appendingPathComponent("Sources")
    let names = FileManager.default.enumerator(atPath: top.path)?.allObjects as? [String] ?? []
    return names.filter { $0.hasSuffix(".swift") }.sorted().map { name in
      let text = fixture {
        try String(contentsOf: top.appendingPathComponent(name), encoding: .utf8)
      }
      return File(path: name, lines: text.split(separator: "\n", omittingEmptySubsequences: false))
    }
  }()
}
