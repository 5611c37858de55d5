package import ClusterModel
package import FormatSupport
package import Syntax

/// The program and arguments that run a component.
package struct ComponentCommand {
  package let component: Component
  /// The span of the program name, or the nearest span if only the image identifies the component.
  let program: Span
  package let arguments: [CommandWord]
  /// All words of the command. If a shell script starts the component, these are from the script.
  package private(set) var words: [Word] = []
  private(set) var isInScript = false
  /// The container image, if the component runs in a container.
  private(set) var image: Located<String>?
  /// The container's environment variables.
  package private(set) var variables: [EnvironmentAssignment] = []

  /// Returns the component that a command line runs, directly or through a shell script.
  /// - Parameter variables: The environment of that script.
  package static func find(
    in words: [Word], variables: [String: MappedText] = [:]
  ) -> ComponentCommand? {
    let isContainer = words.prefix(4).contains {
      ContainerCommand.containerRuntimes.contains($0.program)
    }
    let container = isContainer ? ContainerCommand.inner(of: words.map(CommandWord.init)) : nil
    let own = container.map { $0.command.map(\.word) } ?? words
    let given = container == nil ? [] : ContainerCommand.variables(of: words)
    let known = given.reduce(into: variables) { $0[$1.name] = $1.value }
    guard let script = ShellScript.inner(of: own, variables: known) else {
      var command = find(in: words[...].withoutWrappers.map(CommandWord.init))
      command?.words = words
      if command?.component == .etcd { command?.variables = ContainerCommand.variables(of: words) }
      return command
    }
    var command = script.commands.firstResult { find(in: $0.words) }
    command?.isInScript = true
    command?.image = container.map { Located($0.image.text, $0.image.span) }
    return command
  }

  /// Returns the component that a command line runs. The program is the first word after any
  /// assignments and wrappers such as `exec`, `nice` or `hyperkube`. A path that ends in `etcd`
  /// does not count if it is another program's argument.
  private static func find(in words: [CommandWord]) -> ComponentCommand? {
    if let (image, inner) = ContainerCommand.inner(of: words) {
      var command = find(in: Array(inner))
      command?.image = Located(image.text, image.span)
      return command
    }
    var mayFollow = true
    for (index, word) in words.enumerated() {
      if word.text == "--" {
        mayFollow = true
        continue
      }
      guard mayFollow else { continue }
      // The program's directory may be a variable, but its name is literal.
      if word.isFlag || word.text.hasSubstring("=") { continue }
      let rest = Array(words[(index + 1)...])
      let name = String(word.baseName.prefix { $0 != ":" })
      // A path to data, such as `/var/lib/etcd`, may follow a runner's flag.
      let isPath = index > 0 && word.text.hasPrefix("/var/")
      if let component = component(of: name), !isPath {
        if component == .etcd, isProxy(rest) { return nil }
        return ComponentCommand(component: component, program: word.span, arguments: rest)
      }
      if name == "hyperkube", let command = hyperkube(rest) { return command }
      mayFollow = commandWrappers.contains(name) || (index > 0 && name.first?.isNumber == true)
    }
    return nil
  }

  /// Returns whether the etcd binary runs as a proxy (server/etcdmain/main.go). Up to 3.5,
  /// `--proxy` also selects that mode.
  private static func isProxy(_ arguments: [CommandWord]) -> Bool {
    if ["gateway", "grpc-proxy"].contains(arguments.first?.text) { return true }
    let flag = arguments.firstIndex { $0.text.hasPrefix("--proxy=") || $0.text == "--proxy" }
    guard let flag else { return false }
    let value = arguments[flag].text.split(separator: "=").dropFirst().first.map(String.init)
    let next = flag + 1 < arguments.count ? arguments[flag + 1].text : ""
    return ["on", "readonly"].contains(value ?? next)
  }

  /// Returns the component for a program name, including CoreOS's `etcd-wrapper` and `etcd2`.
  private static func component(of name: String) -> Component? {
    name == "etcd-wrapper" || name == "etcd2" ? .etcd : Component(rawValue: name)
  }

  /// The programs and shell keywords that run the command after their own flags.
  private static let commandWrappers: Set<String> = [
    "chrt", "command", "dumb-init", "env", "exec", "hyperkube", "ionice", "nice", "nohup",
    "numactl", "setsid", "start", "sudo", "taskset", "then", "do", "else", "time", "timeout",
    "tini", "watch-termination", "catatonit",
  ]

  /// hyperkube runs the component that its first word names, with or without `kube-`.
  private static func hyperkube(_ words: [CommandWord]) -> ComponentCommand? {
    guard let word = words.first else { return nil }
    let name = word.text.hasPrefix("kube-") ? word.text : "kube-\(word.text)"
    guard let component = Component(rawValue: name) else { return nil }
    return ComponentCommand(
      component: component, program: word.span, arguments: Array(words.dropFirst()))
  }

  /// Returns the command's flags. An unresolved word may expand to more flags.
  package func flagSet(
    style: FlagSet.Style, format: FormatName, facts: FactReader
  ) -> FlagSet {
    var reader = ArgumentReader(component: component, facts: facts)
    reader.read(arguments[...])
    return FlagSet(
      component: component, flags: reader.flags,
      absence: reader.incompletenessReason.map { .isUnknown($0) } ?? .isDefault, style: style,
      anchor: program, format: format,
      version: ContainerReader.version(in: image, of: component.program))
  }
}

