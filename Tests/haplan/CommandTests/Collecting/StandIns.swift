import CommandTestSupport
import Foundation
import TestSupport

/// The only directory on the PATH of a test: some text tools, and stand-ins for the programs that open connections.
/// Those only fail, unless the test replaces them.
struct StandIns {
  let directory: TemporaryDirectory

  init() throws {
    directory = try TemporaryDirectory()
    for name in ["kubectl", "ssh", "sudo", "etcdctl", "crictl", "curl"] {
      try add(name, "echo '\(name): not available in this test' >&2; exit 1")
    }
    for name in "sh id uname awk sed tr cat head grep tee sleep setpriv yes".split(separator: " ") {
      let paths = ["/usr/bin/\(name)", "/bin/\(name)"]
      guard let path = paths.first(where: FileManager.default.fileExists) else { continue }
      try FileManager.default.createSymbolicLink(
        atPath: directory.file("\(name)").path, withDestinationPath: path)
    }
  }

  /// Adds or replaces a shell script.
  func add(_ name: String, _ script: String) throws {
    let file = try directory.write(name, "#!/bin/sh\n\(script)\n")
    try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: file.path)
  }

  /// The environment in which the stand-ins come first.
  var environment: [String: String] {
    ["PATH": directory.url.path, "COLUMNS": "400"]
  }

  /// Runs haplan with the stand-ins.
  func run(_ arguments: [String], in workingDirectory: TemporaryDirectory) throws -> Haplan.Result {
    try Haplan.run(arguments, env: environment, cwd: workingDirectory.url)
  }
}
