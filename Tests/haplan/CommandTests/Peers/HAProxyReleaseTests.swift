import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// If only some HAProxy releases reject a config, haplan names them.
@Suite struct HAProxyReleaseTests {
  /// The program to compare with. Set `HAPLANTEST_HAPROXY` to test another release than Debian's.
  static let program =
    ProcessInfo.processInfo.environment["HAPLANTEST_HAPROXY"] ?? "/usr/sbin/haproxy"

  /// The name of the backend, and the arguments of `option httpchk`.
  static let configs = [
    ("front", "GET /readyz"), ("servers", "GET /readyz HTTP/1.1 api.lab"),
    ("servers", #"GET /readyz HTTP/1.1\r\nHost:\ api.lab"#),
  ]

  private func directory(backend: String, check: String) throws -> TemporaryDirectory {
    let servers = (1...3).map { "  server m\($0) 10.62.0.\($0):6443 check check-ssl verify none\n" }
    let directory = try TemporaryDirectory()
    try directory.write(
      "haproxy.cfg",
      """
      defaults
        mode tcp
        timeout connect 5s
        timeout client 1h
        timeout server 1h
      frontend front
        bind *:6443
        default_backend \(backend)
      backend \(backend)
        option httpchk \(check)
      \(servers.joined())
      """)
    return directory
  }

  @Test(
    .slow, .requires("haproxy", FileManager.default.isExecutableFile(atPath: program)),
    arguments: configs)
  func `the finding names the releases that reject the config`(backend: String, check: String)
    throws
  {
    let directory = try directory(backend: backend, check: check)
    let result = try Haplan.run(["check", "haproxy.cfg"], cwd: directory.url)
    let warning = try #require(
      result.stdout.firstMatch(of: /HAProxy (\d+)\.(\d+) and (later|earlier) reject/))
    #expect(result.status == 0)

    let banner = try Haplan.shell("\"$0\" -v", [Self.program]).stdout
    let installed = try #require(banner.firstMatch(of: /version (\d+)\.(\d+)/))
    let order = "\(installed.1).\(installed.2)".compare(
      "\(warning.1).\(warning.2)", options: .numeric)
    let isNamed = order != (warning.3 == "later" ? .orderedAscending : .orderedDescending)
    let verdict = try Haplan.shell("\"$0\" -c -f haproxy.cfg", [Self.program], cwd: directory.url)
    #expect((verdict.status != 0) == isNamed, "\(verdict.stderr)")
  }
}