/// Parses `docker run [options] image command` and its equivalents.
enum ContainerCommand {
  /// Returns the image and the container's command, or `nil` for any other command. If the image's
  /// entrypoint runs the component, the image name serves as the program.
  static func inner(
    of words: [CommandWord]
  ) -> (image: CommandWord, command: ArraySlice<CommandWord>)? {
    let program = words.drop { $0.baseName == "sudo" || $0.text.hasSubstring("=") && !$0.isFlag }
    guard let runtime = program.first, containerRuntimes.contains(String(runtime.baseName)),
      let run = program.dropFirst().firstIndex(where: { ["run", "create"].contains($0.text) })
    else { return nil }
    var rest = words[(run + 1)...]
    while let word = rest.first, word.isFlag {
      let isWhole = word.text.hasSubstring("=") || isValuelessOption(word.text)
      rest = rest.dropFirst(isWhole ? 1 : 2)
    }
    guard let image = rest.first else { return nil }
    let command = rest.dropFirst()
    let isSet = command.isEmpty && words.contains { $0.text.hasPrefix("ETCD_INITIAL_CLUSTER=") }
    return (image, command.first?.isFlag == true || isSet ? rest : command)
  }

  /// Returns the container's environment variables: `-e NAME=value` or `--env=NAME=value`.
  static func variables(of words: [Word]) -> [EnvironmentAssignment] {
    let commands = words.map(CommandWord.init)
    guard inner(of: commands) != nil else { return [] }
    return words.indices.compactMap { index in
      let text = commands[index].text
      if text.hasPrefix("--env=") {
        return EnvironmentAssignment(words[index].slice(6..<words[index].text.count))
      }
      guard ["-e", "--env"].contains(text), index + 1 < words.count else { return nil }
      return EnvironmentAssignment(words[index + 1])
    }
  }

  fileprivate static let containerRuntimes: Set<String> = ["docker", "podman", "nerdctl"]

  /// Returns whether an option takes no value. Short options can be combined.
  private static func isValuelessOption(_ text: String) -> Bool {
    text.hasPrefix("--")
      ? valuelessOptions.contains(String(text.dropFirst(2)))
      : text.dropFirst().allSatisfy { "ditPq".contains($0) }
  }

  private static let valuelessOptions: Set<String> = [
    "detach", "disable-content-trust", "init", "interactive", "no-healthcheck", "oom-kill-disable",
    "privileged", "publish-all", "quiet", "read-only", "replace", "rm", "sig-proxy", "tty",
  ]
}
