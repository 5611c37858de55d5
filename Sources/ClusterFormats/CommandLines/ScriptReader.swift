internal import ClusterModel
internal import Syntax

/// Reads the command lines, units and documents of one script or page.
struct ScriptReader {
  let input: FormatInput
  /// The machine that all of it is for.
  private let machine: Located<String>?
  private var parts: [ClusterPart] = []
  /// Servers of k3s, RKE2 and k0s.
  private var servers: [ClusterPart] = []
  /// A server of which a loop starts nobody knows how many.
  private var looped: ClusterPart?
  /// Servers in branches and functions, of which a machine gets one.
  private var choices: [ClusterPart] = []
  /// What of the control plane is started in branches, on a machine that nobody names.
  private var branched: Set<String> = []
  /// The block of a page that is read.
  private var block: Span?
  /// Whether the last server was read of a file that the page shows, or of a command.
  private var isLastShown: Bool?
  /// A page tells in one block how the first control plane begins, in others how more join it.
  private var kubeadmCommands: [KubeadmCommand] = []
  /// Whether some commands of a page are for no machine in particular, and others for the first one.
  private var isForAny = false
  private var isCounted = false
  private var installCommands: [InstallCommand] = []
  private var documents: EmbeddedFiles
  private var earlier: ShellScript?
  /// Files that other blocks of the page show or write.
  var otherFiles: [WrittenFile] = []
  /// Blocks behind that one that say nothing, but may set variables.
  private var passed: [MappedText] = []
  /// Lines of lists of processes.
  private var processes: Set<String> = []
  /// What is wrong with the files that it writes, and whether they are templates.
  private(set) var problems: [InputProblem] = []
  private(set) var template: InputProblem?
  /// Whether it may set variables that etcd reads.
  private let mentionsVariables: Bool

  /// `machine` is the one that all of it is for, where that is known.
  init(_ input: FormatInput, on machine: Located<String>? = nil) {
    self.input = input
    self.machine = machine
    mentionsVariables = ByteSearch.contains("ETCD_", in: input.file.bytes)
    documents = EmbeddedFiles(of: input.file)
  }

  private var file: SourceFile { input.file }

  /// The first server beyond the machine limit.
  var excessServer: Span? { servers.dropFirst(MachineLimit.most).first?.anchor }

