package import ClusterModel
package import FormatSupport
internal import SpecFormats
package import Syntax

/// Edits the specs and descriptions of one file. It parses the file once, however many clusters that has.
/// Each function takes a cluster's anchor, and returns `nil` if the file cannot express the change.
package final class ClusterEditor {
  private let input: FormatInput
  private let text: EditedText
  private lazy var roots = input.documents.documents.map(\.root)
  private lazy var descriptions = Dictionary(
    DescriptionFinder(input, documents: roots).groups.joined().map { ($0.anchor, $0) },
    uniquingKeysWith: { first, _ in first })
  private lazy var specs = Dictionary(
    roots.map { $0["spec"] ?? $0 }.map { ($0.span, $0) }, uniquingKeysWith: { first, _ in first })

  package init(_ file: SourceFile) {
    input = FormatInput(file)
    text = EditedText(file)
  }

  /// Returns the edits that keep the form in which the cluster lists its machines. `level` is the
  /// failure-domain type that the changes are about.
  package func edits(_ changes: [MachineEdit.List: [MachineEdit]], at anchor: Span, level: String?)
    -> [TextEdit]?
  {
    let level = level ?? "zone"
    if let description = description(at: anchor) {
      return DescriptionEditing(description, text: text, level: level).edits(changes)
    }
    guard let spec = spec(at: anchor) else { return nil }
    let editing = SpecEditing(spec: spec, text: text, level: level)
    return MachineEdit.List.allCases.map { editing.edits($0, changes[$0] ?? []) }.allJoined
  }

  /// Returns the edits that point the endpoint at a shared address. In a spec, they can only add a
  /// new VIP to a count of load balancers.
  package func edits(
    sharingEndpoint host: String, isNewVIP: Bool, needsBalancer: Bool, at anchor: Span
  )
    -> [TextEdit]?
  {
    if let description = description(at: anchor) {
      return DescriptionEditing(description, text: text, level: "zone")
        .endpointEdits(host: host, isNewVIP: isNewVIP, needsBalancer: needsBalancer)
    }
    guard isNewVIP, !needsBalancer, let spec = spec(at: anchor),
      spec["controlPlane"]?["endpoint"] == nil,
      let balancers = spec["loadBalancers"], balancers.kind == .mapping
    else { return nil }
    return text.addition(of: [(key: "vip", value: text.scalar(host))], to: balancers)
  }

  /// Returns the edits that give a spec the changes between two converted versions of it.
  package func edits(
    from old: JSONValue, to new: JSONValue, adding additions: [MachineEdit], at anchor: Span
  ) -> [TextEdit]? {
    let patch = SpecPatch(text: text, additions: additions.filter { $0.action == .add })
    return spec(at: anchor).flatMap { patch.edits(ofSpec: $0, from: old, to: new) }
  }

  /// Returns the edits that give components their first leader election timings.
  package func edits(adding timings: LeaseTimings, on components: [Component], at anchor: Span)
    -> [TextEdit]?
  {
    let section =
      description(at: anchor).map { NewLeaseSection($0, text: text) }
      ?? spec(at: anchor).map { NewLeaseSection(spec: $0, text: text) }
    return section?.edits(setting: timings, on: components)
  }

  /// Returns the edits that add data to the mapping at a span, in any YAML or JSON file.
  package func edits(merging data: JSONValue, into span: Span) -> [TextEdit]? {
    guard let root = roots.first(where: { $0.span.contains(span) }) else { return nil }

    let candidates = [root] + root.path(to: span).map(\.value)
    guard let mapping = candidates.first(where: { $0.span == span }) else { return nil }
    return DataMerge(in: root, text: text).edits(merging: data, into: mapping)
  }

  /// Returns edits to the cluster's own entry that take the place of edits to its inherited flags.
  package func edits(overridingFlags edits: [TextEdit], at anchor: Span) -> [TextEdit]? {
    overrides(at: anchor)?.edits(replacing: edits, repeating: .changedFlags)
  }

  /// Returns edits to the cluster's own entry that take the place of edits to its inherited machines.
  package func edits(overridingMachines edits: [TextEdit], at anchor: Span) -> [TextEdit]? {
    overrides(at: anchor)?.edits(replacing: edits, repeating: .wholeValue)
  }

  private func overrides(at anchor: Span) -> OverrideEditing? {
    descriptions[anchor].map { OverrideEditing($0, documents: roots, text: text) }
  }

  /// Returns whether the cluster is written in the user's own keys.
  package func isDescription(at anchor: Span) -> Bool { descriptions[anchor]?.isPlainSpec == false }

  private func description(at anchor: Span) -> Description? {
    descriptions[anchor].flatMap { $0.isEditable && !$0.isPlainSpec ? $0 : nil }
  }

  private func spec(at anchor: Span) -> DataNode? {
    guard let description = descriptions[anchor] else { return specs[anchor] }
    return description.isEditable && description.isPlainSpec ? description.root : nil
  }
}
