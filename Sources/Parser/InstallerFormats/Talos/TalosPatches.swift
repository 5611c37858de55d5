internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads Talos machine config patches, given inline or as file references (`@./patch.yaml`).
struct TalosPatches {
  let facts: FactReader
  /// Whether the patches are for Talos 1.14 or later.
  var isRecent = false
  /// The combined effect of the patches that have been read.
  private(set) var settings = TalosSettings()

  mutating func read(_ list: DataNode?, _ name: String, into part: inout ClusterFragment) {
    for item in facts.items(list, name) ?? [] where item.isNonEmptyScalar {
      if item.text.hasPrefix("@") {
        readFile(item, into: &part)
      } else {
        let parsed = YAMLParser.parse(item.mappedText, in: facts.file)
        facts.add(parsed.problems)
        read(parsed, facts, isWritable: item.isVerbatim, into: &part)
      }
    }
  }

  /// Reads a list of JSON patch operations.
  mutating func read(operations list: DataNode?) {
    for item in list?.children ?? [] { settings.apply(operation: item) }
  }

  private mutating func readFile(_ item: DataNode, into part: inout ClusterFragment) {
    let path = String(item.text.dropFirst())
    let name = path.hasPrefix("./") ? String(path.dropFirst(2)) : path
    guard let file = facts.input.companion(facts.input.directory + name) else {
      return facts.addMissingFact(
        "flags", "\(path) patches the machine configs; add that file to the input", item.valueSpan,
        file: path)
    }
    let own = FactReader(FormatInput(parsing: file), isRunnable: false)
    own.substitutions = facts.substitutions
    read(own.input.documents, own, isWritable: true, into: &part)
    if !own.input.documents.problems.isEmpty { report(unparsed: LooseTalosPatch(file), to: &part) }
    facts.copyMarks(own)
    part.includedFiles.append(file.id)
  }

  /// Reports the syntax errors of a patch file. A template may be valid once talhelper has rendered it.
  private func report(unparsed patch: LooseTalosPatch, to part: inout ClusterFragment) {
    facts.add(patch.syntaxErrors)
    if patch.syntaxErrors.isEmpty, patch.matters {
      part.missingFacts.append(patch.missingFact(evaluation: rendering))
    }
  }

  /// The command that checks the machine configs as talhelper generates them.
  private var rendering: MissingFact.Evaluation {
    let command = "talhelper genconfig && haplan check --merge clusterconfig/*.yaml"
    guard let directory = PathName.directory(of: facts.file.path), directory != "." else {
      return .command(command)
    }
    return .command("cd \(ShellWord.quoted(directory)) && \(command)")
  }

  private mutating func read(
    _ parsed: ParsedDocuments, _ facts: FactReader, isWritable: Bool,
    into part: inout ClusterFragment
  ) {
    let known = part.flagSets.count
    for root in parsed.documents.map(\.root) {
      if root.kind == .mapping {
        if root["kind"] == nil { facts.check(root, by: .talos) }
        TalosDocument(root: root, facts: facts, isRecent: isRecent).addFlags(to: &part)
        settings.apply(root)
        continue
      }
      // Talos accepts JSON patches (RFC 6902) for single-document configs.
      if root.items.contains(where: Self.changesModeledSetting) {
        var fact = MissingFact(
          about: "cluster", fact: "flags",
          message: "the effect of a JSON patch in \(facts.file.path), which is not applied",
          span: root.span)
        if part.format == .talos { fact.evaluation = rendering }
        part.missingFacts.append(fact)
      }
      read(operations: root)
    }
    if !isWritable {
      part.flagSets = part.flagSets[..<known] + part.flagSets[known...].map(\.readOnlyCopy)
    }
  }

  /// The settings below `/cluster` that haplan reads.
  private static let modeledPaths = [
    "apiServer/extraArgs", "apiServer/image", "apiServer/certSANs", "controllerManager",
    "scheduler",
    "etcd", "controlPlane",
  ].map { "/cluster/\($0)/" }

  /// Returns whether a JSON patch operation is about such a setting, a part of it or a section that contains it.
  private static func changesModeledSetting(_ operation: DataNode) -> Bool {
    guard let written = operation["path"]?.text else { return false }
    let path = written + "/"
    return modeledPaths.contains { path.hasPrefix($0) || $0.hasPrefix(path) }
  }
}
