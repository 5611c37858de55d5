internal import ClusterModel
internal import FormatSupport
package import Syntax

/// A Talos patch that haplan does not merge. It is named if it could change the answer.
package struct LooseTalosPatch {
  let file: SourceFile
  let documents: [DataNode]
  /// The reasons why the patch does not parse. A template has none, because rendering may fix them.
  let syntaxErrors: [InputProblem]
  /// Whether parsing stopped early, so that `documents` lack the rest of the patch.
  private let isCut: Bool

  /// The keys that lead to a setting that haplan reads.
  private static let keys: Set = [
    "vip", "controlPlane", "nodeLabels", "kubePrism", "etcd", "apiServer", "controllerManager",
    "scheduler",
  ]
  /// The kinds of the documents that have such a setting.
  package static let kinds = Set(
    TalosDocument.componentKinds + [
      "Layer2VIPConfig", "HCloudVIPConfig", "KubeClusterConfig", "KubePrismConfig",
      "KubeNodeConfig",
      "KubeAuthenticationConfig",
    ])

  init(_ file: SourceFile) {
    self.file = file
    let parsed = YAMLParser.parse(file)
    documents = parsed.documents.map(\.root)
    syntaxErrors = parsed.mayBeTemplate(file) ? [] : parsed.problems
    isCut = parsed.isCut
  }

  /// Whether the patch could change the answer. A template, an encrypted file and a patch that does not
  /// parse are searched as text.
  var matters: Bool {
    let isOpaque =
      file.name.hasSuffix(".tpl") || documents.contains { $0["sops"] != nil } || isCutPatch
    guard isOpaque else { return documents.contains(where: Self.matters) }
    return mentions(Self.keys.map { "\($0):" } + Self.kinds)
  }

  /// Whether the file has the top-level keys of a patch, and parses only in part.
  private var isCutPatch: Bool {
    guard isCut else { return false }
    let starts = ["machine:", "cluster:", "apiVersion: \(TalosDocument.version)"]
    return file.lines.contains { line in
      starts.contains { file.bytes[line].starts(with: $0.utf8) }
    }
  }

  /// Returns whether the text has one of the words outside its comments.
  func mentions(_ words: [String]) -> Bool {
    let text = String(decoding: file.withoutComments.bytes, as: UTF8.self)
    return words.contains { text.hasSubstring($0) }
  }

  /// The host name that the patch sets.
  var hostname: String? {
    documents.firstResult { root in
      (root["kind"]?.text == "HostnameConfig" ? root : root["machine"]?["network"])?.located(
        "hostname")?.value
    }
  }

  /// The host name or static address that limits the patch to one node.
  var node: String? {
    hostname
      ?? documents.firstResult { root in
        let interfaces = root["machine"]?["network"]?["interfaces"]?.children ?? []
        let address =
          interfaces.firstResult { $0["addresses"]?.item(0) }
          ?? root["addresses"]?.item(0)?["address"]
        return address?.text
      }
  }

  /// Returns whether a document is a patch with such a key, either a partial config or a list of JSON Patch operations.
  package static func matters(_ root: DataNode) -> Bool {
    func hasKey(_ node: DataNode) -> Bool {
      !node.isAlias
        && (node.children.contains(where: hasKey)
          || node.entries.contains { keys.contains($0.text) || hasKey($1) })
    }
    if root.kind == .sequence {
      return root.children.contains { operation in
        let steps = (operation["path"]?.text ?? "").fields(at: "/").map { String($0) }
        return ["machine", "cluster"].contains(steps.first)
          && (!keys.isDisjoint(with: steps) || operation["value"].map(hasKey) == true)
      }
    }
    if let kind = root["kind"] { return kinds.contains(kind.text) }
    return root.kind == .mapping
      && root.entries.allSatisfy { ["machine", "cluster"].contains($0.key.text) }
      && root["machine"]?["type"] == nil && hasKey(root)
  }

  /// Returns whether the patch has a relevant value that the documents of a config lack.
  func changes(_ config: [DataNode]) -> Bool {
    if isCutPatch { return matters }
    return documents.contains { patch in
      Self.matters(patch) && !config.contains { Self.isApplied(patch, to: $0) }
    }
  }

  func missingFact(evaluation: MissingFact.Evaluation) -> MissingFact {
    let name = file.path.fields(at: "/").suffix(2).joined(separator: "/")
    return MissingFact(
      unevaluated: "flags", "the effect of the patch \(name), which is not applied",
      at: Span(file.id, 0, 0),
      evaluation: evaluation)
  }

  /// Returns whether a config already has every value of a patch.
  private static func isApplied(_ patch: DataNode, to config: DataNode) -> Bool {
    guard patch.kind == config.kind, !patch.isAlias else { return false }
    return switch patch.kind {
    case .scalar: patch.text == config.text
    case .sequence:
      patch.children.allSatisfy { item in config.children.contains { isApplied(item, to: $0) } }
    case .mapping:
      patch.entries.allSatisfy { key, value in
        config[key.text].map { isApplied(value, to: $0) } == true
      }
    }
  }
}
