package import FormatSupport
package import Syntax

/// Moves edits from the text that a cluster inherits into its own entry, where they override that text.
///
/// A cluster inherits through a YAML alias, or from the top level and `defaults`. Either way, the edits
/// are made on a copy of the file, and the values that then differ are written into the entry.
package struct OverrideEditing {
  /// How much of an inherited mapping or list an override repeats.
  package enum Extent {
    /// Only the changed flags, because a cluster inherits each flag separately.
    case changedFlags
    /// All of it, because a cluster's own machines replace the inherited ones.
    case wholeValue
  }

  /// An entry whose value the edits change or add.
  private struct Difference {
    let key: DataNode
    let old: DataNode?
    let new: DataNode
  }

  private let description: Description
  private let documents: [DataNode]
  private let text: EditedText

  /// `documents` are the roots of the file that has the description.
  package init(_ description: Description, documents: [DataNode], text: EditedText) {
    self.description = description
    self.documents = documents
    self.text = text
  }

  /// Returns edits that have the same effect on this cluster, and stay within its entry. The result is
  /// `nil` if the edits are all there already, or if the entry cannot override the inherited text.
  package func edits(replacing edits: [TextEdit], repeating extent: Extent) -> [TextEdit]? {
    let shared = edits.filter { !isInOwnEntry($0) }
    guard !shared.isEmpty, let editedDocuments = documents(after: shared),
      let (entry, editedEntry) = versions(of: description.root, in: editedDocuments), !entry.isAlias
    else { return nil }

    let aliased = Self.differences(from: entry, to: editedEntry)
    let overrides =
      aliased.isEmpty
      ? overriding(defaults: changedDefaults(in: editedDocuments), in: entry, repeating: extent)
      : overriding(aliased: aliased, in: entry)
    guard let overrides, !overrides.isEmpty else { return nil }
    return edits.filter(isInOwnEntry) + overrides
  }

  private func isInOwnEntry(_ edit: TextEdit) -> Bool {
    let entry = description.root
    // A new key of a block mapping goes at the end of its last line.
    let end =
      entry.style == .block ? text.line(at: Int(entry.span.end)).upperBound : Int(entry.span.end)
    return entry.span.start <= edit.span.start && edit.span.start <= end
  }

  // MARK: Comparing

  /// Returns the roots of the edited file, or `nil` if it no longer has the same documents.
  private func documents(after edits: [TextEdit]) -> [DataNode]? {
    guard let edits = edits.withoutOverlap else { return nil }
    var bytes = text.bytes
    for edit in edits.reversed() {
      bytes.replaceSubrange(edit.span.range, with: edit.replacement.utf8)
    }

    let file = SourceFile(id: text.file.id, path: text.file.path, bytes: bytes)
    let parsed = FormatInput(parsing: file).documents
    guard parsed.problems.isEmpty, parsed.documents.count == documents.count else { return nil }
    return parsed.documents.map(\.root)
  }

  /// Returns a node as it is written, and the node with the same keys in the edited file.
  private func versions(of node: DataNode, in edited: [DataNode]) -> (old: DataNode, new: DataNode)?
  {
    guard let index = documents.firstIndex(where: { $0.span.contains(node.span) }) else {
      return nil
    }

    var (old, new) = (documents[index], edited[index])
    for child in old.path(to: node.span) where old.span != node.span {
      let position = old.children.firstIndex(of: child.value)
      guard let next = child.key.flatMap({ new[$0.text] }) ?? position.flatMap(new.item) else {
        return nil
      }
      (old, new) = (child.value, next)
    }
    return (old, new)
  }

  private static func differences(from old: DataNode?, to new: DataNode) -> [Difference] {
    new.entries.compactMap { key, value in
      let oldValue = old?[key.text]
      return oldValue?.flowText == value.flowText
        ? nil : Difference(key: key, old: oldValue, new: value)
    }
  }

  /// Returns the changed entries of the top level and of sections such as `defaults`.
  private func changedDefaults(in edited: [DataNode]) -> [Difference] {
    guard let index = documents.firstIndex(where: { $0.span.contains(description.root.span) })
    else {
      return []
    }
    let inherited = description.entries.filter { !description.root.span.contains($0.key.span) }

    // The other top-level entries hold clusters.
    let topLevel = Self.differences(from: documents[index], to: edited[index]).filter {
      difference in
      let isInherited =
        difference.old == nil || inherited.contains { $0.value.span == difference.old?.span }
      return isInherited && !DescriptionFinder.holdsDefaults(difference.key)
    }
    // A template such as `x-flags` takes effect only through its aliases.
    let sections = inherited.filter { DescriptionFinder.namesDefaults($0.key) }
    return topLevel
      + sections.compactMap { versions(of: $0.value, in: edited) }.flatMap {
        Self.differences(from: $0, to: $1)
      }
  }

  // MARK: Overriding

  /// Returns the edits for the values that a mapping gets from an alias or a merge key. YAML does not
  /// merge below the first level, so each value is repeated in full.
  private func overriding(aliased differences: [Difference], in mapping: DataNode) -> [TextEdit]? {
    var edits: [[TextEdit]?] = []
    var merged: [Difference] = []
    for difference in differences {
      guard let written = mapping.writtenValue(for: difference.key) else {
        merged.append(difference)
        continue
      }
      if written.isAlias {
        edits.append([TextEdit(written.span, replacement(ofAlias: written, by: difference.new))])
        continue
      }
      guard written.kind == .mapping else { return nil }
      edits.append(
        overriding(aliased: Self.differences(from: written, to: difference.new), in: written))
    }
    return (edits + [addition(of: merged, to: mapping, repeating: .wholeValue)]).allJoined
  }

  /// Returns the new value for an alias. A mapping keeps its link, as in `{<<: *flags, lease: 30s}`.
  private func replacement(ofAlias alias: DataNode, by new: DataNode) -> String {
    guard alias.kind == .mapping, alias.entries.allSatisfy({ new[$0.key.text] != nil }) else {
      return new.flowText
    }
    let changed = Self.differences(from: alias, to: new).map {
      "\($0.key.flowText): \($0.new.flowText)"
    }
    return "{<<: \(text.file.text(alias.span)), \(changed.joined(separator: ", "))}"
  }

  /// Returns the edits for changed defaults. They join a section that the mapping has under the same key.
  private func overriding(
    defaults differences: [Difference], in mapping: DataNode, repeating extent: Extent
  )
    -> [TextEdit]?
  {
    var edits: [[TextEdit]?] = []
    for difference in differences where mapping[difference.key.text] != nil {
      guard let own = mapping.writtenValue(for: difference.key), !own.isAlias,
        own.kind == difference.new.kind
      else { return nil }

      if own.kind == .mapping {
        let inner = Self.differences(from: difference.old, to: difference.new)
        edits.append(overriding(defaults: inner, in: own, repeating: extent))
        continue
      }
      guard let flags = Self.changedFlags(of: difference), let last = own.children.last else {
        return nil
      }
      edits.append(text.addition(ofItems: flags.map(\.flowText), after: last.span.range))
    }

    let missing = differences.filter { mapping[$0.key.text] == nil }
    return (edits + [addition(of: missing, to: mapping, repeating: extent)]).allJoined
  }

  /// Returns the new items of a list, if they are all of the form `--name=value`.
  private static func changedFlags(of difference: Difference) -> [DataNode]? {
    let old = difference.old?.children.map(\.flowText) ?? []
    let new = difference.new.children.filter { !old.contains($0.flowText) }
    return !new.isEmpty && new.allSatisfy { $0.text.hasPrefix("--") } ? new : nil
  }

  // MARK: Writing

  private func addition(
    of differences: [Difference], to mapping: DataNode, repeating extent: Extent
  )
    -> [TextEdit]?
  {
    guard mapping.style == .block, let last = mapping.writtenChildren.last, !differences.isEmpty
    else {
      return text.addition(
        of: differences.map { ($0.key.text, flowText(of: $0, extent)) }, to: mapping)
    }
    let indent = String(repeating: " ", count: text.prefix(of: Int(last.span.start)).count)
    let lines = differences.flatMap { blockLines(of: $0, extent) }.map { indent + $0 }
    return [text.insertionOfLines(lines, below: Int(last.span.end))]
  }

  /// Returns an entry in the layout of the inherited one, without its indentation.
  private func blockLines(of difference: Difference, _ extent: Extent) -> [String] {
    let key = difference.key.flowText
    guard difference.new.style == .block else {
      return ["\(key): \(flowText(of: difference, extent))"]
    }

    let lines =
      entries(of: difference, extent).flatMap { blockLines(of: $0, extent) }
      + items(of: difference, extent).map { "- " + $0.flowText }
    return [key + ":"] + lines.map { "  " + $0 }
  }

  private func flowText(of difference: Difference, _ extent: Extent) -> String {
    switch difference.new.kind {
    case .scalar: difference.new.flowText
    case .sequence: text.list(items(of: difference, extent).map(\.flowText))
    case .mapping:
      text.mapping(entries(of: difference, extent).map { ($0.key.text, flowText(of: $0, extent)) })
    }
  }

  private func entries(of difference: Difference, _ extent: Extent) -> [Difference] {
    Self.differences(from: extent == .changedFlags ? difference.old : nil, to: difference.new)
  }

  private func items(of difference: Difference, _ extent: Extent) -> [DataNode] {
    let changed = extent == .changedFlags ? Self.changedFlags(of: difference) : nil
    return changed ?? difference.new.children
  }
}

extension DataNode {
  /// Returns the value of a key in the mapping's own text, rather than in one that it merges.
  fileprivate func writtenValue(for key: DataNode) -> DataNode? {
    writtenChildren.first { $0.key?.text == key.text }?.value
  }
}
