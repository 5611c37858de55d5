import ClusterStateFormats
import Foundation
import TestSupport

/// Runs the `--ssh` script on a directory.
enum HostScriptRunner {
  /// Returns the script's output. `standIns` defines shell functions; the clients that it leaves out fail.
  static func run(on root: String, named name: String, standIns: String = "") throws -> [UInt8] {
    let prelude = """
      HAPLAN_ROOT='\(root)'
      uname() { echo \(name); }
      etcdctl() { return 1; }
      crictl() { return 1; }
      curl() { return 7; }
      \(standIns)

      """
    var process = ChildProcess(["sh", "-s"])
    process.stdin = Data((prelude + HostScript.text).utf8)
    return Array(try process.run().stdout)
  }
}
