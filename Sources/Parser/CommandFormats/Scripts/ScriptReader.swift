internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import InstallerFormats
internal import Syntax

/// Reads the command lines, units and embedded documents of one script or documentation file.
struct ScriptReader {
  let input: FormatInput
  /// The machine that the whole script runs on, if known.
  private let machine: Located<String>?
  private var parts: [ClusterFragment] = []
  /// The k3s, RKE2 and k0s servers.
  private var servers: [ClusterFragment] = []
  /// A server that is started an unknown number of times, for example in a loop.
  private var serverStartedInLoop: ClusterFragment?
  /// The servers started in branches or functions. A machine runs only one of them.
  private var alternativeServers: [ClusterFragment] = []
  /// The roles already started in a branch on an unnamed machine.
  private var rolesStartedInBranch: Set<String> = []
  /// The code block that is being read.
  private var block: Span?
  /// Whether the last server came from a config listing rather than from a command.
  private var isLastFromListing: Bool?
  /// Collected across blocks, because documentation shows `init` and `join` separately.
  private var kubeadmCommands: [KubeadmCommand] = []
  /// Whether a documented command names no machine. `isCounted` is set if one names it by ordinal.
  private var hasUnassignedCommands = false
  private var isCounted = false
  private var installCommands: [InstallCommand] = []
  private(set) var documents: EmbeddedFiles
  private var previousScript: ShellScript?
  /// The files that other code blocks show or write.
  var otherFiles: [WrittenFile] = []
  /// The irrelevant blocks since `previousScript`, which may still set variables.
  private var skippedBlocks: [MappedText] = []
  /// The process listing lines seen so far.
  private var seenProcessLines: Set<String> = []
  /// The problems in the files that the script writes.
  private(set) var problems: [InputProblem] = []
  private(set) var template: InputProblem?
  /// The line ends at which the shell cuts a command short.
  private(set) var breaks: [TextMark] = []
  /// Whether the script may set etcd environment variables.
  private let mentionsVariables: Bool

  /// Creates a reader. `machine` is the machine that the whole script runs on, if known.
  init(_ input: FormatInput, on machine: Located<String>? = nil) {
    self.input = input
    self.machine = machine
    mentionsVariables = ByteSearch.contains("ETCD_", in: input.file.bytes)
    documents = EmbeddedFiles(of: input.file, formats: input.formats)
  }

  private var file: SourceFile { input.file }

  /// The first server beyond the machine limit.
  var firstServerOverLimit: Span? { servers.dropFirst(MachineLimit.most).first?.anchor }

  /// Reads a code block as a unit or a config file if it is one, and otherwise as shell commands.
  mutating func readBlock(_ text: MappedText) {
    guard CommandLineFormat.scripts.appears(in: text.bytes, formats: input.formats) else {
      skippedBlocks.append(text)
      return
    }
    if let start = unitStart(text), !text.bytes[..<start].contains(UInt8(ascii: "<")) {
      let files = ScriptFiles(otherFiles, in: file, beside: input)
      var units = UnitReader(input.with(companions: files))
      parts += units.read(text.slice(start..<text.count))
      return
    }
    let isScript =
      ByteSearch.contains("<<", in: text.bytes) && !ByteSearch.contains("<<:", in: text.bytes)
    let printed = printedDocuments(text)
    let whole = isScript || printed.count > 1 ? [] : documents.read(shown: text).parts
    block = text.span
    defer { block = nil }
    for part in whole {
      if part.format == .k3s { add(shown: part) } else { parts.append(part) }
    }
    if !whole.isEmpty { return }
    // A block that only shows a config is not a script.
    if !input.usesShortcuts
      || CommandLineFormat.commands.appears(in: text.bytes, formats: input.formats)
    {
      readScript(text, isPage: true)
    } else {
      skippedBlocks.append(text)
    }
    for text in printed { parts += documents.read(shown: text).parts }
  }

