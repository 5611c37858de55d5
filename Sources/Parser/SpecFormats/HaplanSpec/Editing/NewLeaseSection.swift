package import ClusterModel
package import FormatSupport
package import Syntax

/// Adds the three leader election durations to a spec or a description that sets none of them.
package struct NewLeaseSection {
  /// The place for one component's durations.
  private struct Place {
    /// The innermost mapping that exists. It may be empty or have no value.
    let mapping: DataNode
    /// The keys to create below it, outermost first.
    var missingKeys: [String] = []
    /// Whether the durations get their flags' names, rather than short ones such as `lease_duration`.
    var usesFlagNames = false
  }

  /// The mapping with the cluster's own keys.
  private let ownKeys: DataNode
  private let isSpec: Bool
  private let text: EditedText

  package init(spec: DataNode, text: EditedText) {
    ownKeys = spec
    isSpec = true
    self.text = text
  }

  package init(_ description: Description, text: EditedText) {
    ownKeys = description.wrappedKeys ?? description.root
    isSpec = false
    self.text = text
  }

  /// Returns the edits, or `nil` if a section is an alias or no mapping.
  package func edits(setting timings: LeaseTimings, on components: [Component]) -> [TextEdit]? {
    let places = places(for: components)
    guard !places.isEmpty else { return nil }

    // If a section ends where its parent does, its own new lines must come first.
    let innermostFirst = places.grouped { $0.mapping.span }.sorted {
      $0[0].mapping.span.start > $1[0].mapping.span.start
    }
    return innermostFirst.map { edits(adding: timings, at: $0) }.allJoined
  }

  // MARK: Places

  private func places(for components: [Component]) -> [Place] {
    if isSpec, let controlPlane = ownKeys["controlPlane"], controlPlane.kind == .mapping {
      return components.map { placeInSpec(for: $0, below: controlPlane) }
    }

    // A section such as `leader_election: {enabled: true}` applies to both components.
    if components.count > 1, let shared = section(in: ownKeys, where: Self.isAboutElection) {
      return [Place(mapping: shared)]
    }
    return components.map(placeInDescription)
  }

  private func placeInSpec(for component: Component, below controlPlane: DataNode) -> Place {
    var mapping = controlPlane
    var keys = [component == .scheduler ? "scheduler" : "controllerManager", "flags"][...]
    while let key = keys.first, !mapping.isAlias, let inner = mapping[key] {
      mapping = inner
      keys.removeFirst()
    }
    return Place(mapping: mapping, missingKeys: Array(keys), usesFlagNames: true)
  }

  private func placeInDescription(for component: Component) -> Place {
    let electionKey = key(["leader", "election"])
    func isAboutComponent(_ terms: KeyTerms) -> Bool {
      terms.subject == .component(component) && terms.hasOnlySubjectsAndFillers
    }

    let parents = [ownKeys, section(in: ownKeys) { $0.subject == .controlPlane }]
    let existing = parents.firstResult { parent in
      parent.flatMap { section(in: $0, where: isAboutComponent) }
    }
    guard let existing else {
      // The short name may be taken by a value, as in `scheduler: true`.
      let words = component == .scheduler ? ["scheduler"] : ["controller", "manager"]
      let name = key(ownKeys[key(words)] == nil ? words : ["kube"] + words)
      return Place(mapping: ownKeys, missingKeys: [name, electionKey])
    }

    if let election = section(in: existing, where: Self.isAboutElection) {
      return Place(mapping: election)
    }
    if let flags = section(in: existing, where: { $0.has(.flags) }) {
      return Place(mapping: flags, usesFlagNames: true)
    }
    // The same applies to `leader_election: true`.
    return Place(mapping: existing, missingKeys: existing[electionKey] == nil ? [electionKey] : [])
  }

  private static func isAboutElection(_ terms: KeyTerms) -> Bool {
    terms.has(.election) && terms.subjects.isEmpty
  }

  /// Returns the first mapping that is written directly in another, under a key with such terms.
  private func section(in mapping: DataNode, where matches: (KeyTerms) -> Bool) -> DataNode? {
    mapping.writtenChildren.first { child in
      child.value.kind == .mapping && child.key.flatMap { KeyTerms($0.text) }.map(matches) == true
    }?.value
  }

  // MARK: Text

  /// Returns a key in the letter case of the description's first key of several words.
  private func key(_ words: [String]) -> String {
    let entries = ownKeys.entries + ownKeys.entries.flatMap(\.value.entries)
    let model = entries.map(\.key.text).first {
      KeyTerms($0) != nil && KeyTerms.words(of: $0).count > 1
    }
    if let separator = ["_", "-"].first(where: { model?.hasSubstring($0) == true }) {
      return words.joined(separator: separator)
    }
    return words[0] + words.dropFirst().map { $0.prefix(1).uppercased() + $0.dropFirst() }.joined()
  }

  private func durations(_ timings: LeaseTimings, at place: Place) -> [(key: String, value: String)]
  {
    LeaderElection.Timing.allCases.map { timing in
      let shortName = key(timing.flag.split(separator: "-").suffix(2).map(String.init))
      let value = text.scalar(GoDuration.format(timings[timing]))
      return (place.usesFlagNames ? timing.flag : shortName, value)
    }
  }

  /// Returns the edits for places that are all in the same mapping.
  private func edits(adding timings: LeaseTimings, at places: [Place]) -> [TextEdit]? {
    let mapping = places[0].mapping
    guard mapping.style == .block, let last = mapping.writtenChildren.last, last.key != nil else {
      let entries = places.flatMap { place in
        place.missingKeys.reversed().reduce(durations(timings, at: place)) { inner, key in
          [(key, text.mapping(inner))]
        }
      }
      return text.addition(of: entries, to: mapping)
    }

    // The first key of a list item follows a dash.
    let indent = String(repeating: " ", count: text.prefix(of: Int(last.span.start)).count)
    let step = indentationStep
    let lines = places.flatMap { place in
      let durations = durations(timings, at: place).map { "\($0.key): \($0.value)" }
      return place.missingKeys.reversed().reduce(durations) { inner, key in
        ["\(key):"] + inner.map { step + $0 }
      }
    }
    return [text.insertionOfLines(lines.map { indent + $0 }, below: Int(last.span.end))]
  }

  /// The spaces by which the cluster's first nested block mapping is indented.
  private var indentationStep: String {
    let widths = ownKeys.writtenChildren.compactMap { child -> Int? in
      guard child.value.style == .block, let inner = child.value.writtenChildren.first,
        inner.key != nil
      else { return nil }
      return text.prefix(of: Int(inner.span.start)).count
        - text.prefix(of: Int(child.span.start)).count
    }
    return String(repeating: " ", count: max(2, widths.first ?? 2))
  }
}

extension Description {
  /// The mapping under the only key, such as `cluster`, if that key holds the machines without being about them.
  fileprivate var wrappedKeys: DataNode? {
    let children = root.writtenChildren
    guard children.count == 1, let wrapper = children.first, wrapper.value.kind == .mapping,
      wrapper.key.flatMap({ KeyTerms($0.text)?.subject }) == nil,
      lists.contains(where: { wrapper.value.span.contains($0.span) })
    else { return nil }
    return wrapper.value
  }
}
