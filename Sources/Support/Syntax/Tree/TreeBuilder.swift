/// Builds a file's trees from parser events, and enforces the limits that bound the cost of hostile
/// input.
struct TreeBuilder {
  /// A collection that is not closed yet.
  struct Frame {
    let index: Int
    var count = 0
    /// The depth of the deepest descendant, measured from the root and following aliases.
    var maxDescendantDepth: Int
    let expandedBefore: Int
    let anchor: String?
  }

  struct Anchor {
    let index: Int
    /// The number of nodes in the subtree, following aliases, or `nil` until the node is closed.
    let size: Int?
    let height: Int
  }

  let file: SourceFile
  let notation: DataTree.Notation
  let bytes: UnsafeBufferPointer<UInt8>
  private(set) var documents: [DataTree] = []
  private(set) var problems: [InputProblem] = []
  /// Whether the input was deliberately truncated, so that the resulting error is not reported.
  var isCut = false
  /// Set by a limit or a syntax error; the parser must then stop.
  private(set) var stoppedAt: Int?
  var records: [TreeRecord] = []
  var pool: [UInt8] = []
  private(set) var frames: [Frame] = []
  /// The end offset of the most recently closed node.
  private var lastEnd: UInt32 = 0
  private var anchors: [String: Anchor] = [:]
  private var expandedNodeCount = 0
  /// Whether the alias expansion limit has been reported, which happens only once.
  private var hasReportedAliasLimit = false
  private var aliasedNodeCount = 0
  private var documentCount = 0
  private var nodeCount = 0

  init(file: SourceFile, notation: DataTree.Notation, bytes: UnsafeBufferPointer<UInt8>) {
    self.file = file
    self.notation = notation
    self.bytes = bytes
  }

  mutating func report(_ problem: InputProblem) {
    guard problems.count < SyntaxLimits.problems else { return }
    problems.append(problem)
    problems[problems.count - 1].misread = problem.misread ?? problem.span
  }

  /// Reports a fatal error. Nothing is reported after it.
  mutating func stop(_ message: String, _ start: Int, _ end: Int, related: [InputProblem.Note] = [])
  {
    guard stoppedAt == nil else { return }
    stoppedAt = start
    if isCut { return }
    let place = Span(file.id, start, end)
    problems.append(InputProblem(message, place, related: related, misread: place))
  }

  /// Stops parsing truncated input and reports the reason for the truncation.
  mutating func stopAtTruncation(_ message: String, _ start: Int, _ end: Int) {
    isCut = false
    stoppedAt = nil
    stop(message, start, end)
  }

  mutating func beginDocument(at offset: Int) {
    guard documentCount < SyntaxLimits.documents else {
      let limit = SyntaxLimits.documents
      return stop("the file has more than \(limit) documents", offset, offset)
    }
    documentCount += 1
  }

  /// Ends the document, discarding it if it is empty.
  mutating func endDocument(isComplete: Bool = true) {
    defer { reset() }
    guard let root = records.first else { return }
    let isEmpty = root.kind == .scalar && root.start == root.end
    guard !isEmpty, isComplete || root.kind == .mapping else { return }
    nodeCount += records.count
    documents.append(
      DataTree(
        file: file, notation: notation, records: records.exactCopy, pool: pool.exactCopy))
  }

  /// Closes the collections that an error left open, and keeps the document if it is a mapping.
  mutating func abandonDocument() {
    while let frame = frames.last {
      if records[frame.index].kind == .mapping, frame.count % 2 == 1 {
        appendMissingValue()
        frames[frames.count - 1].count += 1
      }
      close(end: nil)
    }
    endDocument(isComplete: false)
  }

  private mutating func appendMissingValue() {
    var record = TreeRecord(
      start: lastEnd, end: lastEnd, bodyStart: lastEnd, kind: .scalar, style: .plain)
    record.subtreeEnd = UInt32(truncatingIfNeeded: records.count + 1)
    record.textStart = lastEnd
    records.append(record)
  }

  private mutating func reset() {
    records.removeAll(keepingCapacity: true)
    pool.removeAll(keepingCapacity: true)
    frames.removeAll(keepingCapacity: true)
    if !anchors.isEmpty { anchors.removeAll() }
    expandedNodeCount = 0
    aliasedNodeCount = 0
  }

  mutating func addScalar(
    start: Int, end: Int, bodyStart: Int, style: DataNode.Style,
    text: UnsafeBufferPointer<UInt8>?, flags: TreeRecord.Flags = [], anchor: String? = nil
  ) {
    guard countNode(at: start) else { return }
    var record = TreeRecord(
      start: UInt32(truncatingIfNeeded: start), end: UInt32(truncatingIfNeeded: end),
      bodyStart: UInt32(truncatingIfNeeded: bodyStart), kind: .scalar, style: style, flags: flags)
    record.subtreeEnd = UInt32(truncatingIfNeeded: records.count + 1)
    let quote = style == .singleQuoted || style == .doubleQuoted ? 1 : 0
    record.textStart = UInt32(truncatingIfNeeded: bodyStart + quote)
    if let text, !text.isEmpty {
      record.textLength = UInt32(truncatingIfNeeded: text.count)
      let source = bodyStart + quote..<max(bodyStart + quote, end - quote)
      let isSame =
        source.upperBound <= bytes.count
        && ByteSearch.isEqual(text, UnsafeBufferPointer(rebasing: bytes[source]))
      if !isSame {
        record.textStart = UInt32(truncatingIfNeeded: pool.count)
        record.flags.insert(.pooled)
        pool.append(contentsOf: text)
      }
    }
    if let anchor { anchors[anchor] = Anchor(index: records.count, size: 1, height: 0) }
    lastEnd = record.end
    records.append(record)
  }

