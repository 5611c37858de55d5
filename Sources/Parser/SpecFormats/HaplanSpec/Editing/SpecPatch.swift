package import FormatSupport
package import Syntax

/// Edits a spec so that it has the changes between two converted versions of it. Whatever is the same
/// in both keeps its text.
package struct SpecPatch {
  let text: EditedText
  /// The new machines, which are written like their siblings.
  let additions: [MachineEdit]

  package init(text: EditedText, additions: [MachineEdit]) {
    self.text = text
    self.additions = additions
  }
  /// The keys that stand for a list of machines, and have to go once the list is written out.
  static let shorthands = ["count", "zones"]

  /// Returns the edits that turn `old` into `new`, or `nil` if the text cannot express them.
  package func edits(ofSpec spec: DataNode, from old: JSONValue, to new: JSONValue) -> [TextEdit]? {
    guard case .object(let old) = old, case .object(let new) = new else { return nil }
    return edits(ofMapping: spec, old, new)?.withoutOverlap
  }

  private typealias Entries = [(key: String, value: JSONValue)]

  /// Returns the edits within a value, or `nil` if it has to be replaced as a whole.
  private func edits(of node: DataNode, _ old: JSONValue, _ new: JSONValue) -> [TextEdit]? {
    if text.flow(old) == text.flow(new) { return [] }
    guard !node.isAlias else { return nil }
    switch (node.kind, old, new) {
    case (.mapping, .object(let old), .object(let new)): return edits(ofMapping: node, old, new)
    case (.sequence, .list(let old), .list(let new)): return edits(ofList: node, old, new)
    default: return nil
    }
  }

  private func edits(ofMapping node: DataNode, _ old: Entries, _ new: Entries) -> [TextEdit]? {
    let written = Array(node.writtenEntries)
    guard !node.hasMergeKey, let last = written.last, let first = written.first else { return nil }
    func range(_ entry: (key: DataNode, value: DataNode)) -> Span {
      entry.key.span.union(entry.value.span)
    }
    let indent = node.style == .flow ? nil : text.prefix(of: Int(first.key.span.start)).count
    var edits: [TextEdit] = []
    var added: [String] = []
    var dropped = written.filter { entry in
      let key = entry.key.text
      // A converted spec moves flags between the nodes and their section, which is not a change.
      let hasFlags = key == "flags" || entry.value["flags"] != nil
      return !hasFlags && old.contains { $0.key == key } && !new.contains { $0.key == key }
    }
    for (key, value) in new {
      let before = old.first { $0.key == key }?.value
      // Flags are edited in place, by the code that owns each one.
      guard key != "flags", before.map(text.flow) != text.flow(value) else { continue }
      guard let own = written.first(where: { $0.key.text == key }) else {
        added.append(entry(key, value, indent: indent))
        if before != nil, ["nodes", "members"].contains(key) {
          dropped += written.filter { Self.shorthands.contains($0.key.text) }
        }
        continue
      }
      // Stacked members that are not listed follow the nodes.
      let isStacked = (own.value["topology"] ?? own.value).text == "stacked"
      if key == "etcd", isStacked,
        (["members"] + Self.shorthands).allSatisfy({ own.value[$0] == nil })
      {
        continue
      }
      if let inner = before.flatMap({ self.edits(of: own.value, $0, value) }) {
        edits += inner
      } else {
        guard own.value.isCovered(by: [before, value].compactMap(\.self).map(text.flow)),
          let whole = replacement(of: own, with: entry(key, value, indent: indent))
        else { return nil }
        edits.append(whole)
      }
      if case .list(let items) = value, let count = node["count"],
        ["nodes", "members"].contains(key)
      {
        edits.append(TextEdit(count.bodySpan, String(items.count)))
      }
    }
    // A new entry takes the place of a dropped one.
    for (old, new) in zip(dropped, added) {
      guard let edit = replacement(of: old, with: new) else { return nil }
      edits.append(edit)
    }
    let (removed, appended) = (dropped.dropFirst(added.count), added.dropFirst(dropped.count))
    guard removed.count < written.count else { return nil }
    guard let indent else {
      return edits + FlowRemoval(text: text, ranges: removed.map { range($0).range }).edits
        + (appended.isEmpty
          ? []
          : [text.insertion(at: Int(last.value.span.end), appended.map { ", " + $0 }.joined())])
    }
    // The first key of a list item shares its line with the dash.
    guard removed.allSatisfy({ text.prefix(of: Int($0.key.span.start)).allSatisfy(\.isWhitespace) })
    else { return nil }
    let lines = appended.map { String(repeating: " ", count: indent) + $0 }
    return edits + removed.map(removal)
      + (lines.isEmpty ? [] : [text.insertionOfLines(lines, below: Int(last.value.span.end))])
  }

  /// Pairs the items by their `name`, or by their value if they have none.
  private func edits(ofList node: DataNode, _ old: [JSONValue], _ new: [JSONValue]) -> [TextEdit]? {
    func name(_ item: JSONValue) -> String {
      guard case .object(let entries) = item else { return text.flow(item) }
      return text.flow(entries.first { $0.key == "name" }?.value ?? item)
    }
    let items = node.writtenChildren
    guard items.count == old.count, let last = items.last, let lastValue = old.last,
      old.contains(where: { new.map(name).contains(name($0)) })
    else { return nil }
    var edits: [TextEdit] = []
    var removed: [EditedText.RemovedMachine] = []
    for (item, before) in zip(items, old) {
      guard let after = new.first(where: { name($0) == name(before) }) else {
        removed.append((item.span.range, name(before)))
        continue
      }
      if let inner = self.edits(of: item.value, before, after) {
        edits += inner
        continue
      }
      guard item.value.isCovered(by: [text.flow(before), text.flow(after)]),
        comments(in: item.span.range, of: item.value).isEmpty
      else { return nil }
      edits.append(TextEdit(item.span, written(after, at: item)))
    }
    let added = new.filter { !old.map(name).contains(name($0)) }.map { item -> NewChild in
      // A member or a load balancer may have the name of its node.
      let named = additions.filter { text.scalar($0.name) == name(item) }
      let host = entries(of: item).first { $0.key == "node" }?.value
      guard let change = named.first(where: { $0.node.map(text.scalar) == host }) ?? named.first
      else {
        return NewChild(value: written(item, at: last))
      }
      let settings = entries(of: item).filter { key, value in
        !["name", "domains", "node"].contains(key)
          && !entries(of: lastValue).contains { $0 == key && $1 == value }
      }
      return SpecEditing(spec: node, text: text, level: "zone")
        .newItem(for: change, in: node, settings: settings)
    }
    return edits + text.removal(ofMachines: removed, from: node)
      + text.addition(ofSiblings: added, after: last)
  }

  /// Returns a value for the place of a list's item.
  private func written(_ value: JSONValue, at item: WrittenChild) -> String {
    switch value {
    case .object: text.mapping(entries(of: value), replacing: item)
    case .text(let string): text.scalar(string, like: item.value)
    default: text.flow(value)
    }
  }

  /// Returns the entries of an object, each with its value on one line.
  private func entries(of value: JSONValue) -> [(key: String, value: String)] {
    guard case .object(let entries) = value else { return [] }
    return entries.map { ($0.key, text.flow($0.value)) }
  }

  /// Returns `key: value`. In a block mapping at `indent`, a list of mappings is a block list.
  private func entry(_ key: String, _ value: JSONValue, indent: Int?) -> String {
    let lead = indent.map { text.lineBreak(at: 0) + String(repeating: " ", count: $0 + 2) }
    switch (value, lead, indent) {
    case (.list(let items), let lead?, _) where items.contains { text.flow($0).hasPrefix("{") }:
      let texts = items.map { item in
        let lines = entries(of: item).map { "\(text.scalar($0)): \($1)" }
        return text.hasFlowItems || lines.isEmpty
          ? text.flow(item) : lines.joined(separator: lead + "  ")
      }
      return "\(text.scalar(key)):" + texts.map { "\(lead)- \($0)" }.joined()
    case (.object(let entries), let lead?, let indent?) where text.flow(value).count > 60:
      return "\(text.scalar(key)):"
        + entries.map { lead + entry($0.key, $0.value, indent: indent + 2) }.joined()
    default: return "\(text.scalar(key)): \(text.flow(value))"
    }
  }
}
