internal import Foundation
internal import TestSupport

/// The pages of the manual, as paths from the repository's root.
package enum Manual {
  package static let pages = ["README.md", "examples/README.md"] + markdownFiles(in: "docs")

  package static func markdownFiles(in directory: String) -> [String] {
    let path = Haplan.root.appending(path: directory).path
    return (fixture { try FileManager.default.contentsOfDirectory(atPath: path) })
      .filter { $0.hasSuffix(".md") }.sorted().map { "\(directory)/\($0)" }
  }
}
