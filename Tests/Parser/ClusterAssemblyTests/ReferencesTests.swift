import ClusterAssembly
import ClusterModel
import Syntax
import TestSupport
import Testing

/// Tests how references group the documents of one tool into clusters. A fragment is written as
/// `path whole|partial identities -> references`.
@Suite struct ReferencesTests {
  private static func documents(_ lines: [String]) -> [Document] {
    var files: [String: UInt32] = [:]
    return lines.map { line in
      let words = line.split(separator: " ").map(String.init)
      let path = words[0]
      let number = files[path] ?? UInt32(files.count)
      files[path] = number
      var part = ClusterFragment(
        format: .haplan, anchor: Span(FileID(number), 0, 1), isWhole: words[1] == "whole")
      let arrow = words.firstIndex(of: "->") ?? words.count
      part.identities = Array(words[2..<arrow])
      part.refersTo = Array(words.dropFirst(arrow + 1))
      return Document(part, path: path, root: ".")
    }
  }

  private static func sets(_ lines: String...) -> [[Int]] { References(documents(lines)).sets }

  @Test func `a reference resolves within its file`() {
    #expect(Self.sets("a.yaml whole C", "a.yaml partial IG -> C") == [[0, 1]])
    #expect(Self.sets("a.yaml whole C -> K", "a.yaml whole K", "a.yaml whole D") == [[0, 1], [2]])
  }

  @Test func `a reference resolves to another file in the directory`() {
    #expect(Self.sets("d/c.yaml whole C", "d/n.yaml partial IG -> C") == [[0, 1]])
    #expect(
      Self.sets("d/c.yaml whole C -> K", "d/k.yaml whole K", "d/n.yaml partial -> C") == [
        [0, 1, 2]
      ])
  }

  @Test func `the nearest definition wins`() {
    let above = Self.sets("c.yaml whole C", "d/c.yaml whole C", "d/n/m.yaml partial IG -> C")
    #expect(above == [[0], [1, 2]])
    let beside = Self.sets("p/c/c.yaml whole C", "p/n/m.yaml partial -> C", "q/c.yaml whole C")
    #expect(beside == [[0, 1], [2]])
    let own = Self.sets(
      "p/c.yaml whole C", "p/n.yaml partial -> C", "q/c.yaml whole C", "q/n.yaml partial -> C")
    #expect(own == [[0, 1], [2, 3]])
  }

  @Test func `two equally near definitions leave a reference unresolved`() {
    let documents = Self.documents(["a.yaml whole C", "b.yaml whole C", "n.yaml partial IG -> C"])
    let references = References(documents)
    #expect(references.sets == [[0], [1], [2]])
    let message = references.missingFacts(of: [2]).first?.message
    #expect(
      message == "n.yaml refers to C, which several files define: pass only the matching files, "
        + "or combine all files with --merge")
  }

  @Test func `copies remain separate clusters`() {
    #expect(Self.sets("a.yaml whole C", "b.yaml whole C") == [[0], [1]])
    #expect(
      Self.sets(
        "a.yaml whole C -> K", "a.yaml whole K", "b.yaml whole C -> K", "b.yaml whole K")
        == [[0, 1], [2, 3]])
  }

  @Test func `partial documents with the same identity are joined`() {
    #expect(
      Self.sets("a.yaml partial C", "b.yaml partial C", "x/d.yaml partial D") == [[0, 1], [2]])
    #expect(Self.sets("a.yaml partial C", "b.yaml whole C", "c.yaml partial C") == [[0, 1, 2]])
  }

  @Test func `documents that refer to a missing cluster are grouped by directory`() {
    #expect(
      Self.sets("p/a.yaml partial -> C", "p/b.yaml partial -> C", "q/a.yaml partial -> C")
        == [[0, 1], [2]])
  }

  @Test func `unrelated fragments remain separate`() {
    #expect(Self.sets("a.yaml whole", "a.yaml partial", "b.yaml whole") == [[0], [1], [2]])
  }

  @Test(.slow) func `ten thousand copies are handled`() {
    var lines: [String] = []
    for index in 0..<5000 {
      lines += ["d\(index)/c.yaml whole C -> K", "d\(index)/c.yaml whole K -> C"]
    }
    #expect(References(Self.documents(lines)).sets.count == 5000)
    let chain = (0..<10_000).reversed().map { "f\($0).yaml whole I\($0) -> I\($0 + 1)" }
    #expect(References(Self.documents(chain)).sets.count == 1)
  }
}
