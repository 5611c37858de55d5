package import ClusterModel
package import Syntax

extension [InputProblem] {
  /// Adds what is wrong at a place.
  mutating func report(_ message: String, _ span: Span?) { append(InputProblem(message, span)) }
}

/// What was read of one file.
package struct ReadResult: Sendable {
  /// One for each cluster, or each machine, that a document speaks of.
  package var parts: [ClusterPart] = []
  package var problems: [InputProblem] = []
  /// Whether the file holds a document of the format, also one that says nothing of use.
  package var isRecognised = false
  /// Where the file is a template that cannot be read before it is rendered: a problem for a file
  /// that was named, a counted skip in a walk. What could be read of it is in `parts`.
  package var template: InputProblem?
  /// What was left out, and why, for `--verbose`.
  package var notes: [String] = []
  /// Whether the file exceeds a limit, so that no other way of reading it is tried.
  var exceedsLimit = false

  package init() {}

  /// What a text says that is a format's where it says anything.
  init(parts: [ClusterPart]) {
    self.parts = parts
    isRecognised = !parts.isEmpty
  }

  /// What the objects of each document say together: those of a list, or the one that it is.
  init(ofObjectsIn input: FormatInput, _ part: ([DataNode]) -> ClusterPart?) {
    self.init(parts: input.documents.documents.compactMap { part($0.root.objects) })
  }

  /// What the documents of a file say, each read by itself. `read` gives a document's parts, none
  /// where it says nothing of a cluster, and `nil` where it is not the format's. `splitsLists`: the
  /// objects of lists are read one by one; `keys`: whose they have.
  init(
    _ input: FormatInput, claim: Claim, isRunnable: Bool = false, splitsLists: Bool = false,
    keys tool: KeyTable.Tool? = nil,
    documents read: (DataNode, FactReader) -> [ClusterPart]?
  ) {
    let facts = FactReader(input, isRunnable: isRunnable)
    var parts: [ClusterPart] = []
    var places: [Span] = []
    let roots = input.documents.documents.map(\.root)
    for root in splitsLists ? roots.flatMap(\.objects) : roots {
      guard let found = read(root, facts) else { continue }
      places.append(root.span)
      parts += found
      if let tool, !found.isEmpty { facts.check(root, by: tool) }
      if !found.isEmpty { facts.give(to: &parts[parts.count - 1]) }
    }
    self.init(parts: parts, of: places, facts, claim: claim)
  }

  /// What documents of a format say together; `places` are those of all.
  init(parts: [ClusterPart], of places: [Span], _ facts: FactReader, claim: Claim) {
    self.parts = parts
    isRecognised = !places.isEmpty
    problems = facts.problems
    notes = facts.notes
    addSyntaxProblems(of: facts.input, claim: claim, documents: places)
  }

  /// Whether something was read, and nothing is wrong with it.
  var isFaultless: Bool { isRecognised && problems.isEmpty }

  /// Whether it is what a running cluster answered, and all of it.
  var isAnswer: Bool {
    isFaultless && parts.allSatisfy { $0.isLive || $0.flagSets.contains(where: \.isRunning) }
  }

  /// Adds what keeps the file's syntax from being read: as a template, where it is one. A broken
  /// file without a document that was recognised is the format's only where the format is certain
  /// of it. `documents` are the places of those that were recognised.
  mutating func addSyntaxProblems(of input: FormatInput, claim: Claim, documents: [Span]) {
    let syntax = input.documents.problems
    let isCertain = claim == .certain && !input.looksLikeScript
    guard isRecognised || (isCertain && !syntax.isEmpty) else { return }
    isRecognised = true
    var place = TemplateScan.firstControlFlow(in: input.file)
    if place == nil, let broken = syntax.lazy.compactMap(\.span).first {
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

  /// Adds what another format read of the same file; a problem that both found counts once.
  package mutating func merge(_ other: ReadResult) {
    if parts.isEmpty { parts = other.parts } else { parts += other.parts }
    for problem in other.problems where !problems.contains(problem) { problems.append(problem) }
    isRecognised = isRecognised || other.isRecognised
    exceedsLimit = exceedsLimit || other.exceedsLimit
    if template == nil { template = other.template }
    notes += other.notes
  }
}
