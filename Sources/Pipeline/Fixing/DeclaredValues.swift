internal import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
internal import FormatRegistry
internal import FormatSupport
internal import OutputSupport
internal import Reports
internal import Rules
internal import Syntax

/// Checks that a batch changes only the values that its proposals declare.
///
/// A proposal declares the values whose text it edits. Text that is shared through a YAML anchor has several values.
/// Of those, it declares the ones that its rule would report or edit if every alias were written out.
struct DeclaredValues {
  private typealias Place = DocumentDiff.SharedPlace

  /// The top-level keys that exist only to be referred to. Their values may change with those of their aliases.
  private static let templatePrefixes = [
    "x-", ".", "_", "default", "common", "base", "shared", "template", "anchor",
  ]

  private let before: FixState
  private let diffs: [(path: String, diff: DocumentDiff)]

  init(before: FixState, after: FixState, edits: EditSet) {
    self.before = before
    diffs = edits.byPath.keys.sorted().compactMap { path in
      guard let old = before.files[path], let bytes = after.texts[path] else { return nil }
      let new = SourceFile(id: old.id, path: path, bytes: bytes)
      return (path, DocumentDiff(from: old, to: new, positions: edits.positions(in: path)))
    }
  }

  /// Returns a conflict for each value that differs and is not declared. `topologyProposals` returns the topology
  /// changes that a state needs.
  func conflicts(in batch: [Proposal], topologyProposals: (FixState) -> [Proposal]) -> [FixConflict]
  {
    let unexplained = diffs.flatMap { path, diff in
      diff.unexplained.map { value in
        let editor = value.aliases.last.flatMap { alias in
          batch.first { $0.edits(alias.node.resolved) }
        }
        return FixConflict(
          path: path,
          reason: reason(changing: value.path, at: value.aliases.first?.node.span ?? value.span),
          culprit: editor?.identity)
      }
    }
    let shared = diffs.flatMap(\.diff.shared)
    if shared.isEmpty { return unexplained }

    let expansion = AliasExpansion(of: shared.compactMap(\.alias), in: before)
    // The search for topology changes is slow.
    lazy var topologySpans = topologyProposals(expansion.state).flatMap(\.edits).map(\.span)

    return unexplained
      + batch.compactMap { proposal in
        let places = shared.filter { proposal.edits($0.anchor) }
        if places.isEmpty || movesOnlyHosts(proposal, at: places) { return nil }

        let rule = proposal.findings.first?.rule
        let spans =
          rule.map { rule in
            expansion.state.report.findings.filter { $0.rule == rule }.flatMap(\.reach)
          } ?? topologySpans
        let isDeclared = { (place: Place) in
          let node = place.alias?.node ?? place.anchor
          return spans.contains { expansion.contains($0, in: node) }
        }
        return conflict(of: proposal, at: places, isDeclared: isDeclared)
      }
  }

  /// Returns whether a proposal only moves hosts of an inventory whose groups share a `hosts` mapping. A host has the
  /// same variables in every group.
  private func movesOnlyHosts(_ proposal: Proposal, at places: [Place]) -> Bool {
    guard let changes = proposal.topology?.option.changes else { return false }

    let inventories = before.reading.models.flatMap(\.editableDocuments).filter { !$0.isSpec }.map(
      \.anchor.file)
    return changes.allSatisfy { if case .move = $0 { true } else { false } }
      && places.allSatisfy {
        inventories.contains($0.anchor.span.file) && $0.anchor.keyPath.last == "hosts"
      }
  }

  /// Returns the conflict of a proposal that changes shared text, if it does not declare all places of that.
  private func conflict(of proposal: Proposal, at places: [Place], isDeclared: (Place) -> Bool)
    -> FixConflict?
  {
    let bystanders = places.filter { !isDeclared($0) && !Self.isTemplate($0) }
    guard let first = bystanders.first else { return nil }

    let span = first.alias?.node.span ?? first.anchor.span
    let relation = first.alias == nil ? "has the anchor of" : "is an alias of"
    let path = first.alias.map { Array(first.path.prefix($0.depth)) } ?? first.anchor.keyPath
    var conflict = FixConflict(
      path: before.path(span.file),
      reason: "\(reason(changing: path, at: span)), which \(relation) the edited value",
      culprit: proposal.identity)

    // If the anchor has to stay, the aliases that need the edit get a copy. Otherwise the others do.
    let keepsAnchor = bystanders.contains { $0.alias == nil }
    let copies = keepsAnchor ? places.filter(isDeclared) : bystanders
    conflict.replacement = AliasExpansion.rewrite(
      proposal, writingOut: copies.compactMap(\.alias), in: before)
    return conflict
  }

  private static func isTemplate(_ place: Place) -> Bool {
    place.path.first.map { key in templatePrefixes.contains(where: key.hasPrefix) } ?? false
  }

  private func reason(changing path: [String], at span: Span) -> String {
    "the edit would also change `\(path.joined(separator: "."))` at \(before.report.files.place(span))"
  }

  /// Returns a conflict for each file that has other data after edits that only add comments.
  static func changedData(before: FixState, after: FixState, edits: EditSet) -> [FixConflict] {
    edits.byPath.keys.sorted().compactMap { path in
      guard let old = before.files[path], let bytes = after.texts[path] else { return nil }
      let new = SourceFile(id: old.id, path: path, bytes: bytes)
      let isSame = DataValue.all(in: old).elementsEqual(DataValue.all(in: new)) {
        $0.path == $1.path && $0.text == $1.text
      }
      return isSame
        ? nil : FixConflict(path: path, reason: "the comment would change the file's data")
    }
  }
}

extension Finding {
  /// The locations that the finding reports or would edit.
  fileprivate var reach: [Span] {
    [span] + related.map(\.span) + fixes.flatMap(\.edits).map(\.span)
  }
}

extension Proposal {
  /// Returns whether an edit is in the text of a node.
  fileprivate func edits(_ node: DataNode) -> Bool {
    let extent = node.extent
    return edits.contains {
      $0.span.file == node.span.file && $0.span.start <= extent.upperBound
        && $0.span.end >= extent.lowerBound
    }
  }
}

extension DataNode {
  /// The offsets at which an edit changes the node. A new entry of a block collection goes at the end of the last
  /// one's line.
  var extent: ClosedRange<Int> {
    let end = Int(span.end)
    return Int(span.start)...(growsAtEnd ? tree.file.line(at: end).upperBound : end)
  }

  /// Whether a line that is added after the node can be a part of it.
  var growsAtEnd: Bool { style == .block && !isAlias }

  /// The keys that lead to the node.
  fileprivate var keyPath: [String] {
    let root = YAMLParser.parse(tree.file).documents.map(\.root).first { $0.span.contains(span) }
    return root?.path(to: span).prefix { $0.value.span.contains(span) }.compactMap(\.key?.text)
      ?? []
  }
}
