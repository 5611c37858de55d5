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
      if ClusterSpecReader.isBody(root, in: input) {
        var body = Description(root: root)
        body.isPlainSpec = true
        body.isSpecBody = true
        plain.append(body)
        continue
      }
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
        || found.contains(where: { $0.statesNodes || $0.statesEtcd })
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
    let entries = Array(root.entries)
    let whole = description(of: root)
    let siblings = Self.children(of: root)
    let open = entries.filter {
      $0.value.kind != .scalar
        && (Self.mayNameCluster($0.key) || isCluster(($0.key, $0.value), among: siblings))
    }
    let collections = open.filter { isCollectionOfClusters($0, besides: whole) }
    if !collections.isEmpty {
      let all = collections.flatMap { Self.children(of: $0.value) }
      let candidates = all.filter {
        !Self.holdsDefaults($0.name) || $0.name?.text == "default" || isCluster($0, among: all)
      }
      let taken = Set(candidates.map(\.mapping.span) + collections.map(\.value.span))
      var outer = description(
        of: root,
        entries: (entries + collections.flatMap(\.value.entries)).filter {
          !taken.contains($0.value.span)
        })
      outer.entries += collections.flatMap { list in
        list.value.children.filter { $0.kind != .mapping }.map { (list.key, $0) }
      }
      return read(candidates, inheriting: outer)
    }
    // The clusters may be under their own names.
    guard !whole.isPlainSpec,
      open.count > 1 || !whole.statesNodes
        || entries.contains(where: { Self.holdsDefaults($0.key) })
    else { return [whole] }
    let hasDefaults = entries.contains {
      Self.holdsDefaults($0.key) && description(of: $0.value).statesNodes
    }
    let sections = open.filter { $0.value.kind == .mapping }.map {
      (entry: $0, own: description(of: $0.value))
    }
    // Among other clusters or beside their defaults, any name will do.
    let isFleet =
      sections.count(where: \.own.statesNodes) > 2
      || entries.contains { Self.holdsDefaults($0.key) && description(of: $0.value).statesEtcd }
    let named = sections.filter { entry, own in
      if own.statesNodes,
        own.statesEtcd || isFleet || HarmlessKeys.contains(entry) && whole.statesEtcd
      {
        return true
      }
      if HarmlessKeys.contains(entry) || RoleWords.namesOtherProduct(entry.key.text) {
        return false
      }
      return own.statesNodes
        || KeyTerms(entry.key.text) == nil
          && (own.statesEtcd || hasDefaults && !own.settings.isEmpty)
    }
    let taken = Set(named.map(\.entry.value.span))
    let others = entries.filter { !taken.contains($0.value.span) }
    guard
      named.contains(where: {
        KeyTerms($0.entry.key.text) == nil && ($0.own.statesNodes || hasDefaults)
      }) || named.count(where: \.own.statesEtcd) > 1 && named.allSatisfy(\.own.statesNodes),
      !description(of: root, entries: others.filter { !Self.holdsDefaults($0.key) }).statesNodes
    else { return [whole] }
    if named.count == 1, !named[0].own.isPlainSpec,
      !entries.contains(where: { Self.holdsDefaults($0.key) })
    {
      return [description(of: root, entering: named[0].entry.value)]
    }
    return read(
      named.map { ($0.entry.key, $0.entry.value) },
      inheriting: description(of: root, entries: others))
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
        return own.isPlainSpec || own.statesNodes && !own.topologies.isEmpty
      }
  }

  private mutating func read(_ candidates: [Candidate], inheriting outer: Description?)
    -> [Description]
  {
    if candidates.count > Self.maxClusters { excess = candidates[Self.maxClusters].mapping.span }
    return candidates.prefix(Self.maxClusters).map { name, mapping in
      var own = description(of: mapping, mayBeSpec: outer?.hasStatements != true)
      own.names += [name?.located].compactMap(\.self)
      guard let outer else { return own }
      own.inherit(outer)
      if candidates.count > 1 { own.shared = outer.entries.map(\.value.span) }
      return own
    }
  }

  // MARK: One cluster

  /// Reads a mapping, or some of its entries. Its valid sections of a spec are left to the spec's reader.
  private func description(
    of root: DataNode, entries: [Entry]? = nil, entering wrapper: DataNode? = nil,
    mayBeSpec: Bool = true
  ) -> Description {
    let body = root["spec"].flatMap { $0.kind == .mapping ? $0 : nil } ?? root
    var sections: [String: DataNode] = [:]
    if case .object(let spec) = ClusterSchema.spec {
      let holders = [wrapper, body["cluster"], body["defaults"]].compactMap(\.self)
      for key in spec.keys {
        let isNested = !ClusterSpecReader.topologyKeys.contains(key.name)
        guard let value = body[key.name] ?? (isNested ? holders.firstResult { $0[key.name] } : nil),
          ShapeCheck.isValid(value, shape: key.shape)
        else { continue }
        sections[key.name] = value
      }
    }
    let hasHeader = root["apiVersion"] != nil
    let statements = (entries ?? Array(root.entries)).filter {
      !hasHeader || !["apiVersion", "kind"].contains($0.key.text)
    }
    func read(leaving sections: [String: DataNode]) -> Description {
      var description = DescriptionReader.read(
        statements, body: body, entering: wrapper, skipping: Array(sections.values),
        FactReader(input, isRunnable: false))
      description.specSections = sections
      description.header = root["apiVersion"]?.text ?? ""
      // In an object whose kind is a control plane, `replicas` needs no subject.
      if let kind = root.located("kind"), KeyTerms(kind.value)?.subject == .controlPlane {
        description.namesKubernetes = true
        description.inert.append(kind.span)
        for index in description.lists.indices { description.lists[index].isGuess = false }
      }
      return description
    }
    if mayBeSpec, entries == nil, sections["controlPlane"] != nil, sections["etcd"] != nil {
      var rest = read(leaving: sections)
      rest.isPlainSpec = !rest.hasStatements
      if rest.isPlainSpec { return rest }
    }
    // A count of load balancers may go with a VIP or zones under other keys, and a plain list of
    // failure domains may be their names.
    return read(
      leaving: sections.filter { key, value in
        switch key {
        case "loadBalancers": value.count == 0 || value.children.contains { $0.kind == .mapping }
        case "datastore":
          !value.text.hasSubstring("etcd") && !["embedded", "stacked"].contains(value.text)
        case "failureDomains":
          value.texts.allSatisfy {
            KeyTerms($0.value)?.level != nil || !DomainType.stated(by: $0.value).isEmpty
          }
        default: !ClusterSpecReader.topologyKeys.contains(key)
        }
      })
  }
}
