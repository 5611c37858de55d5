/// Finds unrendered template syntax in a file.
public enum TemplateScan {
  /// The template extensions of Jinja, Go, Terraform, ERB, Mustache, autoconf and envsubst.
  private static let templateExtensions: Set<String> = [
    "j2", "jinja", "jinja2", "tpl", "tmpl", "tftpl", "gotmpl", "gotpl", "template", "erb", "epp",
    "mustache", "hbs", "ejs", "mako", "in", "envsubst",
  ]
  /// The opening delimiters of template expressions.
  private static let openingDelimiters: [StaticString] = ["{{", "{%", "<%", "${", "%{"]

  /// Returns whether a file name has a template extension, as `haproxy.cfg.j2` and `hosts.tpl` do.
  public static func isName(_ name: String) -> Bool {
    guard let dot = name.offset(ofLast: "."), dot > 0 else { return false }
    return templateExtensions.contains(name.slice(from: dot + 1).inLowercase)
  }

  /// Returns the line that contains a span, if that line has a template expression.
  public static func line(of place: Span, in file: SourceFile) -> Span? {
    let start = min(place.range.lowerBound, file.bytes.count)
    let first = file.bytes[..<start].lastIndex(of: 0x0A).map { $0 + 1 } ?? 0
    let last = file.bytes[start...].firstIndex(of: 0x0A) ?? file.bytes.count
    let line = Array(file.bytes[first..<last])
    let isMarked =
      openingDelimiters.contains { ByteSearch.contains($0, in: line) }
      || Placeholder.find(in: line[...]).contains { $0.kind == .template }
    return isMarked ? Span(file.id, first, last) : nil
  }

  /// Returns the first control-flow directive, such as Jinja's `{% … %}`, Go's `{{ range … }}` or
  /// Terraform's `%{ for … }`. Such a file cannot be interpreted until it is rendered.
  public static func firstControlFlow(in file: SourceFile) -> Span? {
    file.bytes.withUnsafeBufferPointer { bytes in
      var position = 0
      while let brace = ByteSearch.firstIndex(
        of: UInt8(ascii: "{"), in: bytes, position..<bytes.count)
      {
        for start in [brace - 1, brace] where start >= position && start + 1 < bytes.count {
          if let end = controlFlowEnd(bytes, start) {
            return Span(file.id, start, end)
          }
        }
        position = brace + 1
      }
      return firstOfYtt(bytes).map { Span(file.id, $0, end("\n", bytes, $0)) }
    }
  }

  /// Returns the first line that is only a placeholder (`${NAME}`, `$(…)`, `__NAME__` or
  /// `{{ … }}`). After a syntax error, such a line presumably expands to the missing list or
  /// mapping. `$name` and `THE_NAME` also count on the line of `above` or the one before it.
  public static func firstPlaceholderLine(in file: SourceFile, above: Span? = nil) -> Span? {
    let place = min(above?.range.lowerBound ?? 0, file.bytes.count)
    let end = file.bytes[..<place].lastIndex(of: 0x0A).map { $0 + 1 } ?? 0
    return file.lines.firstResult {
      wholePlaceholder(
        file, $0, isNear: place > 0 && $0.lowerBound <= place && $0.upperBound + 2 >= end)
    }
  }

  /// Returns the last `{{ … }}` before a span on its line. Leaving one unquoted causes a syntax
  /// error.
  public static func expression(in file: SourceFile, before place: Span) -> Span? {
    let bytes = file.bytes
    let end = min(place.range.lowerBound, bytes.count)
    let start = bytes[..<end].lastIndex(of: 0x0A).map { $0 + 1 } ?? 0
    guard
      let open = (start..<max(start, end - 1)).last(where: { bytes.has("{{", at: $0) }),
      let close = (open..<max(open, bytes.count - 1)).first(where: {
        bytes[$0] == 0x0A || bytes.has("}}", at: $0)
      }), bytes[close] != 0x0A
    else { return nil }
    return Span(file.id, open, close + 2)
  }

  private static let goWords = [
    "range", "if", "else", "end", "with", "define", "include", "template", "block",
  ]
  private static let terraformWords = ["for", "if", "else", "endif", "endfor"]

  private static let yttWords = ["for", "if", "end", "def", "data"]

  /// Returns the offset of the first ytt directive, such as `#@ for`, in a YAML comment.
  private static func firstOfYtt(_ bytes: UnsafeBufferPointer<UInt8>) -> Int? {
    guard ByteSearch.contains("#@ ", in: bytes) else { return nil }
    return bytes.indices.dropLast(2).first { place in
      bytes[place] == UInt8(ascii: "#") && bytes[place + 1] == UInt8(ascii: "@")
        && hasWord(yttWords, bytes, place + 2)
    }
  }

  private static func controlFlowEnd(_ bytes: UnsafeBufferPointer<UInt8>, _ start: Int) -> Int? {
    let next = bytes[start + 1]
    switch bytes[start] {
    case UInt8(ascii: "{") where next == UInt8(ascii: "%"):
      return end("%}", bytes, start + 2)
    case UInt8(ascii: "{") where next == UInt8(ascii: "{"):
      guard hasWord(goWords, bytes, start + 2) else { return nil }
      return end("}}", bytes, start + 2)
    case UInt8(ascii: "%") where next == UInt8(ascii: "{"):
      guard hasWord(terraformWords, bytes, start + 2) else { return nil }
      return end("}", bytes, start + 2)
    default: return nil
    }
  }

  /// Returns whether one of the words comes next, after any whitespace and trim marker.
  private static func hasWord(
    _ words: [String], _ bytes: UnsafeBufferPointer<UInt8>, _ start: Int
  ) -> Bool {
    let rest = bytes[start...].drop { $0.isOne(of: "-~ \t") }
    let word = rest.prefix(while: \.isLowercase)
    return words.contains { $0.utf8.elementsEqual(word) }
  }

  /// Returns the end of the closing delimiter, or of the line if it has none.
  private static func end(
    _ mark: String, _ bytes: UnsafeBufferPointer<UInt8>, _ start: Int
  ) -> Int {
    let line = bytes[start...].prefix { $0 != 0x0A }
    let place = line.indices.first { line[$0...].starts(with: mark.utf8) }
    return place.map { $0 + mark.utf8.count } ?? line.endIndex
  }

  private static func wholePlaceholder(
    _ file: SourceFile, _ range: Range<Int>, isNear: Bool
  ) -> Span? {
    let line = file.bytes[range]
    guard let first = line.firstIndex(where: { !$0.isWhitespace }),
      let last = line.lastIndex(where: { !$0.isWhitespace })
    else { return nil }
    let text = line[first...last]
    let isWhole = [("${", "}"), ("$(", ")"), ("{{", "}}"), ("__", "__")].contains { open, close in
      text.count > 4 && text.starts(with: open.utf8)
        && text.suffix(close.utf8.count).elementsEqual(close.utf8)
    }
    let isVariable = text.first == UInt8(ascii: "$") && text.dropFirst().allSatisfy(\.isNamePart)
    let isWord =
      text.contains(0x5F) && text.allSatisfy { $0.isUppercase || $0.isDigit || $0 == 0x5F }
    return isWhole || isNear && (isVariable || isWord) ? Span(file.id, first, last + 1) : nil
  }
}
