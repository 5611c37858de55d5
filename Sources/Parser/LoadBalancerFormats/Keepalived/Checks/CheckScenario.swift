internal import ClusterModel
internal import Syntax

/// The state of a machine on which keepalived runs a check, after the service behind the VIP has failed for good.
struct CheckScenario {
  enum Failure {
    /// The service's process is gone, and cannot be restarted.
    case process
    /// The proxy runs, but has no backend, so that only a request to the API fails.
    case backends
  }

  /// What a check can look at.
  enum Subject: Hashable {
    case proxy, apiServer, port
  }

  var failure = Failure.process
  /// The machine's own addresses and VIPs, as far as its config shows them.
  let addresses: Set<String>
  /// The seconds after which keepalived kills the script, which counts as a failure.
  let timeout: Double?
  let isRoot: Bool
  /// Returns the script with a file name, if the input has it.
  let script: (String) -> SourceFile?

  /// The limit on the paths through one script.
  private static let maxRuns = 128

  /// Follows every path through a command, and returns its effect and the subjects that it looks at.
  func outcome(of command: MappedText) -> (reaction: VRRPScript.Reaction, subjects: Set<Subject>) {
    guard let statement = ShellStatement.parse(command) else { return (.unknown, []) }

    var runs: [(ending: CheckRun.Ending, run: CheckRun)] = []
    var pending: [[Bool]] = [[]]
    while let choices = pending.popLast() {
      var run = CheckRun(self, choices: choices)
      guard runs.count < Self.maxRuns, let ending = run.ending(of: statement) else {
        return (.unknown, [])
      }
      runs.append((ending, run))
      pending += (choices.count..<run.choices.count).map { run.choices[..<$0] + [false] }
    }
    return (Self.reaction(of: runs), Set(runs.flatMap(\.run.subjects)))
  }

  private static func reaction(of runs: [(ending: CheckRun.Ending, run: CheckRun)])
    -> VRRPScript.Reaction
  {
    // A path that never looks at the service, such as one for a maintenance flag, says nothing about it.
    let endings = Set(runs.filter { !$0.run.subjects.isEmpty }.map(\.ending))
    if endings == [.stopsKeepalived] { return .stopsKeepalived }
    if !endings.isEmpty, !endings.contains(.passes) { return .fails }

    let isUnderstood = !runs.contains { $0.run.ranUnknownProgram }
    return isUnderstood && endings.isSubset(of: [.passes]) ? .unaffected : .unknown
  }
}

extension CheckScenario.Subject {
  private static let proxies = ["haproxy", "nginx", "openresty", "envoy", "traefik", "caddy"]
  private static let apiServers = ["apiserver", "k3s", "rke2", "k0s"]

  /// Returns `nil` unless a text, such as a process name or a `grep` pattern, mentions the service.
  init?(mentionedIn text: String) {
    // `grep [h]aproxy` keeps grep from matching its own command line.
    let name = text.inLowercase.filter { $0 != "[" && $0 != "]" }
    if Self.proxies.contains(where: name.hasSubstring) {
      self = .proxy
    } else if Self.apiServers.contains(where: name.hasSubstring) {
      self = .apiServer
    } else {
      return nil
    }
  }
}
