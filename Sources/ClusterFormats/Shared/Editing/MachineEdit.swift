package import Syntax

/// A change to one machine in a spec or a description. A failure domain is `nil` if it is
/// unspecified.
package enum MachineEdit {
  /// The lists of machines.
  package enum List: Hashable, CaseIterable, Sendable {
    case nodes, members, balancers
  }

  /// Moves the machine to a failure domain, or assigns its first one.
  case stand(String, from: String?, in: String)
  /// Adds a machine. For an etcd member, `node` is the control-plane node that it runs on.
  case add(String, to: String?, node: String?)
  case remove(String, from: String?)

  /// Returns the edits for the cluster at `anchor`, or `nil` if the file cannot express a change.
  package static func edits(
    _ changes: [List: [MachineEdit]], in file: SourceFile, at anchor: Span, level: String?
  ) -> [TextEdit]? {
    let (input, text, level) = (FormatInput(file), EditedText(file), level ?? "zone")
    let roots = input.documents.documents.map(\.root)
    if let description = DescriptionFinder(input, documents: input.documents.documents.map(\.root))
      .groups.joined().first(where: {
        $0.anchor == anchor && !$0.isPlainSpec
      })
    {
      return DescriptionEditing(description, text: text, level: level).edits(changes)
    }
    guard let spec = roots.map({ $0["spec"] ?? $0 }).first(where: { $0.span == anchor }) else {
      return nil
    }
    let editing = SpecEditing(spec: spec, text: text, level: level)
    let edits = List.allCases.map { editing.edits($0, changes[$0] ?? []) }
    return edits.contains { $0 == nil } ? nil : Array(edits.compactMap(\.self).joined())
  }

  /// The change in the number of machines in each failure domain; `nil` if one is unspecified.
  var domainCounts: [(name: String, by: Int)]? {
    switch self {
    case .stand(_, let from, let to): from.map { [($0, -1), (to, 1)] }
    case .add(_, let to, _): to.map { [($0, 1)] }
    case .remove(_, let from): from.map { [($0, -1)] }
    }
  }

  /// The change in the total number of machines.
  var growth: Int {
    switch self {
    case .stand: 0
    case .add: 1
    case .remove: -1
    }
  }
}
