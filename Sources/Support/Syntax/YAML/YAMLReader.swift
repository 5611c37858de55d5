import CLibYAML

/// Makes one pass over libyaml's events. This is a class because libyaml keeps the parser's
/// address.
final class YAMLReader {
  /// An encoding error.
  struct Fault {
    let message: String
    let offset: Int
  }

  private let parser: UnsafeMutablePointer<yaml_parser_t>
  private let event: UnsafeMutablePointer<yaml_event_t>
  private let bytes: UnsafeBufferPointer<UInt8>
  private let range: Range<Int>
  private var cursor: ByteCursor

  init?(_ range: Range<Int>, of bytes: UnsafeBufferPointer<UInt8>) {
    parser = .allocate(capacity: 1)
    event = .allocate(capacity: 1)
    self.bytes = bytes
    self.range = range
    cursor = ByteCursor(UnsafeBufferPointer(rebasing: bytes[range]), base: range.lowerBound)
    guard yaml_parser_initialize(parser) != 0 else { return nil }
    // With an explicit encoding, libyaml skips BOM detection. The BOM is already removed.
    yaml_parser_set_encoding(parser, YAML_UTF8_ENCODING)
    yaml_parser_set_input_string(
      parser, bytes.baseAddress.map { $0 + range.lowerBound }, range.count)
  }

  deinit {
    yaml_parser_delete(parser)
    parser.deallocate()
    event.deallocate()
  }

  /// Feeds the builder until the input ends, is invalid or exceeds a limit.
  func read(into builder: inout TreeBuilder) -> Fault? {
    while builder.stoppedAt == nil {
      guard yaml_parser_parse(parser, event) != 0 else {
        if parser.pointee.error == YAML_READER_ERROR { return fault() }
        reportError(to: &builder)
        break
      }
      let type = event.pointee.type
      handle(type, &builder)
      yaml_event_delete(event)
      if type == YAML_STREAM_END_EVENT { return nil }
    }
    builder.abandonDocument()
    return nil
  }

  @inline(__always)
  private func handle(_ type: yaml_event_type_t, _ builder: inout TreeBuilder) {
    switch type {
    case YAML_SCALAR_EVENT: addScalar(&builder)
    case YAML_MAPPING_START_EVENT:
      let data = event.pointee.data.mapping_start
      let isFlow = data.style == YAML_FLOW_MAPPING_STYLE
      open(.mapping, isFlow, data.anchor, hasTag: data.tag != nil, &builder)
    case YAML_SEQUENCE_START_EVENT:
      let data = event.pointee.data.sequence_start
      let isFlow = data.style == YAML_FLOW_SEQUENCE_STYLE
      open(.sequence, isFlow, data.anchor, hasTag: data.tag != nil, &builder)
    case YAML_MAPPING_END_EVENT, YAML_SEQUENCE_END_EVENT:
      // Only a closing bracket has a width. libyaml puts the end of a block at the next token.
      let start = event.pointee.start_mark.index
      let end = event.pointee.end_mark.index
      builder.close(end: end > start ? cursor.offset(of: end) : nil)
    case YAML_ALIAS_EVENT:
      let name = event.pointee.data.alias.anchor.map { String(cString: $0) } ?? ""
      let (start, end) = span()
      builder.addAlias(name, start: start, end: end)
    case YAML_DOCUMENT_START_EVENT:
      builder.beginDocument(at: cursor.offset(of: event.pointee.start_mark.index))
    case YAML_DOCUMENT_END_EVENT: builder.endDocument()
    default: break
    }
  }

  @inline(__always)
  private func span() -> (start: Int, end: Int) {
    let start = cursor.offset(of: event.pointee.start_mark.index)
    return (start, max(start, cursor.offset(of: event.pointee.end_mark.index)))
  }

  @inline(__always)
  private func addScalar(_ builder: inout TreeBuilder) {
    var (start, end) = span()
    let data = event.pointee.data.scalar
    let style = Self.style(data.style)
    var bodyStart = start
    var flags: TreeRecord.Flags = []
    if data.anchor != nil || data.tag != nil {
      bodyStart = min(YAMLProperties.skip(from: start, bytes, limit: end), end)
      if let tag = data.tag, YAMLProperties.isStringTag(tag) { flags.insert(.stringTag) }
    }
    if style == .literal || style == .folded { end = trimmedEnd(bodyStart, end) }
    let text = UnsafeBufferPointer(start: data.value, count: data.length)
    let filled = ShellLexer.fill(text, of: builder.file)
    (filled ?? []).withUnsafeBufferPointer {
      builder.addScalar(
        start: start, end: end, bodyStart: bodyStart, style: style, text: filled == nil ? text : $0,
        flags: flags, anchor: data.anchor.map { String(cString: $0) })
    }
  }

