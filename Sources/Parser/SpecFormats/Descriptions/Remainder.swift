package import FormatSupport
package import Syntax

/// The parts of a description that did not reach the model and are not harmless.
///
/// It compares the file with the locations of the reconciled facts, so a value is unread by default.
package struct Remainder {
  private(set) var parts: [UnreadPart] = []
  /// The number of values that were used.
  package private(set) var usedCount = 0
  private let used: TextRanges
  /// The list of each item that is a machine, by the item's location.
  private var lists: [Span: DataNode] = [:]

  package init(
    of entries: [DescriptionReader.Entry], used spans: [Span], machines: [MachineRow] = []
  ) {
    used = TextRanges(spans)
    for case .item(let list, _, let item) in machines.flatMap(\.origins) { lists[item.span] = list }
    for entry in entries { visit(entry, in: UnreadPart.Context()) }
  }

  func isUsed(_ span: Span) -> Bool { used.overlaps(span) }

  /// Returns whether any part of a value was used. The span of a collection does not show that, because
  /// entries may have been moved into it or out of it.
  private func isPartlyUsed(_ value: DataNode) -> Bool {
    if value.isAlias || value.count == 0 { return isUsed(value.span) }
    // A format may locate a machine at the start of its entry.
    let start = Int(value.span.start)
    return isUsed(Span(value.span.file, start, start + 1))
      || value.items.contains(where: isPartlyUsed)
      || value.writtenEntries.contains { isUsed($0.key.span) || isPartlyUsed($0.value) }
  }

  /// Counts the used values of an entry, and records the others as unread.
  private mutating func visit(_ entry: DescriptionReader.Entry, in outer: UnreadPart.Context) {
    let isKeyUsed = isUsed(entry.key.span)
    let isPartlyUsed = isKeyUsed || isPartlyUsed(entry.value)
    if !isPartlyUsed, HarmlessKeys.contains(entry, below: outer.path) { return }

    // A key may be a statement itself: `external_etcd: true`, or a host without a value.
    let terms = KeyTerms(entry.key.text)
    let isKnownKey = terms != nil
    let hasNoValue = entry.value.kind == .scalar && entry.value.isBlank
    if isKeyUsed, hasNoValue || (isKnownKey && entry.value.boolean != nil) {
      usedCount += 1
      return
    }

    // An unknown key with nothing used below it is reported as a whole.
    guard isKnownKey || isPartlyUsed else {
      let isHarmless =
        entry.value.kind == .mapping
        && entry.value.entries.allSatisfy { HarmlessKeys.contains($0, below: [entry.key.text]) }
      if !isHarmless {
        parts.append(UnreadPart(key: entry.key, value: entry.value, context: outer))
      }
      return
    }

    // An empty list has no value to report, and the keys of a mapping of backends are names.
    let whole = UnreadPart(key: entry.key, value: entry.value, context: outer)
    let hasKnownKeys = entry.value.entries.contains { KeyTerms.isKnown($0.key.text) }
    if !isPartlyUsed, whole.listsTargets,
      entry.value.isBlank || (entry.value.kind == .mapping && !hasKnownKeys)
    {
      return parts.append(whole)
    }

    // A template is checked where an alias refers to it.
    let isExtensionKey = entry.key.text.hasPrefix("x-") && !isKeyUsed
    if isExtensionKey || (entry.value.hasAnchorOrTag && HarmlessKeys.contains(entry)) { return }

    var inner = outer
    inner.terms = outer.terms + (terms ?? KeyTerms())
    // An unknown key that was used is a name, as in `m1: {zone: a}`, and stays out of the reported
    // path.
    let namesMachineOrDomain = isKeyUsed && !isKnownKey
    if namesMachineOrDomain {
      usedCount += 1
    } else {
      inner.path.append(entry.key.text)
    }
    visit(entry.value, under: entry.key, outer: outer, inner: inner)
  }

  /// Visits the value of a key, or an item of it. `inner` includes the key, and `outer` does not.
  private mutating func visit(
    _ node: DataNode, under key: DataNode, outer: UnreadPart.Context, inner: UnreadPart.Context
  ) {
    var inner = inner
    inner.list = lists[node.span] ?? inner.list
    if node.kind != .scalar, used.covers(node.span) {
      usedCount += 1
      return
    }

    switch node.kind {
    case .mapping:
      // The keys of an unread `zones: {a: 2, b: 1}` are values.
      if !isPartlyUsed(node), !node.isAlias, KeyTerms(key.text)?.level != nil {
        return parts.append(UnreadPart(key: key, value: node, context: outer))
      }
      inner.section = node
      inner.sequence = nil
      for entry in node.entries { visit(entry, in: inner) }
    case .sequence:
      var outer = outer
      outer.sequence = node
      for item in node.items { visit(item, under: key, outer: outer, inner: inner) }
    case .scalar where isCommandLine(node):
      visitArguments(of: node, under: key, outer: outer, inner: inner)
    case .scalar where isUsed(node.span):
      usedCount += 1
    case .scalar:
      parts.append(UnreadPart(key: key, value: node, context: outer))
    }
  }

  /// Returns whether a string starts with a flag, or has one and was at least partly read.
  private func isCommandLine(_ node: DataNode) -> Bool {
    node.text.hasPrefix("--") || (node.text.hasSubstring("--") && isUsed(node.span))
  }

  /// Accounts for each word of a command line. The value of an unread flag is not reported separately.
  private mutating func visitArguments(
    of node: DataNode, under key: DataNode, outer: UnreadPart.Context, inner: UnreadPart.Context
  ) {
    var followsUnreadFlag = false
    for word in node.arguments {
      let isFlag = word.string.hasPrefix("--")
      if isUsed(word.span) {
        usedCount += 1
        followsUnreadFlag = false
      } else if isFlag {
        let name = word.slice(0..<(word.bytes.firstIndex(of: UInt8(ascii: "=")) ?? word.count))
        parts.append(
          UnreadPart(key: key, value: node, context: inner, flag: Located(name.string, name.span)))
        followsUnreadFlag = true
      } else if !followsUnreadFlag {
        parts.append(UnreadPart(key: key, value: node, context: outer))
      }
    }
  }
}
