internal import ClusterModel
internal import Syntax

extension ClusterPart {
  /// Adds the flags of a tool's mapping, `name: value`, which it hands on to a component; what is
  /// no mapping is a problem, what is not known a mark. To programs that elect no leader the tool
  /// gives more than its document says.
  mutating func add(
    mapping entry: (key: DataNode, value: DataNode)?, _ name: String, of component: Component,
    by tool: String, _ facts: FactReader
  ) {
    guard let entry, let mapping = facts.mapping(entry.value, name) else { return }
    add(
      mapping.mergedEntries.compactMap { facts.flag($0.key, $0.value, name) }, of: component,
      .mapping(stringsOnly: true), at: entry.key.span,
      absence: component.electsLeader ? .isDefault : .isUnknown("\(tool) sets additional flags"))
  }
}

extension Flag {
  /// One whose values stand in a list of a tool's; `nil` where that is empty.
  init?(_ name: String, of items: [Located<String>], at key: Span) {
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
    } else {
      guard let scalar = scalar(value, "\(name).\(key.text)") else { return nil }
      text = flagValue(scalar)
    }
    return Flag(FlagName.normalise(key.text), text, in: (key, value))
  }

  /// `----leader-elect` is bad flag syntax (spf13/pflag flag.go, parseLongArg).
  func reportDashes(_ key: DataNode, _ name: String) {
    guard key.text.hasPrefix("-") else { return }
    report(
      "flag names in \(name) must not start with dashes, which are added automatically",
      key.valueSpan)
  }
}

extension ClusterPart {
  /// Adds the flags that stand below a key, where there are any.
  mutating func add(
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

  /// Adds feature gates that a tool gives to every program: the API server's tell for all.
  mutating func add(gates: [Located<String>], at key: Span, absence: FlagSet.Absence = .isDefault) {
    add(
      [Flag("feature-gates", of: gates, at: key)].compactMap(\.self), of: .apiServer,
      .namedFields([:]), at: key, absence: absence)
  }

  /// For a tool that lets nobody ask the API server without a name. Where it is not known which etcd an
  /// API server uses, none of its flags is stated.
  mutating func addAnonymousRefusal() {
    guard endpointPolicy != nil || endpointList != nil else { return }
    addDerived(.apiServer, [("anonymous-auth", "false")])
  }
}
