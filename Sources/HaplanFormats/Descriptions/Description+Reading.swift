internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Divides a mapping between the spec's reader and the reader of descriptions.
extension Description {
  /// Reads a mapping, or only the `entries` that several clusters share. `wrapper` is the value of a key
  /// with an unknown name that holds the cluster.
  static func read(
    _ root: DataNode, entries: [DescriptionReader.Entry]? = nil, entering wrapper: DataNode? = nil,
    inheritsStatements: Bool = false, in input: FormatInput
  ) -> Description {
    if entries == nil, !inheritsStatements, let spec = SpecKeys(whole: root) {
      var description = Description(root: root)
      description.spec = spec
      description.names = [root.located("name")].compactMap(\.self)
      description.isPlainSpec = description.hasIdentityOfSpec
      return description
    }

    let mapping = RecoveredMapping(root, entries: entries, wrapper: wrapper, in: input)
    let strict = mapping.specKeys(isInDescription: false)
    var description = mapping.description(besides: strict)
    description.isPlainSpec =
      description.hasIdentityOfSpec && !inheritsStatements && !strict.needsDescription
      && !description.addsToSpec
    if description.isPlainSpec || strict.sections == nil { return description }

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

  /// Whether a key that is not the spec's says something about the machines or their settings.
  private var addsToSpec: Bool {
    let text = spec.text
    var spans = (versions + endpoints).map(\.span) + settings.map(\.flag.nameSpan) + balancer.spans
    spans += [endpointPolicy?.span].compactMap(\.self) + problems.compactMap(\.span)
    let dropsBalancer = guesses.contains { if case .ingressOnly = $0.value { true } else { false } }
    return dropsBalancer || !spans.allSatisfy(text.covers)
      || describes(MachineEdit.List.allCases, beyond: text)
  }

  /// Returns whether anything outside a text gives or places the machines with these roles.
  func describes(_ roles: [MachineEdit.List], beyond text: TextRanges) -> Bool {
    guard endpointLists.isEmpty, spreads.isEmpty, countsPerDomain.isEmpty, witnesses.isEmpty else {
      return true
    }
    let own = lists.filter { roles.contains($0.role) }
    var spans = topologies.map(\.span) + own.map(\.span) + places.map(\.domain.span)
    for machine in own.flatMap(\.machines) {
      spans += machine.evidence + machine.domains.map(\.span) + machine.balancer.spans
      spans += [machine.name, machine.address, machine.status?.text].compactMap(\.?.span)
      spans += [machine.isLearner?.span, machine.lacksEtcd].compactMap(\.self)
    }
    return !spans.allSatisfy(text.covers)
  }
}

/// A mapping whose slips are corrected, including those under a key that holds the cluster.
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

    let asWritten = self
    lazy var understood = asWritten.understoodText
    let own = body == root ? root.replacingEntries(entries) : body
    let recovery = SpecRecovery(own) { understood.overlaps($0) }
    holders = [(recovery, shared == nil)]
    if body != root {
      replace(body, by: recovery.root)
    } else if recovery.root != own {
      entries = Array(recovery.root.entries)
    }

    let defaults = body["defaults"]
    for holder in [wrapper, body["cluster"], defaults].compactMap(\.self).uniqued(by: \.span)
    where holder.kind == .mapping {
      let inner = SpecRecovery(holder) { understood.overlaps($0) }
      holders.append((inner, shared == nil && holder != defaults))
      replace(holder, by: inner.root)
    }
    if shared == nil { body = recovery.root }
  }

  private mutating func replace(_ old: DataNode, by new: DataNode) {
    guard new != old, let index = entries.firstIndex(where: { $0.value.span == old.span }) else {
      return
    }
    entries[index].value = new
  }

  /// The text that a description uses without having to guess which machines it is about.
  private var understoodText: TextRanges {
    var description = description(besides: SpecKeys())
    description.lists.removeAll { $0.isGuess && !$0.coversOneDomain }
    let cluster = DescribedCluster(description)
    return TextRanges(cluster.usedText(of: cluster.fragment(FactReader(input, isRunnable: false))))
  }

  func specKeys(isInDescription: Bool) -> SpecKeys {
    let all = holders.map {
      SpecKeys($0.recovery, takesMachines: $0.takesMachines, isInDescription: isInDescription)
    }
    return all.dropFirst().reduce(into: all.first ?? SpecKeys()) { keys, inner in
      // Below `cluster`, a key such as `profile` may be the user's own.
      var inner = inner
      if !inner.statesNodes { inner.rejected.removeAll { !$0.isRequirement } }
      keys.inherit(inner, except: ["name"])
    }
  }

  /// Reads the keys that the spec leaves.
  func description(besides spec: SpecKeys) -> Description {
    let header = root["apiVersion"]
    let statements = entries.filter {
      header == nil || !["apiVersion", "kind"].contains($0.key.text)
    }
    var description = DescriptionReader.read(
      statements, body: body, entering: wrapper, skipping: spec.hiddenKeys,
      FactReader(input, isRunnable: false))
    description.spec = spec
    description.header = header?.text ?? ""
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
