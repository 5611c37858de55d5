package import ClusterModel
import FormatSupport
package import Syntax

/// One patch for a Talos machine config, whatever lists it. JSON patch operations become strategic merge documents.
package struct TalosPatch {
  /// The words that name the patch in a message.
  let name: String
  let span: Span
  private(set) var documents: [DataNode] = []
  /// The paths whose earlier values the operations discard.
  private var replacedPaths: [[String]] = []
  /// Whether the patch sets a key that haplan reads in a whole config.
  package private(set) var matters: Bool
  /// Whether the patch is a template, is encrypted or moves values, so that its effect is unknown.
  private(set) var isOpaque = false
  /// A template has no syntax errors, because rendering may fix them.
  private(set) var syntaxErrors: [InputProblem] = []
  /// The flags, with the marks and the missing facts of their values.
  private(set) var fragment: ClusterFragment
  private(set) var problems: [InputProblem] = []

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

  /// Reads a patch file, or only `text` in it. `isRecent` means that the patch is for Talos 1.14 or later.
  package init(
    _ file: SourceFile, text: MappedText? = nil, substitutions: [String: String] = [:],
    isRecent: Bool = false, isWritable: Bool = true
  ) {
    let facts = FactReader(FormatInput(parsing: file), isRunnable: false)
    facts.substitutions = substitutions
    let parsed = text.map { YAMLParser.parse($0, in: file) } ?? YAMLParser.parse(file)
    let roots = parsed.documents.map(\.root)

    let shortPath = file.path.fields(at: "/").suffix(2).joined(separator: "/")
    span = text?.span ?? Span(file.id, 0, 0)
    name = text == nil ? "the patch \(shortPath)" : "a patch in \(shortPath)"
    fragment = ClusterFragment(format: .talos, anchor: span, isWhole: false)
    isOpaque =
      parsed.isCut || text == nil && file.name.hasSuffix(".tpl")
      || roots.contains { $0["sops"] != nil }
    matters =
      isOpaque
      ? Self.mentionsSetting(text?.string ?? file.text(file.span))
      : roots.contains(where: Self.matters)
    syntaxErrors = parsed.mayBeTemplate(file) ? [] : parsed.problems

    for root in roots {
      if root.kind == .mapping { add(root, facts, isRecent: isRecent, isWritable: isWritable) }
      for operation in root.children {
        if let document = document(of: operation, in: file) {
          add(document, facts, isRecent: isRecent, isWritable: false)
        }
      }
    }
    facts.moveMarksAndMissingFacts(to: &fragment)
    problems = facts.problems
  }

  private mutating func add(_ root: DataNode, _ facts: FactReader, isRecent: Bool, isWritable: Bool)
  {
    documents.append(root)
    if root["kind"] == nil { facts.check(root, by: .talos) }

    let known = fragment.flagSets.count
    TalosDocument(root: root, facts: facts, isRecent: isRecent).addFlags(to: &fragment)
    if !isWritable {
      fragment.flagSets[known...] = fragment.flagSets[known...].map(\.readOnlyCopy)[...]
    }
  }

  /// Returns the document that sets the value of an operation (RFC 6902), and records the path that it replaces.
  private mutating func document(of operation: DataNode, in file: SourceFile) -> DataNode? {
    guard let path = operation.located("path"), let verb = operation["op"]?.text, verb != "test"
    else { return nil }
    guard ["add", "replace", "remove"].contains(verb) else {
      isOpaque = true
      return nil
    }

    let steps = path.value.fields(at: "/").map { String($0).replacing("~1", with: "/") }
    let isListItem = { (step: String) in step == "-" || Int(step) != nil }
    let insertsItem = verb == "add" && steps.last.map(isListItem) == true
    if !insertsItem { replacedPaths.append(steps) }
    guard let value = operation["value"] else { return nil }

    var text = MappedText(
      steps.map { isListItem($0) ? "[" : "{\"\($0)\": " }.joined().utf8, from: path.span)
    text.append(value.flowText.utf8, from: value.valueSpan)
    text.append(
      steps.reversed().map { isListItem($0) ? "]" : "}" }.joined().utf8, from: value.valueSpan)
    return YAMLParser.parse(text, in: file).documents.first?.root
  }

  /// Returns whether an operation discards the value at a path. A list index in the operation matches any item.
  func replaces(_ path: [String]) -> Bool {
    replacedPaths.contains { path.starts(with: $0.filter { Int($0) == nil }) }
  }

  /// Returns whether the patch takes the place of a flag that an earlier one sets.
  func overrides(_ flag: Flag, in set: FlagSet) -> Bool {
    let key = TalosDocument.components.first { $0.component == set.component }?.key ?? ""
    return replaces(["cluster", key, "extraArgs", flag.name])
      || fragment.flagSets.contains {
        $0.component == set.component && $0.arePassedAsFlags == set.arePassedAsFlags
          && $0.flag(flag.name) != nil
      }
  }

  /// Returns whether a text that cannot be parsed has a key that matters.
  package static func mentionsSetting(_ text: String) -> Bool {
    let lines = text.split(whereSeparator: \.isNewline).filter { !$0.trimmed.hasPrefix("#") }
    let words = keys.map { "\($0):" } + kinds
    return lines.contains { line in words.contains(where: line.hasSubstring) }
  }

  /// Returns whether a document is a patch with such a key, either a partial config or a list of operations.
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
      && root.entries.allSatisfy { ["machine", "cluster"].contains($0.key.text) } && hasKey(root)
  }

  /// The patch, if it is unknown whether it applies or how it is rendered.
  package var withUnknownEffect: TalosPatch {
    var patch = self
    patch.isOpaque = true
    patch.syntaxErrors = []
    return patch
  }

  /// Returns the flags, the VIP and the failure domains that patches give a node, for comparison.
  package static func effect(of patches: [TalosPatch]) -> Set<[String?]> {
    let config = TalosConfig(applying: patches)
    var effect: Set<[String?]> = [[config.settings.vip?.value]]
    for set in config.flagSets {
      for flag in set.flags { effect.insert([set.component.program, flag.name, flag.text]) }
    }
    for domain in config.settings.domains { effect.insert([domain.level] + domain.names) }
    return effect
  }

  /// Returns the doubt about a patch that is not applied, for a reason such as `is a template`.
  package func missingFact(because reason: String, _ evaluation: MissingFact.Evaluation? = nil)
    -> MissingFact
  {
    MissingFact(
      unevaluated: "flags", "the effect of \(name), which \(reason)", at: span,
      evaluation: evaluation ?? .output("the patched machine config of each control-plane node"))
  }
}

extension FactReader {
  /// Returns the patches of a list whose items are YAML strings or references such as `@./patch.yaml`.
  func talosPatches(_ list: DataNode?, _ name: String, isRecent: Bool = false) -> [TalosPatch] {
    (items(list, name) ?? []).filter(\.isNonEmptyScalar).compactMap { item in
      guard item.text.hasPrefix("@") else {
        let patch = TalosPatch(
          file, text: item.mappedText, substitutions: substitutions, isRecent: isRecent,
          isWritable: item.isVerbatim)
        add(patch.syntaxErrors + patch.problems)
        return patch
      }

      let path = String(item.text.dropFirst())
      guard let file = input.companion(input.directory + path.trimmingPrefix("./")) else {
        addMissingFact(
          "flags", "\(path) patches the machine configs; add that file to the input",
          item.valueSpan, file: path)
        return nil
      }
      let patch = TalosPatch(file, substitutions: substitutions, isRecent: isRecent)
      add(patch.syntaxErrors)
      return patch
    }
  }
}
