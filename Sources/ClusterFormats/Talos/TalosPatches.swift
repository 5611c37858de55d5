internal import ClusterModel
internal import Syntax

/// Reads patches of Talos' machine configurations: texts of the same documents that lie over what a
/// tool makes, or the names of files with such texts (`@./patch.yaml`).
struct TalosPatches {
  let facts: FactReader
  /// What the last patch says that speaks of it.
  private(set) var hasKubePrism: Bool?

  mutating func read(
    _ list: DataNode?, _ name: String, machines: FlagSet.Machines = .all,
    into part: inout ClusterPart
  ) {
    for item in facts.items(list, name) ?? [] where item.isFilledScalar {
      if item.text.hasPrefix("@") {
        readFile(item, machines, into: &part)
      } else {
        let parsed = YAMLParser.parse(item.mappedText, in: facts.file)
        facts.add(parsed.problems)
        read(parsed, facts, isWritable: item.isVerbatim, machines, into: &part)
      }
    }
  }

  private mutating func readFile(
    _ item: DataNode, _ machines: FlagSet.Machines, into part: inout ClusterPart
  ) {
    let path = String(item.text.dropFirst())
    let name = path.hasPrefix("./") ? String(path.dropFirst(2)) : path
    guard let file = facts.input.companion(facts.input.folder + name) else {
      return facts.addGap(
        "flags", "\(path) patches the machine configs; add that file to the input", item.valueSpan,
        file: path)
    }
    let own = FactReader(FormatInput(file), isRunnable: false)
    read(own.input.documents, own, isWritable: true, machines, into: &part)
    facts.takeOver(own)
    part.includedFiles.append(file.id)
  }

  private mutating func read(
    _ parsed: ParsedDocuments, _ facts: FactReader, isWritable: Bool,
    _ machines: FlagSet.Machines, into part: inout ClusterPart
  ) {
    let known = part.flagSets.count
    for root in parsed.documents.map(\.root) {
      if root.kind == .mapping {
        let document = TalosDocument(root: root, facts: facts)
        if root["kind"] == nil { facts.check(root, by: .talos) }
        document.addFlags(to: &part, machines: machines)
        hasKubePrism = document.hasKubePrism ?? hasKubePrism
        continue
      }
      // RFC 6902, which Talos takes for single-document configurations.
      if root.items.contains(where: { $0["path"]?.text.hasPrefix("/cluster/") == true }) {
        facts.addGap(
          "flags", "JSON patches (RFC 6902) are not supported, so this one was skipped", root.span)
      }
      for item in root.items {
        switch item["path"]?.text {
        case "/machine/features/kubePrism/enabled": hasKubePrism = item["value"]?.bool() ?? false
        case "/machine/features/kubePrism":
          hasKubePrism = item["value"]?["enabled"]?.bool() ?? false
        default: break
        }
      }
    }
    if !isWritable {
      part.flagSets = part.flagSets[..<known] + part.flagSets[known...].map(\.unwritable)
    }
  }
}
