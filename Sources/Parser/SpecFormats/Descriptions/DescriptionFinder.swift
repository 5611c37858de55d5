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
    // Each object with a header is a group by itself. All other documents form one group.
    var headerless: [Description] = []
    var strayEntries: [Entry] = []
    let isSingleDocument = input.documents.documents.count == 1
    for root in documents where !HaplanFormat.isSpec(root) {
      if let servers = serverListWithRoles(in: root) {
        headerless.append(servers)
        continue
      }

      let descriptions =
        root.kind == .mapping ? clusters(in: root) : read(Self.children(of: root), inheriting: nil)
      let hasHeader = root["apiVersion"] != nil || root["kind"] != nil
      if hasHeader {
        groups.append(descriptions.flatMap(\.separatedByCluster))
      } else if isSingleDocument || descriptions.contains(where: Self.statesCluster) {
        headerless += descriptions
      } else {
        strayEntries += root.entries
      }
    }

    // A document without a cluster of its own is reported as unread.
    if !headerless.isEmpty { headerless[0].entries += strayEntries }
    groups.append(headerless.flatMap(\.separatedByCluster))
  }

  private static func statesCluster(_ description: Description) -> Bool {
    description.statesNodes || description.statesEtcd || description.isPlainSpec
  }

  /// Reads a document that is only a list such as `[{name: m1, role: master}]`.
  private func serverListWithRoles(in root: DataNode) -> Description? {
    guard input.serverListUse == nil, let list = root.bareList, Self.hasRoles(list),
      let servers = Description(list: list, in: input, for: .check), servers.hasRoleColumn
    else { return nil }
    return servers
  }

  /// Returns whether an item has a role field. An Ansible play, with `tasks` or `hosts`, does not count.
  private static func hasRoles(_ list: DataNode) -> Bool {
    list.children.contains { row in
      row["tasks"] == nil && row["hosts"] == nil
        && row.entries.contains { ServerColumn(heading: $0.key.text) == .role }
    }
  }

  /// Returns an unknown key, such as `core_nodes`, that lists machines with the control-plane role.
  package static func keyOfUnreadNodes(in root: DataNode) -> String? {
    root.entries.first { key, value in
      hasRoles(value) && !KeyTerms.isKnown(key.text) && !RoleWords.namesOtherProduct(key.text)
        && RoleWords.listsControlPlane(MachineItem.items(of: value).compactMap(\.roleText))
    }.map { String($0.key.text.prefix(60)) }
  }

  // MARK: Several clusters

  /// Returns the mappings among the items or the values of a node. A value is named by its key.
  private static func children(of node: DataNode) -> [Candidate] {
    let items: [Candidate] = node.children.map { (name: nil, mapping: $0) }
    let values: [Candidate] = node.entries.map { (name: $0.key, mapping: $0.value) }
    return (items + values).filter { $0.mapping.kind == .mapping }
  }

  /// Returns whether a key is for shared settings: `defaults`, or a YAML template such as `x-base`.
  static func holdsDefaults(_ key: DataNode?) -> Bool {
    guard let key else { return false }
    return namesDefaults(key) || ["x-", "_", "."].contains(where: key.text.inLowercase.hasPrefix)
  }

  /// Returns whether a key is `defaults` or a synonym, whose settings every cluster inherits.
  static func namesDefaults(_ key: DataNode) -> Bool {
    ["default", "defaults", "common", "global", "shared"].contains(key.text.inLowercase)
  }

  /// Returns whether an entry such as `shared`, which usually holds defaults, is a cluster: it has nodes,
  /// and no sibling needs to inherit its nodes or its etcd.
  private func isClusterNamedLikeDefaults(_ candidate: Candidate, among siblings: [Candidate])
    -> Bool
  {
    guard ["common", "global", "shared"].contains(candidate.name?.text.inLowercase) else {
      return false
    }
    // A YAML anchor, as in `common: &base`, marks a template.
    guard !candidate.mapping.hasAnchorOrTag else { return false }
    let content = readAsOneCluster(candidate.mapping)
    guard content.statesNodes else { return false }

    let otherClusters = siblings.filter { !Self.holdsDefaults($0.name) }
      .map { readAsOneCluster($0.mapping) }.filter(\.hasStatements)
    guard !otherClusters.isEmpty, otherClusters.allSatisfy(\.statesNodes) else { return false }

    // Defaults would not name specific hosts.
    let namesHosts = content.lists.contains { $0.role == .nodes && $0.namesMachines }
    let isEtcdInherited = content.statesEtcd && !otherClusters.allSatisfy(\.statesEtcd)
    return namesHosts || !isEtcdInherited
  }

  /// Returns whether a key may be the name of a cluster, as `prod` and `infra` may.
  private static func mayNameCluster(_ key: DataNode) -> Bool {
    guard !holdsDefaults(key) else { return false }
    guard let terms = KeyTerms(key.text) else { return true }
    // `etcd`, `zones`, `nodes` and `topology` are sections of one cluster.
    return terms.subject == nil && terms.level == nil && !terms.has(.machines)
      && !terms.has(.layout)
  }

  /// Returns the clusters of a document. They are in a collection (`clusters: [...]`) or under their own
  /// names (`prod: {...}`), or else the whole document is one cluster.
  private mutating func clusters(in root: DataNode) -> [Description] {
    // Read the document as one cluster first. A spec, haplan's own strict format, describes only one.
    let whole = readAsOneCluster(root)
    if whole.isSpecWithoutExtraKeys { return [whole] }

    let candidates = entriesThatMayHoldClusters(in: root, whole: whole)
    let collections = candidates.filter { isCollectionOfClusters($0, besides: whole) }
    if !collections.isEmpty { return clusters(listedIn: collections, of: root) }
    if whole.isCompleteSpec { return [whole] }

    // A `defaults` section or a second candidate suggests several clusters.
    let hasDefaults = root.entries.contains { Self.holdsDefaults($0.key) }
    let isSingleCluster = whole.statesNodes && candidates.count <= 1 && !hasDefaults
    if isSingleCluster { return [whole] }
    return clusters(namedBy: candidates, of: root, whole: whole) ?? [whole]
  }

  /// Returns the top-level lists and mappings that are neither a part of one cluster nor defaults.
  private func entriesThatMayHoldClusters(in root: DataNode, whole: Description) -> [Entry] {
    let siblings = Self.children(of: root)
    let specKeys = whole.spec.sections.entries.map(\.key.span)
    return root.entries.filter { key, value in
      guard value.kind != .scalar, !specKeys.contains(key.span) else { return false }
      return Self.mayNameCluster(key) || isClusterNamedLikeDefaults((key, value), among: siblings)
    }
  }

  /// Reads the clusters under keys such as `clusters`, which inherit the other keys.
  private mutating func clusters(listedIn collections: [Entry], of root: DataNode) -> [Description]
  {
    let all = collections.flatMap { Self.children(of: $0.value) }
    // In a collection, `default` is the name of a cluster.
    let candidates = all.filter {
      !Self.holdsDefaults($0.name) || $0.name?.text == "default"
        || isClusterNamedLikeDefaults($0, among: all)
    }

    let clusterSpans = Set(candidates.map(\.mapping.span) + collections.map(\.value.span))
    let entries = Array(root.entries) + collections.flatMap(\.value.entries)
    var inherited = readSharedEntries(
      entries.filter { !clusterSpans.contains($0.value.span) }, of: root)
    // An item that is not a mapping is kept, so that it is reported as unread.
    inherited.entries += collections.flatMap { list in
      list.value.children.filter { $0.kind != .mapping }.map { (list.key, $0) }
    }
    var clusters = read(candidates, inheriting: inherited)
    if collections.allSatisfy({ ["environments", "envs"].contains($0.key.text.inLowercase) }) {
      for index in clusters.indices { clusters[index].environmentKey = clusters[index].names.first }
    }
    return clusters
  }

  /// Reads the clusters that are under their own names, or returns `nil` if there are none.
  private mutating func clusters(namedBy candidates: [Entry], of root: DataNode, whole: Description)
    -> [Description]?
  {
    let defaults = root.entries.filter { Self.holdsDefaults($0.key) }.map {
      readAsOneCluster($0.value)
    }
    let named = clusterSections(among: candidates, defaults: defaults, whole: whole)

    // A custom name, such as `prod`, suggests a cluster. Known words, such as `infra`, name clusters
    // only if all of the sections have nodes and several have etcd.
    let hasCustomName = named.contains {
      !KeyTerms.isKnown($0.entry.key.text)
        && ($0.content.statesNodes || defaults.contains(where: \.statesNodes))
    }
    let areComplete =
      named.count(where: \.content.statesEtcd) > 1 && named.allSatisfy(\.content.statesNodes)
    guard hasCustomName || areComplete else { return nil }

    // If the top level has nodes, it is the cluster, and the sections are its parts.
    let clusterSpans = Set(named.map(\.entry.value.span))
    let sharedEntries = root.entries.filter { !clusterSpans.contains($0.value.span) }
    let topLevel = readSharedEntries(sharedEntries.filter { !Self.holdsDefaults($0.key) }, of: root)
    guard !topLevel.statesNodes else { return nil }

    // A lone section, as in `{prod: {masters: 3}, etcd: stacked}`, forms one cluster with the keys beside it.
    if named.count == 1, !named[0].content.isCompleteSpec, defaults.isEmpty {
      return [Description.read(root, entering: named[0].entry.value, in: input)]
    }
    return read(
      named.map { ($0.entry.key, $0.entry.value) },
      inheriting: readSharedEntries(sharedEntries, of: root))
  }

  /// Returns the top-level sections, such as `prod: {masters: 3}`, that may each be a cluster.
  /// `defaults` are the shared sections, and `whole` is the document read as a single cluster.
  private func clusterSections(
    among candidates: [Entry], defaults: [Description], whole: Description
  )
    -> [(entry: Entry, content: Description)]
  {
    let sections = candidates.filter { $0.value.kind == .mapping }.map {
      (entry: $0, content: readAsOneCluster($0.value))
    }
    // A fleet has three or more clusters, or defaults for their etcd.
    let isFleet =
      sections.count(where: \.content.statesNodes) > 2 || defaults.contains(where: \.statesEtcd)
    return sections.filter { entry, content in
      // With this much evidence, the key does not matter.
      if content.statesNodes, content.statesEtcd || isFleet { return true }

      // A normally ignored key, such as `monitoring`, needs nodes, plus etcd elsewhere in the document.
      if HarmlessKeys.contains(entry) { return content.statesNodes && whole.statesEtcd }
      if RoleWords.namesOtherProduct(entry.key.text) { return false }
      if content.statesNodes { return true }

      // A section with a custom name may inherit its nodes, and state only its etcd or its flags.
      let overridesFlags = !content.settings.isEmpty && defaults.contains(where: \.statesNodes)
      return !KeyTerms.isKnown(entry.key.text) && (content.statesEtcd || overridesFlags)
    }
  }

  /// Returns whether the items or values of an entry are clusters, as those of `environments` may be.
  private func isCollectionOfClusters(_ entry: Entry, besides whole: Description) -> Bool {
    let key = entry.key.text.inLowercase
    let children = Self.children(of: entry.value)
    if ["clusters", "environments", "envs"].contains(where: key.hasSuffix) {
      let hasStatements = children.contains {
        readAsOneCluster($0.mapping).hasStatements || $0.mapping["controlPlane"] != nil
      }
      let inheritsNodes = whole.statesNodes && key == "clusters" && !children.isEmpty
      return hasStatements || inheritsNodes
    }

    // Under any other key, the children could be the sites of one cluster, unless one is complete by itself.
    guard !KeyTerms.isKnown(entry.key.text), !whole.statesNodes else { return false }
    let hasOnlyMappings = children.count == entry.value.count
    return hasOnlyMappings && children.contains(where: isCompleteCluster)
  }

  private func isCompleteCluster(_ candidate: Candidate) -> Bool {
    // A known key, such as `masters`, is not the name of a cluster.
    if let name = candidate.name, KeyTerms.isKnown(name.text) { return false }

    let cluster = readAsOneCluster(candidate.mapping)
    return cluster.isCompleteSpec || (cluster.statesNodes && !cluster.topologies.isEmpty)
  }

  /// Reads each candidate as a cluster, up to the limit, and completes it with the inherited statements.
  private mutating func read(_ candidates: [Candidate], inheriting inherited: Description?)
    -> [Description]
  {
    if candidates.count > Self.maxClusters { excess = candidates[Self.maxClusters].mapping.span }
    return candidates.prefix(Self.maxClusters).map { name, mapping in
      var cluster = Description.read(
        mapping, inheritsStatements: inherited?.hasStatements == true, in: input)
      if let name = name?.located { cluster.names.append(name) }
      if let inherited { cluster.inherit(inherited) }
      return cluster
    }
  }

  private func readAsOneCluster(_ mapping: DataNode) -> Description {
    Description.read(mapping, in: input)
  }

  /// Reads the entries of a document that are outside its clusters, and that they all inherit.
  private func readSharedEntries(_ entries: [Entry], of root: DataNode) -> Description {
    Description.read(root, entries: entries, in: input)
  }
}
