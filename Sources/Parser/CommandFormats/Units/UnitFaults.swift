internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Finds the mistakes that stop systemd from running a component or from passing it its variables
/// (systemd.service(5), systemd.exec(5); `systemd-analyze verify` agrees).
struct UnitFaults {
  private let unit: UnitFile
  private let second: UnitFile.Entry?
  /// The problems that can prevent the unit or its program from starting.
  private(set) var refused: [InputProblem] = []
  /// Whether one of those problems certainly does.
  private(set) var certainlyFailsToStart = false
  /// The lines that systemd ignores without rejecting the unit.
  private(set) var ignored: [TextMark] = []

  /// Checks a unit. `second` is an extra `ExecStart=` in the unit or its drop-ins, if any.
  init(in unit: UnitFile, dropIns: [UnitFile], second: UnitFile.Entry?) {
    self.unit = unit
    self.second = second
    read()
    for other in dropIns { readLines(of: other) }
    refused = Array(refused.prefix(SyntaxLimits.problems))
    ignored = Array(ignored.prefix(SyntaxLimits.problems))
  }

  private mutating func read() {
    let headings = Self.keys.keys.map { "[\($0)" }
    if let line = unit.orphanLines.first(where: { headings.contains(where: $0.text.hasPrefix) }) {
      return add(
        "systemd rejects the unit because this section header is not on a line of its own",
        line.span)
    }
    let own = unit.entries("Service", "ExecStart").filter { Self.runsComponent($0.value.string) }
    guard !own.isEmpty else { return checkMisplacedExecStart() }
    let type = unit.entries("Service", "Type").last?.value
    for entry in own { checkCommand(entry, serviceType: type) }
    for entry in unit.sections.flatMap(\.entries)
    where entry.section == "Service" && entry.key.hasPrefix("Exec") {
      guard let quote = ExecCommand.read(entry).unbalancedQuote else { continue }
      add("systemd ignores the whole command because this quote is never closed", quote)
    }
    if let second {
      add("systemd rejects the unit because it has more than one `ExecStart=`", second.keySpan)
    }
    readLines(of: unit)
  }

  /// Checks an `ExecStart=` that runs a component.
  private mutating func checkCommand(_ entry: UnitFile.Entry, serviceType type: MappedText?) {
    let commands = ExecCommand.read(entry).commands
    guard let words = commands.first?.words else { return }
    let program = words[0].text.string
    if let type, Self.startupNeverCompletes(type.string, program.split(separator: "/").last ?? "") {
      add(
        "with this `Type=`, systemd waits for a startup event that never happens, then "
          + "stops the service",
        type.span)
    }
    if Self.isShellAssignment(program) {
      add(
        "systemd does not run `ExecStart=` in a shell; set this variable with `Environment=`",
        words[0].span)
    } else if Self.shellBuiltins.contains(program) {
      add(
        "systemd does not run `ExecStart=` in a shell, and `\(program)` is not an "
          + "executable; remove it",
        words[0].span)
    } else if words.count == 1, program.hasSubstring(" ") {
      add("systemd treats this whole quoted string as the executable name", words[0].span)
    } else if Self.isRelativePath(program) {
      add(
        "systemd rejects the unit because the executable must be a literal, absolute path",
        words[0].span)
    }
    if commands.count > 1, type?.string != "oneshot" {
      add(
        "systemd rejects the unit because `ExecStart=` has more than one command",
        commands[1].span)
    }
    for word in words.dropFirst() where Self.hasUnbracedVariable(word) {
      refused.append(
        InputProblem(
          "systemd does not expand this variable; inside a word, use the `${NAME}` form",
          word.span))
    }
  }

  private mutating func add(_ message: String, _ span: Span) {
    refused.append(InputProblem(message, span))
    certainlyFailsToStart = true
  }

  private mutating func ignore(_ what: String, _ span: Span, losesFlags: Bool = false) {
    ignored.append(Self.mark(what, span, losesFlags: losesFlags))
  }

