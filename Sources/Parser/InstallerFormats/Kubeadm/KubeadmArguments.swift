internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import Syntax

/// Reads `extraArgs`, which is a mapping up to v1beta3 and a list of `{name, value}` since v1beta4.
/// The wrong shape is reported but still read.
struct KubeadmArguments {
  let facts: FactReader
  /// The field name to use in messages.
  let name: String
  let listsArguments: Bool
  /// Whether a value may be a list that repeats the flag for each item (Talos 1.13 and later).
  var allowsListValues = false

  /// Adds the flags in `entry` to the fragment.
  func add(
    _ entry: (key: DataNode, value: DataNode), of component: Component,
    to part: inout ClusterFragment, format: FormatName? = nil
  ) {
    let node = entry.value
    // List values can be read, but fixes cannot edit them.
    let hasLists = allowsListValues && node.entries.contains { $0.value.kind == .sequence }
    let written = read(node)
    let flags = written.filter { !Placeholder.isUnknown($0.name) }
    if listsArguments, node.kind == .sequence {
      reportRepetitions(in: flags, of: component, to: &part)
    }
    let mappingStyle: FlagSet.Style = hasLists ? .derived : .mapping(stringsOnly: true)
    let style = node.kind == .sequence ? .nameValueList : mappingStyle
    part.add(flags, of: component, style, at: entry.key.span, format: format)
    if flags.count < written.count || node.isUnresolved {
      part.addUnresolvedFlags(of: component, at: node.span)
    }
  }

  /// Reports each flag that has several values of which any may win.
  private func reportRepetitions(
    in flags: [Flag], of component: Component, to part: inout ClusterFragment
  ) {
    for indices in Array(flags.indices).grouped(by: { flags[$0].name }) where indices.count > 1 {
      let last = indices[indices.count - 1]
      let repeated = indices.dropLast().firstResult { index -> RepeatedFlag? in
        guard let earlier = flags[index].text else { return nil }
        return RepeatedFlag(
          flags[last], after: Located(earlier, flags[index].valueSpan), of: component,
          from: .extraArguments, version: part.kubernetesVersion)
      }
      repeated?.report(in: &part)
    }
  }

  private func read(_ node: DataNode) -> [Flag] {
    guard !node.isNull else { return [] }
    switch node.kind {
    case .mapping:
      if listsArguments, node.count > 0 {
        reportWrongShape("must be a list of name/value pairs in v1beta4 and later", node)
      }
      return node.entries.flatMap(arguments)
    case .sequence:
      if !listsArguments, node.count > 0 {
        reportWrongShape("must be a mapping\(allowsListValues ? "" : " before v1beta4")", node)
        // A list of plain strings is a single mistake, so do not report each item.
        if node.items.allSatisfy({ $0.kind == .scalar }) { return [] }
      }
      return node.items.compactMap(item)
    case .scalar:
      let expected = listsArguments ? "a list of name/value pairs" : "a mapping"
      facts.report("\(name) must be \(expected), not `\(node.text.prefix(60))`", node.span)
      return []
    }
  }

  /// Reports the wrong shape once per file, since all of its arguments share one API version.
  private func reportWrongShape(_ fault: String, _ node: DataNode) {
    guard facts.reportedShapeErrors.insert(listsArguments).inserted else { return }
    facts.report("\(name) \(fault)", node.span)
  }

  private func arguments(_ key: DataNode, _ value: DataNode) -> [Flag] {
    let values = allowsListValues && value.kind == .sequence ? Array(value.items) : [value]
    return values.compactMap { flag(key, $0) }
  }

  private func flag(_ key: DataNode, _ value: DataNode) -> Flag? {
    guard key.kind == .scalar else { return nil }
    facts.reportDashes(key, name)
    let text: Flag.Value
    if value.isNull {
      text = .text("")
    } else if value.isTemplateExpression {
      text = facts.flagValue(facts.file.located(value.span.range))
    } else if value.kind == .scalar {
      if !allowsListValues { checkIsText(value, key) }
      text = facts.flagValue(Located(value.text, value.valueSpan))
    } else {
      facts.report("\(name).\(key.text) must be a string", value.span)
      return nil
    }
    return Flag(FlagName.normalize(key.text), text, in: (key, value))
  }

  private func item(_ item: DataNode) -> Flag? {
    guard item.kind == .mapping, let key = item["name"], key.kind == .scalar, !key.text.isEmpty
    else {
      facts.report("each item of \(name) must have a name and a value", item.span)
      return nil
    }
    guard let value = item["value"] else {
      return Flag(
        name: FlagName.normalize(key.text),
        value: item.count > 1 ? .unknown("the `value` key is misspelled") : .text(""),
        nameSpan: key.valueSpan, valueSpan: key.valueSpan, entrySpan: item.span)
    }
    var flag = flag(key, value)
    flag?.entrySpan = item.span
    return flag
  }

  /// Reports an unquoted `true` or `15`, which kubeadm's decoder rejects (Talos accepts it).
  private func checkIsText(_ value: DataNode, _ key: DataNode) {
    guard value.style == .plain, value.bool() != nil || value.int() != nil else { return }
    facts.report(
      "\(name).\(key.text) must be a string; quote it as \"\(value.text.prefix(60))\"",
      value.valueSpan)
  }
}
