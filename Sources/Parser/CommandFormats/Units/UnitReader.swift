internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import InstallerFormats
internal import Syntax

/// Reads systemd units into fragments, one for each command that runs a component.
struct UnitReader {
  let input: FormatInput
  /// The index of the next command, which groups its broken line continuations into one finding.
  private(set) var commandNumber = 0
  /// The problems found so far, including exceeded limits.
  private(set) var problems: [InputProblem] = []

  /// The limits on entries per key, units per file and variables per unit. Memory use grows with
  /// their product, because each command holds all variables.
  private static let maxEntries = 100
  private static let maxUnits = 1000
  private static let maxVariables = 2000
  private var unitCount = 0
  /// The lines of the current unit that systemd ignores.
  private var ignored: [TextMark] = []

  init(_ input: FormatInput) { self.input = input }

  private var file: SourceFile { input.file }

  /// Returns the fragments for a unit, or for notes that contain several units. Text before the
  /// first section is ignored.
  mutating func read(_ text: MappedText) -> [ClusterFragment] {
    let starts = text.bytes.lines().filter { text.bytes[$0].starts(with: "[Unit]".utf8) }
      .map(\.lowerBound)
    guard starts.count > 1, input.fileExtension != "service" else { return readUnit(text) }
    let ends = starts.dropFirst() + [text.count]
    return zip([0] + starts.dropFirst(), ends).flatMap { readUnit(text.slice($0..<$1)) }
  }

  private mutating func readUnit(_ text: MappedText) -> [ClusterFragment] {
    unitCount += 1
    if unitCount == Self.maxUnits + 1 {
      problems.report("more than \(Self.maxUnits) units; the rest were skipped", text.span)
    }
    guard unitCount <= Self.maxUnits else { return [] }
    let units = [UnitFile(text)] + input.dropIns.map { UnitFile(MappedText($0)) }
    let commands = Self.effectiveEntries(units, "ExecStart")
    // A second command is not another machine; systemd rejects the unit.
    let isOneshot = Self.effectiveEntries(units, "Type").last?.value.string == "oneshot"
    let second = isOneshot ? nil : commands.dropFirst().first
    let faults = UnitFaults(in: units[0], dropIns: Array(units.dropFirst()), second: second)
    problems += faults.refused
    ignored = faults.ignored
    let environment = environment(of: units)
    var parts = limited(commands, "ExecStart").compactMap { part(of: $0, environment) }
    if second != nil { parts = Array(parts.prefix(1)) }
    guard !parts.isEmpty else {
      for mark in ignored {
        if case .ignoredSetting(let why, _) = mark.kind { problems.report(why, mark.span) }
      }
      return parts
    }
    if faults.certainlyFailsToStart { parts[0].flagSets = parts[0].flagSets.map(\.refused) }
    parts[0].stated.marks += ignored
    return parts
  }

  private mutating func limited(
    _ entries: [UnitFile.Entry], _ key: String
  ) -> ArraySlice<UnitFile.Entry> {
    if entries.count > Self.maxEntries {
      let place = entries[Self.maxEntries].value.span
      problems.report("more than \(Self.maxEntries) \(key) lines; the rest were skipped", place)
    }
    return entries.prefix(Self.maxEntries)
  }

  /// Returns the effective entries for a key across a unit and its drop-ins. An empty value resets
  /// the list, and misspelled environment keys are read as intended.
  private static func effectiveEntries(_ units: [UnitFile], _ key: String) -> [UnitFile.Entry] {
    var entries: [UnitFile.Entry] = []
    // `Exec=` of Podman's units is the command in the container (podman-systemd.unit).
    let sections = units.flatMap(\.sections).filter { ["Service", "Container"].contains($0.name) }
    for entry in sections.flatMap(\.entries)
    where entry.key == key || UnitFaults.meant(by: entry.key) == key
      || entry.key == "Exec" && key == "ExecStart"
    {
      if entry.isReset { entries.removeAll() } else { entries.append(entry) }
    }
    return entries
  }

  /// The known state of a unit's environment variables.
  private struct Environment {
    var values: [String: EnvironmentAssignment] = [:]
    var files: [FileID] = []
    /// The variables with unknown values, including passed-through and unset ones.
    var unknownNames: Set<String> = []
    /// The line breaks that cut a value short although more flags follow.
    var truncatingLineBreaks: [Located<String>] = []
    /// The environment files that are not in the input and may set any variable.
    var missingFiles: [String] = []

    var texts: [String: MappedText] { values.mapValues(\.value) }

    /// The first variable beyond the limit.
    private(set) var firstVariableOverLimit: Span?

