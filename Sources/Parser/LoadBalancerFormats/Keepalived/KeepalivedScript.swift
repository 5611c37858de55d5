internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// The text that a `vrrp_script` runs: its command, or the file of that name beside the config.
struct KeepalivedScript {
  /// The programs and proxies whose names show that a script looks at more than a URL.
  private static let otherChecks: Set<Substring> = [
    "haproxy", "nginx", "envoy", "pidof", "pgrep", "killall", "ps", "ss", "netstat", "nc", "lsof",
    "systemctl", "docker", "crictl", "source",
  ]

  /// The programs with which a script can ask a proxy about its backends, or run other code.
  private static let clients: Set<Substring> = [
    "curl", "wget", "socat", "openssl", "kubectl", "source", "python3", "stat",
  ]

  private let words: [Substring]
  /// What the script does once the service behind the VIP is gone.
  let reaction: VRRPScript.Reaction
  private let subjects: Set<CheckScenario.Subject>
  /// Returns what the script does while the proxy has no live backend.
  private let reactionToBackends: () -> VRRPScript.Reaction
  /// The ports that the script probes on its own machine, if they are known.
  let localPorts: Located<[Int]>?
  /// Whether the directive has a single command with a port, such as `nc -z localhost 6443`.
  private let isSingleProbe: Bool

  init(_ directive: BlockConfig.Directive, besides input: FormatInput, in scenario: CheckScenario) {
    let command = directive.arguments.flatMap { $0.text.split(separator: " ") }
    let file = command.count == 1 ? scenario.script(PathName.base("\(command[0])")) : nil
    let lines = file.map { file in file.lines.map { file.text($0).prefix { $0 != "#" } } }
    words = lines?.flatMap(Self.words) ?? command

    let text = MappedText(command.joined(separator: " ").utf8, from: directive.span)
    (reaction, subjects) = scenario.outcome(of: text)
    reactionToBackends = {
      var scenario = scenario
      scenario.failure = .backends
      return scenario.outcome(of: text).reaction
    }

    localPorts = ProbedPorts.read(directive, besides: input)
    isSingleProbe =
      command.contains { $0.hasSubstring("\(StandardPort.apiServer)") }
      && !command.joined().contains(where: ";&|".contains)
  }

  private static func words(in line: Substring) -> [Substring] {
    line.split { $0.isWhitespace || "\"'`();|&".contains($0) }
  }

  /// Whether it checks a process or a URL, and mentions neither the API server nor its port.
  var checksOnlyProxy: Bool {
    words.contains { ["haproxy", "nginx", "envoy"].contains($0) || $0.hasSubstring("://") }
      && !words.contains { word in
        ["\(StandardPort.apiServer)", "apiserver", "${"].contains(where: word.hasSubstring)
      }
  }

  /// Whether it fails if the proxy has no live backend, as a request for the API does. A proxy still runs and accepts
  /// connections then. The result is `nil` if the script may do anything else.
  var watchesBackends: Bool? {
    let requestsAPI = words.contains { word in
      word.hasPrefix("https://")
        && ["/healthz", "/livez", "/readyz", "/version", ":\(StandardPort.apiServer)"].contains(
          where: word.hasSubstring)
    }
    if requestsAPI { return reactionToBackends().isNoticed ? true : nil }

    let programs = Set(words.map { $0.split(separator: "/").last ?? "" })
    let mayRequest =
      !programs.isDisjoint(with: Self.clients)
      || words.contains { $0.hasSubstring("://") || $0.hasSuffix(".sh") }
    let isLocalCheck =
      !programs.isDisjoint(with: Self.otherChecks)
      || words.contains { $0.hasSubstring("/dev/tcp/") }
    return !mayRequest && isLocalCheck ? false : nil
  }

  /// Whether every probe looks for the API server's process, or is a request to its port on the same machine.
  var probesOnlyAPIServer: Bool {
    if subjects == [.apiServer] { return true }
    if isSingleProbe, localPorts?.value == [StandardPort.apiServer] { return true }

    let urls = words.filter { $0.hasSubstring("://") }.map { EndpointURL.parse(String($0)) }
    return !urls.isEmpty
      && urls.allSatisfy { $0?.isLoopback == true && $0?.port == StandardPort.apiServer }
      && !words.contains { Self.otherChecks.contains($0.split(separator: "/").last ?? "") }
  }
}
