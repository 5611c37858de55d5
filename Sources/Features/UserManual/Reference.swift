internal import SpecFormats
internal import Syntax

/// The reference documentation for a document's keys, generated from its shape. Each mapping gets a
/// section.
struct Reference {
  /// The keys of one mapping.
  struct Section {
    /// The key path, such as `spec.etcd.members[]`. It is empty for the top level.
    let path: String
    let about: String
    let entries: [Entry]
  }

  struct Entry {
    let name: String
    /// The type of the value: "list of strings".
    let form: String
    let about: String
    let isRequired: Bool
    /// A value in YAML flow style; `nil` if the shape has none to offer.
    let example: String?

    /// Returns whether the entries are equal, or differ only in a name that their descriptions quote.
    func hasSameDefinition(as other: Entry) -> Bool {
      guard form == other.form, example == other.example, isRequired == other.isRequired else {
        return false
      }
      guard about != other.about else { return name == other.name }
      return about.replacing("`\(name)`", with: "`\(other.name)`") == other.about
    }
  }

  /// The sections in document order.
  private(set) var sections: [Section] = []
  private var documentedShapes: Set<String> = []
  /// Whether a mapping that several keys share gets a section for each key, instead of only one.
  private let repeatsSharedMappings: Bool

  /// Creates the reference, without the mappings that `other` already documents.
  init(_ shape: Shape, repeatsSharedMappings: Bool = false, besides other: Reference? = nil) {
    documentedShapes = other?.documentedShapes ?? []
    self.repeatsSharedMappings = repeatsSharedMappings
    add(shape, at: "")
  }

  private mutating func add(_ shape: Shape, at path: String) {
    switch shape {
    case .object(let object): add(object, at: path)
    case .map(let value, _): add(value, at: path + ".*")
    case .list(let item, _, _): add(item, at: path + "[]")
    case .nullable(let inner): add(inner, at: path)
    case .either(let shapes): for shape in shapes { add(shape, at: path) }
    case .text, .integer, .fraction, .number, .boolean, .choice, .scalar: break
    }
  }

  private mutating func add(_ object: ObjectShape, at path: String) {
    let signature = object.about + object.keys.map(\.name).joined(separator: " ")
    guard path.utf8.count < 200,
      documentedShapes.insert(signature).inserted || repeatsSharedMappings
    else {
      return
    }
    sections.append(
      Section(
        path: path, about: object.about,
        entries: object.keys.map { key in
          Entry(
            name: key.name, form: key.shape.typeName,
            about: key.about.isEmpty ? Self.about(key.shape) : key.about,
            isRequired: key.isRequired, example: key.example ?? key.shape.example)
        }))
    for key in object.keys { add(key.shape, at: path.isEmpty ? key.name : "\(path).\(key.name)") }
  }

  /// Returns the description of the mapping that a shape is or contains.
  private static func about(_ shape: Shape) -> String {
    switch shape {
    case .object(let object): object.about
    case .nullable(let inner), .list(let inner, _, _): about(inner)
    default: ""
    }
  }

  // MARK: Printing

  /// The sections as lines of Markdown, with level 3 headings. Each definition appears once, and
  /// the keys that repeat it refer to it at the end of their section.
  var markdown: [String] {
    let described = Set(sections.flatMap(\.entries).map(\.about))
    return sections.flatMap { section -> [String] in
      let title = section.path.isEmpty ? "Top level" : "`\(section.path)`"
      let about = described.contains(section.about) ? [] : [section.about, ""]
      return ["", "### \(title)", ""] + about + items(of: section)
    }
  }

  private func items(of section: Section) -> [String] {
    let entries = section.entries.map { (entry: $0, reference: crossReference($0, in: section)) }
    let definitions = entries.filter { $0.reference == nil }.map { Self.item($0.entry) }

    let repeats = entries.compactMap(\.reference).uniqued.map { reference in
      let names = entries.filter { $0.reference == reference }.map {
        "`\($0.entry.name)`" + ($0.entry.isRequired ? " (required)" : "")
      }
      return "- \(names.joined(separator: ", ")). \(reference)"
    }
    return definitions + repeats
  }

  /// Returns a sentence that refers to the first entry with the same definition, or `nil` if this
  /// entry is the first.
  private func crossReference(_ entry: Entry, in section: Section) -> String? {
    for other in sections {
      guard let first = other.entries.first(where: entry.hasSameDefinition) else { continue }
      if other.path == section.path {
        return first.name == entry.name ? nil : "Like `\(first.name)`."
      }
      return other.path.isEmpty ? "As at the top level." : "As in `\(other.path)`."
    }
    return nil
  }

  private static func item(_ entry: Entry) -> String {
    let example = entry.name + (entry.example.map { ": \($0)" } ?? "")
    // The example shows the type, unless there are other forms or limits.
    let hasAlternatives = ["`", " or ", "("].contains(where: entry.form.hasSubstring)
    let notes =
      (hasAlternatives || entry.example == nil ? [entry.form] : [])
      + (entry.isRequired ? ["required"] : [])
    let suffix = notes.isEmpty ? "" : " (\(notes.joined(separator: "; ")))"
    return "- `\(example)`\(suffix). \(entry.about)"
  }

  /// Returns the help for a dotted key such as `spec.etcd.members`: the key itself, then every
  /// mapping that its value may contain. Returns `nil` for an unknown key.
  func text(of key: String) -> String? {
    let key = Self.dottedPath(key)
    let own = sections.firstResult { section in
      section.entries.first { Self.dottedPath(section.path, $0.name) == key }
    }
    let mappings = sections.filter { Self.dottedPath($0.path) == key }
    guard let entry = own else { return nil }
    let head = "\(key): " + entry.about
    let blocks =
      [Explanation.wrap(head) + "\n" + Self.details(entry, indent: 2)]
      + mappings.map { Self.text($0, keyAbout: entry.about) }
    return blocks.joined(separator: "\n\n") + "\n"
  }

  /// Joins the parts of a path and drops the marks for list items and map values.
  static func dottedPath(_ parts: String...) -> String {
    parts.filter { !$0.isEmpty }.joined(separator: ".").replacing("[]", with: "")
      .replacing(".*", with: "")
  }

  private static func text(_ section: Section, keyAbout: String) -> String {
    let title = section.about == keyAbout ? "Keys:" : "\(section.path): \(section.about)"
    let entries = section.entries.map { entry in
      "  \(entry.name)\(entry.isRequired ? " (required)" : "")\n"
        + Explanation.indent(Explanation.wrap(entry.about, width: 72), by: 6) + "\n"
        + details(entry, indent: 6)
    }
    return ([Explanation.wrap(title)] + entries).joined(separator: "\n")
  }

  private static func details(_ entry: Entry, indent: Int) -> String {
    let lines = ["Type: \(entry.form)"] + (entry.example.map { ["Example: \($0)"] } ?? [])
    return lines.map { Explanation.indent(Explanation.wrap($0, width: 78 - indent), by: indent) }
      .joined(separator: "\n")
  }
}
