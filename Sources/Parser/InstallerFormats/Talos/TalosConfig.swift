package import ClusterModel
internal import FormatSupport
internal import Syntax

/// The config of one Talos machine: its base, with each patch applied in order.
struct TalosConfig {
  private(set) var settings: TalosSettings
  private(set) var flagSets: [FlagSet]

  init(
    _ base: TalosSettings = TalosSettings(), flagSets: [FlagSet] = [],
    applying patches: [TalosPatch]
  ) {
    settings = base
    self.flagSets = flagSets
    for patch in patches where !patch.isOpaque {
      settings.apply(patch)
      self.flagSets =
        self.flagSets.compactMap { set in
          let kept = set.keepingFlags { !patch.overrides($0, in: set) }
          return kept.flags.isEmpty && !set.flags.isEmpty ? nil : kept
        } + patch.fragment.flagSets
    }
  }
}

extension ClusterFragment {
  /// Records the files, the marks and the doubts of patches. `evaluation` prints the patched configs.
  mutating func account(for patches: [TalosPatch], evaluation: MissingFact.Evaluation? = nil) {
    for patch in patches.uniqued(by: \.span) {
      if patch.span.file != anchor.file, !includedFiles.contains(patch.span.file) {
        includedFiles.append(patch.span.file)
      }
      stated.patchedFlags += patch.fragment.flagSets
      guard patch.isOpaque else {
        stated.marks += patch.fragment.stated.marks
        missingFacts += patch.fragment.missingFacts
        continue
      }
      if patch.matters, patch.syntaxErrors.isEmpty {
        missingFacts.append(patch.missingFact(because: "cannot be evaluated", evaluation))
      }
    }
  }

  /// Applies patches to every control-plane node, however many there are.
  package mutating func apply(_ patches: [TalosPatch]) {
    let config = TalosConfig(applying: patches)
    account(for: patches)
    flagSets += config.flagSets
    if config.settings.hasKubePrism == true { stated.kubeletPath = Located(.everyServer, anchor) }
    if let vip = config.settings.vip { balancers.append(TalosEndpoint.sharedVirtualAddress(vip)) }
  }

  /// Adds control-plane nodes, each with the failure domains, the components, the VIP and the flags of its config.
  mutating func add(_ machines: [(node: NodeFact, config: TalosConfig)]) {
    for (var node, config) in machines {
      node.domains = config.settings.domains
      node.components.subtract(config.settings.disabled)
      nodes.append(node)
      if let vip = config.settings.vip {
        balancers.append(TalosEndpoint.virtualAddress(vip, node: Located(node.name, node.span)))
      }
    }

    func isShared(_ set: FlagSet) -> Bool {
      machines.allSatisfy {
        $0.config.flagSets.contains { $0.anchor == set.anchor && $0.flags == set.flags }
      }
    }
    flagSets += machines.first?.config.flagSets.filter(isShared) ?? []
    flagSets += machines.flatMap { node, config in
      config.flagSets.filter { !isShared($0) }.map { $0.on(machine: node.name) }
    }
  }
}