  /// Returns a mark for a setting that systemd ignores. `what` continues the sentence "systemd …".
  static func mark(_ what: String, _ span: Span, losesFlags: Bool) -> TextMark {
    TextMark(
      kind: .ignoredSetting("systemd \(what)", losesFlags: losesFlags), span: span, text: "",
      isInUnitOrManifest: true)
  }

  /// Checks the sections, keys and values of a unit or drop-in.
  private mutating func readLines(of unit: UnitFile) {
    let sections = Self.keys.keys.sorted()
    for section in unit.sections {
      if let known = Self.keys[section.name] {
        for entry in section.entries { read(entry, known) }
      } else if let meant = Spelling.nearest(to: section.name, among: sections) {
        ignore("ignores this unknown section; did you mean [\(meant)]?", section.span)
      }
    }
    let start = unit.sections.first?.span.start ?? .max
    for line in unit.orphanLines where line.span.start > start {
      let name = line.text.prefix { $0.isLetter }
      let isMeant = [":", " "].contains(where: line.text.dropFirst(name.count).hasPrefix)
      guard isMeant, !["Description", "Documentation"].contains(name),
        Self.keys.values.contains(where: { $0.has(String(name)) })
      else { continue }
      ignore(
        "ignores a line without `=`; did you mean `\(name)=`?", line.span,
        losesFlags: name.hasPrefix("Environment"))
    }
  }

  private static let time = ValueConstraint("a duration such as 5s") { text in
    let units = [
      "", "us", "ms", "s", "sec", "second", "seconds", "m", "min", "minute", "minutes", "h", "hr",
      "hour", "hours", "d", "day", "days", "w", "week", "weeks", "infinity",
    ]
    var rest = text.filter { $0 != " " }[...]
    repeat {
      rest = rest.drop { $0.isNumber || $0 == "." }
      let unit = rest.prefix(while: \.isLetter)
      guard units.contains(String(unit)) else { return false }
      rest = rest.dropFirst(unit.count)
    } while rest.first?.isNumber == true
    return rest.isEmpty && !text.isEmpty
  }
  private static let limit = ValueConstraint("a number or infinity") { text in
    text.split { ":%".contains($0) }.allSatisfy {
      $0 == "infinity" || Int($0).map { $0 >= 0 } ?? false
    }
  }
  private static let size = ValueConstraint("a size such as 2G") { text in
    let unit = text.drop { $0.isNumber || $0 == "." }
    return text == "infinity"
      || unit.count < text.count && ["", "K", "M", "G", "T", "%"].contains(String(unit))
  }
  private static let units = ValueConstraint("unit names such as etcd.service") { text in
    !text.hasSubstring(",") && text.split(separator: " ").allSatisfy { $0.hasSubstring(".") }
  }

  /// The valid values of each key. systemd ignores any other (systemd.service(5), systemd.exec(5)).
  private static let valueConstraints: [String: ValueConstraint] = [
    "After": units, "Before": units, "Wants": units, "Requires": units, "BindsTo": units,
    "PartOf": units, "RestartSec": time, "TimeoutStartSec": time, "TimeoutStopSec": time,
    "TimeoutSec": time, "StartLimitIntervalSec": time, "WatchdogSec": time, "LimitNOFILE": limit,
    "TasksMax": limit, "StartLimitBurst": limit, "Nice": .number(-20...19),
    "OOMScoreAdjust": .number(-1000...1000), "LimitNPROC": limit, "LimitCORE": size,
    "MemoryMax": size, "MemoryHigh": size,
    "MemoryLimit": size,
    "CPUQuota": ValueConstraint("a percentage such as 50%") { $0.hasSuffix("%") },
    "Type": .choice("simple exec forking oneshot dbus notify notify-reload idle"),
    "KillMode": .choice("control-group mixed process none"),
  ]

