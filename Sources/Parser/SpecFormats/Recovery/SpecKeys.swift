internal import ClusterModel
internal import Syntax

/// The valid spec keys of a cluster without a header (`apiVersion` and `kind`).
///
/// Such a file may mix spec keys, such as `etcd: {topology: stacked}`, with a description in the
/// user's own words, such as `masters: 3`. So two readers share it: `ClusterSpecReader` gets
/// `sections`, and `DescriptionReader` gets everything but `hiddenKeys`.
struct SpecKeys {
  typealias Entry = DescriptionReader.Entry

  /// The keys in the machines' sections that the reader of descriptions never sees. It needs the others
  /// to attach its own keys, such as a list of zones, to the right machines.
  static let exclusiveNames = [
    "runBy", "etcdEndpoints", "connectsTo", "otherAddresses", "certificates", "runs", "node",
    "started", "backup", "overrides", "bgp",
  ]

  /// The mapping with only the valid keys; `nil` if there are none.
  private(set) var sections: DataNode?
  /// The entries that get a warning, unless the reader of descriptions understands them.
  var rejected: [RejectedEntry] = []
  /// The marks of the keys that were renamed or moved.
  private(set) var marks: [TextMark] = []
  /// The number of keys that are neither valid in their place nor harmless.
  private(set) var unknownCount = 0
  /// Whether the sections alone cannot give the machines, because a part is invalid or elsewhere.
  private(set) var needsDescription = false
  /// Whether a correction changed the structure of a section of machines, as by moving a key.
  private(set) var restructuresMachines = false
  /// The locations of the keys that the reader of descriptions skips.
  private(set) var hiddenKeys: Set<Span> = []

  init() {}

  /// Returns `nil` unless the whole mapping is a valid spec, with a name and at least one other
  /// key.
  init?(whole root: DataNode) {
    guard root["name"] != nil, root.count > 1, ShapeCheck.isValid(root, shape: ClusterSchema.body)
    else { return nil }
    if let requirements = root["requirements"], !RequirementsReader.canRead(requirements) {
      return nil
    }
    sections = root
  }

  /// Keeps the valid keys of a corrected mapping, and collects the invalid ones for warnings.
  ///
  /// - Parameters:
  ///   - recovery: The mapping with its slips corrected.
  ///   - takesMachines: Whether to keep every valid section. Otherwise, those that the reader of
  ///     descriptions also reads, such as `etcd`, are left to it, because a cluster can inherit them in parts.
  ///   - isInDescription: Whether to skip the values that make sense only in a description.
  init(_ recovery: SpecRecovery, takesMachines: Bool, isInDescription: Bool) {
    let root = recovery.root
    let part = ValidPart(of: root, shape: ClusterSchema.body, isInDescription: isInDescription)
    marks = recovery.marks
    restructuresMachines = recovery.restructuresMachines
    unknownCount = part.unknown.count
    rejected =
      recovery.unresolved
      + part.rejected.filter { $0.deservesWarning(fileFollowsSpec: recovery.followsSpec) }

    let entries = part.value.entries
    for entry in entries { hide(entry, written: root[entry.key.text]) }
    // A hidden section has no other reader, so it is always kept. So is `requirements`, most of
    // whose keys are hidden.
    let taken = entries.filter { key, _ in
      takesMachines || hiddenKeys.contains(key.span) || key.textEquals("requirements")
    }
    sections = taken.isEmpty ? nil : part.value?.replacingEntries(taken)

    let hasInvalidMachines = part.rejected.contains {
      ClusterSpecReader.machineKeys.contains($0.path[0]) && !$0.isHarmless
    }
    // The file has an `etcd` section, but no valid key in it gives the topology.
    let lacksTopology = !statesEtcd && root["etcd"] != nil
    needsDescription = !takesMachines || hasInvalidMachines || lacksTopology
  }

  subscript(key: String) -> DataNode? { sections?[key] }

  /// Whether `controlPlane` counts or lists its nodes, or names the provider that runs them.
  var statesNodes: Bool {
    ["count", "zones", "nodes", "runBy"].contains { self["controlPlane"]?[$0] != nil }
  }

  /// Whether the etcd topology is given, as `etcd: stacked` or `etcd: {topology: stacked}`.
  var statesEtcd: Bool {
    guard let etcd = self["etcd"] else { return false }
    return etcd.kind == .scalar || etcd["topology"] != nil
  }

