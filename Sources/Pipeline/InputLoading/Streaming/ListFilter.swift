/// Filters the Kubernetes Lists in a stream of JSON or YAML, holding one item in memory at a time.
///
/// The result is the stream with bytes removed. Text outside `items` is kept, and dropped items are not
/// checked for syntax errors.
struct ListFilter {
  enum Failure: Error, Equatable {
    /// The stream has no List, or one object exceeds the limit.
    case tooLarge
    case keepsTooMuch
    case truncated(line: Int)
    case malformed(line: Int)
  }

  private(set) var text = KeptText()
  private let limit: Int
  private let batch: Int
  private var objects = KeptObjects()
  /// The bytes that have arrived and are not yet kept or dropped.
  private var pending: [UInt8] = []
  private var nextScanThreshold: Int
  private var isJSON: Bool?
  private var isInItems = false
  private var hasItems = false
  /// The JSON nesting depth outside `items`.
  private var depth = 0
  /// Whether the last JSON string was `"items"`.
  private var isAfterItemsKey = false
  /// Whether the current JSON array has had any item, and any kept item.
  private var (hasSeenItem, hasKeptItem) = (false, false)

  /// - Parameter limit: The maximum size of the result, and of one item.
  /// - Parameter batch: The number of bytes to collect before each scan.
  init(limit: Int, batch: Int = 1 << 18) {
    self.limit = limit
    self.batch = batch
    nextScanThreshold = batch
  }

  mutating func append(_ bytes: [UInt8]) throws(Failure) {
    pending += bytes
    guard pending.count >= nextScanThreshold else { return }
    try scan(isLast: false)
    guard pending.count <= limit else { throw .tooLarge }
    // Waiting for twice the remainder keeps the rescans of a large item linear.
    nextScanThreshold = 2 * pending.count + batch
  }

  mutating func finish() throws(Failure) {
    try scan(isLast: true)
    if isJSON == true, isInItems { throw hasItems ? .truncated(line: text.cursor.line) : .tooLarge }
  }

  private mutating func scan(isLast: Bool) throws(Failure) {
    var buffer: [UInt8] = []
    swap(&buffer, &pending)
    var (used, isMalformed) = (0, false)
    buffer.withUnsafeBufferPointer { bytes in
      let raw = RawBytes(bytes: bytes)
      let first = raw.skippingWhitespace(from: bytes.starts(with: [0xEF, 0xBB, 0xBF]) ? 3 : 0)
      if isJSON == nil, first + 3 < raw.count || isLast {
        isJSON = raw.hasText("{", at: first) || raw.hasText("[", at: first)
      }
      while let isJSON, used < raw.count, !isOverLimit {
        let next =
          switch (isJSON, isInItems) {
          case (true, false): keepJSON(raw, from: used, isLast: isLast)
          case (true, true): filterJSONItem(raw, from: used, isMalformed: &isMalformed)
          case (false, false): keepYAMLLine(raw, from: used, isLast: isLast)
          case (false, true): filterYAMLItem(raw, from: used, isLast: isLast)
          }
        guard let next else { break }
        used = next
      }
      text.consume(used, of: raw)
    }
    if isMalformed { throw hasItems ? .malformed(line: text.cursor.line) : .tooLarge }
    if isOverLimit { throw hasItems ? .keepsTooMuch : .tooLarge }
    buffer.removeFirst(used)
    pending = buffer
  }

  /// Anchors take memory too, so their number is limited as well.
  private var isOverLimit: Bool { text.bytes.count > limit || text.anchors.count > limit / 8 }

  // Each step below returns the offset that it reached, or `nil` if it needs more bytes.

  private mutating func keepJSON(_ raw: RawBytes, from start: Int, isLast: Bool) -> Int? {
    var offset = start
    while offset < raw.count, !isInItems {
      if raw.hasText("\"", at: offset) {
        guard let end = raw.endOfString(at: offset) ?? (isLast ? raw.count : nil) else { break }
        isAfterItemsKey = raw.matches(offset..<end, "\"items\"")
        offset = end
        continue
      }
      // `jq .items` prints the array alone.
      if raw.hasText("[", at: offset), depth == 0 || depth == 1 && isAfterItemsKey {
        (isInItems, hasSeenItem, hasKeptItem) = (true, false, false)
      }
      if raw.hasText("[", at: offset) || raw.hasText("{", at: offset) { depth += 1 }
      if raw.hasText("]", at: offset) || raw.hasText("}", at: offset) { depth -= 1 }
      offset += 1
    }
    text.append(start..<offset, of: raw)
    return offset > start ? offset : nil
  }

  private mutating func filterJSONItem(
    _ raw: RawBytes, from start: Int, isMalformed: inout Bool
  ) -> Int? {
    let mark = raw.skippingWhitespace(from: start)
    if raw.hasText("]", at: mark) {
      isInItems = false
      return start
    }
    let lead = hasSeenItem ? mark + 1 : start
    let first = raw.skippingWhitespace(from: lead)
    guard first < raw.count else { return nil }
    if hasSeenItem && !raw.hasText(",", at: mark) || !raw.hasText("{", at: first) {
      // An array of other values is not a List, so it is kept as it is.
      (isMalformed, isInItems) = (hasSeenItem, hasSeenItem)
      return hasSeenItem ? nil : start
    }
    guard let end = raw.endOfValue(at: first) else { return nil }
    let item = RawNode(raw: raw.prefix(end), start: first, style: .json)
    let selection = objects.selection(of: item)
    hasSeenItem = true
    hasItems = hasItems || item["metadata"] != nil
    if case .drop = selection { return end }
    if hasKeptItem { text.append(mark..<lead, of: raw) }
    hasKeptItem = true
    selection.copy(item, lead..<end, to: &text)
    return end
  }

  private mutating func keepYAMLLine(_ raw: RawBytes, from start: Int, isLast: Bool) -> Int? {
    let end = raw.nextLine(after: start)
    guard isLast || raw[end - 1] == 0x0A else { return nil }
    let key = raw.matches(start..<end, "\u{FEFF}*") ? start + 3 : start
    isInItems =
      raw.matches(key..<end, "items:*") && raw.isLineEnd(at: raw.skippingSpaces(from: key + 6))
    text.append(start..<end, of: raw)
    return end
  }

  private mutating func filterYAMLItem(_ raw: RawBytes, from start: Int, isLast: Bool) -> Int? {
    let line = raw.contentLine(from: start)
    guard isLast || (line?.content ?? raw.count) + 1 < raw.count else { return nil }
    guard let line, raw.startsSequenceEntry(at: line.content) else {
      isInItems = false
      return start
    }
    let column = line.content - line.start
    guard
      let end = raw.endOfEntry(at: line.content, column: column, isKey: false)
        ?? (isLast ? raw.count : nil)
    else { return nil }
    let list = RawNode(raw: raw.prefix(end), start: line.content, style: .block(column: column))
    for item in list.values.prefix(1) {
      hasItems = hasItems || item["metadata"] != nil
      objects.selection(of: item).copy(item, start..<end, to: &text)
    }
    return end
  }
}
