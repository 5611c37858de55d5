internal import ClusterFormats
internal import Documentation
internal import Planning
internal import Settings
internal import Syntax

/// What may stand at a place of a document that haplan reads by a shape of its own: a cluster spec, a plan
/// request, a configuration. Texts are half written while somebody types, so lines tell it, not a parser.
struct KeyHelp {
  /// One word that may stand there.
  struct Word {
    let text: String
    let about: String
    let isKey: Bool
  }

  private let shape: Shape
  private let lines: [String]

  /// `nil` where the text is of another kind.
  init?(path: String, bytes: [UInt8]) {
    let text = String(decoding: bytes, as: UTF8.self)
    if ConfigurationFinder.isName(PathName.base(path)) {
      shape = ConfigurationShape.document
    } else if text.contains(ClusterSchema.apiVersion) {
      shape =
        text.contains("kind: PlanRequest") ? PlanRequestSchema.document : ClusterSchema.document
    } else {
      return nil
    }
    lines = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
  }

  /// What is known of the key or value at a place; characters are UTF-16 units.
  func text(line: Int, character: Int) -> String? {
    guard lines.indices.contains(line) else { return nil }
    let units = lines[line].utf16
    let end = units.dropFirst(character).firstIndex { !Self.isWordUnit($0) } ?? units.endIndex
    let place = place(line, String(lines[line][..<end]))
    let key = place.key ?? place.typed
    guard let found = objects(at: place.path).lazy.compactMap({ $0.key(key) }).first else {
      return nil
    }
    return "**\(key)**: \(found.about)\n\nType: \(found.shape.typeName)"
  }

  /// What may be typed at a place.
  func words(line: Int, character: Int) -> [Word] {
    guard lines.indices.contains(line) else { return [] }
    let place = place(line, String(decoding: lines[line].utf16.prefix(character), as: UTF16.self))
    let objects = objects(at: place.path)
    if let key = place.key {
      return objects.compactMap { $0.key(key)?.shape }.flatMap(values(of:)).map {
        Word(text: $0, about: "", isKey: false)
      }
    }
    let names = objects.isEmpty ? values(at: place.path) : []
    return names.map { Word(text: $0, about: "", isKey: false) }
      + objects.flatMap(\.keys).map { Word(text: $0.name, about: $0.about, isKey: true) }
  }

  // MARK: Places

  /// The keys that lead to a place; the key whose value stands there, or what is typed of a key.
  private typealias Place = (path: [String], key: String?, typed: String)

  private func place(_ line: Int, _ before: String) -> Place {
    let (indent, own) = Self.content(of: before)
    var path = parents(of: line, indent: indent)
    var stack: [String?] = []
    var key: String?
    var word = ""
    for character in own {
      switch character {
      case ":":
        key = word
        word = ""
      case "{", "[":
        stack.append(key)
        (key, word) = (nil, "")
      case "}", "]":
        key = stack.popLast() ?? nil
        word = ""
      case ",": (key, word) = (nil, "")
      case " ", "\"", "'": if !word.isEmpty, key == nil { word = "" }
      default: word.append(character)
      }
    }
    path += stack.compactMap(\.self)
    return (path, key, word)
  }

  /// How far a line's first key is indented, behind the dashes of lists, and what stands from there.
  private static func content(of line: String) -> (indent: Int, text: Substring) {
    var rest = line[...]
    var indent = 0
    while let first = rest.first, first == " " || rest.hasPrefix("- ") {
      rest = rest.dropFirst()
      indent += 1
    }
    return (indent, rest)
  }

  private func parents(of line: Int, indent: Int) -> [String] {
    var (indent, path) = (indent, [String]())
    for above in lines[..<line].reversed() where indent > 0 {
      let (own, text) = Self.content(of: above)
      guard own < indent, !text.isEmpty, !text.hasPrefix("#"), let colon = text.firstIndex(of: ":")
      else { continue }
      path.insert(String(text[..<colon]), at: 0)
      // The key of a list's item stands behind its dash.
      indent = min(own, above.prefix { $0 == " " }.count)
    }
    return path
  }

  private static func isWordUnit(_ unit: UInt16) -> Bool {
    UInt8(exactly: unit).map { $0.isNamePart || $0 == UInt8(ascii: "-") } ?? false
  }

  // MARK: Shapes

  private func objects(at path: [String]) -> [ObjectShape] {
    path.reduce(Self.objects(in: shape)) { objects, key in
      objects.compactMap { $0.key(key)?.shape }.flatMap(Self.objects)
    }
  }

  /// The mappings that a shape may be, or hold.
  private static func objects(in shape: Shape) -> [ObjectShape] {
    switch shape {
    case .object(let object): [object]
    case .list(let inner, _, _), .map(let inner, _), .nullable(let inner): objects(in: inner)
    case .either(let shapes): shapes.flatMap(objects)
    case .text, .integer, .fraction, .number, .boolean, .choice, .scalar: []
    }
  }

  /// Of a list of names: `ignore: [`.
  private func values(at path: [String]) -> [String] {
    guard let key = path.last else { return [] }
    return objects(at: path.dropLast()).compactMap { $0.key(key)?.shape }.flatMap(values(of:))
  }

  private func values(of shape: Shape) -> [String] {
    switch shape {
    case .choice(let words): words
    case .boolean: ["true", "false"]
    case .list(let inner, _, _), .map(let inner, _), .nullable(let inner): values(of: inner)
    case .either(let shapes): shapes.flatMap(values(of:))
    case .text(let example, _):
      RuleSelector.names.contains(example) ? RuleSelector.names.sorted() : []
    case .object, .integer, .fraction, .number, .scalar: []
    }
  }
}
