import ClusterModel
import Foundation
import TestSupport
import Testing

/// Checks that the real programs accept the fixed files that `MutatedFileTests` expects.
struct FixedFileValidationTests {
  static func has(_ path: String) -> Bool { FileManager.default.isExecutableFile(atPath: path) }

  private static func fixedTexts(_ name: String) -> [String] {
    TextFault.all.filter { $0.place.hasSuffix(name) }.map { MutatedFile($0).after }
  }

  @Test(.slow, .requires("haproxy", has("/usr/sbin/haproxy")))
  func `HAProxy accepts the fixed files`() throws {
    #expect(Self.fixedTexts("haproxy.cfg").count >= 18)
    for text in Self.fixedTexts("haproxy.cfg") {
      let said = try validate(text, "/usr/sbin/haproxy -c -f \"$0\"")
      #expect(said.isTaken, "\(said.output)\n\(text)")
    }
    let broken = try validate(
      "frontend x\n  bind *:1\n  nothing\n", "/usr/sbin/haproxy -c -f \"$0\"")
    #expect(!broken.isTaken)
  }

  static let stream = "/usr/lib/nginx/modules/ngx_stream_module.so"

  @Test(
    .slow,
    .requires(
      "nginx with its stream module",
      has("/usr/sbin/nginx") && FileManager.default.fileExists(atPath: stream)))
  func `nginx accepts the fixed files`() throws {
    let ask = "cd \"${0%/*}\" && /usr/sbin/nginx -t -q -c \"$0\" -p . -e \"$PWD/errors\""
    let head = "load_module \(Self.stream); pid pid;\n"
    #expect(Self.fixedTexts("nginx.conf").count == 5)
    for text in Self.fixedTexts("nginx.conf") {
      let said = try validate(head + text, ask)
      #expect(said.isTaken, "\(said.output)\n\(text)")
    }
    #expect(try !validate(head + "events {} stream { upstream x {} }", ask).isTaken)
  }

  @Test(
    .slow,
    .requires("keepalived and a network interface", has("/usr/sbin/keepalived") && interface != nil)
  )
  func `keepalived accepts the fixed files`() throws {
    // The fixtures' `killall` may not be installed, and keepalived requires a user for its scripts.
    let secure = "global_defs {\n  enable_script_security\n  script_user root\n}\n"
    let ask = "/usr/sbin/keepalived --config-test --use-file \"$0\""
    #expect(Self.fixedTexts("keepalived.conf").count == 6)
    for text in Self.fixedTexts("keepalived.conf") {
      let here = text.replacing("eth0", with: Self.interface ?? "eth0")
        .replacing("/usr/bin/killall -0 haproxy", with: "/bin/true")
      let said = try validate(secure + here, ask)
      #expect(said.isTaken && !said.output.contains("Unknown"), "\(said.output)\n\(text)")
    }
    let broken = try validate("vrrp_instance a {\n nothing\n}\n", ask)
    #expect(!broken.isTaken || broken.output.contains("Unknown"))
  }

  private static let interface =
    (try? FileManager.default.contentsOfDirectory(atPath: "/sys/class/net"))?.sorted()
    .first { $0.hasPrefix("e") }

  @Test(
    .slow,
    .slow, .requires("systemd-analyze", has("/usr/bin/systemd-analyze")))
  func `systemd accepts the fixed units`() throws {
    let ask = "/usr/bin/systemd-analyze verify \"$0\""
    var texts = Self.fixedTexts(".service")
    for fault in FlagFault.all {
      texts += [Shape.unit, .unitLine].compactMap { MutatedFile(fault, $0)?.after }
    }
    #expect(texts.count > 40)
    for text in Set(texts) {
      var here = text
      for component in Component.allCases {
        here = here.replacing("/usr/bin/\(component.program)", with: "/bin/true")
      }
      let said = try validate(here, ask)
      #expect(said.isTaken && !said.output.contains("judged"), "\(said.output)\n\(text)")
    }
    #expect(
      try validate("[Service]\nExecStart=/bin/true \\\\\n  --x\n", ask).output.contains("judged"))
  }

  /// Runs a shell command with the file's path as `$0`.
  private func validate(
    _ text: String, _ command: String
  ) throws -> (isTaken: Bool, output: String) {
    let directory = try TemporaryDirectory()
    let file = try directory.write("judged.service", text)
    let result = try ChildProcess(["/bin/sh", "-c", command, file.path]).run()
    return (result.status == 0, result.output)
  }
}