    mutating func set(_ assignment: EnvironmentAssignment) {
      guard values.count < UnitReader.maxVariables || values[assignment.name] != nil else {
        firstVariableOverLimit = firstVariableOverLimit ?? assignment.span
        return
      }
      values[assignment.name] = assignment
      unknownNames.remove(assignment.name)
    }

    mutating func forget(_ name: String) {
      values[name] = nil
      unknownNames.insert(name)
    }
  }

  /// Returns the unit's environment. Later assignments take precedence, and environment files
  /// override `Environment=` (systemd.exec(5)).
  private mutating func environment(of units: [UnitFile]) -> Environment {
    var environment = Environment()
    for entry in Self.effectiveEntries(units, "Environment") {
      let found = EnvironmentAssignment.read(entry)
      for assignment in found.known { environment.set(assignment) }
      for name in found.unknownNames { environment.forget(name) }
    }
    for entry in limited(Self.effectiveEntries(units, "EnvironmentFile"), "EnvironmentFile") {
      let path = expandingSpecifiers(entry.value.string)
      let bare = path.hasPrefix("-") ? String(path.dropFirst()) : path
      // Paths that start with `%h`, `{{ x }}` or `$X` may be absolute after substitution.
      if let first = bare.first, first.isLetter || first.isWhitespace || first == "." {
        ignored.append(
          UnitFaults.mark(
            "ignores this file because its path is not absolute", entry.value.span,
            losesFlags: true))
      }
      if let file = input.environmentFile(bare) {
        environment.files.append(file.id)
        for assignment in EnvironmentAssignment.read(file: MappedText(file)) {
          environment.set(assignment)
          guard assignment.isCut else { continue }
          let end = Int(assignment.span.end)
          environment.truncatingLineBreaks.append(file.located((end - 1)..<end))
        }
        for line in file.bytes.split(separator: 0x0A) where line.starts(with: "export ".utf8) {
          let place = Span(file.id, line.startIndex, line.startIndex + 6)
          problems.report("systemd ignores lines that start with `export`; remove that word", place)
          break
        }
      } else {
        environment.missingFiles.append(bare)
      }
    }
    if let place = environment.firstVariableOverLimit {
      problems.report("more than \(Self.maxVariables) variables; the rest were skipped", place)
    }
    // `PassEnvironment=` has the lowest precedence (systemd.exec(5)).
    for name in Self.names(units, "PassEnvironment") where environment.values[name] == nil {
      environment.forget(name)
    }
    for name in Self.names(units, "UnsetEnvironment") { environment.forget(name) }
    return environment
  }

  /// Expands the unit name specifiers in a path. `%i` stays unresolved in a template unit
  /// (systemd.unit(5), SPECIFIERS).
  private func expandingSpecifiers(_ path: String) -> String {
    guard path.hasSubstring("%"), file.name.hasSuffix(".service") else { return path }
    let halves = PathName.stem(file.name).split(
      separator: "@", maxSplits: 1, omittingEmptySubsequences: false)
    let instance = halves.count > 1 && !halves[1].isEmpty ? String(halves[1]) : nil
    var text = path.replacing("%n", with: file.name)
      .replacing("%N", with: PathName.stem(file.name))
    for name in ["%p", "%P"] { text = text.replacing(name, with: halves[0]) }
    for name in ["%i", "%I"] { text = text.replacing(name, with: instance ?? name) }
    return text
  }

  /// Returns the variable names in a setting, dropping any `=value`.
  private static func names(_ units: [UnitFile], _ key: String) -> [String] {
    effectiveEntries(units, key).flatMap { $0.value.string.split(separator: " ") }
      .map { String($0.prefix { $0 != "=" }) }
  }

  private mutating func part(
    of entry: UnitFile.Entry, _ environment: Environment
  ) -> ClusterFragment? {
    for exec in ExecCommand.read(entry, environment: environment.texts).commands {
      let words =
        Array(exec.words.prefix(1))
        + exec.arguments.filter { !Self.isDroppedBySystemd($0, environment, of: exec.words) }
      if let server = K3sCommand(words) {
        return server.part(in: input, environment: environment.texts)
      }
      if let controller = K0sCommand(words) { return controller.part(in: input) }
      if let proxy = ClusterFragment(etcdProxyCommand: words, format: .systemdUnit) { return proxy }
      guard let command = ComponentCommand.find(in: words, variables: environment.texts) else {
        continue
      }
      return part(
        of: command, exec.breaks, environment,
        setsVariables: command.variables.isEmpty && EtcdEnvironment.mayBeSet(in: words))
    }
    return nil
  }

