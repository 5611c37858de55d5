package import ClusterModel
package import FormatSupport
package import Syntax

/// The variables that etcd reads: one for each of its flags (etcd pkg/flags `FlagToEnv`).
package enum EtcdEnvironment {
  private static let prefix = "ETCD_"

  /// Returns the flag that a variable sets, or `nil` if it is not an etcd variable.
  package static func flag(of variable: String) -> String? {
    guard variable.hasPrefix(prefix), variable != "ETCD_VERSION" else { return nil }
    let name = variable.dropFirst(prefix.count)
    guard !name.isEmpty, name.utf8.allSatisfy({ $0 == 0x5F || (0x30...0x5A).contains($0) }) else {
      return nil
    }
    return name.inLowercase.replacing("_", with: "-")
  }

  /// Returns the variable that sets a flag.
  static func variable(of flag: String) -> String {
    prefix + flag.uppercased().replacing("-", with: "_")
  }

  /// Returns whether a command may set an etcd variable, as in `env ETCD_NAME=m1 etcd`.
  package static func mayBeSet(in words: [Word]) -> Bool {
    words.contains { ByteSearch.contains("ETCD_", in: $0.text.bytes) }
  }

  /// Returns the etcd flag set with absent flags marked unknown, because a variable may set them.
  package static func withUnknownEnvironment(_ set: FlagSet, _ reason: String) -> FlagSet {
    guard set.component == .etcd, set.absence == .isDefault else { return set }
    return set.withAbsence(.isUnknown("etcd also reads environment variables, \(reason)"))
  }

  /// Returns whether a value starts with a flag rather than a negative number.
  private static func startsWithFlag(_ text: String) -> Bool {
    let bytes = text.utf8
    guard bytes.first == UInt8(ascii: "-") else { return false }
    return bytes.dropFirst().first.map { !$0.isDigit } ?? true
  }

  /// Returns the flags that the variables set, including those also on the command line, or `nil`
  /// if there are none.
  /// A variable that holds flags is skipped, because the unit expands it into the command line. An
  /// empty variable is skipped unless its flag is also set: since 3.4, that conflict stops etcd
  /// whatever the value (pkg/flags/flag.go, `verifyEnv`).
  package static func flagSet(
    of variables: [EnvironmentAssignment], besides command: FlagSet? = nil, facts: FactReader
  ) -> FlagSet? {
    let flags = variables.compactMap { variable -> Flag? in
      guard let name = flag(of: variable.name) else { return nil }
      let text = variable.value.string
      guard !startsWithFlag(text), !text.isEmpty || command?.flag(name) != nil else { return nil }
      return Flag(
        name: name, value: facts.flagValue(Located(text, variable.valueSpan)),
        nameSpan: variable.nameSpan, valueSpan: variable.valueSpan, entrySpan: variable.span)
    }
    guard let first = flags.first else { return nil }
    return FlagSet(
      component: .etcd, flags: flags, style: .environment, anchor: first.nameSpan,
      format: .environmentFile)
  }

  /// Returns the flags that a list of `{name, value}` variables sets, as in a container's `env`.
  package static func flagSet(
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