  private func open(
    _ kind: DataNode.Kind, _ isFlow: Bool, _ anchor: UnsafeMutablePointer<UInt8>?, hasTag: Bool,
    _ builder: inout TreeBuilder
  ) {
    let start = cursor.offset(of: event.pointee.start_mark.index)
    var bodyStart = start
    if anchor != nil || hasTag {
      bodyStart = YAMLProperties.skip(from: start, bytes, limit: range.upperBound)
    }
    builder.open(
      kind, isFlow ? .flow : .block, start: start, bodyStart: bodyStart,
      anchor: anchor.map { String(cString: $0) })
  }

  private static func style(_ style: yaml_scalar_style_t) -> DataNode.Style {
    switch style {
    case YAML_SINGLE_QUOTED_SCALAR_STYLE: .singleQuoted
    case YAML_DOUBLE_QUOTED_SCALAR_STYLE: .doubleQuoted
    case YAML_LITERAL_SCALAR_STYLE: .literal
    case YAML_FOLDED_SCALAR_STYLE: .folded
    default: .plain
    }
  }

  /// Returns the end of a block scalar's last line of text. libyaml ends it at the next token
  /// instead.
  private func trimmedEnd(_ start: Int, _ end: Int) -> Int {
    let last = bytes[start..<end].lastIndex { !$0.isWhitespace }
    return bytes[(last ?? start)..<end].firstIndex(where: \.isLineBreak) ?? end
  }

  private func fault() -> Fault {
    var offset = min(range.lowerBound + Int(parser.pointee.problem_offset), range.upperBound)
    let problem = parser.pointee.problem.map { String(cString: $0) } ?? ""
    if problem.hasSubstring("trailing") {
      // libyaml points at the invalid continuation byte, so back up to the start of the sequence.
      while offset > range.lowerBound, bytes[offset - 1] & 0xC0 == 0x80 { offset -= 1 }
      if offset > range.lowerBound, bytes[offset - 1] >= 0xC0 { offset -= 1 }
    }
    let byte = offset < bytes.count ? bytes[offset] : 0
    return Fault(message: YAMLMessages.reader(problem, byte: byte), offset: offset)
  }

  private func reportError(to builder: inout TreeBuilder) {
    let raw = parser.pointee
    let start = cursor.offset(of: raw.problem_mark.index)
    let context = cursor.offset(of: raw.context_mark.index)
    let problem = raw.problem.map { String(cString: $0) } ?? ""
    let message = YAMLMessages.syntax(
      problem: problem, context: raw.context.map { String(cString: $0) } ?? "",
      byte: start < range.upperBound ? bytes[start] : nil)
    if let word = wordWithoutColon(before: start, context, problem) {
      builder.cutLastValue(at: word.lowerBound)
      let isGlued = bytes[word].contains(UInt8(ascii: ":"))
      let text = isGlued ? "missing space after the ':' of this key" : YAMLMessages.missingColon
      return builder.stop(text, word.lowerBound, word.upperBound)
    }
    builder.cutLastValue(at: lineStart(start))
    var related: [InputProblem.Note] = []
    if let note = message.note, raw.context != nil, context != start {
      related.append(InputProblem.Note(note, Span(builder.file.id, context, wordEnd(context))))
    }
    builder.stop(message.text, start, wordEnd(start), related: related)
  }

  /// Returns a key that lacks its colon or the space after it. libyaml reads such a key as a value
  /// and blames the colon on the next line.
  private func wordWithoutColon(
    before place: Int, _ context: Int, _ problem: String
  ) -> Range<Int>? {
    if problem == "could not find expected ':'" { return context..<wordEnd(context) }
    let line = lineStart(place)
    guard problem == "mapping values are not allowed in this context", line > range.lowerBound,
      !hasKey(bytes[line..<place])
    else { return nil }
    let text = bytes[lineStart(line - 1)..<line].drop { $0.isWhitespace || $0 == UInt8(ascii: "-") }
    guard text.first?.isLetter == true, !hasKey(text) else { return nil }
    return text.startIndex..<wordEnd(text.startIndex)
  }

  /// Returns whether the line has a colon followed by whitespace.
  private func hasKey(_ line: Slice<UnsafeBufferPointer<UInt8>>) -> Bool {
    zip(line, line.dropFirst()).contains { $0 == UInt8(ascii: ":") && $1.isWhitespace }
  }

  private func lineStart(_ place: Int) -> Int {
    bytes[range.lowerBound..<place].lastIndex(of: UInt8(ascii: "\n")).map { $0 + 1 }
      ?? range.lowerBound
  }

  /// Returns the end of the word at an offset, to give a diagnostic a visible span.
  private func wordEnd(_ start: Int) -> Int {
    var end = start
    while end < range.upperBound, bytes[end] > UInt8(ascii: " ") { end += 1 }
    return end
  }
}