  private mutating func part(
    of command: ComponentCommand, _ breaks: [UnitFile.Break], _ environment: Environment,
    setsVariables: Bool
  ) -> ClusterFragment? {
    let facts = FactReader(input, isRunnable: true)
    for word in command.words {
      for unknown in word.unknowns where isUnresolved(unknown, environment) {
        if let meant = Self.likelyIntendedVariable(than: unknown, in: environment, command.words) {
          let message = "this variable is not set and expands to nothing; did you mean $\(meant)?"
          problems.append(InputProblem(message, unknown.span))
        } else {
          facts.mark(Located(word.text.string(unknown.range), unknown.span))
        }
      }
    }
    var set = command.flagSet(style: .commandLine, format: .systemdUnit, facts: facts)
    let files = environment.missingFiles.joined(separator: ", ")
    if let first = breaks.first {
      let end = first.cause == .doubledBackslash ? "`\\\\`" : "a line break"
      set = set.withAbsence(.isUnknown("the command is cut short by \(end)"))
    } else if case .isUnknown(let reason) = set.absence, !environment.missingFiles.isEmpty {
      set = set.withAbsence(.isUnknown("\(reason); it may be set in \(files)"))
    } else if !environment.missingFiles.isEmpty {
      set = EtcdEnvironment.withUnknownEnvironment(set, "which may be set in \(files)")
    } else if environment.unknownNames.contains(where: { EtcdEnvironment.flag(of: $0) != nil })
      || setsVariables
    {
      set = EtcdEnvironment.withUnknownEnvironment(
        set, "and the unit sets some of them to unknown values")
    }
    let isLost = ignored.contains { mark in
      if case .ignoredSetting(_, losesFlags: true) = mark.kind { true } else { false }
    }
    if isLost || !environment.truncatingLineBreaks.isEmpty {
      set = set.withAbsence(.isUnknown("systemd ignores some of the unit's environment variables"))
    }
    let variables =
      command.variables.isEmpty
      ? environment.values.values.sorted { $0.span < $1.span } : command.variables
    let layers = CommandLayers(
      set, environment: EtcdEnvironment.flagSet(of: variables, besides: set, facts: facts),
      facts: facts)
    guard var part = ComponentFacts.part(of: layers) else { return nil }
    part.includedFiles += environment.files.filter { $0 != file.id }
    let ends: [(UnitFile.Break.Cause, Located<String>)] =
      breaks.map { ($0.cause, Located(file.text($0.span), $0.span)) }
      + environment.truncatingLineBreaks.map { (.noBackslash, $0) }
    part.stated.marks += ends.map { cause, end in
      TextMark(
        kind: .commandBreak(command.component, cause), span: end.span, text: end.value,
        group: commandNumber, isInUnitOrManifest: true)
    }
    part.missingFacts += missingFileGaps(environment, set)
    commandNumber += 1
    return part
  }

  /// Whether a word is a lone variable that no environment file sets, which systemd drops
  /// (systemd.service, command lines).
  private static func isDroppedBySystemd(
    _ word: Word, _ environment: Environment, of words: [Word]
  ) -> Bool {
    guard word.unknowns.count == 1, let unknown = word.unknowns.first,
      case .variable(let name) = unknown.kind,
      likelyIntendedVariable(than: unknown, in: environment, words) == nil
    else { return false }
    return word.text.string == "$\(name)" && !environment.files.isEmpty
      && environment.missingFiles.isEmpty && !environment.unknownNames.contains(name)
  }

  /// Returns the likely intended variable: the only one that holds flags, if the command's sole
  /// argument is an undefined variable.
  private static func likelyIntendedVariable(
    than unknown: UnknownPart, in environment: Environment, _ words: [Word]
  ) -> String? {
    guard case .variable = unknown.kind, !environment.files.isEmpty else { return nil }
    let others = environment.values.filter { $1.value.bytes.starts(with: "--".utf8) }.keys
    return others.count == 1 && words.count == 2 ? others.first : nil
  }

  /// Whether part of a word is an unresolved placeholder at run time. systemd does not expand
  /// `$(X)` or `{{ x }}`, and expands an undefined variable to nothing.
  private func isUnresolved(_ unknown: UnknownPart, _ environment: Environment) -> Bool {
    switch unknown.kind {
    case .commandOutput, .template, .expression: true
    case .variable(let name):
      environment.missingFiles.isEmpty && !environment.unknownNames.contains(name)
    case .specifier: false
    }
  }

  private func missingFileGaps(_ environment: Environment, _ set: FlagSet) -> [MissingFact] {
    guard set.absence != .isDefault || set.flags.contains(where: { $0.text == nil }) else {
      return []
    }
    return environment.missingFiles.map { path in
      MissingFact(
        about: "cluster", fact: "flags",
        message: "\(set.component.program) flags are set in \(path); add that file to the input",
        span: set.anchor, file: path)
    }
  }
}
