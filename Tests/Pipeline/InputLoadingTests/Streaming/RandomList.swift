import TestSupport

/// A random Kubernetes List that can be written in several styles.
struct RandomList {
  indirect enum Value: ExpressibleByStringLiteral, ExpressibleByArrayLiteral,
    ExpressibleByDictionaryLiteral
  {
    case text(String)
    case list([Value])
    case map([(String, Value)])

    init(stringLiteral text: String) { self = .text(text) }
    init(arrayLiteral values: Value...) { self = .list(values) }
    init(dictionaryLiteral entries: (String, Value)...) { self = .map(entries) }
  }

  enum Style: CaseIterable { case indentedJSON, oneLineJSON, yaml, indentedYAML }

  /// The names of the objects that must be kept.
  private(set) var keptNames: [String] = []
  private var root: Value = [:]

  init(_ random: inout SeededRandom) {
    var items: [Value] = []
    for number in 0..<random.number(1...8) {
      let (kind, isKept, fields) = random.pick(Self.objects)
      let name = "object-\(number)"
      let noise = Value.text(random.pick(Self.noise))
      let metadata: Value = [
        "name": .text(name), "managedFields": [["manager": noise]],
        "labels": ["note": noise, "feature.node.kubernetes.io/cpu": "avx"],
      ]
      items.append(.map([("kind", .text(kind)), ("metadata", metadata)] + fields))
      if isKept { keptNames.append(name) }
    }
    root = Self.shuffled(["apiVersion": "v1", "kind": "List", "items": .list(items)], &random)
  }

  func text(_ style: Style) -> String {
    switch style {
    case .indentedJSON: Self.json(root, indent: "\n")
    case .oneLineJSON: Self.json(root, indent: nil)
    case .yaml, .indentedYAML:
      Self.yaml(root, dash: style == .yaml ? "" : "  ").joined(separator: "\n") + "\n"
    }
  }

  private static let noise = [
    "plain", "zürich ✓", "}]\",{", "back\\", "a\n- kind: Pod\n\n# b\nitems:",
  ]

  private static func pod(_ image: String, path: String = "/data") -> [(String, Value)] {
    let spec: Value = [
      "containers": [["image": .text(image), "env": [["name": "STORE", "value": "etcd"]]]],
      "volumes": [["name": "v", "hostPath": ["path": .text(path)]]], "nodeName": "m1",
    ]
    return [("spec", spec)]
  }

  private static let status: Value = [
    "images": [["names": ["shop"]]], "addresses": [["type": "InternalIP", "address": "10.0.0.1"]],
    "conditions": [
      ["type": "DiskPressure", "status": "False"],
      ["type": "Ready", "status": "True", "message": "fine"],
    ],
  ]

  private static let objects: [(kind: String, isKept: Bool, fields: [(String, Value)])] = [
    ("Node", true, [("status", status)]), ("Pod", false, pod("shop")),
    ("Pod", true, pod("registry.k8s.io/etcd")), ("Pod", true, pod("vault", path: "/run/kms")),
    ("Secret", false, []), ("ConfigMap", false, []), ("Namespace", true, []),
    ("EndpointSlice", true, [("endpoints", [["addresses": ["10.0.0.1"], "targetRef": "pod"]])]),
    ("ValidatingWebhookConfiguration", true, []), ("ETCDSnapshotFile", true, []),
  ]

  private static func shuffled(_ value: Value, _ random: inout SeededRandom) -> Value {
    switch value {
    case .text: value
    case .list(let values): .list(values.map { shuffled($0, &random) })
    case .map(let entries):
      .map(entries.shuffled(using: &random).map { ($0, shuffled($1, &random)) })
    }
  }

  private static func quoted(_ text: String) -> String {
    "\""
      + text.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"")
      .replacing("\n", with: "\\n") + "\""
  }

  private static func json(_ value: Value, indent: String?) -> String {
    let inner = indent.map { $0 + "  " }
    func join(_ members: [String]) -> String {
      members.map { (inner ?? "") + $0 }.joined(separator: ",") + (indent ?? "")
    }
    return switch value {
    case .text(let text): quoted(text)
    case .list(let values): "[\(join(values.map { json($0, indent: inner) }))]"
    case .map(let entries): "{\(join(entries.map { "\"\($0)\": \(json($1, indent: inner))" }))}"
    }
  }

  private static func yaml(_ value: Value, dash: String) -> [String] {
    switch value {
    case .text(let text):
      if text.contains("\n") {
        return ["|-"]
          + text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
      }
      return [text.allSatisfy(\.isLetter) ? text : quoted(text)]
    case .list(let values):
      return values.flatMap {
        yaml($0, dash: dash).enumerated().map { ($0 == 0 ? "- " : "  ") + $1 }
      }
    case .map(let entries):
      return entries.flatMap { key, value -> [String] in
        let lines = yaml(value, dash: dash)
        switch value {
        case .text: return ["\(key): \(lines[0])"] + lines.dropFirst().map { "  " + $0 }
        case .list: return ["\(key):"] + lines.map { dash + $0 }
        case .map: return ["\(key):"] + lines.map { "  " + $0 }
        }
      }
    }
  }
}
