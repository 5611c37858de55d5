internal import ClusterModel
internal import Syntax

/// The variables that etcd reads: one for each of its flags (etcd pkg/flags `FlagToEnv`).
enum EtcdEnvironment {
  private static let prefix = "ETCD_"

  /// The flag that a variable stands for; `nil` for other variables.
  static func flag(of variable: String) -> String? {
    guard variable.hasPrefix(prefix), variable != "ETCD_VERSION" else { return nil }
    let name = variable.dropFirst(prefix.count)
    guard !name.isEmpty, name.utf8.allSatisfy({ $0 == 0x5F || (0x30...0x5A).contains($0) }) else {
      return nil
    }
    return name.lowercased().replacing("_", with: "-")
  }

  /// The variable that stands for a flag.
  static func variable(of flag: String) -> String {
    prefix + flag.uppercased().replacing("-", with: "_")
  }

  /// Whether a command line or its script may set one: `env ETCD_NAME=m1 etcd`.
  static func mayBeSet(in words: [Word]) -> Bool {
    words.contains { ByteSearch.contains("ETCD_", in: $0.text.bytes) }
  }

  /// The flags of an etcd some of whose variables are not known: what no flag gives may stand there.
  static func leavingOpen(_ set: FlagSet, _ reason: String) -> FlagSet {
    guard set.component == .etcd, set.absence == .isDefault else { return set }
    return set.withAbsence(.isUnknown("etcd also reads environment variables, \(reason)"))
  }

  /// A number below zero is a value like others.
  private static func holdsFlags(_ text: String) -> Bool {
    let bytes = text.utf8
    guard bytes.first == UInt8(ascii: "-") else { return false }
    return bytes.dropFirst().first.map { !$0.isDigit } ?? true
  }

  /// The flags that variables give, also those that the command line gives too; `nil` for none.
  /// An empty variable gives nothing, and one that holds flags is put into the command line by its
  /// unit. Beside a flag an empty one stops etcd all the same: it looks at the name alone, from 3.4 on
  /// (pkg/flags/flag.go, verifyEnv).
  static func flagSet(
    of variables: [EnvironmentAssignment], besides command: FlagSet? = nil, facts: FactReader
  ) -> FlagSet? {
    let flags = variables.compactMap { variable -> Flag? in
      guard let name = flag(of: variable.name) else { return nil }
      let text = variable.value.string
      guard !holdsFlags(text), !text.isEmpty || command?.flag(name) != nil else { return nil }
      return Flag(
        name: name, value: facts.flagValue(Located(text, variable.valueSpan)),
        nameSpan: variable.nameSpan, valueSpan: variable.valueSpan, entrySpan: variable.span)
    }
    guard let first = flags.first else { return nil }
    return FlagSet(
      component: .etcd, flags: flags, style: .environment, anchor: first.nameSpan,
      format: .environmentFile)
  }

  /// The same of a list of variables, `{name, value}`, as containers and tools have it.
  static func flagSet(
    ofList entry: (key: DataNode, value: DataNode)?, besides command: FlagSet? = nil,
    format: FormatName, facts: FactReader
  ) -> FlagSet? {
    guard let entry else { return nil }
    let flags = entry.value.children.compactMap { item -> Flag? in
      guard item.kind == .mapping, let variable = item["name"], variable.kind == .scalar,
        let name = flag(of: variable.text)
      else { return nil }
      guard let value = item["value"], value.kind == .scalar else {
        guard item["valueFrom"] != nil else { return nil }
        return Flag(
          name: name, value: .unknown("\(variable.text) is set when the pod starts"),
          nameSpan: variable.valueSpan, valueSpan: variable.valueSpan, entrySpan: item.span)
      }
      let text = value.isNull ? "" : value.text
      guard !text.isEmpty || command?.flag(name) != nil else { return nil }
      return Flag(
        name: name, value: facts.flagValue(Located(text, value.valueSpan)),
        nameSpan: variable.valueSpan, valueSpan: value.valueSpan, entrySpan: item.span)
    }
    guard !flags.isEmpty else { return nil }
    return FlagSet(
      component: .etcd, flags: flags, style: .variableList, anchor: entry.key.span, format: format)
  }
}
