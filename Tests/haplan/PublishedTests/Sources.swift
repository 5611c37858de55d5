import CommandTestSupport
import Foundation
import TestSupport

/// haplan's own source files.
enum Sources {
  struct File: Sendable {
    /// The slash-separated path relative to `Sources`.
    let path: String
    let text: String
    let lines: [String]

    /// Returns whether the file has this text. `strstr` keeps a search of all files quick.
    func contains(_ part: String) -> Bool { strstr(text, part) != nil }

    /// Returns the lines that have this text.
    func lines(containing part: String) -> [String] {
      contains(part) ? lines.filter { strstr($0, part) != nil } : []
    }

    /// The directory in `Sources`.
    var layer: String { String(path.prefix { $0 != "/" }) }

    /// The module. The executable is a layer of its own.
    var target: String { layer == "haplan" ? layer : String(path.split(separator: "/")[1]) }

    /// The imported modules, regardless of access level and compilation conditions.
    var imports: [String] {
      lines(containing: "import ").compactMap { line in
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

  static let all: [File] = {
    let top = Haplan.root.appendingPathComponent("Sources")
    let names = FileManager.default.enumerator(atPath: top.path)?.allObjects as? [String] ?? []
    return names.filter { $0.hasSuffix(".swift") }.sorted().map { name in
      let text = fixture {
        try String(contentsOf: top.appendingPathComponent(name), encoding: .utf8)
      }
      return File(path: name, text: text, lines: text.components(separatedBy: "\n"))
    }
  }()
}
