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

  /// The commands whose exit status does not depend on any check.
  private static let successes: Set<Substring> = ["echo", "printf", "logger", "true", ":", "exit"]

  private let words: [Substring]
  /// The words of the last statement, or of its last alternative.
  private let lastCommand: [Substring]
  /// Whether a request is followed by `|| true`.
  private let discardsFailure: Bool
  /// The ports that the script probes on its own machine, if they are known.
  let localPorts: Located<[Int]>?
  /// Whether the directive has a single command with a port, such as `nc -z localhost 6443`.
  private let isSingleProbe: Bool

  init(_ directive: BlockConfig.Directive, besides input: FormatInput) {
    let command = directive.arguments.flatMap { $0.text.split(separator: " ") }
    let file =
      command.count == 1 ? input.peek(input.directory + PathName.base("\(command[0])")) : nil
    let lines = file.map { file in file.lines.map { file.text($0).prefix { $0 != "#" } } }
    words = lines?.flatMap(Self.words) ?? command

    let lastLine =
      lines?.last { !$0.allSatisfy(\.isWhitespace) } ?? command.joined(separator: " ")[...]
    let lastStatement = lastLine.split(separator: ";").last ?? ""
    lastCommand = Self.words(in: lastStatement.split(separator: "||").last ?? "")
    discardsFailure = (lines ?? []).contains { line in
      let alternative = Self.words(in: line.split(separator: "||").dropFirst().last ?? "")
      return line.contains("https://") && ["true", ":"].contains(alternative.first)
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
    if requestsAPI { return discardsFailure || ignoresFailedRequest ? nil : true }

    let programs = Set(words.map { $0.split(separator: "/").last ?? "" })
    let mayRequest =
      !programs.isDisjoint(with: Self.clients)
      || words.contains { $0.hasSubstring("://") || $0.hasSuffix(".sh") }
    let isLocalCheck =
      !programs.isDisjoint(with: Self.otherChecks)
      || words.contains { $0.hasSubstring("/dev/tcp/") }
    return !mayRequest && isLocalCheck ? false : nil
  }

  /// Whether the exit status comes from a later command, as in `curl … || echo down`.
  private var ignoresFailedRequest: Bool {
    let exitsOnFailure = zip(words, words.dropFirst()).contains { word, next in
      word == "exit" && next != "0" || word == "set" && next.hasPrefix("-e")
    }
    guard !exitsOnFailure, !words.contains("keepalived"),
      !lastCommand.contains(where: { $0.hasPrefix("https://") }),
      let program = lastCommand.first?.split(separator: "/").last
    else { return false }
    return Self.successes.contains(program) || Self.otherChecks.contains(program)
  }

  /// Whether every probe is a request to the API server's port on the same machine.
  var probesOnlyAPIServer: Bool {
    if isSingleProbe, localPorts?.value == [StandardPort.apiServer] { return true }

    let urls = words.filter { $0.hasSubstring("://") }.map { EndpointURL.parse(String($0)) }
    return !urls.isEmpty
      && urls.allSatisfy { $0?.isLoopback == true && $0?.port == StandardPort.apiServer }
      && !words.contains { Self.otherChecks.contains($0.split(separator: "/").last ?? "") }
  }
}
