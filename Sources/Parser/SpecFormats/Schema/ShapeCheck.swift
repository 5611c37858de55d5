internal import FormatSupport
package import Syntax

/// Validates a document against a `Shape` and reports each mismatch with its location.
package struct ShapeCheck {
  private var problems: [InputProblem] = []
  /// The name of the root in messages.
  private let rootName: String
  /// Whether `path` and `enclosing` are kept. Without them, the check stops at the first mismatch.
  private let tracksPath: Bool
  /// The steps from the root to the current node. They are joined only for a message.
  private var path: [Step] = []

  /// The index in `problems` of each unknown key, by its path without list indices.
  private var unknownKeys: [String: Int] = [:]

  /// The mappings around the current node, outermost first, each with the length of its `path`.
  private var enclosing: [(shape: ObjectShape, depth: Int)] = []

  private enum Step {
    case key(ObjectShape.Key)
    case entry(DataNode)
    case item(Int)
  }

  /// The path of the current node, such as `spec.nodes[0].name`.
  private var name: String { name(of: path[...]) }

  private func name(of path: ArraySlice<Step>) -> String {
    path.reduce(rootName) { name, step in
      switch step {
      case .key(let key): name.isEmpty ? key.name : "\(name).\(key.name)"
      case .entry(let key): "\(name).\(key.text)"
      case .item(let index): "\(name)[\(index)]"
      }
    }
  }

  /// Returns the mismatches in document order.
  package static func problems(of node: DataNode, shape: Shape, name: String) -> [InputProblem] {
    // Most documents are valid, and only a message needs the path.
    if isValid(node, shape: shape) { return [] }
    var check = ShapeCheck(rootName: name, tracksPath: true)
    check.compare(node, shape, depth: 0)
    return check.problems
  }

  /// Returns whether there is no mismatch.
  static func isValid(_ node: DataNode, shape: Shape) -> Bool {
    var check = ShapeCheck(rootName: "", tracksPath: false)
    check.compare(node, shape, depth: 0)
    return check.problems.isEmpty
  }

  /// Compares a child of the current node, which `step` leads to.
  private mutating func compare(
    _ node: DataNode, _ shape: Shape, at step: @autoclosure () -> Step, depth: Int
  ) {
    guard tracksPath else {
      if problems.isEmpty { compare(node, shape, depth: depth + 1) }
      return
    }
    path.append(step())
    compare(node, shape, depth: depth + 1)
    path.removeLast()
  }

  private mutating func compare(_ node: DataNode, _ shape: Shape, depth: Int) {
    guard depth < SyntaxLimits.depth else { return }
    switch shape {
    case .object(let object): compareObject(node, object, depth)
    case .map(let value, _):
      guard node.kind == .mapping else { return report(node, shape) }
      for entry in node.entries {
        compare(entry.value, value, at: .entry(entry.key), depth: depth)
      }
    case .list(let item, let least, let most):
      compareList(node, shape, item, least...most, depth)
    case .either(let shapes): compareEither(node, shape, shapes, depth)
    case .nullable(let inner):
      if !node.isNull { compare(node, inner, depth: depth + 1) }
    case .text, .integer, .fraction, .number, .boolean, .choice, .scalar:
      if !matches(node, shape) { report(node, shape) }
    }
  }

  /// Compares a mapping with fixed keys, and reports its unknown and missing keys.
  private mutating func compareObject(
    _ node: DataNode, _ object: ObjectShape, _ depth: Int
  ) {
    guard node.kind == .mapping else { return report(node, .object(object)) }
    if tracksPath { enclosing.append((object, path.count)) }
    defer { if tracksPath { enclosing.removeLast() } }

    // Entries merged with `<<` come last. Their mapping may be shared, so its unknown keys are allowed.
    lazy var unmergedCount = node.writtenEntries.count { !$0.key.textEquals("<<") }
    var misspelledKeys: Set<String> = []
    for (index, entry) in node.entries.enumerated() {
      if let position = entry.key.firstIndex(in: object.names) {
        let known = object.keys[position]
        compare(entry.value, known.shape, at: .key(known), depth: depth)
      } else if index < unmergedCount, !entry.key.text.hasPrefix("x-") {
        guard tracksPath else { return problems.report("unknown key", entry.key.span) }
        if let intended = reportUnknown(entry.key, value: entry.value, object) {
          misspelledKeys.insert(intended)
        }
      }
    }

    // A misspelled key is one mistake, not also a missing key.
    for key in object.requiredKeys where node[key.name] == nil && !misspelledKeys.contains(key.name)
    {
      let keyPath = name.isEmpty ? key.name : "\(name).\(key.name)"
      problems.report(
        "\(keyPath) is missing: it must be \(key.shape.description)" + Self.example(of: key),
        node.span)
    }
  }

  private mutating func compareList(
    _ node: DataNode, _ shape: Shape, _ item: Shape, _ range: ClosedRange<Int>,
    _ depth: Int
  ) {
    guard node.kind == .sequence else { return report(node, shape) }
    var count = 0
    for child in node.items {
      compare(child, item, at: .item(count), depth: depth)
      count += 1
    }
    if count < range.lowerBound { report(node, shape) }
    if count > range.upperBound {
      problems.report("\(name) has \(count) items, but the limit is \(range.upperBound)", node.span)
    }
  }

  /// Compares a node with the alternative `shapes` of `shape`. If only one is of the node's kind (scalar,
  /// list or mapping), the node is compared with that one, which gives a more specific message.
  private mutating func compareEither(
    _ node: DataNode, _ shape: Shape, _ shapes: [Shape], _ depth: Int
  ) {
    func isCandidate(_ shape: Shape) -> Bool { shape.form(for: node.kind) != nil }
    if shapes.count(where: isCandidate) == 1, let only = shapes.first(where: isCandidate) {
      return compare(node, only, depth: depth + 1)
    }

    let matchesAny = shapes.contains { isCandidate($0) && matches(node, $0) }
    if !matchesAny { report(node, shape) }
  }

  /// Returns whether a node is a scalar that the shape accepts.
  private func matches(_ node: DataNode, _ shape: Shape) -> Bool {
    guard node.kind == .scalar, !node.isNull else { return false }
    return switch shape {
    case .text: node.isPrintableASCII || isPlainText(node.text)
    case .integer(let range): node.int().map(range.contains) ?? false
    case .fraction: Double(node.text).map { (0...1).contains($0) } ?? false
    case .number: Double(node.text) != nil
    case .boolean: node.bool() != nil
    case .choice(let words): node.firstIndex(in: words) != nil
    case .scalar: true
    case .object, .map, .list, .either, .nullable: false
    }
  }

  /// Returns whether the text is not empty and has no control character.
  private func isPlainText(_ text: String) -> Bool {
    !text.isEmpty
      && !text.unicodeScalars.contains { $0.value < 0x20 || (0x7F..<0xA0).contains($0.value) }
  }

  private mutating func report(_ node: DataNode, _ shape: Shape) {
    let subject = name.isEmpty ? "the document" : name
    let isQuoted = node.kind == .scalar && node.style != .plain && Self.rejectsStrings(shape)
    problems.report(
      "\(subject) must be \(shape.description), not \(isQuoted ? "the string " : "")"
        + node.summary + hint(node, shape), node.span)
  }

  /// Returns the valid word that was probably meant, or an example of the right form.
  private func hint(_ node: DataNode, _ shape: Shape) -> String {
    if node.kind == .scalar, let word = SpecSynonyms.match(node.text, among: Self.words(of: shape))
    {
      return "; did you mean `\(word)`?"
    }
    guard case .key(let key)? = path.last else { return "" }
    return Self.example(of: key)
  }

  private static func words(of shape: Shape) -> [String] {
    switch shape {
    case .choice(let words): words
    case .either(let shapes): shapes.flatMap(words)
    default: []
    }
  }

  /// Returns an example for a list or mapping. The description of a scalar already shows its form.
  private static func example(of key: ObjectShape.Key) -> String {
    guard key.shape.form(for: .mapping) != nil || key.shape.itemShape != nil else { return "" }
    return key.exampleEntry.map { "; for example, `\($0)`" } ?? ""
  }

  /// Reports a key once for all items of a list, and returns the key that was probably meant.
  private mutating func reportUnknown(_ key: DataNode, value: DataNode, _ object: ObjectShape)
    -> String?
  {
    let mappingName = name.isEmpty ? "the document" : name
    let names = object.names
    let guess =
      SpecSynonyms.match(key.text, among: names) ?? Spelling.nearest(to: key.text, among: names)

    // Without its digits, a path is the same for every item of a list: `nodes[].zone`.
    let identity = mappingName.filter { !$0.isNumber } + ".\(key.text)"
    if let index = unknownKeys[identity] {
      let first = problems[index]
      let related = first.related + [.init("also here", key.span)]
      problems[index] = InputProblem(first.message, first.span, related: Array(related.prefix(9)))
      return guess
    }

    unknownKeys[identity] = problems.count
    let hint = hint(forUnknownKey: key.text, value: value, in: object, guess: guess)
    problems.append(InputProblem("unknown key `\(key.text)` in \(mappingName)\(hint)", key.span))
    return guess
  }

  /// Returns the most specific advice for an unknown key. `guess` is the valid key that it resembles.
  private func hint(
    forUnknownKey key: String, value: DataNode, in object: ObjectShape, guess: String?
  ) -> String {
    if let location = validLocation(of: key, value: value, searchesOutward: guess == nil) {
      return "; this belongs \(location)"
    }

    if guess == "domains", SpecSynonyms.domainTypes.contains(key),
      matches(value, .text(example: ""))
    {
      return "; did you mean `domains: {\(key): \(value.text.prefix(60))}`?"
    }
    if let guess {
      let example = object.key(guess)?.exampleEntry.map { " For example, `\($0)`" } ?? ""
      return "; did you mean `\(guess)`?\(example)"
    }

    if let flag = SpecSynonyms.flag(for: key), let root = enclosing.first?.shape {
      let schemaHasComponent = !root.paths(to: flag.component, accepts: { _ in true }).isEmpty
      if schemaHasComponent {
        return "; set `\(flag.name)` under `controlPlane.\(flag.component).flags`"
      }
    }

    let customKeys = name == "metadata" ? ", and your own keys if they start with `x-`" : ""
    return "; valid keys: \(object.names.joined(separator: ", "))\(customKeys)"
  }

  /// Returns where a misplaced entry would be valid, such as "under `spec.etcd`". The search starts below
  /// the current mapping. With `searchesOutward`, it continues below each enclosing mapping.
  private func validLocation(of key: String, value: DataNode, searchesOutward: Bool) -> String? {
    let searched = enclosing.reversed().prefix(searchesOutward ? .max : 1)
    for (levelsUp, mapping) in searched.enumerated() {
      let relativePaths = mapping.shape.paths(to: key) { Self.isValid(value, shape: $0) }
      if relativePaths.isEmpty { continue }

      // Below the current mapping, a relative path is enough.
      let base = levelsUp == 0 ? "" : name(of: path[..<mapping.depth])
      let locations = relativePaths.map { keys in
        ([base] + keys).filter { !$0.isEmpty }.joined(separator: ".")
      }
      if locations.contains("") { return "at the top level" }
      return "under " + Words.listed(locations.map { "`\($0)`" }, "or")
    }
    return nil
  }

  /// Whether the shape rejects quoted values.
  private static func rejectsStrings(_ shape: Shape) -> Bool {
    switch shape {
    case .integer, .boolean: true
    default: false
    }
  }
}

extension ObjectShape {
  /// Returns the shortest paths to the nested mappings that have this key with an accepted shape.
  fileprivate func paths(to name: String, accepts: (Shape) -> Bool) -> [[String]] {
    func objects(in shape: Shape) -> [ObjectShape] {
      switch shape {
      case .object(let object): [object]
      case .either(let shapes): shapes.flatMap(objects)
      default: []
      }
    }

    // Search breadth first, so that the first matches are the nearest.
    var level: [(path: [String], object: ObjectShape)] = [([], self)]
    while !level.isEmpty {
      let matches = level.filter { _, object in
        guard let key = object.key(name) else { return false }
        return accepts(key.shape)
      }
      if !matches.isEmpty { return matches.map(\.path) }

      level = level.flatMap { path, object in
        object.keys.flatMap { key in objects(in: key.shape).map { (path + [key.name], $0) } }
      }
    }
    return []
  }
}
