internal import Planning
internal import ProjectConfig
internal import SpecFormats
internal import Syntax
internal import UserManual

/// Provides hover text and completions for a spec, a plan request or a `.haplan.yaml`. It works
/// line by line instead of parsing, because the text is incomplete while the user types.
struct KeyHelp {
  /// A completion candidate.
  struct Word {
    let text: String
    let about: String
    let isKey: Bool
  }

  private let shape: Shape
  private let lines: [String]

  /// Returns `nil` for any other kind of document.
  init?(path: String, bytes: [UInt8]) {
    let text = String(decoding: bytes, as: UTF8.self)
    lines = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
    if ConfigurationFinder.isName(PathName.base(path)) {
      shape = ConfigurationShape.document
    } else if text.hasSubstring(ClusterSchema.apiVersion) {
      shape =
        text.hasSubstring("kind: PlanRequest") ? PlanRequestSchema.document : ClusterSchema.document
    } else if Self.isSpecBody(lines, name: PathName.base(path)) {
      shape = ClusterSchema.body
    } else {
      return nil
    }
  }

  /// Returns whether a YAML file looks like a spec without its header, which may still be empty.
  private static func isSpecBody(_ lines: [String], name: String) -> Bool {
    func has(_ key: String) -> Bool { lines.contains { $0.hasPrefix("\(key):") } }
    guard name.hasSuffix(".yaml") || name.hasSuffix(".yml"), !has("apiVersion") else {
      return false
    }
    return name == InitTemplate.specPath || has("controlPlane") || has("loadBalancers")
      || lines.contains { $0.hasPrefix("#") && $0.hasSuffix(InitTemplate.schemaPath) }
  }

  /// Returns the documentation of the key at a position. `character` counts UTF-16 code units.
  func text(line: Int, character: Int) -> String? {
    guard lines.indices.contains(line) else { return nil }
    let units = lines[line].utf16
    let end = units.dropFirst(character).firstIndex { !Self.isWordUnit($0) } ?? units.endIndex
    let cursorContext = cursorContext(line, String(lines[line][..<end]))
    let key = cursorContext.key ?? cursorContext.typed
    guard let found = objects(at: cursorContext.path).firstResult({ $0.key(key) }) else {
      return nil
    }
    return "**\(key)**: \(found.about)\n\nType: \(found.shape.typeName)"
  }

  /// Returns the completions at a position.
  func words(line: Int, character: Int) -> [Word] {
    guard lines.indices.contains(line) else { return [] }
    let cursorContext = cursorContext(
      line, String(decoding: lines[line].utf16.prefix(character), as: UTF16.self))
    if let key = cursorContext.key {
      return values(at: cursorContext.path + [key]).map { Word(text: $0, about: "", isKey: false) }
    }
    let objects = objects(at: cursorContext.path)
    let names = objects.isEmpty ? values(at: cursorContext.path) : []
    return names.map { Word(text: $0, about: "", isKey: false) }
      + objects.flatMap(\.keys).map { Word(text: $0.name, about: $0.about, isKey: true) }
  }

  // MARK: Positions

  /// The context of the cursor: the enclosing keys, the key whose value it is in, and the word
  /// typed so far.
  private typealias Place = (path: [String], key: String?, typed: String)

  private func cursorContext(_ line: Int, _ before: String) -> Place {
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

  /// Returns the indentation of a line, including any list dashes, and the text after it.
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
      // A key of a list item is indented past the item's dash.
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

  /// Returns the mappings that a shape can be or contain.
  private static func objects(in shape: Shape) -> [ObjectShape] {
    switch shape {
    case .object(let object): [object]
    case .list(let inner, _, _), .map(let inner, _), .nullable(let inner): objects(in: inner)
    case .either(let shapes): shapes.flatMap(objects)
    case .text, .integer, .fraction, .number, .boolean, .choice, .scalar: []
    }
  }

  /// Returns the values for the last key of a path, or for the items of its list, as in `ignore: [`.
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
