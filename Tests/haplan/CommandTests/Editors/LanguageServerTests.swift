import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// `haplan lsp`, driven over pipes by a small LSP client.
@Suite struct LanguageServerTests {
  @Test func `the server handles a full editor session`() throws {
    let directory = try TemporaryDirectory()
    let client = Haplan.root
      .appendingPathComponent("Tests/haplan/CommandTests/Fixtures/lsp_client.py").path
    let result = try Haplan.shell(
      "exec python3 \"$0\" \"$1\" \"$2\"",
      [client, Haplan.binary.path, directory.url.path])
    #expect(result.status == 0, "\(result.stderr)")
    #expect(result.stdout == "in order\n")
  }
}
