public import Syntax

/// The flags that one section of a file sets for one component.
///
/// Several machines may share a set, and a component may take flags from several sets. This is a
/// class so that sharing it is cheap.
public final class FlagSet: Sendable {
  /// The machines that run the component with these flags.
  public enum Machines: Sendable, Hashable {
    /// Every machine that runs the component.
    case all
    /// The machine with this name.
    case named(String)

    /// The name of the machine; `nil` for all machines.
    public var name: String? { if case .named(let name) = self { name } else { nil } }
  }

  /// The syntax in which the file writes flags, which a fix has to match.
  public enum Style: Sendable, Hashable {
    /// `--name=value` words of a command line in a unit or a script.
    case commandLine
    /// `--name=value` lines of a file that has no line continuation, such as MicroK8s's `args/kube-scheduler`.
    case argumentFile
    /// Items `--name=value` of a YAML or JSON list: a static pod, a haplan spec.
    case argumentList
    /// Items `name=value` of a YAML list: RKE2 and k3s.
    case assignmentList
    /// Entries `name: value` of a mapping. `stringsOnly` is set if values must be strings
    /// (kubeadm).
    case mapping(stringsOnly: Bool)
    /// Items `{name: …, value: …}` of a list: kubeadm from v1beta4 on.
    case nameValueList
    /// Assignments `ETCD_NAME=value` in an environment file.
    case environment
    /// Items `{name: ETCD_NAME, value: …}` of a container's environment.
    case variableList
    /// Fields of a component's config file, such as `leaderElection.leaseDuration`.
    case configurationFields
    /// Fields that each set one flag, keyed by flag name. They may be spread over several files.
    case namedFields([String: String])
    /// The flags are derived from other fields, and haplan cannot edit them.
    case derived

    fileprivate var isFlagStyle: Bool {
      switch self {
      case .environment, .variableList, .configurationFields, .namedFields, .derived: false
      case .commandLine, .argumentFile, .argumentList, .assignmentList, .mapping, .nameValueList:
        true
      }
    }

    /// Whether the flags are written as the program receives them, as `--name=value`.
    public var isCommand: Bool { [.commandLine, .argumentFile, .argumentList].contains(self) }
  }

  /// The meaning of a flag's absence from the set.
  public enum Absence: Sendable, Hashable {
    /// The set is complete, so the component uses its default.
    case isDefault
    /// More flags may be set elsewhere, as the string explains.
    case isUnknown(String)
  }

  public let component: Component
  public let machines: Machines
  /// The flags in source order. The last of a name wins, except that list flags accumulate.
  public let flags: [Flag]
  public let absence: Absence
  public let style: Style
  /// The location that names the component: the executable in a command line, or a key.
  public let anchor: Span
  /// The format that read the flags and can edit them.
  public let format: FormatName
  /// The version of the component, if its image tag shows it.
  public let version: Located<String>?
  /// Whether the component receives these settings as flags, even if haplan cannot edit them.
  public let arePassedAsFlags: Bool
  /// Whether the component was seen running with these flags, which proves that it accepts them.
  public let isRunning: Bool
  /// Whether the launcher, such as systemd, refuses to start the component.
  public let isRefused: Bool
  /// Whether the flags are an installer's constant defaults, which are valid and correctly spelled.
  public let isBuiltIn: Bool
  /// The lengths of the flag names. Most lookups miss, and this makes a miss cheap.
  let lengths: NameLengths

  public init(
    component: Component, machines: Machines = .all, flags: [Flag], absence: Absence = .isDefault,
    style: Style, anchor: Span, format: FormatName, version: Located<String>? = nil,
    arePassedAsFlags: Bool? = nil, isRunning: Bool = false, isRefused: Bool = false,
    isBuiltIn: Bool = false
  ) {
    self.component = component
    self.machines = machines
    self.flags = flags
    self.absence = absence
    self.style = style
    self.anchor = anchor
    self.format = format
    self.version = version
    self.arePassedAsFlags = arePassedAsFlags ?? style.isFlagStyle
    self.isRunning = isRunning
    self.isRefused = isRefused
    self.isBuiltIn = isBuiltIn
    lengths = NameLengths(flags)
  }

  /// Whether the set is a full command line. An installer's config or a spec may list only some of
  /// the flags.
  public var isCommandLine: Bool { format.traits.scope == .commandLine }

  /// Returns a copy that applies to one machine.
  public func on(machine: String) -> FlagSet { copy(machines: .named(machine)) }

  /// Returns a copy in which absent flags have another meaning.
  public func withAbsence(_ absence: Absence) -> FlagSet { copy(absence: absence) }

  /// Returns a copy with only some of the flags.
  public func keepingFlags(where isKept: (Flag) -> Bool) -> FlagSet {
    copy(flags: flags.filter(isKept))
  }

  /// A copy without the last flag.
  public var withoutLast: FlagSet { copy(flags: flags.dropLast()) }

  /// A copy that haplan does not edit, for flags that are embedded in a string of another file.
  public var readOnlyCopy: FlagSet { copy(style: .derived) }

  /// A copy for a component that was seen running.
  public var running: FlagSet { copy(isRunning: true) }

  /// A copy for a component that its launcher refuses to start.
  public var refused: FlagSet { copy(isRefused: true) }

  /// Returns a copy with another component version, or with none for `nil`.
  public func of(version: Located<String>?) -> FlagSet { copy(version: .some(version)) }

  private func copy(
    machines: Machines? = nil, flags: [Flag]? = nil, absence: Absence? = nil, style: Style? = nil,
    version: Located<String>?? = nil, isRunning: Bool? = nil, isRefused: Bool? = nil
  ) -> FlagSet {
    FlagSet(
      component: component, machines: machines ?? self.machines, flags: flags ?? self.flags,
      absence: absence ?? self.absence, style: style ?? self.style, anchor: anchor, format: format,
      version: version ?? self.version, arePassedAsFlags: arePassedAsFlags,
      isRunning: isRunning ?? self.isRunning,
      isRefused: isRefused ?? self.isRefused, isBuiltIn: isBuiltIn)
  }

  /// The kube-apiserver flags that accumulate when repeated: pflag's StringSlice, and maps
  /// (pkg/server/options, component-base/cli/flag).
  private static let accumulatingFlags: Set<String> = [
    "etcd-servers", "etcd-servers-overrides", "enable-admission-plugins",
    "disable-admission-plugins", "authorization-mode", "feature-gates", "runtime-config",
  ]

  /// Returns the effective flag: the last occurrence, or all of them joined for a list flag.
  public func flag(_ name: String) -> Flag? {
    guard lengths.contains(name) else { return nil }
    let length = name.utf8.count
    let place = flags.indices.last {
      flags[$0].name.utf8.count == length && flags[$0].name == name
    }
    guard let place else { return nil }
    guard component == .apiServer, (0..<place).contains(where: { flags[$0].name == name }),
      Self.accumulatingFlags.contains(name)
    else { return flags[place] }
    let last = flags[place]
    let parts = flags.filter { $0.name == name }
    let unknown = parts.first { $0.text == nil }?.value
    let text = parts.compactMap(\.text).joined(separator: ",")
    return Flag(
      name: name, value: unknown ?? .text(text), nameSpan: last.nameSpan,
      valueSpan: last.valueSpan, entrySpan: last.entrySpan, parts: parts)
  }
}
