internal import ClusterStateFormats
internal import Syntax
internal import SystemCalls

/// A machine on which the user's own `ssh` runs `HostScript`.
package struct SSHHost: Sendable, Equatable {
  /// The maximum number of hosts in one run.
  package static let maxCount = 64

  /// The outer `sh` makes the command independent of the login shell. The script arrives on standard input.
  private static let remoteCommand =
    #"sh -c 'if [ "$(id -u)" -ne 0 ] && sudo -n true </dev/null 2>/dev/null; "#
    + #"then exec sudo -n sh -s; else exec sh -s; fi'"#

  /// The argument for ssh: `HOST` or `USER@HOST`.
  package let destination: String
  /// The host without the user.
  package let name: String

  /// Returns `nil` for a text that ssh could take for an option, or that would make locations ambiguous.
  package init?(_ destination: String) {
    let name = String(destination.split(separator: "@").last ?? "")
    guard !name.isEmpty, !destination.hasPrefix("-"), !name.hasPrefix("-"),
      PathName.liveContext(of: name + ":") == nil,
      destination.allSatisfy({ $0.isLetter || $0.isNumber || "-_.:@".contains($0) })
    else { return nil }
    self.destination = destination
    self.name = name
  }

  /// The most `ssh` processes at once. Each takes several file descriptors, and macOS allows 256 by default.
  static let maxRunning = 16

  /// Runs the script on the hosts in parallel, and returns the results in the same order.
  static func read(
    _ hosts: [SSHHost], seconds: Int, on system: LiveHost, progress: ((String?) -> Void)?
  ) -> [Result<HostReport, System.Failure>] {
    guard !hosts.isEmpty else { return [] }
    defer { progress?(nil) }
    // ssh gives up a second earlier, because its error is more specific.
    let options = ["BatchMode=yes", "ForwardAgent=no", "ConnectTimeout=\(max(1, seconds - 1))"]
    let prefix = ["ssh", "-T"] + options.flatMap { ["-o", $0] }
    let results = stride(from: 0, to: hosts.count, by: maxRunning).flatMap { start in
      let batch = Array(hosts.dropFirst(start).prefix(maxRunning))
      return system.runScript(
        batch.map { prefix + [$0.destination, remoteCommand] }, Array(HostScript.text.utf8), seconds
      ) { running in
        progress?("reading \(running.map { batch[$0].name }.joined(separator: ", ")) over SSH")
      }
    }
    return results.map { result in
      result.flatMap(report).mapError { System.Failure(message: "ssh \($0.message)") }
    }
  }

  private static func report(in result: System.ProcessResult) -> Result<HostReport, System.Failure>
  {
    guard result.status == 0 else { return .failure(result.failure) }
    return HostReport.all(in: result.output).first.map { .success($0) }
      ?? .failure(System.Failure(message: "did not run the script; the login must give a shell"))
  }
}
