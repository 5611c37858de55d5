internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Divides a mapping between two readers. `ClusterSpecReader` takes the spec keys, which are those
/// of haplan's own strict format (`controlPlane: {count: 3}`). `DescriptionReader` takes the
/// free-form keys (`masters: 3`). One file can have both.
extension Description {
  /// Reads a mapping as one cluster, or only the `entries` that several clusters share. `wrapper`
  /// is the value of a key such as `prod` that holds the cluster. `inheritsStatements` is set if
  /// shared defaults will be added later, so that the mapping's own spec keys are not the whole
  /// cluster.
  static func read(
    _ root: DataNode, entries: [DescriptionReader.Entry]? = nil, entering wrapper: DataNode? = nil,
    inheritsStatements: Bool = false, in input: FormatInput
  ) -> Description {
    // A mapping that is a valid spec as a whole has no free-form keys to read.
    if entries == nil, !inheritsStatements, let spec = SpecKeys(whole: root) {
      var description = Description(root: root)
      description.spec = spec
      if let name = root.located("name") { description.names = [name] }
      description.isPlainSpec = description.hasIdentityOfSpec
      return description
    }

    // Take the valid spec keys, and read the other keys to see whether they add anything.
    let mapping = RecoveredMapping(root, entries: entries, wrapper: wrapper, in: input)
    let strict = mapping.specKeys(isInDescription: false)
    var description = mapping.description(besides: strict)
    description.isPlainSpec =
      description.hasIdentityOfSpec && !inheritsStatements && !strict.needsDescription
      && !description.hasFactsOutsideSpecKeys
    if description.isPlainSpec || strict.sections == nil { return description }

    // The mapping mixes both notations. Select the spec keys for that case, and read the other keys again
    // only if the selection changes which ones to skip.
    let lenient = mapping.specKeys(isInDescription: true)
    guard lenient.hiddenKeys == strict.hiddenKeys else {
      return mapping.description(besides: lenient)
    }
    description.spec = lenient
    return description
  }

  /// Whether the valid keys are enough to call the mapping a spec.
  private var hasIdentityOfSpec: Bool {
    if spec["controlPlane"] != nil, spec.statesEtcd { return true }
    let keys = ClusterSpecReader.machineKeys + ["sources", "requirements"]
    return spec["name"] != nil && keys.contains { spec[$0] != nil }
  }

  /// Whether reading only the spec keys would miss something about the machines or their settings,
  /// such as `vip: 10.0.0.10` beside a valid `controlPlane`. The free-form reader sees most spec
  /// keys too, so a fact is new only if it is written outside them.
  private var hasFactsOutsideSpecKeys: Bool {
    // The spec's reader would count a load balancer that serves only the ingress.
    let dropsBalancer = guesses.contains { if case .ingressOnly = $0.value { true } else { false } }
    if dropsBalancer { return true }

    var settingSpans =
      (versions + endpoints).map(\.span) + settings.map(\.flag.nameSpan) + balancer.spans
    if let hasBalancer { settingSpans.append(hasBalancer.span) }
    if let endpointPolicy { settingSpans.append(endpointPolicy.span) }
    // An invalid free-form value counts too, because its problem is not reported for a plain spec.
    settingSpans += problems.compactMap(\.span)

    let specRanges = spec.ranges
    guard settingSpans.allSatisfy(specRanges.covers) else { return true }
    return describes(MachineEdit.List.allCases, beyond: specRanges)
  }

  /// Returns whether any fact about the machines with these roles, such as a name or a zone, is
  /// written outside `specRanges`, the parts of the file that hold valid spec keys.
  func describes(_ roles: [MachineEdit.List], beyond specRanges: TextRanges) -> Bool {
    // These statements count wherever they are written, and for any role.
    guard endpointLists.isEmpty, spreads.isEmpty, countsPerDomain.isEmpty, witnesses.isEmpty else {
      return true
    }

    let listsOfRoles = lists.filter { roles.contains($0.role) }
    var spans = topologies.map(\.span) + listsOfRoles.map(\.span) + places.map(\.domain.span)
    for machine in listsOfRoles.flatMap(\.machines) {
      spans += machine.evidence + machine.domains.map(\.span) + machine.balancer.spans
      if let name = machine.name { spans.append(name.span) }
      if let address = machine.address { spans.append(address.span) }
      if let status = machine.status { spans.append(status.text.span) }
      if let isLearner = machine.isLearner { spans.append(isLearner.span) }
      if let lacksEtcd = machine.lacksEtcd { spans.append(lacksEtcd) }
      spans += machine.componentLists.filter { !$0.placedComponents.isEmpty }.map(\.span)
    }
    return !spans.allSatisfy(specRanges.covers)
  }
}

