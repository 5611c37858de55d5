internal import ClusterModel
internal import FormatRegistry
internal import FormatSupport
internal import LoadBalancerFormats
internal import Rules
internal import Syntax

/// Converts a rule's abstract changes into text edits in the format of the affected file.
///
/// A fix may have to make up a value, such as the address of a new machine. That value gets a mark,
/// so that `check` warns until the user replaces it. A mark is a comment such as
/// `# replace: c with a real zone`, or else the prefix `replace-this-` on the value.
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

    // The editor derives the override from the edits that would change the shared flags in place.
    let inPlaceEdits = unmarkedEdits(of: fix)
    let overrides = editors.edits(of: file) { editor in
      editor.edits(overridingFlags: inPlaceEdits, at: anchor)
    }
    return marked(overrides?.withoutOverlap ?? [], madeUp: fix.madeUp)
  }

  /// Returns the edits for a fix, without marks on made-up values. A partial fix could do harm, so
  /// there are none if any of its changes cannot be made.
  private func unmarkedEdits(of fix: Fix) -> [TextEdit] {
    var edits: [TextEdit] = []
    var removedNamesByFlagSet: [Int: Set<String>] = [:]
    var seenEdits: Set<[TextEdit]> = []
    for change in fix.changes {
      // All removals from one flag set are made together, below.
      if case .removeFlag(let flagSetIndex, let name) = change {
        removedNamesByFlagSet[flagSetIndex, default: []].insert(name)
        continue
      }

      guard let changeEdits = self.edits(of: change) else { return [] }
      // Load balancers that share a config file need the same edits, but only once.
      if seenEdits.insert(changeEdits).inserted { edits += changeEdits }
    }

    for (flagSetIndex, names) in removedNamesByFlagSet {
      guard cluster.flagSets.indices.contains(flagSetIndex),
        let removalEdits = removal(of: names, from: cluster.flagSets[flagSetIndex])
      else { return [] }
      edits += removalEdits
    }

    // Offsets in a filtered dump or a rendered template do not apply to the original file.
    if edits.contains(where: { files[$0.span.file]?.isVerbatim == false }) { return [] }
    // Edits that overlap contradict each other, unless they are deletions, which are merged.
    return edits.withoutOverlap ?? []
  }

  /// Returns the edits with marks on the values that the user still has to replace, where the file allows.
  ///
  /// - Parameter madeUp: The values that the fix invents, such as the address of a new machine.
  private func marked(_ edits: [TextEdit], madeUp: [MadeUpValue]) -> [TextEdit] {
    let valuesToMark = placeholders(copiedBy: edits) + madeUp
    if valuesToMark.isEmpty { return edits }

    // The form of a mark depends on the file's syntax, so edits to several files stay unmarked.
    guard let id = edits.first?.span.file, edits.allSatisfy({ $0.span.file == id }),
      let file = files[id]
    else { return edits }

    // Only the invented values decide the form. A copied one is already marked where it came from.
    let marking = MadeUpMarking(file)
    if marking.canComment(edits, on: madeUp) { return marking.commenting(edits, on: valuesToMark) }
    // JSON and multiline strings cannot take a comment, so the name itself has to be the mark.
    // A copied value gets no prefix, because it must stay equal to its original.
    return marking.prefixing(edits, names: madeUp)
  }

  /// Returns the addresses and DNS names that are already marked as made up in the cluster's files, and
  /// that the edits write again. The copies have to be replaced too, so they need marks as well.
  private func placeholders(copiedBy edits: [TextEdit]) -> [MadeUpValue] {
    let markedValues = cluster.stated.marks.compactMap(\.madeUpValue).uniqued
    return markedValues.filter { value in
      let isAddressOrDNSName = value.text.hasSubstring(".")
      // A copy of a `replace-this-` name is already marked by that prefix.
      let hasMarkPrefix = value.text.hasPrefix(MadeUpValue.prefix)
      return isAddressOrDNSName && !hasMarkPrefix && edits.contains(where: value.isWritten)
    }
  }

  /// Returns the edits for one change, or `nil` if the format of its file cannot express it, or if it
  /// refers to a flag set, a load balancer or a file that does not exist.
  private func edits(of change: Change) -> [TextEdit]? {
    switch change {
    case .setFlag(let flagSetIndex, let name, let value):
      guard cluster.flagSets.indices.contains(flagSetIndex) else { return nil }
      let flagSet = cluster.flagSets[flagSetIndex]
      // A flag set can span several files, so edit the one that has the flag or would get it.
      let location = flagSet.flag(name)?.valueSpan ?? insertionPoint(in: flagSet)
      guard let file = files[location.file] else { return nil }
      return FlagEditing.set(name, to: value, in: flagSet, file: file)

    case .addLeaseTimings(let timings, let components, let document):
      guard let file = files[document.anchor.file] else { return nil }
      return editors.edits(of: file) { editor in
        editor.edits(adding: timings, on: components, at: document.anchor)
      }

    case .addFlags(let additions):
      // Sections in one mapping may need the same new keys, so they are added together.
      return additions.grouped(by: \.section.span).map(edits(adding:)).allJoined

    case .removeFlag:
      // The caller collects removals, and passes them to `removal(of:from:)`.
      return nil

    case .changeBalancer(let balancerIndex, let balancerChange):
      guard cluster.balancers.indices.contains(balancerIndex) else { return nil }
      let balancer = cluster.balancers[balancerIndex]
      guard let file = files[balancer.span.file] else { return nil }
      return BalancerEditing.edits(balancerChange, of: balancer, file: file, configs: configs)

    case .replaceText(let span, let text):
      return [TextEdit(span, text)]
    }
  }

  /// Returns the edits that add flags to sections whose keys all start from the same mapping.
  private func edits(adding additions: [SectionFlags]) -> [TextEdit]? {
    guard let parent = additions.first?.section.span, let file = files[parent.file] else {
      return nil
    }

    var edits: [TextEdit] = []
    var data = JSONValue.object([])
    for addition in additions {
      // New flags imitate those that the section has.
      let besideOthers = cluster.flagSets(in: addition.section).last.flatMap { index in
        addition.flags.map {
          FlagEditing.set($0.name, to: $0.value, in: cluster.flagSets[index], file: file)
        }.allJoined
      }
      if let besideOthers {
        // Sections that share one list through an alias need its flags once.
        edits += besideOthers.filter { !edits.contains($0) }
        continue
      }

      let section = addition.section.value
      let own = section.data(setting: addition.flags)
      data = data.merging(
        section.patchList.map { JSONValue.list([.text(DataMerge.document(own))]).nested(under: $0) }
          ?? own)
    }
    if data.isEmpty { return edits }

    return editors.edits(of: file) { [data] in $0.edits(merging: data, into: parent) }
      .map { edits + $0 }
  }

  /// Returns the edits that remove the named flags, or `nil` if any of them cannot be removed.
  private func removal(of names: Set<String>, from flagSet: FlagSet) -> [TextEdit]? {
    // A command line's flags may be in environment files, and are removed there. Any other flag set
    // can be edited only if it is in a single file.
    if flagSet.style != .commandLine {
      let isInOneFile = flagSet.flags.allSatisfy { $0.entrySpan.file == flagSet.anchor.file }
      guard isInOneFile else { return nil }
    }

    let removedFlags = flagSet.flags.filter { names.contains($0.name) }
    var edits: [TextEdit] = []
    for id in Set(removedFlags.map(\.nameSpan.file)).sorted() {
      guard let file = files[id],
        let fileEdits = FlagEditing.remove(names, from: flagSet, file: file)
      else { return nil }
      edits += fileEdits
    }
    return edits
  }

  /// Returns a location in the file that gets a new flag. That is usually the flag set's anchor: for a
  /// unit, the unit file, even if other flags come from environment files.
  private func insertionPoint(in set: FlagSet) -> Span {
    guard case .namedFields = set.style else { return set.anchor }

    // Named fields, such as kubespray variables, can be in several files, so a new one joins the last.
    // A default or implied flag has no field, so its name and value share a borrowed span, such as
    // the anchor.
    let lastWrittenField = set.flags.last { $0.nameSpan != $0.valueSpan }
    return lastWrittenField?.valueSpan ?? set.anchor
  }
}
