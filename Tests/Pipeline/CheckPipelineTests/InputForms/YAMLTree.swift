import FormatSupport
import Foundation
import Syntax

/// A YAML document that a test can edit as a user would, and write again.
enum YAMLTree {
  /// A scalar as it is written in flow style.
  case scalar(String)
  case list([YAMLTree])
  case mapping([(key: String, value: YAMLTree)])

  static func documents(_ text: String) -> [YAMLTree] {
    let file = SourceFile(id: FileID(0), path: "edited.yaml", text: text)
    return YAMLParser.parse(file).documents.map { YAMLTree($0.root, file) }
  }

  private init(_ node: DataNode, _ file: SourceFile) {
    switch node.kind {
    case .mapping:
      self = .mapping(node.entries.map { ($0.key.text, YAMLTree($0.value, file)) })
    case .sequence: self = .list(node.children.map { YAMLTree($0, file) })
    case .scalar:
      let isPlain = file.text(node.span).wholeMatch(of: /[\w.+-]+/) != nil
      self = .scalar(node.isNull ? "null" : isPlain ? node.text : node.text.debugDescription)
    }
  }

  /// The document with one top-level key in each paragraph. Keys without a value are left out.
  var document: String {
    guard case .mapping(let entries) = self else { return text + "\n" }
    return entries.filter { $0.value.text != "null" }.map { "\($0.key): \($0.value.text)\n" }
      .joined()
  }

  /// The value in flow style.
  var text: String {
    switch self {
    case .scalar(let text): text
    case .list(let items): "[\(items.map(\.text).joined(separator: ", "))]"
    case .mapping(let entries):
      "{\(entries.map { "\($0.key.contains(" ") ? $0.key.debugDescription : $0.key): \($0.value.text)" }.joined(separator: ",\n "))}"
    }
  }

  /// The text of a scalar without its quotes.
  var string: String { text.trimmingCharacters(in: ["\""]) }

  var items: [YAMLTree] { if case .list(let items) = self { items } else { [] } }

  subscript(key: String) -> YAMLTree? {
    get {
      if case .mapping(let entries) = self { entries.first { $0.key == key }?.value } else { nil }
    }
    set {
      var entries: [(key: String, value: YAMLTree)] = []
      if case .mapping(let own) = self { entries = own }
      let index = entries.firstIndex { $0.key == key } ?? entries.count
      entries.removeAll { $0.key == key }
      if let newValue { entries.insert((key, newValue), at: index) }
      self = .mapping(entries)
    }
  }

  /// Sets the keys of another mapping. Only the `sections` are merged instead of being replaced.
  func merging(_ other: YAMLTree, sections: Set<String> = []) -> YAMLTree {
    guard case .mapping(let entries) = other else { return other }
    var result = self
    for (key, value) in entries {
      result[key] =
        sections.contains(key) ? self[key]?.merging(value, sections: sections) ?? value : value
    }
    return result
  }
}