  /// Returns all fragments once reading is done. If documentation bootstraps several k3s clusters,
  /// they are alternatives rather than real machines, and are dropped.
  consuming func allParts(isPage: Bool) -> [ClusterFragment] {
    // It is unknown how many machines take each branch.
    let begun = (servers + alternativeServers + [serverStartedInLoop].compactMap(\.self)).count(
      where: \.bootstrapsCluster)
    if alternativeServers.count > 1 {
      serverStartedInLoop = serverStartedInLoop ?? alternativeServers[0]
    } else {
      servers += alternativeServers
    }
    if let serverStartedInLoop {
      if servers.isEmpty { servers = [serverStartedInLoop] }
      servers[0].stated.isPartialView = true
    }
    // If some servers are named, each unnamed server is another machine.
    if machine == nil, servers.contains(where: { $0.machineHint != nil }) {
      for index in servers.indices where servers[index].machineHint == nil {
        let name = PathName.stem(file.path) + (index == 0 ? "" : "-\(index + 1)")
        servers[index].machineHint = Located(name, servers[index].anchor)
      }
    }
    return Self.removingRepeatedBootstraps((isPage && begun > 1 ? [] : servers) + parts)
      + KubeadmCommand.parts(
        of: (isPage && hasUnassignedCommands && isCounted ? [] : kubeadmCommands)
          + (isPage ? [] : KubeadmCommand.joined(in: file)),
        on: machine ?? machineInFileName, isPage: isPage)
      + [isPage ? nil : InstallCommand.part(of: installCommands, in: input)].compactMap(\.self)
  }

  /// The machine that the script is named after: `cp-1.sh`, but not `step-1.sh` or a shell history
  /// named `july25`.
  private var machineInFileName: Located<String>? {
    let name = PathName.stem(file.path)
    guard file.bytes.starts(with: "#!".utf8), name.first?.isLetter == true,
      name.last?.isNumber == true,
      !name.hasSubstring("."), !MachineCaption.steps.contains(where: name.inLowercase.hasPrefix)
    else { return nil }
    return Located(name, Span(file.id, 0, 0))
  }

  /// Drops the k3s and RKE2 servers that bootstrap again on the same machine. Such repeats are
  /// upgrades, flags that repeat a config file, or alternative ways to install.
  private static func removingRepeatedBootstraps(_ parts: [ClusterFragment]) -> [ClusterFragment] {
    var machines: Set<String> = []
    return parts.filter { part in
      let isFirst =
        part.format == .k3s
        && (part.bootstrapsCluster && part.stated.otherDatastore == nil
          || part.flagSets.contains { $0.flag("initial-cluster-state")?.text == "new" })
      return !isFirst || machines.insert(part.machineHint?.value ?? "").inserted
    }
  }

  /// Reads shell commands. `written` holds the files that exist before they run, such as
  /// cloud-init's `write_files`.
  mutating func readScript(_ text: MappedText, isPage: Bool, besides written: [WrittenFile] = []) {
    for text in skippedBlocks where text.bytes.contains("=") || !input.usesShortcuts {
      previousScript = ShellScript(text, after: previousScript)
    }
    skippedBlocks = []
    let script = isPage ? ShellScript(text, after: previousScript) : ShellScript(text)
    previousScript = script
    let commands = RemoteCommand.all(in: script)
    breaks += commands.flatMap { $0.breaks(in: file) }
    let texts = written + WrittenFile.all(by: commands)
    let files = ScriptFiles(otherFiles + texts, in: file, beside: self.input)
    let input = self.input.with(companions: files)
    if ByteSearch.contains("kubeadm", in: text.bytes) {
      for item in commands where !item.isWrapper {
        guard let command = KubeadmCommand.find(in: item.command.words, of: file) else { continue }
        kubeadmCommands += machines(of: item).map(command.run)
      }
    }
    installCommands += commands.compactMap { InstallCommand($0.command) }
    // RKE2's installer installs both units, so the unit that is started decides the role.
    let isAgent =
      ByteSearch.contains("rke2-agent", in: text.bytes)
      && !ByteSearch.contains("rke2-server", in: text.bytes)
    var hosts = readStartedServers(
      in: commands, variables: script.variables, files: files, input: input, isPage: isPage,
      isAgent: isAgent)
    // A preinstalled server is only configured and started.
    let own = ScriptFiles(texts, in: file, beside: self.input)
    for item in commands where !hosts.contains(item.host?.located.value) {
      files.host = item.host?.located.value
      own.host = files.host
      guard let server = K3sCommand(starting: item.command), own.writesConfig(server.tool),
        // If the script also writes the unit, the unit defines the command.
        !texts.contains(where: { $0.text != nil && PathName.stem($0.path ?? "") == server.unit }),
        hosts.insert(files.host).inserted
      else { continue }
      add(server.part(in: input, mayJoin: files.mayJoin), of: item)
    }
    readWrittenFiles(texts, by: text, files: files, input: input)
  }

