internal import ClusterModel
package import FormatSupport
internal import Syntax

/// The k3s or RKE2 config file of one machine, with its drop-ins.
package enum K3sFormat: Format {
  /// The note for a file that may not belong to a server.
  private static let agentNote =
    "skipped because this k3s or RKE2 config may belong to an agent; to confirm, add "
    + "`kubectl get nodes` output"

  package static let signature: Signature = .any(
    .words(K3sKeys.identifyingKeys), "etc/rancher/", .test(isInPlace),
    .all(
      .key("token", "token-file"),
      .any(.key("server"), .words(K3sKeys.server), .test { $0.file.name == "config.yaml" })),
    .all(.key("server"), .any(.mark(":6443"), .mark(":9345")), .words(K3sKeys.server)),
    .test { $0.file.path.hasSubstring("/config.yaml.d/") })

  package static func detect(_ input: FormatInput) -> Detection {
    let keys = input.outline.documents.first?.keys ?? []
    guard let document = input.outline.documents.first, document.apiVersion.isEmpty,
      document.kind.isEmpty, !input.file.bytes.starts(with: "#!".utf8)
    else { return .none }
    let isOurs = keys.contains { K3sKeys.identifyingKeys.contains(K3sKeys.bare($0)) }
    if isOurs || isInPlace(input) { return .certain }
    // The token may also be in the environment.
    let joinsAsServer =
      keys.contains("server") && keys.contains(where: K3sKeys.server.contains)
      && input.contains(oneOf: ":6443", ":9345")
    if joinsAsServer { return .possible }

    let hasToken =
      keys.contains("token") || keys.contains("token-file")
      || input.file.path.hasSubstring("/config.yaml.d/")
    // Keys with underscores could belong to any tool, so accept them only in `config.yaml`.
    let isNamed = PathName.base(input.file.path) == "config.yaml"
    let isServer = keys.contains { key in
      let key = isNamed ? key.replacing("_", with: "-") : key
      return key == "server" ? mayJoinServer(input) : K3sKeys.server.contains(K3sKeys.bare(key))
    }
    return hasToken && isServer ? .possible : .none
  }

  /// Returns whether a file's `server` may be a k3s or RKE2 server. Many programs have a `server` and a `token`.
  private static func mayJoinServer(_ input: FormatInput) -> Bool {
    input.isNamed || ["k3s", "rke2"].contains(where: input.file.path.hasSubstring)
      || input.contains(oneOf: ":6443", ":9345", "k3s", "rke2", "node-", "kubelet", "{{", "${")
  }

  /// Returns whether the file is at the path that the server reads.
  private static func isInPlace(_ input: FormatInput) -> Bool {
    ["rke2", "k3s"].contains { input.file.path.hasSuffix("etc/rancher/\($0)/config.yaml") }
  }

  /// The words in a file name that suggest a config shared by all joining servers.
  private static let sharedConfigWords: Set<Substring> = [
    "other", "others", "additional", "further", "subsequent", "remaining", "rest",
  ]

  package static func read(_ input: FormatInput) -> ReadResult {
    var result = ReadResult()
    let roots = input.documents.documents.map(\.root)
    guard let first = roots.first, first.kind == .mapping else {
      result.addSyntaxProblems(of: input, detect: detect(input), documents: [])
      return result
    }
    // The server reads only the first document. At other paths, each may be for a different
    // machine.
    let others = isInPlace(input) ? [] : roots.dropFirst().filter(K3sKeys.areKnown)
    for document in [first] + others { result.merge(read(document, of: input)) }
    result.addSyntaxProblems(
      of: input, detect: detect(input), documents: ([first] + others).map(\.span))
    return result
  }

  /// Reads one machine's config.
  private static func read(_ document: DataNode, of input: FormatInput) -> ReadResult {
    var result = ReadResult()
    result.isRecognized = true
    var reader = K3sReader(file: input.file, layers: K3sLayers.layers(of: document, in: input))
    if var part = reader.part() {
      // A file such as `others.yaml`, or an Ansible template, covers an unknown number of servers.
      let name = PathName.stem(input.file.path)
      let isTemplate = input.directory.hasSubstring("templates/") && input.contains("{{")
      if document["server"] != nil, part.machineHint == nil,
        isTemplate
          || name.split(whereSeparator: { !$0.isLetter }).contains(
            where: sharedConfigWords.contains)
      {
        part.stated.isPartialView = true
      }
      result.parts = [part]
    } else {
      result.notes = [agentNote]
      result.skipCause = .possibleAgent
    }
    result.problems = reader.problems + K3sKeys.problems(in: document)
    return result
  }
}
