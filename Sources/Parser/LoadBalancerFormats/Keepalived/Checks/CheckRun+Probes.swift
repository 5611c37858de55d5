internal import ClusterModel
internal import Syntax

/// Models the programs that look at processes, units and ports.
extension CheckRun {
  /// The daemons that keep running if the service fails.
  private static let otherDaemons: Set<String> = [
    "chronyd", "containerd", "crio", "docker", "dockerd", "etcd", "keepalived", "kubelet", "ssh",
    "sshd",
  ]

  /// Returns `false` for the ports of ssh, etcd and the kubelet.
  static func mayBeServicePort(_ port: Int) -> Bool {
    ![22, StandardPort.etcd, StandardPort.etcdPeer, 2381, 10248, 10250].contains(port)
  }

  /// Returns `false` if the program is not one of these.
  mutating func runProbe(_ path: Argument, _ arguments: [Argument], isRoot: Bool)
    throws(Interruption) -> Bool
  {
    let operands = arguments.filter { !$0.isOption }
    switch PathName.base(path.text) {
    case "pidof": probe(operands.last)
    case "pgrep": pgrep(arguments)
    case "kill", "killall", "pkill": try signal(arguments, isRoot: isRoot)
    case "systemctl": try control(operands.dropFirst().first, operands.first, isRoot: isRoot)
    case "service", "rc-service": try control(operands.first, operands.last, isRoot: isRoot)
    case _ where path.text.hasPrefix("/etc/init.d/"):
      try control(path, operands.last, isRoot: isRoot)
    case "ps": ps(arguments)
    case "ss", "netstat": listSockets(arguments)
    case "docker", "podman", "nerdctl", "crictl":
      guard operands.first?.text == "ps" else { return false }
      listContainers(arguments)
    case "lsof": connect(to: "localhost", port: Self.lastNumber(in: arguments))
    case "nc", "ncat", "netcat":
      guard let host = operands.last(where: { Int($0.text) == nil && $0.isKnown }) ?? operands.first
      else { return false }
      connect(to: host.text, port: arguments.drop { $0.text != host.text }.firstResult(\.number))
    case "curl", "wget": request(arguments)
    default: return false
    }
    return true
  }

  /// Ends a command that finds the service gone. While only its backends are down, the result is open.
  mutating func finishProbe(
    of subject: CheckScenario.Subject, status: Int = 1, _ printed: String = ""
  ) {
    guard scenario.failure == .process else { return finishUnrelated() }

    subjects.insert(subject)
    finish(status, .text(printed))
  }

  private static func lastNumber(in arguments: [Argument]) -> Int? {
    arguments.flatMap { $0.text.split { !$0.isNumber } }.last.flatMap { Int($0) }
  }

  // MARK: Processes

  /// Looks for a process or a unit by name. A placeholder is assumed to stand for the proxy.
  private mutating func probe(_ name: Argument?, status: Int = 1, _ printed: String = "") {
    guard let name else { return finishUnknown() }
    if let subject = CheckScenario.Subject(mentionedIn: name.text) ?? (name.isKnown ? nil : .proxy)
    {
      return finishProbe(of: subject, status: status, printed)
    }
    if Self.otherDaemons.contains(PathName.stem(name.text)) { return finishUnrelated() }
    finishUnknown()
  }

  /// Unlike pidof, pgrep matches part of a name, which may be that of the script itself.
  private mutating func pgrep(_ arguments: [Argument]) {
    let pattern = arguments.last { !$0.isOption }
    func has(_ letter: Character, _ name: String) -> Bool {
      arguments.contains {
        $0.text.hasPrefix("--") ? $0.text == name : $0.isOption && $0.text.contains(letter)
      }
    }

    let own = has("f", "--full") ? process?.commandLine : process?.name
    let matchesItself =
      !has("x", "--exact") && pattern.map { own?.hasSubstring($0.text) == true } == true
    if matchesItself { return probe(pattern, status: 0, "1") }
    probe(pattern, has("c", "--count") ? "0" : "")
  }

