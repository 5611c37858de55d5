internal import ClusterModel
package import Syntax

/// The YAML keys that a tool accepts at each path, with the types or allowed values of some.
package struct KeyTable {
  /// A tool with a key table. The raw value is its name in messages.
  package enum Tool: String, CaseIterable {
    case talos = "Talos"
    case talhelper, k0sctl, k0s, kind, kubespray
    case scheduler = "kube-scheduler"
    case rke = "RKE"
    case openShift = "OpenShift"
    case kubeOne = "KubeOne"
    case kubeKey = "KubeKey"
    /// k3s or RKE2
    case server = "k3s/RKE2"
    case clusterAPI = "Cluster API"
  }

  private let program: String
  private let consequence: String
  private var keywordsByPath: [String: Keywords] = [:]
  private var choices: [String: ValueConstraint] = [:]
  private var types: [FieldTypes] = []

  /// The tables parsed from `text`. A header line names the tool and how it treats an unknown key.
  /// Each following line covers one path, as in `spec.api: port=int sans=list mode=a|b`, and list
  /// items share the path of their list. `!` after a path means that the keys are exhaustive. `?`
  /// means that unrelated keys are common there, so a typo may differ by at most two edits.
  private static let tables: [Tool: KeyTable] = {
    var tables: [Tool: KeyTable] = [:]
    var tool: Tool?
    for line in text.fields(at: "\n") {
      let parts = line.fields(at: ":", keepsEmpty: true).map(String.init)
      if parts.count == 1 {
        let name = String(line.prefix { $0 != "," })
        tool = Tool(rawValue: name)
        guard let tool else { continue }
        tables[tool] = KeyTable(program: name, consequence: String(line.dropFirst(name.count + 1)))
      } else if let tool {
        tables[tool]?.add(parts[1], at: parts[0])
      }
    }
    return tables
  }()

  /// Returns the table of a tool's valid keys, if haplan has one.
  package static func of(_ tool: Tool) -> KeyTable? { tables[tool] }

  private mutating func add(_ keys: String, at head: String) {
    let place = head.filter { $0 != "!" && $0 != "?" }
    let words = keys.split(separator: " ").map { $0.fields(at: "=").map(String.init) }
    keywordsByPath[place] = Keywords(
      program, consequence, usual: words.map { $0[0] }.joined(separator: " "),
      isExhaustive: head.hasSuffix("!"), maxTypos: head.hasSuffix("?") ? 2 : .max)
    for word in words where word.count > 1 {
      types.append(FieldTypes("\(word[1]): \(place).\(word[0])"))
      guard word[1].hasSubstring("|") else { continue }
      choices["\(place).\(word[0])"] = .choice(word[1].replacing("|", with: " ")) {
        $0.words(separatedBy: ",")
      }
    }
  }

  /// Returns the value for `key` or for a misspelling of it.
  package func value(of key: String, in node: DataNode, at place: String) -> DataNode? {
    keywordsByPath[place]?.value(of: key, in: node)
  }

  /// Returns the unknown keys and invalid values at and below the path `place`.
  package func problems(in node: DataNode?, at place: String = "") -> [InputProblem] {
    guard let node, let known = keywordsByPath[place] else { return [] }
    if node.kind == .sequence { return node.children.problems { problems(in: $0, at: place) } }
    return node.entries.problems { key, value in
      // sops removes its metadata before the tool reads the file.
      if place.isEmpty, key.text == "sops" { return [] }
      let word = ConfigWord(text: key.text, span: key.valueSpan)
      let problem = known.problem(word) ?? fault(in: value, at: "\(place).\(key.text)", word)
      return [problem].compactMap(\.self)
        + problems(in: value, at: place.isEmpty ? key.text : "\(place).\(key.text)")
    }
  }

  private func fault(in value: DataNode, at path: String, _ key: ConfigWord) -> InputProblem? {
    let end = consequence.isEmpty ? "" : "," + consequence
    if let form = types.compactMap({ $0.fault(in: value, of: path) }).first {
      let wanted: [RefusedValue.Form: String] = [
        .truth: "true or false", .number: "an unquoted number", .list: "a list",
      ]
      return InputProblem(
        "\(program) expects \(wanted[form] ?? "a mapping") for `\(key.text)`\(end)",
        value.kind == .scalar ? value.valueSpan : key.span)
    }
    return value.oneOrMore.firstResult { text in
      choices[path]?.problem(
        of: program, key, ConfigWord(text: text.value, span: text.span), end)
    }
  }
}
