/// The parts of a value to keep. A dictionary literal selects mapping entries: the first matching key
/// applies, a final `*` matches any suffix, and entries without a match are dropped.
indirect enum FieldSelection: Sendable, ExpressibleByDictionaryLiteral {
  case keep
  case drop
  case entries([(key: StaticString, selection: FieldSelection)])
  case elements(FieldSelection, where: @Sendable (RawNode) -> Bool = { _ in true })
  /// The same selection without JSON's indentation, for objects that a cluster has thousands of.
  case compact(FieldSelection)

  init(dictionaryLiteral entries: (StaticString, FieldSelection)...) {
    self = .entries(entries.map { (key: $0.0, selection: $0.1) })
  }

  /// Appends the selected bytes of `range`, which is the text of `node` with its key and indentation.
  func copy(_ node: RawNode, _ range: Range<Int>, to text: inout KeptText, isCompact: Bool = false)
  {
    func append(_ range: Range<Int>) { text.append(range, of: node.raw, isCompact: isCompact) }
    switch self {
    case .drop: return
    case .keep: return append(range)
    case .compact(let inner): return inner.copy(node, range, to: &text, isCompact: node.isJSON)
    case .entries, .elements: break
    }
    var end: Int?
    var needsComma = false
    for member in node.members {
      if end == nil { append(range.lowerBound..<member.start) }
      let memberEnd = min(node.end(of: member), range.upperBound)
      guard member.start <= memberEnd else { break }
      end = memberEnd
      var selection = selection(of: member)
      if case .drop = selection {
        if member.isRemovable { continue }
        selection = .keep
      }
      if needsComma { append(member.start - 1..<member.start) }
      needsComma = node.isJSON
      selection.copy(member.value, member.start..<memberEnd, to: &text, isCompact: isCompact)
    }
    append((end ?? range.lowerBound)..<range.upperBound)
  }

  private func selection(of member: RawNode.Member) -> FieldSelection {
    switch self {
    case .entries(let entries):
      entries.first { member.value.raw.matches(member.key, $0.key) }?.selection ?? .drop
    case .elements(let selection, let isKept): isKept(member.value) ? selection : .drop
    case .keep, .drop, .compact: self
    }
  }
}