  private mutating func read(_ entry: UnitFile.Entry, _ known: Keywords) {
    let (key, value) = (entry.key, entry.value.string)
    if let form = Self.valueConstraints[key], !entry.isReset, !form.acceptsValue(value),
      !ValueConstraint.containsPlaceholder(value),
      entry.section == "Unit" || entry.section == "Service"
    {
      return ignore("ignores this value because `\(key)=` must be \(form.name)", entry.value.span)
    }
    if !known.has(key) {
      if let place = Self.keys.keys.sorted().first(where: { Self.keys[$0]?.has(key) == true }) {
        // If a stray backslash joined the section header to a command, report only that mistake.
        if unit.sections.flatMap(\.entries).contains(where: {
          $0.value.string.hasSubstring("[\(place)]")
        }) {
          return
        }
        ignore("ignores `\(key)=` in this section; move it to [\(place)]", entry.keySpan)
      } else if let meant = known.correction(of: key) {
        ignore(
          "ignores the unknown key `\(key)=`; did you mean `\(meant)=`?", entry.keySpan,
          losesFlags: meant.hasPrefix("Environment"))
      }
      return
    }
    switch key {
    case "Restart" where !entry.isReset && !Self.restartPolicies.contains(value):
      ignore(
        "ignores this value because `Restart=` must be one of "
          + "\(Self.restartPolicies.joined(separator: ", "))",
        entry.value.span)
    case "User" where value.hasSubstring(":"), "Group" where value.hasSubstring(":"):
      add("systemd rejects the unit because `\(key)=` must be a single name", entry.value.span)
    case "WorkingDirectory" where value.first.map { $0.isLetter || $0 == "." } == true:
      add("systemd rejects the unit because `\(key)=` must be an absolute path", entry.value.span)
    case "Environment": readVariables(entry)
    default: break
    }
  }

  /// The common keys of each section, and valid keys that resemble them
  /// (`systemd --dump-configuration-items`).
  private static let keys = [
    "Unit": Keywords(
      "systemd",
      usual: """
        Description Documentation After Before Wants Requires BindsTo PartOf Conflicts \
        StartLimitIntervalSec StartLimitBurst
        """, further: "BindTo StartLimitInterval"),
    "Service": Keywords(
      "systemd",
      usual: """
        Type ExecStart ExecStartPre ExecStartPost ExecReload ExecStop Restart RestartSec User Group \
        WorkingDirectory Environment EnvironmentFile LimitNOFILE TimeoutStartSec TimeoutStopSec \
        KillMode Delegate
        """,
      further: """
        ExecStopPost TimeoutAbortSec TimeoutCleanSec PassEnvironment UnsetEnvironment LimitNICE \
        StartLimitInterval StartLimitBurst
        """, instead: ["RestartPolicy": "Restart"]),
    "Install": Keywords("systemd", usual: "WantedBy RequiredBy Alias Also"),
  ]

  /// The shell builtins that are often mistakenly put before a program.
  private static let shellBuiltins: Set<String> = [
    "exec", "cd", "export", "source", "eval", "ulimit",
  ]

  private static let restartPolicies = [
    "no", "always", "on-success", "on-failure", "on-abnormal", "on-abort", "on-watchdog",
  ]

  /// Returns `Environment` or `EnvironmentFile` if `key` is a misspelling of it.
  static func meant(by key: String) -> String? {
    let keys = ["EnvironmentFile", "Environment"]
    return keys.contains(key) ? nil : keys.first { Spelling.isWithin(2, $0, key) }
  }

  private mutating func readVariables(_ entry: UnitFile.Entry) {
    let text = entry.value.string
    guard !text.hasSubstring("\""), !text.hasSubstring("'") else {
      if text.count(where: { $0 == "\"" }) == 1 {
        ignore(
          "ignores this line because a quote is never closed", entry.value.span,
          losesFlags: true)
      }
      return
    }
    let words = text.split(whereSeparator: \.isWhitespace)
    let wrong = words.indices.first { index in
      let name = words[index].prefix { $0 != "=" }
      return name.count == words[index].count || name.isEmpty
        || !name.utf8.allSatisfy(\.isNamePart)
    }
    guard let wrong else { return }
    let start = text.utf8.distance(from: text.startIndex, to: words[wrong].startIndex)
    ignore(
      wrong == 0
        ? "expects `NAME=value` here, with no spaces or dashes in the name"
        : "ignores this text; quote a value that contains spaces, as in \"NAME=one two\"",
      entry.value.span(of: start..<text.utf8.count), losesFlags: true)
  }

