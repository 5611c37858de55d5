import Syntax
import SystemCalls
import TestSupport
import Testing

@testable import InputLoading

/// Compares filtered Lists with what the full parsers read from the originals.
@Suite struct ListFilterTests {
  @Test(arguments: RandomList.Style.allCases)
  func `kept values have their original positions`(style: RandomList.Style) throws {
    for seed in 0..<Sample.rounds(40) {
      var random = SeededRandom(UInt64(seed))
      let list = RandomList(&random)
      var text = (random.oneIn(4) ? "\u{FEFF}" : "") + list.text(style)
      if random.oneIn(4) { text = text.replacing("\n", with: "\r\n") }
      let original = Array(text.utf8)
      let kept = try filter(original, batch: random.pick([1, 7, 100, 100_000]))
      let map = SourceMap(
        kept.anchors.map {
          .init(keptOffset: $0.keptOffset, line: $0.line, column: $0.column, offset: $0.offset)
        })
      let found = try scalars(in: kept.bytes)
      let expected = Dictionary(grouping: try scalars(in: original), by: \.path)
      let (keptLines, lines) = (LineMap(kept.bytes), LineMap(original))
      #expect(
        found.filter { $0.path.hasSuffix("/metadata/name") }.map(\.node.text) == list.keptNames)
      for (path, node) in found {
        let start = map.position(of: Int(node.span.start), in: keptLines)
        let twin = try #require(
          expected[path]?.first { $0.node.span.start == start.offset }, "seed \(seed): \(path)")
        #expect(node.text == twin.node.text && start == lines.position(of: start.offset))
        if node.text.hasSubstring("\n") { continue }
        let end = map.position(of: Int(node.span.end), in: keptLines, isEnd: true)
        #expect(end == lines.position(of: Int(twin.node.span.end)), "seed \(seed): \(path)")
      }
      let nodes = found.count { $0.path == "/items/kind" && $0.node.text == "Node" }
      #expect(found.count { $0.path.hasSuffix("/addresses/address") } == nodes)
      #expect(
        found.count { $0.path.hasSuffix("/conditions/type") && $0.node.text == "Ready" } == nodes)
    }
  }

  @Test func `damaged input never crashes the filter, and the result is part of the input`() {
    for seed in 0..<Sample.rounds(400) {
      var random = SeededRandom(UInt64(seed))
      var bytes = Array(RandomList(&random).text(random.pick(RandomList.Style.allCases)).utf8)
      for _ in 0..<4 {
        bytes[random.number(0...bytes.count - 1)] = random.pick(Array("{}[]\"'\\,:- \n#".utf8))
      }
      if random.oneIn(2) { bytes.removeLast(random.number(0...bytes.count - 1)) }
      guard let kept = try? filter(bytes, batch: 64) else { continue }
      let ends = kept.anchors.dropFirst().map(\.keptOffset) + [kept.bytes.count]
      for (anchor, end) in zip(kept.anchors, ends) {
        #expect(bytes[anchor.offset...].starts(with: kept.bytes[anchor.keptOffset..<end]))
      }
    }
  }

  @Test func `one kube-proxy pod is kept per image, also without kinds`() throws {
    let pods = ["1.33", "1.33", "1.34"].enumerated().map {
      #"{"metadata":{"name":"p\#($0)"},"spec":{"containers":[{"image":"kube-proxy:\#($1)"}]}}"#
    }
    let kept = try filter(Array("[\(pods.joined(separator: ","))]".utf8), batch: 9)
    #expect(String(decoding: kept.bytes, as: UTF8.self) == "[\(pods[0]),\(pods[2])]")
  }

  @Test func `each limit and a broken list have their own message`() {
    func message(_ text: String, streamLimit: Int = 1 << 30) -> String? {
      var parts = [Array(text.utf8), []][...]
      do throws(System.Failure) {
        _ = try InputText.read(limit: 400, streamLimit: streamLimit) { parts.removeFirst() }
        return nil
      } catch {
        return error.message
      }
    }
    func list(of kind: String) -> String {
      "{\"items\": [\n"
        + Array(repeating: #"{"kind":"\#(kind)","metadata":{"name":"a"}}"#, count: 20)
        .joined(separator: ",\n")
    }
    let secrets = list(of: "Secret")
    #expect(message(secrets + "]}") == nil)
    #expect(message(secrets + "]}", streamLimit: 500)?.hasSuffix("Kubernetes List") == true)
    #expect(message(secrets + ",\n{\"ki") == "is truncated: the list breaks off after line 21")
    #expect(message(secrets + "\n{}]}")?.hasPrefix("is not valid JSON") == true)
    #expect(message(list(of: "Node") + "]}")?.hasSubstring("of objects that haplan uses") == true)
    #expect(message(String(repeating: "text\n", count: 99))?.hasPrefix("is larger than") == true)
  }

  private func filter(_ bytes: [UInt8], batch: Int) throws -> KeptText {
    var filter = ListFilter(limit: 1 << 20, batch: batch)
    for start in stride(from: 0, to: bytes.count, by: batch) {
      try filter.append(Array(bytes[start...].prefix(batch)))
    }
    try filter.finish()
    return filter.text
  }

  /// Returns the non-null scalars of a document with the keys that lead to them.
  private func scalars(in bytes: [UInt8]) throws -> [(path: String, node: DataNode)] {
    let file = SourceFile(id: FileID(0), path: "list", bytes: bytes)
    let parsed = file.looksLikeJSON ? JSONParser.parse(file) : YAMLParser.parse(file)
    try #require(parsed.problems.isEmpty, "\(file.text(file.span))")
    func walk(_ node: DataNode, _ path: String) -> [(path: String, node: DataNode)] {
      switch node.kind {
      case .scalar: node.isNull ? [] : [(path, node)]
      case .sequence: node.items.flatMap { walk($0, path) }
      case .mapping: node.entries.flatMap { walk($0.value, "\(path)/\($0.key.text)") }
      }
    }
    return parsed.documents.flatMap { walk($0.root, "") }
  }
}