  /// Whether the load balancers are a valid list, to which a description adds no machine.
  var listsBalancers: Bool {
    guard let balancers = sections?.entry("loadBalancers") else { return false }
    return hiddenKeys.contains(balancers.key.span)
  }

  /// The ranges of the file that the valid keys and their values occupy.
  var ranges: TextRanges { TextRanges(sections?.scalarSpans ?? []) }

  /// Fills in the sections that this cluster lacks from `outer`, such as the defaults that all clusters of
  /// a file share. A section that both have is not inherited, except that `requirements` merge key by key.
  /// The sections named in `skipped` are never inherited.
  ///
  /// - Returns: The locations of the values in `outer` that were not inherited.
  @discardableResult
  mutating func inherit(_ outer: SpecKeys, except skipped: [String] = []) -> [Span] {
    var inherited: [Entry] = []
    var overridden: [Entry] = []
    for section in outer.sections.entries {
      let name = section.key.text
      if self[name] == nil, !skipped.contains(name) {
        inherited.append(section)
      } else if name == "requirements" {
        overridden += inheritRequirements(section.value)
      } else {
        overridden.append(section)
      }
    }

    if !inherited.isEmpty {
      // A new mapping can only be derived from an existing node.
      let base = sections ?? outer.sections
      sections = base?.withEntries(sections.entries + inherited)
    }

    // A topology that is spread over two mappings is put together by the reader of descriptions.
    let inheritsTopology = inherited.contains {
      ClusterSpecReader.topologyKeys.contains($0.key.text)
    }
    if inheritsTopology { needsDescription = true }

    rejected += outer.rejected
    marks += outer.marks
    let overriddenKeys = overridden.map(\.key.span)
    hiddenKeys.formUnion(outer.hiddenKeys.subtracting(overriddenKeys))
    return overridden.flatMap(\.value.valueSpans)
  }

  /// Adds the shared requirements that the cluster does not state itself, and returns the overridden ones.
  private mutating func inheritRequirements(_ shared: DataNode) -> [Entry] {
    guard let stated = self["requirements"] else { return [] }

    let inherited = shared.entries.filter { stated[$0.key.text] == nil }
    let overridden = shared.entries.filter { stated[$0.key.text] != nil }

    let merged = stated.withEntries(Array(stated.entries) + inherited)
    let updatedSections: [Entry] = sections.entries.map { key, value in
      (key, key.textEquals("requirements") ? merged : value)
    }
    sections = sections?.withEntries(updatedSections)
    return overridden
  }

  /// Adds to `hiddenKeys` the keys of a valid section that only the spec's reader should read. `written` is
  /// the section's value before its invalid parts were removed.
  private mutating func hide(_ section: Entry, written: DataNode?) {
    switch section.key.text {
    case "name", "kubernetesVersion", "workers":
      // Both readers use these.
      break
    case "requirements":
      // The items of `survive` that a spec rejects may still be goals in a description.
      let keys = section.value.entries.map(\.key).filter { !$0.textEquals("survive") }
      hiddenKeys.formUnion(keys.map(\.span))
    case "loadBalancers" where Self.isFullList(section.value, written: written):
      hiddenKeys.insert(section.key.span)
    case "controlPlane", "etcd", "loadBalancers":
      hiddenKeys.formUnion(Self.exclusiveKeys(below: section.value))
    default: hiddenKeys.insert(section.key.span)
    }
  }

  /// Returns whether `loadBalancers` is entirely valid and needs no other key. A count or a list of names
  /// may go with a VIP or zones under other keys, but a list of mappings is self-contained.
  private static func isFullList(_ valid: DataNode, written: DataNode?) -> Bool {
    // An empty list is self-contained too: it states that there is no load balancer.
    let hasDetails = valid.count == 0 || valid.items.contains { $0.kind == .mapping }
    guard hasDetails else { return false }

    let isEntirelyValid = valid.valueSpans == written?.valueSpans
    return isEntirelyValid
  }

  /// Returns the locations of the keys that only the spec's reader understands, at any depth.
  static func exclusiveKeys(below node: DataNode) -> [Span] {
    var spans = node.items.flatMap(exclusiveKeys)
    for (key, value) in node.entries {
      let isExclusive = key.firstIndex(in: exclusiveNames) != nil
      spans += isExclusive ? [key.span] : exclusiveKeys(below: value)
    }
    return spans
  }
}
