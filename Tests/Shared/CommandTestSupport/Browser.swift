package import Foundation
package import TestSupport
import Testing

/// Runs Chromium on local files. Every host name fails to resolve, so it has no network.
package enum Browser {
  package static let isInstalled = (try? Haplan.shell("command -v chromium", ["sh"]).status) == 0

  /// Opens a page that writes its result as JSON into `<pre id="seen">`. Also returns the messages
  /// on the console.
  package static func run<Result: Decodable>(
    _ page: URL, in directory: TemporaryDirectory, flags: [String] = []
  ) throws -> (result: Result, console: [Substring]) {
    let fixed = [
      "--headless", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage",
      "--host-resolver-rules=MAP * ~NOTFOUND", "--disable-background-networking",
      "--allow-file-access-from-files", "--enable-logging=stderr", "--virtual-time-budget=60000",
      "--user-data-dir=\(directory.file("profile").path)", "--dump-dom",
    ]
    let run = try Haplan.shell(
      "exec chromium \"$@\"", ["sh"] + fixed + flags + ["file://\(page.path)"])
    #expect(run.status == 0, "\(run.stderr.suffix(500))")
    let match = try #require(
      run.stdout.firstMatch(of: /<pre id="seen">([^<]*)<\/pre>/), "\(run.stderr.suffix(600))")
    let json = String(match.1).replacing("&quot;", with: "\"").replacing("&lt;", with: "<")
      .replacing("&gt;", with: ">").replacing("&amp;", with: "&")
    return (
      try JSONDecoder().decode(Result.self, from: Data(json.utf8)),
      run.stderr.split(separator: "\n").filter { $0.contains(":CONSOLE") }
    )
  }
}
