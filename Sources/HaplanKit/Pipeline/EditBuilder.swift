internal import ClusterModel
internal import FormatRegistry
internal import FormatSupport
internal import LoadBalancerFormats
internal import Rules
internal import Syntax

/// Converts a rule's abstract changes into text edits in the format of the affected file.
struct EditBuilder {
  let cluster: Cluster
  let files: [SourceFile]
  let editors: ClusterEditors
  private let configs = LoadBalancerConfigCache()

  /// Returns the edits for a fix in order, or none if the format cannot express one of its changes.
  func edits(of fix: Fix) -> [TextEdit] { marked(unmarkedEdits(of: fix), madeUp: fix.madeUp) }

  /// Returns the edits that write a fix to inherited flags into the cluster's own entry at `anchor`, or
  /// none if that entry cannot override them.
  func overridingEdits(of fix: Fix, at anchor: Span) -> [TextEdit] {
    guard let file = files[anchor.file] else { return [] }

    let inPlace = unmarkedEdits(of: fix)
    let edits = editors.edits(of: file) { $0.edits(overridingFlags: inPlace, at: anchor) }
    return marked(edits?.withoutOverlap ?? [], madeUp: fix.madeUp)
  }

  private func unmarkedEdits(of fix: Fix) -> [TextEdit] {
    var edits: [TextEdit] = []
    var removals: [Int: Set<String>] = [:]
    var made: Set<[TextEdit]> = []
    for change in fix.changes {
      if case .removeFlag(let index, let name) = change {
        removals[index, default: []].insert(name)
        continue
      }
      guard let more = self.edits(of: change) else { return [] }
      // Load balancers that share a config file need the same edits, but only once.
      if made.insert(more).inserted { edits += more }
    }
    for (index, names) in removals {
      guard cluster.flagSets.indices.contains(index),
        let more = removal(of: names, from: cluster.flagSets[index])
      else { return [] }
      edits += more
    }
    // Offsets in a filtered dump or a rendered template do not apply to the original file.
    if edits.contains(where: { files[$0.span.file]?.isVerbatim == false }) { return [] }
    return edits.withoutOverlap ?? []
  }

  /// Returns the edits with a mark on each address or DNS name that they make up, or copy from a
  /// placeholder.
  private func marked(_ edits: [TextEdit], madeUp: [MadeUpValue]) -> [TextEdit] {
    let copied = cluster.stated.marks.compactMap(\.madeUpValue).uniqued.filter { value in
      value.text.hasSubstring(".") && !value.text.hasPrefix(MadeUpValue.prefix)
        && edits.contains(where: value.isWritten)
    }
    guard !(copied + madeUp).isEmpty, let id = edits.first?.span.file,
      edits.allSatisfy({ $0.span.file == id }), let file = files[id]
    else { return edits }

    let marking = MadeUpMarking(file)
    return marking.canComment(edits, on: madeUp)
      ? marking.commenting(edits, on: copied + madeUp) : marking.prefixing(edits, names: madeUp)
  }

  private func edits(of change: Change) -> [TextEdit]? {
    switch change {
    case .setFlag(let index, let name, let value):
      guard cluster.flagSets.indices.contains(index) else { return nil }
      let set = cluster.flagSets[index]
      let place = set.flag(name)?.valueSpan ?? insertionPoint(in: set)
      return files[place.file].flatMap { FlagEditing.set(name, to: value, in: set, file: $0) }
    case .addLeaseTimings(let timings, let components, let document):
      guard let file = files[document.anchor.file] else { return nil }
      return editors.edits(of: file) {
        $0.edits(adding: timings, on: components, at: document.anchor)
      }
    case .removeFlag: return nil
    case .changeBalancer(let index, let change):
      guard cluster.balancers.indices.contains(index) else { return nil }
      let balancer = cluster.balancers[index]
      return files[balancer.span.file].flatMap {
        BalancerEditing.edits(change, of: balancer, file: $0, configs: configs)
      }
    case .replaceText(let span, let text):
      return [TextEdit(span, text)]
    }
  }

  /// Returns the edits that remove flags. A command line's flags may be in environment files, and
  /// are removed there. Returns `nil` for any other flag set that spans several files.
  private func removal(of names: Set<String>, from set: FlagSet) -> [TextEdit]? {
    let homes = Set(set.flags.filter { names.contains($0.name) }.map(\.nameSpan.file)).sorted()
    guard
      set.style == .commandLine
        || set.flags.allSatisfy({ $0.entrySpan.file == set.anchor.file })
    else { return nil }
    return homes.map { home in
      files[home].flatMap { FlagEditing.remove(names, from: set, file: $0) }
    }.allJoined
  }

  /// Returns the location for a new flag: next to similar fields, or else at the flag set's anchor.
  /// For a unit, that is the unit file, even if other flags come from environment files.
  private func insertionPoint(in set: FlagSet) -> Span {
    guard case .namedFields = set.style else { return set.anchor }
    return set.flags.last { $0.nameSpan != $0.valueSpan }?.valueSpan ?? set.anchor
  }
}
