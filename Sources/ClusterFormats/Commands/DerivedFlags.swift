internal import ClusterModel
internal import Syntax

extension Flag {
  /// One that has no place of its own: that of what decides it.
  init(_ name: String, _ value: Value, at span: Span) {
    self.init(name: name, value: value, nameSpan: span, valueSpan: span, entrySpan: span)
  }

  /// One that an entry of a mapping sets.
  init(_ name: String, _ value: Value, in entry: (key: DataNode, value: DataNode)) {
    self.init(
      name: name, value: value, nameSpan: entry.key.valueSpan, valueSpan: entry.value.valueSpan,
      entrySpan: entry.key.span.union(entry.value.span))
  }
}

extension ClusterPart {
  /// Adds flags that the tool of the document gives to a component of its own accord.
  mutating func addDerived(
    _ component: Component, _ known: [(String, String)], at span: Span? = nil,
    absence: FlagSet.Absence = .isDefault
  ) {
    flagSets.append(
      .derived(component, format: format, at: span ?? anchor, known: known, absence: absence))
  }
}

extension FlagSet {
  /// Flags that a tool gives to a component of its own accord, so that their absence from its settings
  /// is not taken for the program's own default; stated at the place that the tool's settings have.
  /// `perMachine`: those that differ between machines, and are not known.
  static func derived(
    _ component: Component, format: FormatName, tool: String = "", at span: Span,
    known: [(String, String)], perMachine: [String] = [], absence: Absence = .isDefault
  ) -> FlagSet {
    let values =
      known.map { ($0.0, Flag.Value.text($0.1)) }
      + perMachine.map { ($0, .unknown("\(tool) sets --\($0) separately for each machine")) }
    return FlagSet(
      component: component, flags: values.map { Flag($0, $1, at: span) }, absence: absence,
      style: .derived, anchor: span, format: format)
  }

  /// Those of etcd where a tool starts each member itself, with certificates of its own.
  static func derivedMember(
    format: FormatName, tool: String, at span: Span, known: [(String, String)] = []
  ) -> FlagSet {
    derived(
      .etcd, format: format, tool: tool, at: span,
      known: known + [("client-cert-auth", "true"), ("peer-client-cert-auth", "true")],
      perMachine: [
        "name", "initial-cluster", "initial-cluster-state", "listen-client-urls",
        "advertise-client-urls", "listen-peer-urls", "initial-advertise-peer-urls", "cert-file",
        "key-file", "trusted-ca-file", "peer-cert-file", "peer-key-file", "peer-trusted-ca-file",
      ].filter { name in !known.contains { $0.0 == name } })
  }
}
