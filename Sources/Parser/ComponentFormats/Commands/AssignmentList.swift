package import ClusterModel
package import FormatSupport
package import Syntax

extension ClusterFragment {
  /// Adds flags from a `name=value` string or a list of them, as RKE2 and k3s pass to a component.
  package mutating func add(
    assignments entry: (key: DataNode, value: DataNode)?, _ name: String, of component: Component,
    _ facts: FactReader, absence: FlagSet.Absence = .isDefault
  ) {
    guard let entry, !entry.value.isNull else { return }
    let node = entry.value
    let items = node.kind == .scalar ? [node] : facts.items(node, name) ?? []
    // A placeholder in place of the name may stand for any flag.
    let unresolved = items.filter {
      $0.kind == .scalar && Placeholder.isUnknown(String($0.text.prefix { $0 != "=" }))
    }
    let flags = items.compactMap { item -> Flag? in
      if unresolved.contains(where: { $0.span == item.span }) { return nil }
      if item.kind == .scalar { return facts.assignment(item, of: component) }
      facts.report("\(name) must be a list of name=value strings", item.span)
      return nil
    }
    add(flags, of: component, .assignmentList, at: entry.key.span, absence: absence)
    for item in unresolved { facts.mark(Located(item.text, item.valueSpan)) }
    addUnresolvedFlags(of: component, in: unresolved.first ?? (node.kind == .scalar ? nil : node))
  }
}

extension ClusterFragment {
  /// Adds flags from a list that an installer appends to a command line word by word. No fix edits it.
  package mutating func add(
    arguments entry: (key: DataNode, value: DataNode)?, of component: Component, by tool: String,
    _ facts: FactReader
  ) {
    guard let entry, let items = facts.items(entry.value, entry.key.text) else { return }

    var reader = ArgumentReader(component: component, facts: facts)
    reader.read(
      items.filter { $0.kind == .scalar }.map { CommandWord(Word($0.mappedText, span: $0.span)) }[
        ...])
    add(
      reader.flags, of: component, .derived, at: entry.key.span,
      absence: component.electsLeader ? .isDefault : .isUnknown("\(tool) sets additional flags"))
  }
}

extension FactReader {
  fileprivate func assignment(_ item: DataNode, of component: Component) -> Flag? {
    let text = item.text
    let span = item.valueSpan
    let bare = text.drop { $0 == "-" }
    guard !bare.isEmpty else { return nil }
    let start = Int(span.start) + text.utf8.count - bare.utf8.count
    // Offsets into the string are valid only if it appears verbatim in the file.
    let isVerbatim = file.text(span) == text
    let blank = bare.hasSubstring("=") ? nil : bare.firstIndex(of: " ")
    if blank != nil {
      mark(Located(text, span), .refusedArgument(component, .blankForEquals))
    } else if text.hasPrefix("---") {
      mark(Located(text, span), .refusedArgument(component, .extraDashes))
    }
    guard let sign = bare.firstIndex(of: "=") ?? blank else {
      return Flag(
        name: FlagName.normalize(String(bare)), value: .text("true"), nameSpan: span,
        valueSpan: span, entrySpan: item.span, isBare: true)
    }
    // `+=` appends to the tool's own value and `-=` prepends to it (k3s pkg/util/args.go).
    var name = bare[..<sign]
    while name.last == "+" || name.last == "-" { name.removeLast() }
    let value = String(bare[bare.index(after: sign)...])
    let end = start + name.utf8.count
    let nameSpan = isVerbatim ? Span(span.file, start, end) : span
    let valueSpan =
      isVerbatim ? Span(span.file, Int(span.end) - value.utf8.count, Int(span.end)) : span
    return Flag(
      name: FlagName.normalize(String(name)),
      value: flagValue(Located(value, valueSpan)), nameSpan: nameSpan, valueSpan: valueSpan,
      entrySpan: item.span)
  }
}
