internal import ClusterModel
package import FormatSupport
internal import Syntax

/// The Talos machine config format, and the cluster definitions of talhelper and topf.
package enum TalosFormat: Format {
  package static let signature: Signature = .any(
    .all(.key("machine"), .any(.key("cluster", "version"), "controlplane")),
    .all(.key("clusterName"), .key("endpoint"), .key("nodes")), .all(.key("cluster"), "extraArgs"),
    .all(.key("machine"), .any("hostname", "addresses")), "HostnameConfig", "LinkConfig",
    .key("clusterEndpoint"), .words(TalosDocument.componentKinds))

  package static func detect(_ input: FormatInput) -> Detection {
    let hasOurKeys = input.outline.contains { document in
      document.apiVersion.isEmpty && document.kind.isEmpty
        && ((document.has("machine")
          && (document.has("cluster") || document.has("version") || input.contains("controlplane")))
          || (document.has("clusterName") && document.has("endpoint") && document.has("nodes"))
          || input.isNamed && document.has("cluster") && input.contains("extraArgs"))
    }
    let isOurs = hasOurKeys && (input.isNamed || hasTalosEvidence(input))
    let isNamedPatch =
      input.isNamed && TalosDocument.componentKinds.contains { input.outline.has(kind: $0) }
    return isOurs || isNamedPatch || TopfReader.isConfig(input) || isControlPlaneTemplate(input)
      || isNodePatch(input)
      ? .certain : .none
  }

  /// Returns whether a scanned file is a patch with a host name or a static address.
  private static func isNodePatch(_ input: FormatInput) -> Bool {
    let mayBePatch = input.outline.contains {
      $0.has("machine") || $0.apiVersion == TalosDocument.version
    }
    guard mayBePatch, !input.isNamed, input.isFile, input.isData,
      !TemplateScan.isName(input.file.name), let file = TalosFile(input.file)
    else { return false }
    return !file.patch.isOpaque && (file.hostname ?? file.address) != nil
  }

  /// Returns whether a scanned file has more of Talos than keys such as `version` and `machine`, which other
  /// programs use too. One sign is enough, so that a typo in another does not hide the config.
  private static func hasTalosEvidence(_ input: FormatInput) -> Bool {
    let path = input.file.path.inLowercase
    if ["talos", "talconfig", "controlplane."].contains(where: path.hasSubstring) { return true }

    // A template or a syntax error may keep the keys from being parsed.
    guard input.documents.problems.isEmpty else {
      return input.contains(
        oneOf: "version: v1alpha1", "controlplane", "controlPlane:", "talos", "installDisk")
    }
    return input.documents.documents.map(\.root).contains { root in
      let hasMachineValue =
        root["version"]?.text == TalosDocument.version
        || ["controlplane", "worker", "init"].contains(root["machine"]?["type"]?.text)
      let hasSection =
        ["certSANs", "kubelet", "install"].contains { root["machine"]?[$0] != nil }
        || ["controlPlane", "apiServer", "controllerManager"].contains {
          root["cluster"]?[$0] != nil
        }
      let isOfTalhelper =
        root["talosVersion"] != nil || root["kubernetesVersion"] != nil
        || (root["nodes"]?.children ?? []).contains { node in
          ["controlPlane", "installDisk", "ipAddress"].contains { node[$0] != nil }
        }
      return hasMachineValue || hasSection || isOfTalhelper && root["clusterName"] != nil
    }
  }

  /// Whether the file is a partial template that sets a hostname, in a control-plane directory.
  private static func isControlPlaneTemplate(_ input: FormatInput) -> Bool {
    TemplateScan.isName(input.file.name) && input.outline.has(kind: "HostnameConfig")
      && !input.outline.contains { $0.apiVersion != TalosDocument.version }
      && ["controlplane/", "control-plane/", "control_plane/"].contains(
        where: input.directory.hasSuffix)
  }

  package static func read(_ input: FormatInput) -> ReadResult {
    // A config that is passed by name is the one that the user means to check.
    let file = TemplateScan.isName(input.file.name) ? nil : TalosFile(input.file)
    let directory =
      input.isNamed || !input.isFile || file?.isForWorkers != false
      ? nil : TalosDirectory(around: input.file, input)
    let patches = file.flatMap { directory?.patches(for: $0) } ?? []

    var result: ReadResult
    if let directory, let main = directory.mainFile {
      let first = input.documents.documents.first?.root.span
      result = ReadResult(input, detect: .certain) { document, facts in
        main == input.file.id && document.span == first ? [directory.cluster(facts)] : []
      }
    } else if let directory, directory.hasControlPlane, file?.isConfig == false {
      result = ReadResult(input, detect: .certain) { _, _ in [] }
    } else {
      result = readDocuments(of: input, patches: patches)
      if result.isRecognized, result.parts.isEmpty,
        (file ?? TalosFile(input.file))?.isForWorkers != true
      {
        result.skipCause = .partialConfig
      }
    }

    if let directory, let first = result.parts.indices.first {
      input.note(companions: directory.fileIDs)
      result.parts[first].missingFacts += directory.missingFacts
      result.problems += directory.syntaxErrors
    }

    // The setting may be in a patch, so its value is left unknown.
    for index in result.parts.indices where input.contains(oneOf: "localAPIServerPort", "apiPort:")
    {
      for place in result.parts[index].balancers.indices {
        result.parts[index].balancers[place].directPort = nil
      }
    }
    return result
  }

  private static func readDocuments(of input: FormatInput, patches: [TalosPatch]) -> ReadResult {
    let roots = input.documents.documents.map(\.root)
    let additional = TalosDocument.additionalDocumentsByMachine(in: roots)
    let isPatch = input.isNamed && !roots.contains(where: TalosDocument.startsMachineConfig)
    let isTopf = TopfReader.isConfig(input)
    return ReadResult(input, detect: .certain) { document, facts in
      if document["kind"]?.text == "HostnameConfig", isControlPlaneTemplate(input) {
        let own = roots.filter(TalosDocument.isAdditionalDocument)
        return [TalosMachineReader.read(at: document.span, own, facts: facts)]
      }
      if isPatch, document.span == roots.first?.span,
        let patch = TalosMachineReader.read(patch: roots, facts: facts)
      {
        return [patch]
      }
      guard document["apiVersion"] == nil, document["kind"] == nil else { return nil }
      if isTopf, document["clusterEndpoint"] != nil {
        return [TopfReader(facts: facts).read(document)]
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
        return TalosMachineReader.read(
          document, besides: additional[document.span] ?? [], patches: patches, facts: facts
        ).map { [$0] }
          ?? facts.skipDocument("this machine config is for a worker node or is incomplete")
      }
      guard document["clusterName"] != nil, document["nodes"] != nil else { return nil }
      return [TalhelperReader(facts: facts).read(document)]
    }
  }
}
