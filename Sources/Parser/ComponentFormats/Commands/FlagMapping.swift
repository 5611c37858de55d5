package import ClusterModel
package import FormatSupport
package import Syntax

extension ClusterFragment {
  /// Adds the flags in an installer's `name: value` mapping for a component. Reports a value that
  /// is not a mapping, and marks placeholders. For the API server and etcd, absent flags are
  /// unknown, because the installer sets more of them.
  package mutating func add(
    mapping entry: (key: DataNode, value: DataNode)?, _ name: String, of component: Component,
    by tool: String, _ facts: FactReader
  ) {
    addUnresolvedFlags(of: component, in: entry?.value)
    guard let entry, let mapping = facts.mapping(entry.value, name) else { return }
    add(
      mapping.entries.compactMap { facts.flag($0.key, $0.value, name) }, of: component,
      .mapping(stringsOnly: true), at: entry.key.span,
      absence: component.electsLeader ? .isDefault : .isUnknown("\(tool) sets additional flags"))
  }
}

extension Flag {
  /// Creates a comma-separated flag from an installer's list, or returns `nil` if the list is
  /// empty.
  package init?(_ name: String, of items: [Located<String>], at key: Span) {
    guard let last = items.last else { return nil }
    func flag(_ text: String, _ place: Span, _ parts: [Flag] = []) -> Flag {
      Flag(
        name: name, value: .text(text), nameSpan: key, valueSpan: place, entrySpan: place,
        parts: parts)
    }
    let all = items.map(\.value).joined(separator: ",")
    self = flag(all, last.span, items.map { flag($0.value, $0.span) })
  }
}

extension FactReader {
  fileprivate func flag(_ key: DataNode, _ value: DataNode, _ name: String) -> Flag? {
    guard key.kind == .scalar else { return nil }
    reportDashes(key, name)
    let text: Flag.Value
    if value.isNull {
      text = .text("")
    } else if value.isTemplateExpression {
      text = flagValue(file.located(value.span.range))
    } else {
      guard let scalar = scalar(value, "\(name).\(key.text)") else { return nil }
      text = flagValue(scalar)
    }
    return Flag(FlagName.normalize(key.text), text, in: (key, value))
  }

  /// Reports a key with leading dashes, which would become the invalid `----leader-elect`
  /// (spf13/pflag flag.go, `parseLongArg`).
  package func reportDashes(_ key: DataNode, _ name: String) {
    guard key.text.hasPrefix("-") else { return }
    report(
      "flag names in \(name) must not start with dashes, which are added automatically",
      key.valueSpan)
  }
}

extension ClusterFragment {
  /// Adds a flag set, unless `flags` is empty.
  package mutating func add(
    _ flags: [Flag], of component: Component, _ style: FlagSet.Style, at key: Span,
    machines: FlagSet.Machines = .all, absence: FlagSet.Absence = .isDefault,
    format: FormatName? = nil
  ) {
    guard !flags.isEmpty else { return }
    flagSets.append(
      FlagSet(
        component: component, machines: machines, flags: flags, absence: absence, style: style,
        anchor: key, format: format ?? self.format))
  }

  /// Adds feature gates that an installer sets on all components, recording them on the API server
  /// only.
  package mutating func add(
    gates: [Located<String>], at key: Span, absence: FlagSet.Absence = .isDefault
  ) {
    add(
      [Flag("feature-gates", of: gates, at: key)].compactMap(\.self), of: .apiServer,
      .namedFields([:]), at: key, absence: absence)
  }

  /// Records that the installer disables anonymous auth. Does nothing if the API server's etcd
  /// endpoints are unknown, because none of its flags are recorded then.
  package mutating func addAnonymousAuthDisabled() {
    guard endpointPolicy != nil || endpointList != nil else { return }
    addDerived(.apiServer, [("anonymous-auth", "false")])
  }
}
