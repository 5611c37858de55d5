public import Syntax

/// A piece of source text that a format flagged while reading. Rules in the `input` category check
/// it.
public struct TextMark: Sendable, Hashable {
  /// The kind of text that was flagged.
  public enum Kind: Sendable, Hashable {
    /// A placeholder, such as `$(X)`, `<x>`, `{{ x }}` or an address reserved for documentation.
    case placeholder
    /// A value that a fix invented, and that the user has not replaced.
    case madeUp(MadeUpValue)
    /// A line ending in a unit at which systemd cuts the component's command short.
    case commandBreak(Component, UnitFile.Break.Cause)
    /// The end of a line at which the shell cuts a command short. `command` is the part that runs, and
    /// `lostFlags` are the names of the flags on the lines below.
    case scriptBreak(command: Span, lostFlags: [String])
    /// An argument that prevents the component from starting.
    case refusedArgument(Component, RefusedArgument)
    /// An unknown flag that prevents a distribution's command from starting.
    case misspelledFlag(program: String, meant: String)
    /// A key that the component ignores. `meant` has the correct key, or the paths at which the key
    /// is valid. `isThere` is set if the correct key is already present.
    case ignoredKey(meant: [String], isThere: Bool = false)
    /// A key of a description that was not read. It has a concern if it could change the verdict.
    case unreadKey(Concern?)
    /// A misspelled or misplaced key of a spec, which was read as it was probably meant.
    case recoveredKey(Recovery)
    /// A unit line that systemd ignores, with the reason. `losesFlags` is set if the line defines
    /// variables for the component.
    case ignoredSetting(String, losesFlags: Bool)
    /// A line that the widely packaged releases of a program accept, and that newer ones reject.
    case upgradeBlocker(String)
    /// A name or a value that is not on haplan's list for its program, with the message that says so.
    case unfamiliar(String)
    /// A flag that is ignored because a config file overrides all flags.
    case overruledFlag
    /// A key that does not exist in this version of the config API.
    case keyOfOtherVersion(since: String?)
    /// A patch that the installer ignores, because it generates another config version.
    case ignoredPatch(version: String)
    /// A value that the component rejects.
    case refusedValue(RefusedValue)
    /// A kubelet flag, with its value if that is known.
    case kubeletFlag(value: String?)
    /// A kubelet feature gate, as `Name=true`.
    case kubeletGate
    /// A kubeadm feature gate, which only some releases support.
    case kubeadmGate
    /// The `apiVersion` of a config, which only some releases support. `of` is what has that version,
    /// such as the config's `kind`.
    case configurationVersion(of: String)
    /// A static pod manifest with a copy in the same directory, which the kubelet also loads.
    case manifestCopy
    /// A setting of a k3s or RKE2 server with embedded etcd.
    case serverSetting(ServerSetting)
  }

  /// The way in which a misspelled or misplaced key was read.
  public enum Recovery: Sendable, Hashable {
    case renamed(to: String)
    /// `section` is `nil` for the top level. `indentation` has the new indentation of each line, and is
    /// empty if that alone would not move the key.
    case moved(section: String?, indentation: [Located<String>])
    /// The key may be meant for the top level, but was left in this section, which is about something else.
    case ignored(section: String)
  }

  /// The way to restate an unread key.
  public enum Hint: Sendable, Hashable {
    /// The word that was probably meant.
    case spelling(String)
    /// An example of a form that haplan reads.
    case form(String)
    /// A clause that says what to change.
    case advice(String)
  }

  /// The details of an unread key that could change the verdict.
  public struct Concern: Sendable, Hashable {
    /// The way to restate the key; `nil` if no form fits it.
    public let hint: Hint?
    /// The unread text, so that `diff` can report a change.
    public var value = ""
    /// Whether the key leaves a list of machines in doubt, so that no edit may change the machines.
    public let isAboutMachines: Bool
    /// Whether the key states a requirement, which is then unproven.
    public var isRequirement = false

    /// The requirements that the key could change.
    public let reach: [Doubt.Reach]

    public init(hint: Hint?, isAboutMachines: Bool, reach: [Doubt.Reach] = [.topology, .takeover]) {
      self.reach = reach
      self.hint = hint
      self.isAboutMachines = isAboutMachines
    }
  }

  public let kind: Kind
  public let span: Span
  /// The flagged text.
  public let text: String
  /// For `commandBreak`, the index of the command in the file. Each command gets one finding.
  public let group: Int
  /// Whether the text is in a unit or manifest, which a machine runs verbatim.
  public let isInUnitOrManifest: Bool
  /// For `unreadKey` and `recoveredKey`, whether the key has nothing to do with fault tolerance, as `costCenter` does.
  public var isIncidental = false

  /// The value, if `improve` made it up.
  public var madeUpValue: MadeUpValue? { if case .madeUp(let value) = kind { value } else { nil } }

  public init(kind: Kind, span: Span, text: String, group: Int = 0, isInUnitOrManifest: Bool) {
    self.kind = kind
    self.span = span
    self.text = text
    self.group = group
    self.isInUnitOrManifest = isInUnitOrManifest
  }
}
