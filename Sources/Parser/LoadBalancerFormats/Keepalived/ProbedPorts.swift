internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Finds the ports that a `vrrp_script` connects to on its own machine.
enum ProbedPorts {
  /// The depth to which `sh -c` and the script's file are followed.
  private static let maxDepth = 3

  /// Returns the ports of a `script` directive, or `nil` if there are none or one is unknown.
  static func read(_ directive: BlockConfig.Directive, besides input: FormatInput) -> Located<
    [Int]
  >? {
    guard let place = directive.argument?.span else { return nil }
    var command = MappedText(anchor: place)
    command.append(directive.arguments.map(\.text).joined(separator: " ").utf8, from: place)

    let found = ports(in: ShellScript(command), besides: input, depth: 0)
    let known = found.compactMap(\.self)
    return known.isEmpty || known.count < found.count ? nil : Located(known.uniqued, place)
  }

  /// Returns a port for each probe, with `nil` for one that is unknown.
  private static func ports(in script: ShellScript, besides input: FormatInput, depth: Int)
    -> [Int?]
  {
    script.commands.flatMap { command -> [Int?] in
      // A message may quote a URL that the script does not request.
      if ["echo", "printf", "logger"].contains(command.program) { return [] }

      guard depth < maxDepth, let inner = innerScript(of: command, besides: input, depth: depth)
      else { return ports(in: command) }
      return ports(in: inner, besides: input, depth: depth + 1)
    }
  }

  /// Returns the text that `sh -c` runs, or the file beside the config that the directive names.
  private static func innerScript(of command: ShellCommand, besides input: FormatInput, depth: Int)
    -> ShellScript?
  {
    let words = Array(
      command.effectiveWords.drop { $0.program == "timeout" || Int($0.program) != nil })
    if let script = ShellScript.inner(of: words) { return script }

    let call = words.drop { ["sh", "bash"].contains($0.program) }
    guard depth == 0, portArgument(of: command) == nil, let name = call.first?.program,
      let file = input.peek(input.directory + name)
    else { return nil }
    return ShellScript(MappedText(file))
  }

  private static func ports(in command: ShellCommand) -> [Int?] {
    if let port = portArgument(of: command) { return [port] }

    // A command substitution is a single word.
    let values =
      command.words + command.assignments.map(\.value) + command.redirections.map(\.target)
    let words = values.flatMap {
      $0.text.string.split { $0.isWhitespace || "\"'`()<>".contains($0) }
    }
    let programs = Set(words.map { PathName.base(String($0)) })
    let isNetcat = !programs.isDisjoint(with: ["nc", "ncat", "netcat"])
    let isHTTPClient = !programs.isDisjoint(with: ["curl", "wget"])

    return words.indices.flatMap { index -> [Int?] in
      let word = words[index]
      if word.hasPrefix("/dev/tcp/") {
        let steps = word.split(separator: "/")
        return steps.count == 4 && isOwnMachine(steps[2]) ? [Int(steps[3])] : []
      }
      if isNetcat, isOwnMachine(word) {
        return [words.dropFirst(index + 1).first.flatMap { Int($0) }]
      }

      let authority = (word.split(separator: "://").last ?? "").prefix { $0 != "/" }
      guard isHTTPClient, let address = HostPort.parse(String(authority)) else {
        return isHTTPClient && isOwnMachine(authority.prefix { $0 != ":" }) ? [nil] : []
      }
      return isOwnMachine(address.host[...]) ? [address.port] : []
    }
  }

  /// Returns the only argument of a script that is named like `check_port.sh`.
  private static func portArgument(of command: ShellCommand) -> Int? {
    let nameWords = command.program.inLowercase.split { !$0.isLetter }
    guard nameWords.contains("port"), command.arguments.count == 1 else { return nil }
    return command.arguments[0].value.flatMap { Int($0) }
  }

  private static func isOwnMachine(_ host: Substring) -> Bool { HostName.isLoopback(String(host)) }
}
