import Foundation

/// A directory of programs that take the place of those on the PATH. Unless a test replaces them, the programs that
/// open connections only fail.
struct StandIns {
  let folder: Folder

  init() throws {
    folder = try Folder()
    for name in ["kubectl", "ssh", "sudo", "etcdctl", "crictl", "curl"] {
      try add(name, "echo '\(name): not available in this test' >&2; exit 1")
    }
  }

  /// Adds or replaces a shell script.
  func add(_ name: String, _ script: String) throws {
    let file = try folder.write(name, "#!/bin/sh\n\(script)\n")
    try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: file.path)
  }

  /// The environment in which the stand-ins come first.
  var environment: [String: String] {
    ["PATH": "\(folder.url.path):/usr/bin:/bin", "COLUMNS": "400"]
  }

  /// Runs haplan with the stand-ins.
  func run(_ arguments: [String], in directory: Folder) throws -> Haplan.Result {
    try Haplan.run(arguments, env: environment, cwd: directory.url)
  }
}