/// A mapping whose misspelled or misplaced spec keys are corrected, also under a key that holds the cluster.
private struct RecoveredMapping {
  private let root: DataNode
  private let wrapper: DataNode?
  private let input: FormatInput
  private var body: DataNode
  private var entries: [DescriptionReader.Entry]
  /// The mappings that may have spec keys, in order of precedence.
  private var holders: [(recovery: SpecRecovery, takesMachines: Bool)] = []

  init(
    _ root: DataNode, entries shared: [DescriptionReader.Entry]?, wrapper: DataNode?,
    in input: FormatInput
  ) {
    self.root = root
    self.wrapper = wrapper
    self.input = input
    body = root["spec"].flatMap { $0.kind == .mapping ? $0 : nil } ?? root
    entries = shared ?? Array(root.entries)
    guard root.kind == .mapping else { return }

    // Text that has a meaning as it is written must not be corrected. Finding it takes a full reading.
    let asWritten = self
    lazy var understood = asWritten.understoodText
    let isWholeCluster = shared == nil

    // Correct the top level, or the `spec` section if there is one.
    let topLevel = body == root ? root.replacingEntries(entries) : body
    let recovery = SpecRecovery(topLevel) { understood.overlaps($0) }
    holders = [(recovery, takesMachines: isWholeCluster)]
    if body != root {
      replace(body, by: recovery.root)
    } else if recovery.root != topLevel {
      entries = Array(recovery.root.entries)
    }

    // Correct the sections that may have spec keys too.
    let defaults = body["defaults"]
    let sections = [wrapper, body["cluster"], defaults].compactMap(\.self).uniqued(by: \.span)
    for section in sections where section.kind == .mapping {
      let inner = SpecRecovery(section) { understood.overlaps($0) }
      holders.append((inner, takesMachines: isWholeCluster && section != defaults))
      replace(section, by: inner.root)
    }
    if isWholeCluster { body = recovery.root }
  }

  /// Puts the corrected copy of a top-level section into `entries`.
  private mutating func replace(_ old: DataNode, by new: DataNode) {
    guard new != old, let index = entries.firstIndex(where: { $0.value.span == old.span }) else {
      return
    }
    entries[index].value = new
  }

  /// The parts of the file that are understood without any correction. A list whose role is only a
  /// guess, such as `nodes: 3`, does not count unless it is inside a failure domain.
  private var understoodText: TextRanges {
    var description = description(besides: SpecKeys())
    description.lists.removeAll { $0.isGuess && !$0.coversOneDomain }
    let cluster = DescribedCluster(description)
    return TextRanges(cluster.usedText(of: cluster.fragment(FactReader(input, isRunnable: false))))
  }

  /// Returns the valid spec keys of the top level, completed by those of sections such as `cluster`.
  func specKeys(isInDescription: Bool) -> SpecKeys {
    let all = holders.map {
      SpecKeys($0.recovery, takesMachines: $0.takesMachines, isInDescription: isInDescription)
    }

    var keys = all.first ?? SpecKeys()
    for var inner in all.dropFirst() {
      // Below `cluster`, an invalid key such as `profile` may be the user's own, and so gets no warning.
      if !inner.statesNodes { inner.rejected.removeAll { !$0.isRequirement } }
      keys.inherit(inner, except: ["name"])
    }
    return keys
  }

  /// Reads the mapping as a free-form description, without the keys that only the spec's reader handles.
  func description(besides spec: SpecKeys) -> Description {
    // Beside `apiVersion`, `kind` is part of the header. On its own, it is an ordinary key.
    let header = root["apiVersion"]
    let statements = entries.filter {
      header == nil || !["apiVersion", "kind"].contains($0.key.text)
    }
    var description = DescriptionReader.read(
      statements, body: body, entering: wrapper, skipping: spec.hiddenKeys,
      FactReader(input, isRunnable: false))
    description.spec = spec
    description.header = header?.text ?? ""

    // The spec's reader handles `requirements`, so those goals would count twice.
    let required = TextRanges(spec["requirements"]?.scalarSpans ?? [])
    description.goals.removeAll { required.covers($0.span) }

    // In an object whose kind is a control plane, `replicas` needs no subject.
    if let kind = root.located("kind"), KeyTerms(kind.value)?.subject == .controlPlane {
      description.namesKubernetes = true
      description.inert.append(kind.span)
      for index in description.lists.indices { description.lists[index].isGuess = false }
    }
    return description
  }
}