  /// A code block of a page: a unit or a document as a file shows it, else commands as a shell gets
  /// them.
  mutating func readBlock(_ text: MappedText) {
    guard CommandLineFormat.mayTell(text) else {
      passed.append(text)
      return
    }
    if let start = unitStart(text), !text.bytes[..<start].contains(UInt8(ascii: "<")) {
      let files = ScriptFiles(otherFiles, in: file, beside: input)
      var units = UnitPartReader(FormatInput(file, companions: files))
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
    readScript(text, isPage: true)
    for text in printed { parts += documents.read(shown: text).parts }
  }

  /// What `cat kubeadm.yaml` printed in the middle of a block: from each `apiVersion` to the next line that is
  /// none of a document's.
  private func printedDocuments(_ text: MappedText) -> [MappedText] {
    guard !ByteSearch.contains("<<", in: text.bytes) else { return [] }
    var found: [MappedText] = []
    var start: Int?
    for line in text.bytes.lines() {
      let bytes = text.bytes[line]
      if bytes.starts(with: "apiVersion:".utf8) {
        start = start ?? line.lowerBound
      } else if let first = start, let mark = bytes.first, !mark.isBlank, !"-#".utf8.contains(mark),
        !bytes.prefix(while: { !$0.isBlank }).contains(UInt8(ascii: ":"))
      {
        found.append(text.slice(first..<line.lowerBound))
        start = nil
      }
    }
    return found + (start.map { [text.slice($0..<text.count)] } ?? [])
  }

  /// All that was found, once everything is read. A page that starts several clusters of k3s shows ways
  /// to do so, and no machines.
  consuming func allParts(isPage: Bool) -> [ClusterPart] {
    // Nobody knows on how many machines each is chosen.
    let begun = (servers + choices + [looped].compactMap(\.self)).count(where: \.beginsCluster)
    if choices.count > 1 { looped = looped ?? choices[0] } else { servers += choices }
    if let looped {
      if servers.isEmpty { servers = [looped] }
      servers[0].stated.isPartialView = true
    }
    // Beside machines that are named, one that is not is a further one.
    if machine == nil, servers.contains(where: { $0.machineHint != nil }) {
      for index in servers.indices where servers[index].machineHint == nil {
        let name = PathName.stem(file.path) + (index == 0 ? "" : "-\(index + 1)")
        servers[index].machineHint = Located(name, servers[index].anchor)
      }
    }
    return Self.withoutRepeats((isPage && begun > 1 ? [] : servers) + parts)
      + KubeadmCommand.parts(
        of: (isPage && isForAny && isCounted ? [] : kubeadmCommands)
          + (isPage ? [] : KubeadmCommand.joined(in: file)),
        on: machine ?? namesake, isPage: isPage)
      + [isPage ? nil : InstallCommand.part(of: installCommands, in: input)].compactMap(\.self)
  }

  /// The machine that a script is called after: `cp-1.sh`, not `step-1.sh` or a history of `july25`.
  private var namesake: Located<String>? {
    let name = PathName.stem(file.path)
    guard file.bytes.starts(with: "#!".utf8), name.first?.isLetter == true,
      name.last?.isNumber == true,
      !name.contains("."), !PageSentence.steps.contains(where: name.lowercased().hasPrefix)
    else { return nil }
    return Located(name, Span(file.id, 0, 0))
  }

  /// Without servers of k3s and RKE2 that start a cluster once more on the same machine: an upgrade runs the
  /// installer again, flags say what a file can, and there are several ways to begin.
  private static func withoutRepeats(_ parts: [ClusterPart]) -> [ClusterPart] {
    var machines: Set<String> = []
    return parts.filter { part in
      let isFirst =
        part.format == .k3s
        && (part.beginsCluster && part.stated.otherDatastore == nil
          || part.flagSets.contains { $0.flag("initial-cluster-state")?.text == "new" })
      return !isFirst || machines.insert(part.machineHint?.value ?? "").inserted
    }
  }

  /// `written` are files that are on the machine before its commands run, as cloud-init writes them.
  mutating func readScript(_ text: MappedText, isPage: Bool, besides written: [WrittenFile] = []) {
    for text in passed { earlier = ShellScript(text, after: earlier) }
    passed = []
    let script = isPage ? ShellScript(text, after: earlier) : ShellScript(text)
    earlier = script
    let commands = RemoteCommand.all(in: script)
    let texts = written + WrittenFile.all(by: commands)
    let files = ScriptFiles(otherFiles + texts, in: file, beside: self.input)
    let input = FormatInput(file, companions: files)
    if ByteSearch.contains("kubeadm", in: text.bytes) {
      for item in commands where !item.isCarrier {
        guard let command = KubeadmCommand.find(in: item.command.words, of: file) else { continue }
        kubeadmCommands += machines(of: item).map(command.run)
      }
    }
    installCommands += commands.compactMap { InstallCommand($0.command) }
    // RKE2's installer brings both: the unit that is started tells which one it is for.
    let isAgent =
      ByteSearch.contains("rke2-agent", in: text.bytes)
      && !ByteSearch.contains("rke2-server", in: text.bytes)
    var hosts: Set<String?> = []
    var installer = K3sInstallerArguments()
    for item in commands {
      let command = item.command
      files.host = item.host?.located.value
      installer.note(command)
      let server =
        item.isCarrier ? nil : K3sCommand(in: command, behind: item.source, installer: installer)
      // On a page, the next install command is usually for another machine.
      if isPage, item.source?.isPiped == true { installer = K3sInstallerArguments() }
      if let server {
        guard !isAgent || !server.isRKE2 else { continue }
        hosts.insert(files.host)
        let own = command.assignments.map { ($0.name, $0.value.text) }
        add(
          server.part(
            in: input, environment: script.variables.merging(own) { $1 }, script: files), of: item)
      } else if !item.isCarrier, let controller = K0sCommand(command.words) {
        add(controller.part(in: input), of: item)
      } else if !item.isInner, let part = part(of: command, input, isShown: isPage) {
        // Of several in branches that name no machine, one is started.
        let isOpen =
          command.isInBranch && part.machineHint == nil
          && part.flagSets.allSatisfy { $0.flag("name")?.text == nil }
        let isNew = part.roles.isEmpty || !part.roles.isSubset(of: branched)
        if isOpen { branched.formUnion(part.roles) }
        if !isOpen || isNew { parts.append(part) }
      }
    }
    // What is installed already is only given its configuration, and started.
    let own = ScriptFiles(texts, in: file, beside: self.input)
    for item in commands where !hosts.contains(item.host?.located.value) {
      files.host = item.host?.located.value
      own.host = files.host
      guard let server = K3sCommand(starting: item.command), own.configures(server.tool),
        // A unit that is written, too, says itself what it starts.
        !texts.contains(where: { $0.text != nil && PathName.stem($0.path ?? "") == server.unit }),
        hosts.insert(files.host).inserted
      else { continue }
      add(server.part(in: input, script: files), of: item)
    }
    var units = UnitPartReader(input)
    for item in texts {
      guard let text = item.text, unitStart(text) != nil else { continue }
      // A script that is written writes it.
      if ByteSearch.contains("<<", in: text.bytes) {
        readScript(text, isPage: false)
      } else {
        parts += units.read(text).map { item.placing($0) }
      }
    }
    problems += units.problems
    let read = files.read
    // What a unit reads is no part by itself.
    let taken = Set(otherFiles.flatMap(\.places)).intersection(read)
    parts.removeAll { part in taken.contains { $0.range.contains(Int(part.anchor.start)) } }
    if block != nil { otherFiles += texts }
    let hasAgents = Self.agents.contains { ByteSearch.contains($0, in: text.bytes) }
    for item in WrittenFile.joined(texts) {
      guard item.text != nil, let place = item.places.first,
        !hasAgents || item.path?.contains("etc/rancher/") != true
      else { continue }
      let found = documents.read(item)
      problems += found.problems
      if read.contains(place) { continue }
      parts += found.parts
      template = template ?? found.template
    }
  }

  /// Signs that some machine gets an agent, whose configuration no server reads.
  private static let agents: [StaticString] = [
    "rke2-agent", "k3s-agent", "_TYPE=agent", "k3s agent", "rke2 agent", "- agent", "K3S_URL",
  ]

  /// Adds a server, on the machine that it is started on.
  private mutating func add(_ part: ClusterPart?, of item: RemoteCommand) {
    guard let part else { return }
    let machines = machines(of: item)
    // The page may say above the block that it is for several machines, a script above the command.
    let isForSeveral =
      (block != nil || part.joins) && sentence(above: item.command.span)?.namesSeveral == true
    guard item.host?.isKnown != false, !isForSeveral || machines.count > 1 else {
      looped = looped ?? part
      return
    }
    if part.machineHint == nil, machines[0] == nil, machine == nil, item.command.isInBranch {
      choices.append(part)
    } else {
      add(part, on: machines, isShown: false)
    }
  }

  /// Adds a server whose configuration a page shows.
  private mutating func add(shown part: ClusterPart) {
    let sentence = sentence(above: part.anchor)
    let names = sentence?.isOfNames == true ? sentence?.machines ?? [] : []
    if names.isEmpty, sentence?.namesSeveral == true {
      looped = looped ?? part
    } else {
      add(part, on: names.isEmpty ? [nil] : names.map { Located($0, part.anchor) }, isShown: true)
    }
  }

  /// Adds a server on each of some machines. A page that shows a configuration and how the program is
  /// installed tells of one machine, in whichever order.
  private mutating func add(
    _ part: ClusterPart, on machines: [Located<String>?], isShown: Bool
  ) {
    let last = servers.indices.suffix(machines.count)
    let areSame =
      block != nil && isLastShown == !isShown && last.count == machines.count
      && zip(last, machines).allSatisfy { index, machine in
        servers[index].isSame(as: part, on: machine?.value, isShown: isShown)
      }
    if areSame {
      isLastShown = nil
      for index in last { servers[index].take(part, isShown: isShown) }
      return
    }
    isLastShown = isShown
    for (index, machine) in machines.enumerated() {
      var server = part
      server.machineHint = index == 0 ? part.machineHint ?? machine : machine
      servers.append(server)
    }
  }

  /// What is said above a block, or in a comment above a command of a script.
  private func sentence(above place: Span) -> PageSentence? {
    if let block { return PageSentence(above: block, in: file, isBlock: true) }
    let line = file.line(at: Int(place.start))
    guard line.lowerBound > 0,
      file.bytes[file.line(at: line.lowerBound - 1)].first == UInt8(ascii: "#")
    else { return nil }
    return PageSentence(above: file.span(line), in: file)
  }

  /// The machines that run it, `nil` for one that nobody names: what it is handed to, what the prompt names
  /// before it, or what stands alone above it, as in `# m1` and `On m2 and m3:`.
  private mutating func machines(of item: RemoteCommand) -> [Located<String>?] {
    guard item.host == nil, let first = item.command.words.first else {
      return [item.host?.located]
    }
    let line = file.line(at: Int(first.span.start))
    if let name = file.host(inPromptOf: line) { return [name] }
    // Where each of several has a line of its own, the names are not those of one.
    let isOwn = [line.lowerBound - 1, line.upperBound + 1].contains { place in
      place > 0
        && file.bytes[file.line(at: place)].prefix(12).elementsEqual(
          file.bytes[line].prefix(12))
    }
    let above = [PageSentence(above: file.span(line), in: file), sentence(above: first.span)]
      .compactMap(\.self).first(where: \.isOfNames)
    guard let above, above.machines.count == 1 || !isOwn else {
      isForAny = isForAny || block != nil
      return [nil]
    }
    isCounted = isCounted || above.isCounted
    return above.machines.map { Located($0, first.span) }
  }

  /// Where the first section of a unit begins: a line `[Unit]` or `[Service]`.
  private func unitStart(_ text: MappedText) -> Int? {
    text.bytes.lines().first { line in
      let bytes = text.bytes[line].drop(while: \.isBlank)
      return bytes.starts(with: "[Unit]".utf8) || bytes.starts(with: "[Service]".utf8)
    }?.lowerBound
  }

  /// A Procfile names each of its commands: `etcd1: bin/etcd …`.
  private var isProcfile: Bool { PathName.base(file.path).hasPrefix("Procfile") }

  private mutating func part(
    of command: ShellCommand, _ input: FormatInput, isShown: Bool
  ) -> ClusterPart? {
    guard Self.mayRunComponent(command), Self.startsProgram(command) else { return nil }
    // Of a list of processes, whose first column may be a user `etcd`.
    if let first = command.words.first {
      let line = file.line(at: Int(first.span.start))
      if RunningCommand.start(in: line, of: file) != nil {
        // One that is printed again, with its number and the time of its start, is the same.
        guard processes.insert(file.text(line)).inserted else { return nil }
        return RunningCommand.running(in: line, of: file)
      }
    }
    guard
      let found = ComponentCommand.find(in: Array(command.words[(isProcfile ? 1 : 0)...])),
      !found.variables.isEmpty
        // Others make a program answer a question and end.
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
      set = EtcdEnvironment.leavingOpen(set, "which the script may set")
    }
    let environment = EtcdEnvironment.flagSet(of: found.variables, besides: set, facts: facts)
    return ComponentFacts.part(of: CommandLayers(set, environment: environment, facts: facts))
  }

  /// A look at the bytes, which most commands of a script fail.
  private static func mayRunComponent(_ command: ShellCommand) -> Bool {
    command.words.contains { word in
      ByteSearch.contains("etcd", in: word.text.bytes)
        || ByteSearch.contains("kube", in: word.text.bytes)
    }
  }

  /// Whether a program named behind `--` is started by this very command: a container runtime does,
  /// `kubectl exec` does not.
  private static func startsProgram(_ command: ShellCommand) -> Bool {
    runtimes.contains(command.program) || !command.arguments.contains { $0.value == "--" }
  }

  private static let runtimes: Set<String> = ["docker", "podman", "nerdctl", "ctr", "rkt"]
}
