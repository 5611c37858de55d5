package import Foundation
import TestSupport

/// A directory under `examples/` with a README and inputs.
package struct Example: CustomStringConvertible {
  package enum Kind: String, CaseIterable { case good, bad, stock }

  package let kind: Kind
  package let name: String

  package var path: String { "examples/\(kind.rawValue)/\(name)" }
  package var description: String { path }
  package var url: URL { Haplan.root.appendingPathComponent(path) }
  /// The directory with the example's recorded output.
  package var recordings: URL {
    Haplan.root.appending(path: "Tests/Recordings/\(kind.rawValue)/\(name)")
  }

  /// Every example, sorted.
  package static let all: [Example] = Kind.allCases.flatMap { kind in
    let directory = Haplan.root.appendingPathComponent("examples/\(kind.rawValue)").path
    let names = fixture { try FileManager.default.contentsOfDirectory(atPath: directory) }
    return names.filter { !$0.hasPrefix(".") }.sorted().map { Example(kind: kind, name: $0) }
  }

  /// Returns the relative paths of the input files, excluding the README.
  package func inputs() throws -> [String] {
    try FileManager.default.subpathsOfDirectory(atPath: url.path).filter { path in
      var isDirectory: ObjCBool = false
      let place = url.appendingPathComponent(path).path
      return FileManager.default.fileExists(atPath: place, isDirectory: &isDirectory)
        && !isDirectory.boolValue && path != "README.md"
    }.sorted()
  }
}
