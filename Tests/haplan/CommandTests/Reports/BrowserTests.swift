import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Renders the pages of all examples in a real browser, at three widths and in light and dark mode.
/// Nothing may be clipped, overlap or be illegible.
@Suite(.slow, .requires("chromium", Browser.isInstalled)) struct BrowserTests {
  /// The browser's observations.
  struct Seen: Decodable {
    let views: Int
    let faults: [String]
  }

  struct Page {
    let name: String
    let text: String
    var pictures: Int { text.components(separatedBy: "<figure>").count - 1 }
  }

  static let input = Specs.spec(
    named: "prod", "controlPlane: {zones: {a: 2, b: 1, c: 1, d: 1}, etcdEndpoints: local}",
    "etcd: stacked", "loadBalancers: {zones: {a: 1, b: 1}}",
    "requirements: {survive: [1 zone + 1 node, 2 zone]}", "profile: prod")

  @Test(arguments: [false, true])
  func `pages fit, are legible and load no external resources`(_ isDark: Bool) throws {
    var pages = try Example.all.sliced.map { example in
      Page(name: example.path, text: try Haplan.run(["report", example.path]).stdout)
    }
    for words in [["table", "-o", "html"], ["check", "-o", "html"]] {
      let text = try Haplan.run(words + ["-"], text: Self.input).stdout
      pages.append(Page(name: words[0], text: text))
    }
    let many = Specs.sound + "---\n" + Self.input + "---\n" + Specs.twoMembers
    pages.append(
      Page(name: "many", text: try Haplan.run(["report", "-"], text: many).stdout))
    for page in pages {
      #expect(page.text.contains("<script") != ["table", "check"].contains(page.name))
      #expect(page.text.contains("content=\"default-src 'none';"))
      #expect(!page.text.contains("src=") && !page.text.contains("@import"))
    }
    let seen = try look(at: pages, isDark: isDark)
    #expect(seen.views == 3 * pages.count)
    #expect(seen.faults.isEmpty, "\(seen.faults.joined(separator: "\n"))")
  }

  /// Renders the pages in frames, because a frame can be narrower than a window.
  private func look(at pages: [Page], isDark: Bool) throws -> Seen {
    let directory = try TemporaryDirectory()
    let script = try String(
      contentsOf: Haplan.root.appendingPathComponent(
        "Tests/haplan/CommandTests/Fixtures/look.html"),
      encoding: .utf8)
    let list = pages.map { page in
      "{name: \"\(page.name)\", pictures: \(page.pictures), "
        + "text: \"\(Data(page.text.utf8).base64EncodedString())\"}"
    }
    let text = script.replacing("@DARK@", with: String(isDark))
      .replacing("@PAGES@", with: list.joined(separator: ",\n"))
    let scheme = "--blink-settings=preferredColorScheme=\(isDark ? 0 : 1)"
    return try Browser.run(directory.write("look.html", text), in: directory, flags: [scheme])
      .result
  }
}
