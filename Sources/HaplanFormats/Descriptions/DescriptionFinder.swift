internal import ClusterModel
package import FormatSupport
package import Syntax

/// Finds the mappings of a file that may each describe a cluster, and reads them.
package struct DescriptionFinder {
  private typealias Entry = DescriptionReader.Entry
  private typealias Candidate = (name: DataNode?, mapping: DataNode)

  /// The most clusters that one list or mapping may have.
  static let maxClusters = 1000

  /// The descriptions in groups of siblings: if one of a group is a cluster, they all are.
  package private(set) var groups: [[Description]] = []
  /// The first entry beyond `maxClusters`.
  package private(set) var excess: Span?
  private let input: FormatInput

  package init(_ input: FormatInput, documents: [DataNode]) {
    self.input = input
    var plain: [Description] = []
    var strays: [Entry] = []
    for root in documents where !HaplanFormat.isSpec(root) {
      if input.serverListUse == nil, let list = root.bareList, Self.hasRoles(list),
        let servers = Description(list: list, in: input, for: .check), servers.hasRoleColumn
      {
        plain.append(servers)
        continue
      }
      let found =
        root.kind == .mapping ? clusters(in: root) : read(Self.children(of: root), inheriting: nil)
      if root["apiVersion"] != nil || root["kind"] != nil {
        groups.append(found.flatMap(\.separatedByCluster))
      } else if input.documents.documents.count == 1
        || found.contains(where: { $0.statesNodes || $0.statesEtcd || $0.isPlainSpec })
      {
        plain += found
      } else {
        strays += root.entries
      }
    }
    // A document without a cluster of its own is reported as unread.
    if !plain.isEmpty { plain[0].entries += strays }
    groups.append(plain.flatMap(\.separatedByCluster))
  }

  private static func hasRoles(_ list: DataNode) -> Bool {
    list.children.contains { row in
      row["tasks"] == nil && row["hosts"] == nil
        && row.entries.contains { ServerColumn(heading: $0.key.text) == .role }
    }
  }

  /// Returns an unknown key, such as `core_nodes`, that lists machines with the control-plane role.
  package static func keyOfUnreadNodes(in root: DataNode) -> String? {
    root.entries.first { key, value in
      hasRoles(value) && KeyTerms(key.text) == nil && !RoleWords.namesOtherProduct(key.text)
        && RoleWords.listsControlPlane(MachineItem.items(of: value).compactMap(\.roleText))
    }.map { String($0.key.text.prefix(60)) }
  }

  // MARK: Several clusters

  private static func children(of node: DataNode) -> [Candidate] {
    let all: [Candidate] = node.children.map { (nil, $0) } + node.entries.map { ($0, $1) }
    return all.filter { $0.mapping.kind == .mapping }
  }

  private static func holdsDefaults(_ key: DataNode?) -> Bool {
    guard let name = key?.text.inLowercase else { return false }
    return ["default", "defaults", "common", "global", "shared"].contains(name)
      || ["x-", "_", "."].contains(where: name.hasPrefix)
  }

  /// Returns whether an entry such as `shared` is a cluster of its own: it has nodes, and no sibling
  /// needs them or its etcd.
  private func isCluster(_ candidate: Candidate, among siblings: [Candidate]) -> Bool {
    guard ["common", "global", "shared"].contains(candidate.name?.text.inLowercase),
      candidate.mapping.span == candidate.mapping.bodySpan
    else { return false }
    let own = description(of: candidate.mapping)
    guard own.statesNodes else { return false }
    let others = siblings.filter { !Self.holdsDefaults($0.name) }.map {
      description(of: $0.mapping)
    }.filter(\.hasStatements)
    let namesHosts = own.lists.contains { $0.role == .nodes && $0.machines.first?.label != nil }
    return !others.isEmpty
      && others.allSatisfy { $0.statesNodes && (namesHosts || $0.statesEtcd || !own.statesEtcd) }
  }

  /// Returns whether a key may be the name of a cluster, as `prod` and `infra` may.
  private static func mayNameCluster(_ key: DataNode) -> Bool {
    guard let terms = KeyTerms(key.text) else { return !holdsDefaults(key) }
    return !holdsDefaults(key) && terms.subject == nil && terms.level == nil
      && !terms.has(.machines) && !terms.has(.layout)
  }

  private mutating func clusters(in root: DataNode) -> [Description] {
    let whole = description(of: root)
    if whole.isPlainSpec, whole.entries.isEmpty { return [whole] }

    let siblings = Self.children(of: root)
    let specKeys = whole.spec.sections.entries.map(\.key.span)
    let open = root.entries.filter {
      $0.value.kind != .scalar && !specKeys.contains($0.key.span)
        && (Self.mayNameCluster($0.key) || isCluster(($0.key, $0.value), among: siblings))
    }
    let collections = open.filter { isCollectionOfClusters($0, besides: whole) }
    if !collections.isEmpty { return clusters(listedIn: collections, of: root) }

    let hasDefaults = root.entries.contains { Self.holdsDefaults($0.key) }
    guard !whole.isCompleteSpec, open.count > 1 || !whole.statesNodes || hasDefaults else {
      return [whole]
    }
    return clusters(namedBy: open, of: root, whole: whole) ?? [whole]
  }

  /// Reads the clusters under keys such as `clusters`, which inherit the other keys.
  private mutating func clusters(listedIn collections: [Entry], of root: DataNode) -> [Description]
  {
    let all = collections.flatMap { Self.children(of: $0.value) }
    let candidates = all.filter {
      !Self.holdsDefaults($0.name) || $0.name?.text == "default" || isCluster($0, among: all)
    }

    let taken = Set(candidates.map(\.mapping.span) + collections.map(\.value.span))
    let entries = Array(root.entries) + collections.flatMap(\.value.entries)
    var outer = description(of: root, entries: entries.filter { !taken.contains($0.value.span) })
    outer.entries += collections.flatMap { list in
      list.value.children.filter { $0.kind != .mapping }.map { (list.key, $0) }
    }
    return read(candidates, inheriting: outer)
  }

  /// Reads the clusters that are under their own names, or returns `nil` if there are none.
  private mutating func clusters(namedBy open: [Entry], of root: DataNode, whole: Description)
    -> [Description]?
  {
    let defaults = root.entries.filter { Self.holdsDefaults($0.key) }.map {
      description(of: $0.value)
    }
    let named = clusterSections(among: open, defaults: defaults, whole: whole)
    let hasOwnName = named.contains {
      KeyTerms($0.entry.key.text) == nil
        && ($0.own.statesNodes || defaults.contains(where: \.statesNodes))
    }
    let areComplete =
      named.count(where: \.own.statesEtcd) > 1 && named.allSatisfy(\.own.statesNodes)
    guard hasOwnName || areComplete else { return nil }

    let taken = Set(named.map(\.entry.value.span))
    let others = root.entries.filter { !taken.contains($0.value.span) }
    let topLevel = description(of: root, entries: others.filter { !Self.holdsDefaults($0.key) })
    guard !topLevel.statesNodes else { return nil }

    if named.count == 1, !named[0].own.isCompleteSpec, defaults.isEmpty {
      return [description(of: root, entering: named[0].entry.value)]
    }
    return read(
      named.map { ($0.entry.key, $0.entry.value) },
      inheriting: description(of: root, entries: others))
  }

  /// Returns the entries whose values may each be a cluster.
  private func clusterSections(among open: [Entry], defaults: [Description], whole: Description)
    -> [(entry: Entry, own: Description)]
  {
    let sections = open.filter { $0.value.kind == .mapping }.map {
      (entry: $0, own: description(of: $0.value))
    }
    // Among other clusters or beside their defaults, any name will do.
    let isFleet =
      sections.count(where: \.own.statesNodes) > 2 || defaults.contains(where: \.statesEtcd)
    return sections.filter { entry, own in
      let isHarmless = HarmlessKeys.contains(entry)
      if own.statesNodes, own.statesEtcd || isFleet || (isHarmless && whole.statesEtcd) {
        return true
      }
      if isHarmless || RoleWords.namesOtherProduct(entry.key.text) { return false }
      if own.statesNodes { return true }

      let overridesFlags = !own.settings.isEmpty && defaults.contains(where: \.statesNodes)
      return KeyTerms(entry.key.text) == nil && (own.statesEtcd || overridesFlags)
    }
  }

  /// Under any key but the usual ones, an entry must be a complete cluster, because it could be a site.
  private func isCollectionOfClusters(_ entry: Entry, besides whole: Description) -> Bool {
    let children = Self.children(of: entry.value)
    if ["clusters", "environments", "envs"].contains(where: entry.key.text.inLowercase.hasSuffix) {
      return children.contains {
        description(of: $0.mapping).hasStatements || $0.mapping["controlPlane"] != nil
      } || whole.statesNodes && entry.key.text.inLowercase == "clusters" && !children.isEmpty
    }
    return KeyTerms(entry.key.text) == nil && !whole.statesNodes
      && children.count == entry.value.count
      && children.contains { child in
        guard child.name.flatMap({ KeyTerms($0.text) }) == nil else { return false }
        let own = description(of: child.mapping)
        return own.isCompleteSpec || own.statesNodes && !own.topologies.isEmpty
      }
  }

  private mutating func read(_ candidates: [Candidate], inheriting outer: Description?)
    -> [Description]
  {
    if candidates.count > Self.maxClusters { excess = candidates[Self.maxClusters].mapping.span }
    return candidates.prefix(Self.maxClusters).map { name, mapping in
      var own = Description.read(
        mapping, inheritsStatements: outer?.hasStatements == true, in: input)
      own.names += [name?.located].compactMap(\.self)
      guard let outer else { return own }
      own.inherit(outer)
      if candidates.count > 1 { own.shared = outer.entries.map(\.value.span) }
      return own
    }
  }

  private func description(
    of root: DataNode, entries: [Entry]? = nil, entering wrapper: DataNode? = nil
  )
    -> Description
  {
    Description.read(root, entries: entries, entering: wrapper, in: input)
  }
}
