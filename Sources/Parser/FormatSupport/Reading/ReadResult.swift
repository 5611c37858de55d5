package import ClusterModel
package import Syntax

extension [InputProblem] {
  /// Appends a problem.
  package mutating func report(_ message: String, _ span: Span?) {
    append(InputProblem(message, span))
  }
}

/// The result of reading one file.
package struct ReadResult: Sendable {
  /// A reason to skip a file that changes the advice for the user.
  package enum SkipCause: Sendable {
    /// The main file of the Ansible inventory directory reads this one.
    case mergedInventory
    /// The k3s or RKE2 config only joins a server, as an agent's does.
    case possibleAgent
    /// The file has only a part of a machine config, as a Talos patch does, and is not known to be for a worker.
    case partialConfig
  }

  /// One fragment for each cluster or machine that the file describes.
  package var parts: [ClusterFragment] = []
  package var problems: [InputProblem] = []
  /// Whether the file contains a document in a supported format, even one that yields no facts.
  package var isRecognized = false
  /// The problem to report if the file is a template that must be rendered first. A directory scan
  /// counts the file as skipped instead. Whatever could be read is in `parts`.
  package var template: InputProblem?
  /// The location of the node count, if that and the cluster's name are both placeholders. A scan takes such a
  /// file for a template, although it can be read.
  package var blankCount: Span?
  /// The reasons why documents were skipped, for `--verbose`.
  package var notes: [String] = []
  package var skipCause: SkipCause?
  /// The messages for standard error about slips that limit no result.
  package var notices: [String] = []
  package var disabledVIPs: [DisabledVIP] = []
  /// The decisions about the documents that may describe a cluster.
  package var outcomes: [DocumentOutcome] = []
  /// Whether the file is a spec or a description.
  package var isOwnFormat = false
  /// Whether the file exceeds a limit, so that no other way of reading it is tried.
  package var exceedsLimit = false

  package init() {}

  /// Creates a result that counts as recognized if it has any fragments.
  package init(parts: [ClusterFragment]) {
    self.parts = parts
    isRecognized = !parts.isEmpty
  }

  /// Creates at most one fragment per document, from the document itself or the items of its list.
  package init(ofObjectsIn input: FormatInput, _ part: ([DataNode]) -> ClusterFragment?) {
    self.init(parts: input.documents.documents.compactMap { part($0.root.objects) })
  }

  /// Reads each document separately. `read` returns a document's fragments, or `nil` if it is in
  /// another format. With `splitsLists`, each list item is read as a document. `keys` selects the
  /// table against which keys are validated.
  package init(
    _ input: FormatInput, detect: Detection, isRunnable: Bool = false, splitsLists: Bool = false,
    keys tool: KeyTable.Tool? = nil,
    documents read: (DataNode, FactReader) -> [ClusterFragment]?
  ) {
    let facts = FactReader(input, isRunnable: isRunnable)
    var parts: [ClusterFragment] = []
    var places: [Span] = []
    let roots = input.documents.documents.map(\.root)
    for root in splitsLists ? roots.flatMap(\.objects) : roots {
      guard let found = read(root, facts) else { continue }
      places.append(root.span)
      parts += found
      if let tool, !found.isEmpty { facts.check(root, by: tool) }
      if !found.isEmpty { facts.moveMarksAndMissingFacts(to: &parts[parts.count - 1]) }
    }
    self.init(parts: parts, of: places, facts, detect: detect)
  }

  /// Creates a result from fragments and the spans of all recognized documents.
  package init(parts: [ClusterFragment], of places: [Span], _ facts: FactReader, detect: Detection)
  {
    self.parts = parts
    isRecognized = !places.isEmpty
    problems = facts.problems
    notes = facts.notes
    addSyntaxProblems(of: facts.input, detect: detect, documents: places)
  }

  /// Whether the file was recognized and has no problems.
  package var isValid: Bool { isRecognized && problems.isEmpty }

  /// Whether the file consists entirely of valid output from a running cluster.
  package var isLiveOutput: Bool {
    isValid && parts.allSatisfy { $0.isLive || $0.flagSets.contains(where: \.isRunning) }
  }

  /// Adds the file's syntax errors, or sets `template` if template syntax explains them. If no
  /// document was recognized, this requires certain detection. `documents` are the spans of the
  /// recognized documents.
  package mutating func addSyntaxProblems(
    of input: FormatInput, detect: Detection, documents: [Span]
  ) {
    let syntax = input.documents.problems
    let isCertain = detect == .certain && !input.looksLikeScript
    guard isRecognized || (isCertain && !syntax.isEmpty) else { return }
    isRecognized = true
    var place = TemplateScan.firstControlFlow(in: input.file)
    if place == nil, let broken = syntax.compactMap(\.span).first {
      place =
        TemplateScan.firstPlaceholderLine(in: input.file, above: broken)
        ?? TemplateScan.expression(in: input.file, before: broken)
    }
    let isInside = place.map { place in documents.contains { $0.range.overlaps(place.range) } }
    if let place, !syntax.isEmpty || isInside == true {
      template = InputProblem("this file is a template; render it first", place)
    } else {
      problems += syntax
    }
  }

  /// Merges another format's result for the same file, dropping duplicate problems.
  package mutating func merge(_ other: ReadResult) {
    if parts.isEmpty { parts = other.parts } else { parts += other.parts }
    if !other.problems.isEmpty { problems = (problems + other.problems).uniqued }
    isRecognized = isRecognized || other.isRecognized
    exceedsLimit = exceedsLimit || other.exceedsLimit
    if template == nil { template = other.template }
    if blankCount == nil { blankCount = other.blankCount }
    if skipCause == nil { skipCause = other.skipCause }
    notes += other.notes
    notices += other.notices
    disabledVIPs += other.disabledVIPs
  }
}

