internal import ClusterModel
package import FormatSupport
internal import Syntax

/// The Talos machine config format, and talhelper's cluster definition.
package enum TalosFormat: Format {
  package static let signature: Signature = .any(
    .all(.key("machine"), .any(.key("cluster", "version"), "controlplane")),
    .all(.key("clusterName"), .key("endpoint"), .key("nodes")), .all(.key("cluster"), "extraArgs"),
    "HostnameConfig")

  package static func detect(_ input: FormatInput) -> Detection {
    let isOurs = input.outline.contains { document in
      document.apiVersion.isEmpty && document.kind.isEmpty
        && ((document.has("machine")
          && (document.has("cluster") || document.has("version") || input.contains("controlplane")))
          || (document.has("clusterName") && document.has("endpoint") && document.has("nodes"))
          || input.isNamed && document.has("cluster") && input.contains("extraArgs"))
    }
    return isOurs || isControlPlaneTemplate(input) ? .certain : .none
  }

  /// Whether the file is a partial template that sets a hostname, in a control-plane directory.
  private static func isControlPlaneTemplate(_ input: FormatInput) -> Bool {
    TemplateScan.isName(input.file.name) && input.outline.has(kind: "HostnameConfig")
      && !input.outline.contains { $0.apiVersion != TalosDocument.version }
      && ["controlplane/", "control-plane/", "control_plane/"].contains(
        where: input.directory.hasSuffix)
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    var result = readDocuments(of: input)
    // A config that is passed by name is the one that the user means to check.
    if let first = result.parts.indices.first, !input.isNamed,
      !input.outline.has(key: "clusterName")
    {
      result.parts[first].missingFacts += LooseTalosPatch.missingFacts(beside: input)
    }
    // The setting may be in a patch, so its value is left unknown.
    for index in result.parts.indices where input.contains("localAPIServerPort") {
      for place in result.parts[index].balancers.indices {
        result.parts[index].balancers[place].directPort = nil
      }
    }
    return result
  }

  private static func readDocuments(of input: FormatInput) -> ReadResult {
    let others = input.documents.documents.map(\.root).filter(TalosDocument.isAdditionalDocument)
    return ReadResult(input, detect: .certain) { document, facts in
      if document["kind"]?.text == "HostnameConfig", isControlPlaneTemplate(input) {
        return [TalosMachineReader.read(at: document.span, others, facts: facts)]
      }
      guard document["apiVersion"] == nil, document["kind"] == nil else { return nil }
      if input.isNamed, let patch = TalosMachineReader.read(patch: document, facts: facts) {
        return [patch]
      }
      // A per-node file may set only the machine type and leave the rest to a shared file.
      if document["machine"] != nil,
        document["cluster"] != nil || document["version"] != nil
          || document["machine"]?["type"] != nil
      {
        // A patch without a machine type could apply to any machine.
        if document["version"] == nil, document["machine"]?["type"] == nil {
          return TemplateScan.isName(input.file.name)
            ? facts.skipDocument("this is a machine config patch") : nil
        }
        return TalosMachineReader.read(document, besides: others, facts: facts).map { [$0] }
          ?? facts.skipDocument("this machine config is for a worker node or is incomplete")
      }
      guard document["clusterName"] != nil, document["nodes"] != nil else { return nil }
      return [TalhelperReader(facts: facts).read(document)]
    }
  }
}
