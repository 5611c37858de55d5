import Foundation
import TestSupport
import Testing

/// An installed program, such as HAProxy, that the tests use as the authority on valid configs.
package struct ConfigValidator: Sendable {
  package let name: String
  let path: String
  /// Returns the arguments that make the program validate the file at a path and exit.
  let arguments: @Sendable (_ path: String, _ directory: String) -> [String]
  /// The text to put around the config under test.
  var wrap: @Sendable (_ text: String, _ directory: String) -> String = { text, _ in text }
  /// Output that indicates a rejection, regardless of the exit status.
  var refusals: [String] = []
  /// The file name that the program requires.
  var fileName = "input.conf"
  /// Files that must exist for the program to validate a config.
  var needs: [String] = []

  package static let haproxy = ConfigValidator(name: "haproxy", path: "/usr/sbin/haproxy") {
    path, _ in
    ["-c", "-f", path]
  }

  /// nginx needs the stream module, and must write all its files to the temporary directory.
  package static let nginx = ConfigValidator(
    name: "nginx", path: "/usr/sbin/nginx",
    arguments: { path, directory in
      ["-t", "-q", "-c", path, "-p", directory, "-e", directory + "/errors"]
    },
    wrap: { text, directory in
      "load_module /usr/lib/nginx/modules/ngx_stream_module.so; pid \(directory)/pid;\n" + text
    }, needs: ["/usr/lib/nginx/modules/ngx_stream_module.so"])

  /// keepalived exits 0 if the file is missing, and requires an existing network interface.
  package static let keepalived = ConfigValidator(
    name: "keepalived", path: "/usr/sbin/keepalived",
    arguments: { path, _ in ["--config-test", "--use-file", path] },
    wrap: { text, _ in text.replacing("eth0", with: interface ?? "eth0") },
    refusals: ["missing", "Unknown"], needs: ["/sys/class/net/\(interface ?? "none")"])

  /// systemd-analyze exits 0 even if it ignores lines.
  package static let systemd = ConfigValidator(
    name: "systemd", path: "/usr/bin/systemd-analyze",
    arguments: { path, _ in ["verify", "--man=no", path] },
    refusals: ["gnoring", "Refusing", "Neither a valid", "Invalid section"],
    fileName: "etcd.service")

  /// A network interface other than loopback.
  private static let interface =
    (try? FileManager.default.contentsOfDirectory(
      atPath: "/sys/class/net"))?.sorted().first { $0.hasPrefix("e") }

  /// Whether haproxy, nginx and keepalived are all installed.
  package static var hasLoadBalancers: Bool {
    [haproxy, nginx, keepalived].allSatisfy(\.isInstalled)
  }

  package var isInstalled: Bool {
    FileManager.default.isExecutableFile(atPath: path)
      && needs.allSatisfy { FileManager.default.fileExists(atPath: $0) }
  }

  /// Runs the program on a config, and returns whether it accepts the config and what it prints.
  package func validate(_ text: String) throws -> (accepts: Bool, output: String) {
    let directory = try TemporaryDirectory()
    let file = try directory.write(fileName, wrap(text, directory.url.path))
    let result = try ChildProcess([path] + arguments(file.path, directory.url.path)).run()
    let isRefused = refusals.contains { result.output.contains($0) }
    return (result.status == 0 && !isRefused, result.output)
  }
}
