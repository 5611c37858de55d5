package import ClusterModel
package import FormatSupport
package import Syntax

/// A `k3s server …` or `rke2 server …` command in a unit, process listing or install script. Its
/// flags are read as the equivalent config file keys.
package struct K3sCommand {
  package let isRKE2: Bool
  private let program: Word
  private let arguments: [Word]
  private var isAgent = false
  /// Maps a wrapper's flags to server flags. An empty name means that the flag is ignored.
  private var serverFlagByWrapperFlag: [String: String] = [:]

  /// Reads a script command that starts a server, directly or through a piped installer.
  package init?(
    in command: ShellCommand, behind source: ShellCommand?, installer: K3sInstallerArguments
  ) {
    let found =
      K3sCommand(installing: command, from: source, installer)
      ?? K3sCommand(command.words)
      ?? K3sCommand(throughK3sup: command.words) ?? K3sCommand(inContainer: command)
    guard let found else { return nil }
    self = found
  }

  /// Reads `docker run … rancher/k3s:v1.33.4-k3s1 server …`, or a Rancher registration command with
  /// `--etcd --controlplane`.
  init?(inContainer command: ShellCommand) {
    let words = command.arguments
    func has(_ flag: String) -> Bool { words.contains { $0.text.string == flag } }
    let isRegistered = has("--etcd") && has("--controlplane")
    let image = words.firstIndex { ByteSearch.contains("rancher/k3s:", in: $0.text.bytes) }
    guard isRegistered || image.map({ words[($0 + 1)...].first?.text.string == "server" }) == true,
      let first = words.first
    else { return nil }
    isRKE2 = isRegistered
    program = image.map { words[$0] } ?? first
    // The remaining flags are for Rancher.
    let known = ["--node-name", "--server", "--name"]
    var arguments = image.map { Array(words[($0 + 2)...]) } ?? []
    for (index, word) in words.enumerated().prefix(image ?? words.count)
    where known.contains(word.text.string) && index + 1 < words.count {
      arguments += [word, words[index + 1]]
    }
    self.arguments = arguments
    serverFlagByWrapperFlag = ["name": "node-name"]
  }

  /// Reads a command that starts a preinstalled server: `systemctl enable --now rke2-server`.
  package init?(starting command: ShellCommand) {
    let units = ["rke2-server", "rke2-server.service", "k3s", "k3s.service"]
    guard command.program == "systemctl",
      command.arguments.contains(where: { ["enable", "start"].contains($0.text.string) }),
      let unit = command.arguments.first(where: { units.contains($0.text.string) })
    else { return nil }
    program = unit
    isRKE2 = unit.text.string.hasPrefix("rke2")
    arguments = []
  }

  /// Reads a command that starts a server, or an agent with its client load balancer disabled.
  package init?(_ words: [Word]) {
    guard let place = words.firstIndex(where: { ["k3s", "rke2"].contains($0.program) }),
      words[..<place].allSatisfy({ $0.text.count < 12 }), words.count > place + 1
    else { return nil }
    program = words[place]
    isRKE2 = program.program == "rke2"
    arguments = Array(words[(place + 2)...])
    guard !Self.isProse(words[..<place], arguments) else { return nil }
    isAgent = words[place + 1].text.string == "agent"
    // Other agents balance across all servers, and add no information.
    let isTelling = arguments.contains { $0.text.string.hasPrefix("--disable-apiserver-lb") }
    guard isAgent ? isTelling : words[place + 1].text.string == "server",
      // With `--cluster-reset`, the server exits after restoring etcd.
      !arguments.contains(where: { $0.text.string.hasPrefix("--cluster-reset") })
    else { return nil }
  }

  /// Returns whether the words are a sentence, such as "It ran on a k3s server and two agents".
  static func isProse(_ before: some Sequence<Word>, _ arguments: [Word]) -> Bool {
    arguments.first?.text.bytes.first?.isNamePart
      ?? !before.allSatisfy { ["sudo", "exec", "nohup"].contains($0.text.string) }
  }

  /// Reads a piped installer, `curl -sfL https://get.k3s.io | sh -s - server …`, or a saved one,
  /// `INSTALL_K3S_EXEC=… ./install.sh`. Without a
  /// subcommand, it installs a server unless a variable names a server to join.
  init?(
    installing command: ShellCommand, from source: ShellCommand?, _ installer: K3sInstallerArguments
  ) {
    guard let shell = command.effectiveWords.first, shell.program.hasSuffix("sh") else {
      return nil
    }
    let script = command.effectiveWords.prefix(2).firstIndex { $0.text.string.hasSuffix(".sh") }
    /// Returns whether the installer comes from this address, or is a script with its variables.
    func isInstaller(_ address: StaticString, _ prefix: String) -> Bool {
      if let source, source.isPiped {
        return source.words.contains { ByteSearch.contains(address, in: $0.text.bytes) }
      }
      let names = command.assignments.map(\.name) + command.words.map(\.text.string)
      return script != nil && names.contains { $0.hasPrefix(prefix) }
    }
    isRKE2 = isInstaller("get.rke2.io", "INSTALL_RKE2_")
    guard isRKE2 || isInstaller("get.k3s.io", "INSTALL_K3S_") else { return nil }
    program = shell
    func variable(_ names: String...) -> MappedText? {
      K3sInstallerArguments.variable(names, of: command)
    }
    if variable("INSTALL_RKE2_TYPE")?.string == "agent" { return nil }
    // In `sh install.sh`, the script is not an argument of the installer.
    var words = installer.words(for: command).filter { word in
      script.map { command.effectiveWords[$0].text.string != word.text.string } ?? true
    }
    switch words.first?.text.string {
    case "server": words.removeFirst()
    case "agent": return nil
    default: if variable("K3S_URL", "RKE2_URL") != nil { return nil }
    }
    arguments = Array(words)
  }

  /// Reads `k3sup install --ip … --cluster` or `k3sup join --ip … --server --server-ip …`, which
  /// start a server on another machine.
  init?(throughK3sup words: [Word]) {
    guard let place = words.firstIndex(where: { $0.program == "k3sup" }), words.count > place + 1,
      ["install", "join"].contains(words[place + 1].text.string)
    else { return nil }
    arguments = Array(words[(place + 2)...])
    let isServer = arguments.contains { ["--server", "--server=true"].contains($0.text.string) }
    guard words[place + 1].text.string == "install" || isServer else { return nil }
    program = words[place]
    isRKE2 = false
    serverFlagByWrapperFlag = [
      "server": "", "ip": "node-ip", "host": "node-ip", "server-ip": "server",
      "server-host": "server", "cluster": "cluster-init", "datastore": "datastore-endpoint",
    ]
  }

  /// Returns the version in the installer's environment variables.
  private func version(_ environment: [String: MappedText]) -> Located<String>? {
    ["VERSION", "CHANNEL"].compactMap {
      environment["INSTALL_\(tool.uppercased())_\($0)"]
    }.map { Located($0.string, $0.span) }.first { KubernetesVersion.parse($0.value) != nil }
  }

  /// The equivalent flag for each environment variable (k3s pkg/cli/cmds/server.go).
  private static let variables = [
    "K3S_DATASTORE_ENDPOINT": "datastore-endpoint", "K3S_URL": "server",
    "K3S_CLUSTER_INIT": "cluster-init", "K3S_NODE_NAME": "node-name", "RKE2_URL": "server",
    "RKE2_NODE_NAME": "node-name",
  ]

  /// The program name.
  package var tool: String { isRKE2 ? "rke2" : "k3s" }
  /// The name of the started unit, without its extension.
  package var unit: String { PathName.stem(program.text.string) }

  /// Returns the server's node fragment, including its config file if that is in the input.
  /// `mayJoin` returns whether a file that the script writes may name a server to join.
  /// `isTitle` is true for a process title, from
  /// which k3s removes its flags (k3s pkg/cli/server/server.go).
  package func part(
    in input: FormatInput, environment: [String: MappedText] = [:],
    mayJoin: (_ program: String) -> Bool = { _ in false },
    isTitle: Bool = false
  ) -> ClusterFragment? {
    var settings = Settings(serverFlagByWrapperFlag: serverFlagByWrapperFlag)
    for (variable, value) in environment.sorted(by: { $0.key < $1.key }) {
      if let name = Self.variables[variable] { settings.add(name, value, at: value.span) }
    }
    settings.read(arguments)
    let parsed = YAMLParser.parse(settings.text(at: program.span), in: input.file)
    var layers = K3sLayers.layers(for: tool, input)
    if let root = parsed.documents.first?.root, root.kind == .mapping {
      layers.append(K3sLayers.Layer(file: input.file, document: root, isCommand: true))
    }
    var reader = K3sReader(
      file: input.file, layers: K3sLayers(layers: layers), server: isAgent ? nil : program.span,
      isRKE2: isRKE2,
      mayJoin: mayJoin(tool) || settings.mayHaveMoreFlags
        || isTitle && arguments.isEmpty
        || environment["INSTALL_K3S_SKIP_START"] != nil
        || environment["INSTALL_K3S_SKIP_ENABLE"] != nil)
    guard var part = reader.part() else { return nil }
    part.flagSets = part.flagSets.map(\.readOnlyCopy)
    part.kubernetesVersion = version(environment)
    if program.program != "k3sup" { part.stated.marks += settings.misspellingMarks(tool) }
    return part
  }

  /// Collects flags and converts them to the equivalent YAML config.
  private struct Settings {
    let serverFlagByWrapperFlag: [String: String]
    private var values: [(name: MappedText, values: [MappedText])] = []
    /// Whether an unresolved variable may add more flags.
    private(set) var mayHaveMoreFlags = false

    init(serverFlagByWrapperFlag: [String: String]) {
      self.serverFlagByWrapperFlag = serverFlagByWrapperFlag
    }

    private static let shortFlagNames = ["s": "server", "t": "token", "c": "config"]

    mutating func read(_ words: [Word]) {
      var rest = words[...]
      while let word = rest.popFirst() {
        let text = word.text
        let dashes = text.bytes.prefix { $0 == UInt8(ascii: "-") }.count
        guard dashes > 0 else {
          mayHaveMoreFlags = mayHaveMoreFlags || !word.isKnown || Placeholder.isUnknown(text.string)
          continue
        }
        let equals = text.bytes.firstIndex(of: UInt8(ascii: "=")) ?? text.count
        let name = text.slice(dashes..<equals)
        if equals < text.count {
          add(name, text.slice((equals + 1)..<text.count))
        } else if let next = rest.first, next.text.bytes.first != UInt8(ascii: "-"),
          name.string != "cluster-init", !K3sCriticalValues.booleanSettings.contains(name.string),
          !name.string.hasPrefix("disable-")
        {
          add(name, next.text)
          rest.removeFirst()
        } else {
          var value = MappedText(anchor: word.span)
          value.append("true".utf8, from: word.span)
          add(name, value)
        }
      }
    }

    mutating func add(_ name: String, _ value: MappedText, at place: Span) {
      var key = MappedText(anchor: place)
      key.append(name.utf8, from: place)
      add(key, value)
    }

    private mutating func add(_ name: MappedText, _ value: MappedText) {
      var name = name
      if let long = serverFlagByWrapperFlag[name.string] ?? Self.shortFlagNames[name.string] {
        if long.isEmpty { return }
        let place = name.span
        name = MappedText(anchor: place)
        name.append(long.utf8, from: place)
      }
      if let index = values.firstIndex(where: { $0.name.bytes == name.bytes }) {
        values[index].values.append(value)
      } else {
        values.append((name, [value]))
      }
    }

    /// Returns marks for misspelled flags, which make the server exit.
    func misspellingMarks(_ program: String) -> [TextMark] {
      values.compactMap { entry in
        let name = entry.name.string
        return K3sKeys.topologyKeys.correction(of: name).map { meant in
          TextMark(
            kind: .misspelledFlag(program: program, meant: meant), span: entry.name.span,
            text: name,
            isInUnitOrManifest: true)
        }
      }
    }

    /// Returns the YAML, with each byte mapped to its source location.
    func text(at place: Span) -> MappedText {
      var text = MappedText(anchor: place)
      for (name, values) in values {
        text.append(name)
        text.append(":".utf8, from: name.span)
        for value in values {
          // A quoted Boolean would be read as a string.
          if values.count == 1, GoBool.parse(value.string) != nil {
            text.append(" ".utf8, from: value.span)
            text.append(value)
            continue
          }
          text.append((values.count > 1 ? "\n- \"" : " \"").utf8, from: value.span)
          for (index, byte) in value.bytes.enumerated() {
            let place = value.places[index]
            if byte == UInt8(ascii: "\"") || byte == .backslash { text.append(.backslash, place) }
            text.append(byte, place)
          }
          text.append("\"".utf8, from: value.span)
        }
        text.append("\n".utf8, from: name.span)
      }
      return text
    }
  }
}
