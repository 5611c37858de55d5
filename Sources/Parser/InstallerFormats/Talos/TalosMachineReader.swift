internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Reads a Talos machine config: the main document and any additional ones.
enum TalosMachineReader {
  /// The control-plane machine types. Early versions used `init` for the first node.
  private static let controlPlaneTypes: Set<String> = ["controlplane", "init"]

  /// Reads the `extraArgs` in the documents of a standalone patch for control-plane machine configs.
  static func read(patch documents: [DataNode], facts: FactReader) -> ClusterFragment? {
    guard let entry = documents.firstResult({ $0.entry("cluster") ?? $0.entry("kind") }) else {
      return nil
    }

    var part = ClusterFragment(format: .talos, anchor: entry.key.span, isWhole: false)
    for root in documents { TalosDocument(root: root, facts: facts).addFlags(to: &part) }
    let arguments = part.flagSets
    guard !arguments.isEmpty else { return nil }

    for root in documents where root["kind"] == nil { facts.check(root, by: .talos) }
    TalosCluster.setStacked(at: part.anchor, &part)
    part.flagSets += arguments
    part.stated.flagSections = flagSections(in: documents)
    return part
  }

  /// Returns the sections that can take flags: in a component's own document, or else in the main one.
  static func flagSections(in documents: [DataNode]) -> [Located<FlagSection>] {
    let sections =
      (InstallerConfig.talosDocuments.sections + [InstallerConfig.talosEtcdSection]
      + InstallerConfig.talos.sections)
      .compactMap { section in
        documents.first { $0["kind"]?.text == section.documentKind }.map {
          Located(section, $0.span)
        }
      }
    return sections.uniqued(by: \.value.component)
  }

  /// Returns the fragment for a control-plane machine config, or `nil` for a worker.
  static func read(
    _ main: DataNode, besides others: [DataNode], patches: [TalosPatch], isWhole: Bool = false,
    facts: FactReader
  )
    -> ClusterFragment?
  {
    facts.check(main, by: .talos)
    let machine = facts.mapping(main["machine"], "machine")
    let type = facts.fact(machine?["type"], "machine.type")
    // Workers had the type `join` until Talos 0.13.
    guard let type, !["worker", "join"].contains(type.value) else { return nil }
    if !controlPlaneTypes.contains(type.value) {
      facts.report(
        "Talos does not recognize the machine type `\(type.value.prefix(60))`", type.span)
      let isMeant = ["control", "master"].contains(where: type.value.inLowercase.hasSubstring)
      guard isMeant else { return nil }
    }
    let etcd = main["cluster"]?.entry("etcd")?.key.span
    return read(
      at: type.span, etcd: etcd, [main] + others, patches: patches, isWhole: isWhole, facts: facts)
  }

  /// Returns the fragment for the control-plane node that the documents configure.
  static func read(
    at place: Span, etcd: Span? = nil, _ documents: [DataNode], patches: [TalosPatch] = [],
    isWhole: Bool = false, facts: FactReader
  ) -> ClusterFragment {
    var part = ClusterFragment(format: .talos, anchor: place, isWhole: isWhole)
    let unpatched = TalosSettings(documents)
    let settings = TalosConfig(unpatched, applying: patches).settings
    TalosCluster.setStacked(at: etcd ?? place, access: settings.healthAccess, &part)
    let builtInCount = part.flagSets.count
    // A config that names no installer image is checked against the newest release.
    let image = documents.firstResult { $0["machine"]?["install"]?["image"] }
    let isRecent = image.map { TalosDeniedArguments.isRecent($0.text) } ?? true
    let announced = documents.filter { $0["kind"]?.text == "BGPInstanceConfig" }
      .flatMap { $0["advertise"]?.texts ?? [] }.map(\.value)
    // The VIP entry is named after the hostname, and a link's address is compared with the endpoint.
    let order = ["HostnameConfig": 0, "DummyLinkConfig": 2]
    for root in documents.sorted(by: {
      order[$0["kind"]?.text ?? ""] ?? 1 < order[$1["kind"]?.text ?? ""] ?? 1
    }) {
      TalosDocument(root: root, facts: facts, isRecent: isRecent, announcedLinks: announced).read(
        into: &part)
    }
    part.account(for: patches)
    part.flagSets[builtInCount...] =
      TalosConfig(flagSets: Array(part.flagSets[builtInCount...]), applying: patches).flagSets[...]
    if settings.endpoint?.span != unpatched.endpoint?.span {
      part.endpoint = TalosEndpoint.read(
        settings.endpoint, "cluster.controlPlane.endpoint", facts: facts)
    }
    if settings.vip != unpatched.vip {
      part.balancers = [settings.vip].compactMap {
        $0.map { TalosEndpoint.virtualAddress($0, node: part.machineHint) }
      }
    }
    if part.machineHint == nil, TalosFile.isForMachineType(facts.file), let vip = settings.vip {
      part.balancers = [TalosEndpoint.sharedVirtualAddress(vip)]
    }

    part.stated.flagSections = flagSections(in: documents)
    if settings.hasKubePrism == true { part.stated.kubeletPath = Located(.everyServer, place) }
    guard !settings.domains.isEmpty || !settings.disabled.isEmpty else { return part }
    if part.nodes.isEmpty { part.nodes = [NodeFact(name: "", span: place)] }
    part.nodes[0].domains = settings.domains
    for component in settings.disabled {
      part.nodes[0].components.remove(component)
      part.flagSets.removeAll { $0.component == component }
    }
    return part
  }
}
