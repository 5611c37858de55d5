package import Syntax

@testable import FormatSupport

/// An input and its companion files, held in memory. The input is the first file.
package final class InMemoryCompanions: Companions {
  private(set) var files: [SourceFile]

  package init(_ input: SourceFile, _ texts: [String: String]) {
    files = [input]
    for (path, text) in texts.sorted(by: { $0.key < $1.key }) {
      files.append(SourceFile(id: FileID(UInt32(files.count)), path: path, text: text))
    }
  }

  package func file(_ path: String) -> SourceFile? { files.first { $0.path == path } }

  package func files(inDirectory directory: String, ending: String) -> [SourceFile] {
    names(inDirectory: directory).files.filter { $0.hasSuffix(ending) }.compactMap {
      file("\(directory)/\($0)")
    }
  }

  package func names(inDirectory directory: String) -> (files: [String], directories: [String]) {
    let inside = files.map(\.path).filter { $0.hasPrefix("\(directory)/") }
      .map { $0.dropFirst(directory.count + 1) }
    let names = inside.filter { !$0.hasSubstring("/") }.map(String.init)
    let directories = inside.compactMap { path in
      path.firstIndex(of: "/").map { String(path[..<$0]) }
    }
    return (names.sorted(), Set(directories).sorted())
  }
}
