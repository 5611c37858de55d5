import Testing

@testable import Syntax

/// Tests the mapping from a scalar's decoded bytes to their source spans.
@Suite struct ScalarLocationTests {
  @Test(arguments: [
    "a: plain text\n", "a: 'it''s  one'\n", "a: \"b \\\"c\\\" \\t\\x41\\u00e9 d\"\n",
    "a: |\n  one\n    two  three\n\n  four\n", "a: |-  # why\n    one\r\n    two\r\n",
    "a: >-\n  one\n  two\n\n  three\n    four\n", "a: one\n  two\n\n  three\n",
    "a: \"one \\\n   two\n   three\"\n", "a: 'one\n  two'\n", "a: \"\"\n", "a: é \u{1F600} x\n",
    "{\"a\": \"x\\ny \\ud83d\\ude00 z\\u003c\"}", "a: \"x\\\\y\\/z\"\n",
  ])
  func eachByteMapsToItsSource(text: String) throws {
    let file = SourceFile(id: FileID(0), path: "x", text: text)
    let parsed = file.looksLikeJSON ? JSONParser.parse(file) : YAMLParser.parse(file)
    let node = try #require(parsed.documents.first?.root["a"])
    let value = node.mappedText
    #expect(value.string == node.text)
    var last = 0
    for (byte, place) in zip(value.bytes, value.places) {
      #expect(place.range.lowerBound >= last && place != node.valueSpan || value.count < 2)
      last = place.range.lowerBound
      let isAsItIs = place.range.count == 1 && !byte.isWhitespace
      if isAsItIs { #expect(file.bytes[place.range.lowerBound] == byte) }
    }
  }

  @Test func anAliasMapsToItsUseSite() throws {
    let file = SourceFile(id: FileID(0), path: "x", text: "a: &x one\nb: *x\n")
    let node = try #require(YAMLParser.parse(file).documents.first?.root["b"])
    #expect(node.mappedText.string == "one")
    #expect(file.text(node.mappedText.span) == "*x")
    #expect(!node.isVerbatim)
  }

  @Test func aDocumentInAJSONStringMapsToItsFile() throws {
    let text = #"{"data": "kind: X\nlist:\n- \"a\\tb\"\n- {c: 'd'}\nempty:\n---\nkind: Y\n"}"#
    let file = SourceFile(id: FileID(0), path: "x", text: text)
    let node = try #require(JSONParser.parse(file).documents.first?.root["data"])
    let parsed = YAMLParser.parse(node.mappedText, in: file)
    #expect(parsed.problems.isEmpty && parsed.documents.count == 2)
    let root = try #require(parsed.documents.first?.root)
    #expect(root["kind"]?.text == "X")
    #expect(root["list"]?.item(0)?.text == "a\tb")
    let quoted = try #require(root["list"]?.item(0))
    #expect(file.text(quoted.valueSpan) == #"a\\tb"#)
    let nested = try #require(root["list"]?.item(1)?["c"])
    #expect(nested.text == "d" && file.text(nested.valueSpan) == "d")
    #expect(root["empty"]?.isNull == true)
    let second = try #require(parsed.documents.last?.root["kind"])
    #expect(second.text == "Y" && file.text(second.valueSpan) == "Y")
  }

  @Test func anErrorInAStringIsReportedAtItsSource() throws {
    let file = SourceFile(id: FileID(0), path: "x", text: #"{"data": "a: 1\nb: [\n"}"#)
    let node = try #require(JSONParser.parse(file).documents.first?.root["data"])
    let problem = try #require(YAMLParser.parse(node.mappedText, in: file).problems.first)
    #expect(problem.span.map { node.span.range.contains($0.range.lowerBound) } == true)
  }
}
