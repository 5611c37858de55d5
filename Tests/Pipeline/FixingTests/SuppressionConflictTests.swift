import CheckPipeline
import Foundation
import InputLoading
import Syntax
import TestSupport
import Testing

@testable import Fixing

@Suite struct SuppressionConflictTests {
  /// Returns the conflicts of an edit that inserts a line at the start of a description.
  private func conflicts(ofInserting line: String) throws -> [String] {
    let directory = try TemporaryDirectory(files: [
      "shop.yaml": "masters: [m1, m2]\netcd: stacked\n"
    ])
    var options = Options()
    options.paths = [directory.url.path]
    let before = FixState(Reading.gather(options), options: options, reading: nil)
    var edits = EditSet()
    _ = edits.add([TextEdit(Span(FileID(0), 0, 0), line + "\n")], path: before.path)
    return FixConflict.changedClusters(before: before, after: before.applying(edits)).map(\.reason)
  }

  @Test func `an edit is refused if a cluster is read differently afterward`() throws {
    #expect(try conflicts(ofInserting: "# haplan: ignore[etcd-two-members] on order").isEmpty)
    #expect(
      try conflicts(ofInserting: "kind: Secret") == ["the comment would change how shop is read"])
  }
}
