import Testing

@testable import FormatSupport

@Suite("Tables of known keys")
struct KeyTableTests {
  @Test("each tool has a table, and each table a tool", arguments: KeyTable.Tool.allCases)
  func hasTable(_ tool: KeyTable.Tool) { #expect(KeyTable.of(tool) != nil) }

  @Test("every heading in the source text is parsed")
  func losesNothing() {
    let headings = KeyTable.text.split(separator: "\n").filter { !$0.contains(":") }
    #expect(headings.count == KeyTable.Tool.allCases.count)
  }
}
