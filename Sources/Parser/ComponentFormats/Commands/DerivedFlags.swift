package import ClusterModel
package import Syntax

extension Flag {
  /// Creates a flag that is not written out, located at the setting that implies it.
  package init(_ name: String, _ value: Value, at span: Span) {
    self.init(name: name, value: value, nameSpan: span, valueSpan: span, entrySpan: span)
  }

  /// Creates a flag from a mapping entry.
  package init(_ name: String, _ value: Value, in entry: (key: DataNode, value: DataNode)) {
    self.init(
      name: name, value: value, nameSpan: entry.key.valueSpan, valueSpan: entry.value.valueSpan,
      entrySpan: entry.key.span.union(entry.value.span))
  }
}

extension ClusterFragment {
  /// Adds flags that the installer sets implicitly.
  package mutating func addDerived(
    _ component: Component, _ known: [(String, String)], at span: Span? = nil,
    absence: FlagSet.Absence = .isDefault
  ) {
    flagSets.append(
      .derived(component, format: format, at: span ?? anchor, known: known, absence: absence))
  }
}

extension ClusterFragment {
  /// Makes a component's timings unknown, because a placeholder at `span` may stand for any flags.
  package mutating func addUnresolvedFlags(of component: Component, at span: Span) {
    let reason = "a placeholder may set it"
    let flags = DecidingSetting.flags(of: component)
      .filter { $0.decidesOnlyFailover && $0 != .leaderElection }
      .map { Flag($0.flag, .unknown(reason), at: span) }
    guard !flags.isEmpty else { return }
    flagSets.append(
      FlagSet(component: component, flags: flags, style: .derived, anchor: span, format: format))
  }

  /// Makes a component's timings unknown if its whole section is a placeholder.
  package mutating func addUnresolvedFlags(of component: Component, in section: DataNode?) {
    guard let section, section.isUnresolved else { return }
    addUnresolvedFlags(of: component, at: section.span)
  }
}

extension DataNode {
  /// Whether the value is a placeholder or a template expression, with or without quotes.
  package var isUnresolved: Bool {
    isTemplateExpression || kind == .scalar && Placeholder.isUnknown(text)
  }
}

extension FlagSet {
  /// Returns the flags that an installer sets implicitly, so that the component's own defaults are
  /// not assumed for them. `span` locates the installer's settings, and `perMachine` names the
  /// flags whose values are unknown because they differ between machines.
  package static func derived(
    _ component: Component, format: FormatName, tool: String = "", at span: Span,
    known: [(String, String)], perMachine: [String] = [], absence: Absence = .isDefault
  ) -> FlagSet {
    let values = Flag.values(known: known, perMachine: perMachine, of: tool)
    return FlagSet(
      component: component, flags: values.map { Flag($0, $1, at: span) }, absence: absence,
      style: .derived, anchor: span, format: format)
  }

  /// Returns the implicit etcd flags of an installer that manages the members and their
  /// certificates.
  package static func derivedMember(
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

extension Flag {
  /// Returns the values of a tool's flags. Those that it sets for each machine are unknown.
  package static func values(
    known: [(String, String)], perMachine: [String], of tool: String
  ) -> [(String, Value)] {
    known.map { ($0.0, .text($0.1)) }
      + perMachine.map { ($0, .unknown("\(tool) sets --\($0) separately for each machine")) }
  }
}