extension ReadResult {
  /// Turns the problems that a newer release of a program may not have into marks, which do not stop a run.
  package mutating func markUnfamiliarSettings() {
    guard problems.contains(where: \.isUnfamiliar) else { return }

    let marks = problems.filter(\.isUnfamiliar).compactMap { problem in
      problem.span.map {
        TextMark(kind: .unfamiliar(problem.message), span: $0, text: "", isInUnitOrManifest: false)
      }
    }
    problems.removeAll(where: \.isUnfamiliar)
    if !parts.isEmpty { addToUsers(marks, mayBeShared: false) }
  }

  /// Marks the values that `improve` made up, and the placeholders from `plan --emit` that the file's
  /// format has not marked.
  package mutating func markGeneratedPlaceholders(in file: SourceFile) {
    guard let format = parts.first?.format else { return }
    if format == .haplan || format == .ansibleInventory {
      // JSON has no comments, and an address can have no prefix.
      let vip = MadeUpValue.vip
      let spans = parts.flatMap(\.balancers).compactMap(\.vip).filter { $0.value == vip.text }.map(
        \.span)
      let vips =
        spans.isEmpty || !file.looksLikeJSON
        ? [] : spans.uniqued.map { (value: vip, range: $0.range) }
      let marks = (MadeUpValue.all(in: file.bytes) + vips).map { value, range in
        TextMark(
          kind: .madeUp(value), span: file.span(range), text: value.text, isInUnitOrManifest: false)
      }
      addToUsers(marks, mayBeShared: format == .haplan && parts.count > 1)
    }
    let ranges = MarkedPlaceholder.ranges(in: file.bytes)
    guard !ranges.isEmpty else { return }
    let known = Set(
      parts.flatMap(\.stated.marks).filter { $0.kind == .placeholder && $0.span.file == file.id }
        .flatMap(\.span.range))
    parts[0].stated.marks += ranges.filter { !known.contains($0.lowerBound) }.map { range in
      TextMark(
        kind: .placeholder, span: file.span(range), text: file.text(range),
        isInUnitOrManifest: false)
    }
  }

  /// Gives each mark to the clusters that use its value, which they may inherit. If none does, the mark
  /// goes to the cluster that starts nearest above it.
  private mutating func addToUsers(_ marks: [TextMark], mayBeShared: Bool) {
    let spans = mayBeShared && !marks.isEmpty ? parts.map(\.editableSpans) : []
    for mark in marks {
      let users = spans.indices.filter { spans[$0].contains(where: mark.span.overlaps) }
      let nearest = parts.lastIndex { $0.anchor.start <= mark.span.start } ?? 0
      for index in users.isEmpty ? [nearest] : users { parts[index].stated.marks.append(mark) }
    }
  }
}

extension ClusterFragment {
  /// The locations of the machines and the other values in which a fix may have made something up.
  fileprivate var editableSpans: [Span] {
    let machines = nodes.map(\.span) + members.map(\.span) + balancers.map(\.span)
    let domains =
      nodes.flatMap(\.domains) + members.flatMap(\.domains) + balancers.flatMap(\.domains)

    var addresses = nodes.flatMap(\.addresses) + members.flatMap { $0.clientURLs + $0.peerURLs }
    addresses += balancers.flatMap { [$0.address, $0.vip].compactMap(\.self) }
    addresses += balancers.flatMap { $0.backends?.value.map(\.text) ?? [] }

    let flags = flagSets.flatMap(\.flags).map(\.entrySpan)
    return machines + domains.map(\.span) + addresses.map(\.span) + flags
  }
}