  /// Truncates the last plain scalar at the offset of a syntax error.
  mutating func cutLastValue(at end: Int) {
    guard let last = records.indices.last, records[last].kind == .scalar,
      records[last].style == .plain, !records[last].flags.contains(.alias),
      (Int(records[last].bodyStart)..<Int(records[last].end)).contains(end)
    else { return }
    let start = Int(records[last].bodyStart)
    let kept = bytes[start..<end].lastIndex { !$0.isWhitespace }.map { $0 + 1 } ?? start
    records[last].flags.remove(.pooled)
    records[last].textStart = records[last].bodyStart
    records[last].textLength = UInt32(truncatingIfNeeded: kept - start)
    records[last].end = UInt32(truncatingIfNeeded: kept)
    lastEnd = records[last].end
  }

  mutating func open(
    _ kind: DataNode.Kind, _ style: DataNode.Style, start: Int, bodyStart: Int,
    anchor: String? = nil
  ) {
    guard frames.count < SyntaxLimits.depth else {
      let limit = SyntaxLimits.depth
      return stop("lists and mappings are nested more than \(limit) levels deep", start, start + 1)
    }
    guard countNode(at: start) else { return }
    if let anchor { anchors[anchor] = Anchor(index: records.count, size: nil, height: 0) }
    frames.append(
      Frame(
        index: records.count, maxDescendantDepth: frames.count + 1,
        expandedBefore: expandedNodeCount - 1,
        anchor: anchor))
    lastEnd = UInt32(truncatingIfNeeded: start)
    records.append(
      TreeRecord(
        start: UInt32(truncatingIfNeeded: start), end: UInt32(truncatingIfNeeded: start),
        bodyStart: UInt32(truncatingIfNeeded: bodyStart), kind: kind, style: style))
  }

  /// Closes the innermost collection; without an end it ends with its last child.
  mutating func close(end: Int?) {
    guard let frame = frames.popLast() else { return }
    let isMapping = records[frame.index].kind == .mapping
    if let end { lastEnd = UInt32(truncatingIfNeeded: end) }
    lastEnd = max(lastEnd, records[frame.index].bodyStart)
    records[frame.index].end = lastEnd
    records[frame.index].subtreeEnd = UInt32(truncatingIfNeeded: records.count)
    records[frame.index].count = UInt32(isMapping ? frame.count / 2 : frame.count)
    if let outer = frames.indices.last {
      frames[outer].maxDescendantDepth = max(
        frames[outer].maxDescendantDepth, frame.maxDescendantDepth)
    }
    if let anchor = frame.anchor, anchors[anchor]?.index == frame.index {
      anchors[anchor] = Anchor(
        index: frame.index, size: expandedNodeCount - frame.expandedBefore,
        height: frame.maxDescendantDepth - frames.count)
    }
    if isMapping, frame.count > 2 { reportDuplicateKeys(of: frame.index) }
  }

  /// Adds an alias. It is null unless its anchor is on an earlier, closed node.
  mutating func addAlias(_ name: String, start: Int, end: Int) {
    guard countNode(at: start) else { return }
    var record = TreeRecord(
      start: UInt32(truncatingIfNeeded: start), end: UInt32(truncatingIfNeeded: end),
      bodyStart: UInt32(truncatingIfNeeded: start), kind: .scalar, style: .plain, flags: .alias)
    record.subtreeEnd = UInt32(truncatingIfNeeded: records.count + 1)
    if let target = resolve(name, Span(file.id, start, end)) {
      record.textStart = UInt32(truncatingIfNeeded: target)
    }
    lastEnd = record.end
    records.append(record)
  }

  /// Returns the anchored node if following the alias keeps the document within its limits.
  private mutating func resolve(_ name: String, _ span: Span) -> Int? {
    guard let anchor = anchors[name] else {
      report(
        InputProblem("undefined alias; define its anchor first, or quote the value", span))
      return nil
    }
    guard let size = anchor.size else {
      let note = InputProblem.Note("&\(name) is defined here", place(of: anchor.index))
      report(
        InputProblem("the alias *\(name) is used inside its own anchor", span, related: [note]))
      return nil
    }
    guard frames.count + anchor.height <= SyntaxLimits.depth else {
      let limit = SyntaxLimits.depth
      report(InputProblem("expanding *\(name) nests values more than \(limit) levels deep", span))
      return nil
    }
    guard aliasedNodeCount + size <= SyntaxLimits.aliasedNodes else {
      let limit = SyntaxLimits.aliasedNodes
      if !hasReportedAliasLimit {
        report(InputProblem("the aliases up to *\(name) expand to more than \(limit) values", span))
        hasReportedAliasLimit = true
      }
      return nil
    }
    aliasedNodeCount += size
    expandedNodeCount += size
    if let innermost = frames.indices.last {
      frames[innermost].maxDescendantDepth = max(
        frames[innermost].maxDescendantDepth, frames.count + anchor.height)
    }
    return anchor.index
  }

  func place(of index: Int) -> Span {
    Span(file.id, Int(records[index].start), Int(records[index].end))
  }

  /// Counts a new node in its parent, or returns `false` if the file has too many nodes.
  private mutating func countNode(at offset: Int) -> Bool {
    guard stoppedAt == nil else { return false }
    guard nodeCount + records.count < SyntaxLimits.nodes else {
      stop("the file has more than \(SyntaxLimits.nodes) values", offset, offset)
      return false
    }
    expandedNodeCount += 1
    if frames.count > 0 { frames[frames.count - 1].count += 1 }
    return true
  }

}

extension Array {
  /// A copy without spare capacity, so that a small document after a large one stays small and the
  /// builder keeps its buffer.
  fileprivate var exactCopy: [Element] { withUnsafeBufferPointer { Array($0) } }
}
