internal import ClusterModel
internal import FormatSupport
package import Syntax

/// Talos patches that no file lists. haplan does not merge them, and names those that could change its answer.
package enum LooseTalosPatch {
  /// The keys that lead to a setting that haplan reads.
  private static let keys: Set = [
    "vip", "controlPlane", "nodeLabels", "kubePrism", "etcd", "apiServer", "controllerManager",
    "scheduler",
  ]
  /// The most files of one directory that are searched for patches.
  private static let maxFiles = 64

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
    if let kind = root["kind"] { return kind.text.hasSuffix("VIPConfig") }
    return root.kind == .mapping
      && root.entries.allSatisfy { ["machine", "cluster"].contains($0.key.text) }
      && root["machine"]?["type"] == nil && hasKey(root)
  }

  /// Returns a missing fact for each patch beside a machine config, or in a `patches` directory near it, whose
  /// values the config does not have.
  static func missingFacts(beside input: FormatInput) -> [MissingFact] {
    let config = input.documents.documents.map(\.root)
    let paths = ["", "patches/", "patch/", "../patches/"].flatMap { place in
      let directory = PathName.normalized(input.directory + place)
      let names = input.companionNames(inDirectory: directory).files.filter {
        PathName.isYAML($0) || $0.hasSuffix(".patch")
      }
      return names.prefix(maxFiles).map { PathName.normalized("\(directory)/\($0)") }
    }
    let patches = paths.compactMap(input.peek).filter { file in
      guard file.id != input.file.id, file.bytes.count < 1 << 16 else { return false }
      let roots = YAMLParser.parse(file).documents.map(\.root)
      return !roots.contains { $0["version"] != nil || $0["machine"]?["type"] != nil }
        && roots.contains { patch in matters(patch) && !config.contains { isApplied(patch, to: $0) }
        }
    }
    let command = Self.command(applying: patches, to: input.file)
    input.note(companions: Set(patches.map(\.id)))
    return patches.map { patch in
      let name = patch.path.fields(at: "/").suffix(2).joined(separator: "/")
      return MissingFact(
        unevaluated: "flags", "the effect of the patch \(name), which is not applied",
        at: Span(patch.id, 0, 0), command: command)
    }
  }

  /// Returns the command that checks the patched config. A patch with a host name is for that node alone.
  private static func command(applying patches: [SourceFile], to config: SourceFile) -> String {
    let own = patches.filter { file in
      YAMLParser.parse(file).documents.contains { document in
        document.root["machine"]?["network"]?["hostname"] != nil
          || document.root["kind"]?.text == "HostnameConfig"
      }
    }.map(\.path)
    let shared = patches.map(\.path).filter { own.count < 2 || !own.contains($0) }
    let patch =
      "talosctl machineconfig patch \(ShellWord.quoted(config.path))"
      + shared.map { " --patch " + ShellWord.quoted("@" + $0) }.joined()
    guard own.count > 1 else { return "\(patch) | haplan check -" }
    let nodes = own.map(ShellWord.quoted).joined(separator: " ")
    return "for p in \(nodes); do \(patch) --patch \"@$p\"; echo ---; done | haplan check -"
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