  /// Adds the servers and components that the commands start, and returns the hosts that get a k3s
  /// or RKE2 server.
  private mutating func readStartedServers(
    in commands: [RemoteCommand], variables: [String: MappedText], files: ScriptFiles,
    input: FormatInput, isPage: Bool, isAgent: Bool
  ) -> Set<String?> {
    var hosts: Set<String?> = []
    var installer = K3sInstallerArguments()
    for item in commands {
      let command = item.command
      files.host = item.host?.located.value
      installer.note(command)
      let mayBeInstaller = item.source?.isPiped == true || !command.assignments.isEmpty
      let mayStartServer = mayBeInstaller || command.words.contains(where: Signature.mayNameServer)
      if input.usesShortcuts, !mayStartServer { continue }

      let server =
        item.isWrapper ? nil : K3sCommand(in: command, behind: item.source, installer: installer)
      // On a page, the next install command is usually for another machine.
      if isPage, item.source?.isPiped == true { installer = K3sInstallerArguments() }
      if let server {
        guard !isAgent || !server.isRKE2 else { continue }
        hosts.insert(files.host)
        let own = command.assignments.map { ($0.name, $0.value.text) }
        add(
          server.part(
            in: input, environment: variables.merging(own) { $1 }, mayJoin: files.mayJoin), of: item
        )
      } else if !item.isWrapper, let controller = K0sCommand(command.words) {
        add(controller.part(in: input), of: item)
      } else if !item.isNested, let part = part(of: command, input, isShown: isPage) {
        // If several branches start a role on an unnamed machine, only one of them runs.
        let isAlternative =
          command.isInBranch && part.machineHint == nil
          && part.flagSets.allSatisfy { $0.flag("name")?.text == nil }
        let isNew = part.roles.isEmpty || !part.roles.isSubset(of: rolesStartedInBranch)
        if isAlternative { rolesStartedInBranch.formUnion(part.roles) }
        if !isAlternative || isNew { parts.append(part) }
      }
    }
    return hosts
  }

  /// Reads the units and config files that the script `text` writes.
  private mutating func readWrittenFiles(
    _ texts: [WrittenFile], by text: MappedText, files: ScriptFiles, input: FormatInput
  ) {
    var units = UnitReader(input)
    for item in texts {
      guard let text = item.text, unitStart(text) != nil else { continue }
      // This file is itself a script that writes the unit.
      if ByteSearch.contains("<<", in: text.bytes) {
        readScript(text, isPage: false)
      } else {
        parts += units.read(text).map { item.assigningHost($0) }
      }
    }
    problems += units.problems
    let read = files.read
    // A file that a unit reads is not a separate fragment.
    let taken = Set(otherFiles.flatMap(\.places)).intersection(read)
    parts.removeAll { part in taken.contains { $0.range.contains(Int(part.anchor.start)) } }
    if block != nil { otherFiles += texts }
    let hasAgents = Self.agentMarkers.contains { ByteSearch.contains($0, in: text.bytes) }
    for item in WrittenFile.joined(texts) {
      guard item.text != nil, let place = item.places.first,
        !hasAgents || item.path?.hasSubstring("etc/rancher/") != true
      else { continue }
      let found = documents.read(item)
      problems += found.problems
      if read.contains(place) { continue }
      parts += found.parts
      template = template ?? found.template
    }
  }

  /// Markers of an agent install. No server reads an agent's config.
  private static let agentMarkers: [StaticString] = [
    "rke2-agent", "k3s-agent", "_TYPE=agent", "k3s agent", "rke2 agent", "- agent", "K3S_URL",
  ]

  /// Adds a server on each machine that runs the command.
  private mutating func add(_ part: ClusterFragment?, of item: RemoteCommand) {
    guard let part else { return }
    let machines = machines(of: item)
    // The text above the block, or a comment above the command, may name several machines.
    let isForSeveral =
      (block != nil || part.joins)
      && blockCaption?.refersToMultipleMachines == true
    guard item.host?.isKnown != false, !isForSeveral || machines.count > 1 else {
      serverStartedInLoop = serverStartedInLoop ?? part
      return
    }
    if part.machineHint == nil, machines[0] == nil, machine == nil, item.command.isInBranch {
      alternativeServers.append(part)
    } else {
      add(part, on: machines, isShown: false)
    }
  }