  private mutating func signal(_ arguments: [Argument], isRoot: Bool) throws(Interruption) {
    let texts = arguments.map(\.text)
    if texts.contains("-0") || texts.contains("0") { return probe(arguments.last) }
    guard let target = texts.last, PathName.base(target).hasSubstring("keepalived") else {
      return finishUnknown()
    }

    // After SIGKILL, keepalived cannot remove the VIP.
    let terminates = texts.filter { $0.hasPrefix("-") }.allSatisfy(
      ["-15", "-TERM", "-SIGTERM", "-q", "-x"].contains)
    guard terminates, isRoot else { return finishUnknown() }
    throw .ended(.stopsKeepalived)
  }

  private mutating func control(_ unit: Argument?, _ verb: Argument?, isRoot: Bool)
    throws(Interruption)
  {
    let isKeepalived = unit.map { PathName.stem($0.text) } == "keepalived"
    switch verb?.text {
    case "stop" where isKeepalived && isRoot: throw .ended(.stopsKeepalived)
    case "is-active": probe(unit, status: 3, choose() ? "inactive" : "failed")
    case "status": probe(unit, status: 3, choose() ? "Active: inactive (dead)" : "Active: failed")
    case "start" where !isKeepalived, "restart" where !isKeepalived, "reload" where !isKeepalived:
      probe(unit)
    default: finishUnknown()
    }
  }

  private mutating func ps(_ arguments: [Argument]) {
    guard let name = arguments.drop(while: { $0.text != "-C" }).dropFirst().first else {
      return list([process?.commandLine].compactMap(\.self) + pipelineCommands)
    }
    let omitsHeader = arguments.contains {
      $0.text.hasPrefix("--no-head") || $0.text.hasSuffix("=")
    }
    probe(name, omitsHeader ? "" : "PID TTY TIME CMD")
  }

  private mutating func listContainers(_ arguments: [Argument]) {
    // A stopped container is listed with `--all`, and a filter leaves only the header.
    let listsRunning = arguments.dropFirst().allSatisfy { $0.text == "--no-trunc" }
    if listsRunning { list([]) } else { finishUnknown() }
  }

  private mutating func list(_ lines: [String]) {
    finish(0, scenario.failure == .process ? .listing(lines) : .unknown)
  }

  // MARK: Ports

  private mutating func listSockets(_ arguments: [Argument]) {
    if arguments.allSatisfy(\.isOption) { return list([]) }

    // A filter such as `sport = :6443` leaves only the header.
    guard let port = Self.lastNumber(in: arguments), Self.mayBeServicePort(port) else {
      return finishUnknown()
    }
    let omitsHeader = arguments.contains { $0.isOption && $0.text.contains("H") }
    finishProbe(of: .port, status: 0, omitsHeader ? "" : "State Recv-Q Send-Q Local Peer")
  }

  mutating func connect(to host: String, port: Int?) {
    guard isOwn(host) else { return finishUnknown() }
    if port.map(Self.mayBeServicePort) == false { return finishUnrelated() }
    finishProbe(of: .port)
  }

  private mutating func request(_ arguments: [Argument]) {
    let texts = arguments.map(\.text)
    // A check may report to a chat or a pager.
    if texts.contains(where: { $0 == "-d" || $0 == "POST" || $0.hasPrefix("--data") }) {
      return finish(0, .unknown)
    }

    let address =
      texts.first { $0.hasSubstring("://") } ?? texts.last {
        $0.hasPrefix("localhost") || $0.hasPrefix("127.")
      }
      ?? arguments.last { !$0.isKnown }?.text
    let authority = address?.split(separator: "://").last?.prefix { $0 != "/" } ?? ""
    let place = HostPort.parse(String(authority))
    guard isOwn(place?.host ?? String(authority.prefix { $0 != ":" })) else {
      return finishUnknown()
    }
    if place?.port.map(Self.mayBeServicePort) == false { return finishUnrelated() }

    subjects.insert(.port)
    finish(7, .text(texts.contains { $0.hasSubstring("_code}") } ? "000" : ""))
  }

  /// Returns whether a host is this machine. A variable or a placeholder is assumed to be.
  private func isOwn(_ host: String) -> Bool {
    HostName.isLoopback(host) || host == "0.0.0.0" || scenario.addresses.contains(host)
      || host.contains(where: "${<`".contains)
  }
}