  /// Reports an `ExecStart=` that is misspelled or outside the [Service] section.
  private mutating func checkMisplacedExecStart() {
    for section in unit.sections {
      for entry in section.entries
      where Self.isMeantToStart(entry.key) && Self.runsComponent(entry.value.string) {
        if entry.key != "ExecStart" {
          add(
            "systemd does not recognize `\(entry.key.prefix(60))`; did you mean `ExecStart`?",
            entry.keySpan)
        } else if section.name != "Service" {
          let isKnown = ["Unit", "Install"].contains(section.name)
          add(
            isKnown
              ? "systemd allows `ExecStart=` only in the [Service] section"
              : "systemd does not recognize the section [\(section.name.prefix(60))]; did you "
                + "mean [Service]?",
            isKnown ? entry.keySpan : section.span)
        }
        return
      }
    }
    let line = unit.orphanLines.first { line in
      Self.isMeantToStart(String(line.text.prefix { $0.isLetter })) && Self.runsComponent(line.text)
    }
    guard let line else { return }
    add("systemd ignores this line because `ExecStart=` must be in a [Service] section", line.span)
  }

  private static func isMeantToStart(_ key: String) -> Bool {
    key == "ExecStart"
      || !["ExecStartPre", "ExecStartPost", "ExecStop", "ExecReload"].contains(key)
        && Spelling.nearest(to: key, among: ["ExecStart"]) != nil
  }

  private static func runsComponent(_ command: String) -> Bool {
    command.split { $0.isWhitespace || "=\"'@!+:;".contains($0) }.contains { word in
      let name = word.split(separator: "/").last.map(String.init) ?? ""
      return UnitFile.controlPlanePrograms.contains(name) || name == "k3s" || name == "rke2"
    }
  }

  /// Whether a word is a shell-style `NAME=value` assignment.
  private static func isShellAssignment(_ word: String) -> Bool {
    let name = word.prefix { $0 != "=" }
    return name.count < word.count && name.first?.isLetter == true
      && name.utf8.allSatisfy(\.isNamePart)
  }

  /// Whether a word has the form `--name=$NAME`, which a shell expands but systemd does not.
  private static func hasUnbracedVariable(_ word: Word) -> Bool {
    let bytes = word.text.bytes
    guard word.isKnown, bytes.starts(with: "--".utf8), !bytes.contains(where: \.isWhitespace),
      let sign = bytes.firstIndex(of: UInt8(ascii: "$")), sign + 1 < bytes.count
    else { return false }
    // `$$` is an escaped dollar sign.
    return bytes[sign + 1].isUppercase && word.text.span(of: sign..<sign + 1).range.count == 1
  }

  /// Whether startup never completes with this `Type=`. No component forks, and the controller
  /// manager and scheduler never call sd_notify.
  private static func startupNeverCompletes(_ type: String, _ program: Substring) -> Bool {
    type == "forking" && UnitFile.controlPlanePrograms.contains(String(program))
      || type.hasPrefix("notify")
        && ["kube-controller-manager", "kube-scheduler"].contains(program)
  }

  /// Whether the executable is a relative path such as `./etcd`, `~/bin/etcd` or `$BIN/etcd`.
  private static func isRelativePath(_ program: String) -> Bool {
    // `{{ bin }}/etcd` and `<bin>/etcd` are substituted before systemd sees them.
    program.hasSubstring("/") && !["/", "%", "{{", "<", "@"].contains(where: program.hasPrefix)
  }
}