  /// Adds a server from a config listing in documentation.
  private mutating func add(shown part: ClusterFragment) {
    let sentence = blockCaption
    let names = sentence?.listsOnlyMachines == true ? sentence?.machines ?? [] : []
    if names.isEmpty, sentence?.refersToMultipleMachines == true {
      serverStartedInLoop = serverStartedInLoop ?? part
    } else {
      add(part, on: names.isEmpty ? [nil] : names.map { Located($0, part.anchor) }, isShown: true)
    }
  }

  /// Adds a server on each machine. In documentation, a config and an adjacent install command
  /// describe the same server, in either order.
  private mutating func add(
    _ part: ClusterFragment, on machines: [Located<String>?], isShown: Bool
  ) {
    let last = servers.indices.suffix(machines.count)
    let areSame =
      block != nil && isLastFromListing == !isShown && last.count == machines.count
      && zip(last, machines).allSatisfy { index, machine in
        servers[index].isSame(as: part, on: machine?.value, isShown: isShown)
      }
    if areSame {
      isLastFromListing = nil
      for index in last { servers[index].merge(part, isShown: isShown) }
      return
    }
    isLastFromListing = isShown
    for (index, machine) in machines.enumerated() {
      var server = part
      server.machineHint = index == 0 ? part.machineHint ?? machine : machine
      servers.append(server)
    }
  }

  /// The text above the current block.
  private var blockCaption: MachineCaption? {
    block.map { MachineCaption(above: $0, in: file, isBlock: true) }
  }

  /// Returns the machines that run a command, with `nil` for an unnamed one. The name comes from
  /// the remote host, the shell prompt, or a preceding line such as `# m1` or `On m2 and m3:`.
  private mutating func machines(of item: RemoteCommand) -> [Located<String>?] {
    guard item.host == nil, let first = item.command.words.first else {
      return [item.host?.located]
    }
    let line = file.line(at: Int(first.span.start))
    if let name = file.host(inPromptOf: line) { return [name] }
    // Similar adjacent lines are one command per machine, so the names do not all apply to this
    // one.
    let isOwn = [line.lowerBound - 1, line.upperBound + 1].contains { place in
      place > 0
        && file.bytes[file.line(at: place)].prefix(12).elementsEqual(
          file.bytes[line].prefix(12))
    }
    let above = [MachineCaption(above: file.span(line), in: file), blockCaption]
      .compactMap(\.self).first(where: \.listsOnlyMachines)
    guard let above, above.machines.count == 1 || !isOwn else {
      hasUnassignedCommands = hasUnassignedCommands || block != nil
      return [nil]
    }
    isCounted = isCounted || above.isCounted
    return above.machines.map { Located($0, first.span) }
  }

  /// Whether the file is a Procfile, which labels each command: `etcd1: bin/etcd …`.
  private var isProcfile: Bool { file.name.hasPrefix("Procfile") }

  private mutating func part(
    of command: ShellCommand, _ input: FormatInput, isShown: Bool
  ) -> ClusterFragment? {
    guard Self.startsProgram(command) else { return nil }
    // In a process listing, a leading `etcd` may be the user name.
    if let first = command.words.first {
      let line = file.line(at: Int(first.span.start))
      if RunningCommand.start(in: line, of: file) != nil {
        // An identical line, with the same PID and start time, is the same process.
        guard seenProcessLines.insert(file.text(line)).inserted else { return nil }
        return RunningCommand.running(in: line, of: file)
      }
    }
    guard
      let found = ComponentCommand.find(in: Array(command.words[(isProcfile ? 1 : 0)...])),
      !found.variables.isEmpty
        // With these flags, the program prints information and exits.
        || found.arguments.contains(where: {
          $0.isFlag && !["--version", "--version:", "--help", "-h", "-v"].contains($0.text)
        })
    else { return nil }
    let facts = FactReader(input, isRunnable: false)
    var set = found.flagSet(style: .commandLine, format: .commandLine, facts: facts)
    if found.arguments.contains(where: \.isEllipsis) {
      set = set.withAbsence(.isUnknown("some flags are omitted"))
    }
    if isShown, set.component == .apiServer, set.flag("etcd-servers") == nil {
      set = set.withAbsence(.isUnknown("the document shows only some of the flags"))
    }
    if mentionsVariables, found.variables.isEmpty {
      set = EtcdEnvironment.withUnknownEnvironment(set, "which the script may set")
    }
    let environment = EtcdEnvironment.flagSet(of: found.variables, besides: set, facts: facts)
    return ComponentFacts.part(of: CommandLayers(set, environment: environment, facts: facts))
  }
}
