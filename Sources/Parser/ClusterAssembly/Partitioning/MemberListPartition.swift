internal import ClusterModel
internal import Syntax

/// Separates the clusters whose per-machine files share a directory. Member lists with no host in common
/// belong to different clusters. A document without a list follows its file, or else its directory.
struct MemberListPartition {
  /// The documents of each cluster. The first group belongs to the whole-cluster document, if any.
  private(set) var clusters: [[Document]] = []
  /// The documents that could belong to any cluster.
  private(set) var rest: [Document] = []

  /// `wholes` are the documents of the directory's only whole cluster.
  init(_ partials: [Document], beside wholes: [Document]) {
    let documents = wholes + partials
    let lists = documents.map(MemberLists.init)
    guard lists.lazy.filter({ !$0.kinds.isEmpty }).prefix(2).count > 1 else {
      clusters = [partials]
      return
    }
    var sets = DisjointSets(count: documents.count)
    for index in wholes.indices { sets.join(0, index) }
    var firsts = HostTable()
    for (index, list) in lists.enumerated() {
      for host in list.hosts.sorted() {
        // The same node name in another kubectl context may be a different node.
        let isName = list.context != nil && IPAddress.parse(host) == nil
        let key = isName ? "\(list.context ?? "")/\(host)" : host
        let known = firsts[key]
        firsts.add(key, at: index)
        guard let first = known else { continue }
        if IPAddress.parse(host) != nil || !list.hasDisjointAddresses(from: lists[first]) {
          sets.join(first, index)
        }
      }
    }
    if !documents.allSatisfy({ $0.isPage || $0.part.isLive }) { Self.joinByName(lists, &sets) }
    Self.joinNumberedServers(documents, lists, &sets)
    sets.compressPaths()
    let leaders = documents.indices.map { sets.leader(of: $0) }
    guard
      let clusterRepresentatives = Self.clusterRepresentatives(
        lists, leaders, hasWhole: !wholes.isEmpty)
    else {
      clusters = [partials]
      return
    }
    place(documents, leaders, clusterRepresentatives, from: wholes.count)
    let others = rest.isEmpty ? nil : MemberListPartition(rest, beside: [])
    if let others, others.clusters.count > 1 {
      clusters += others.clusters
      rest = others.rest
    }
  }

  /// Returns one set leader per distinct cluster, or `nil` if there is no evidence of several.
  private static func clusterRepresentatives(
    _ lists: [MemberLists], _ leaders: [Int], hasWhole: Bool
  ) -> [Int]? {
    for kind in MemberLists.Kind.all {
      let telling = lists.indices.filter { lists[$0].kinds.contains(kind) }
      if kind.network == .nodes, telling.allSatisfy({ lists[$0].mayBeOneNodeOfSeveral }) {
        continue
      }
      let found = Set(telling.map { leaders[$0] })
      if found.count > 1, !hasWhole || found.contains(0) { return found.sorted() }
    }
    return nil
  }

  /// Joins the sets that share a member name, even if its address has changed. Sets that both run a
  /// member of that name stay separate.
  private static func joinByName(_ lists: [MemberLists], _ sets: inout DisjointSets) {
    var own: [Int: Set<String>] = [:]
    for (index, list) in lists.enumerated() {
      own[sets.leader(of: index), default: []].formUnion(list.own)
    }
    var firsts: [String: Int] = [:]
    for (index, list) in lists.enumerated() {
      for name in list.members.sorted() {
        guard let first = firsts[name] else {
          firsts[name] = index
          continue
        }
        let (one, other) = (sets.leader(of: first), sets.leader(of: index))
        let names = (own[one] ?? [], own[other] ?? [])
        guard one != other, names.0.isDisjoint(with: names.1) else { continue }
        sets.join(one, other)
        own[min(one, other)] = names.0.union(names.1)
      }
    }
  }

  /// Joins a lone API server to its numbered siblings in the same subnet, such as `m2` to `m1` and `m3`.
  /// If no file shows the etcd that it lists, the list is a fault and not evidence of another cluster.
  private static func joinNumberedServers(
    _ documents: [Document], _ lists: [MemberLists], _ sets: inout DisjointSets
  ) {
    let servers = documents.indices.filter {
      documents[$0].machine != nil && documents[$0].part.roles == [Component.apiServer.program]
    }
    let series = Dictionary(grouping: servers) { index in
      let directory = MachineDirectories.machineDirectory(of: documents[index]).path
      return [PathName.directory(of: directory), documents[index].machine?.filter { !$0.isNumber }]
    }
    let withMembers = Set(
      lists.indices.filter { !lists[$0].members.isEmpty }.map { sets.leader(of: $0) })

    for siblings in series.values.sorted(by: { $0[0] < $1[0] }) {
      let groups = Dictionary(grouping: siblings) { sets.leader(of: $0) }
      guard groups.count == 2,
        let lone = groups.first(where: { $0.value.count == 1 && !withMembers.contains($0.key) })?
          .value[0],
        let sibling = groups.values.first(where: { $0.count > 1 })?[0]
      else { continue }

      let addresses = [lone, sibling].compactMap { documents[$0].part.machineHint?.value }
      if addresses.count == 2, HostName.areInSameSubnet(addresses[0], addresses[1]) {
        sets.join(sibling, lone)
      }
    }
  }

  private mutating func place(
    _ documents: [Document], _ leaders: [Int], _ clusterRepresentatives: [Int], from start: Int
  ) {
    let places = Dictionary(
      clusterRepresentatives.enumerated().map { ($1, $0) }, uniquingKeysWith: { $1 })
    clusters = Array(repeating: [], count: clusterRepresentatives.count)
    var byDirectory: [String: Set<Int>] = [:]
    for (document, leader) in zip(documents, leaders) {
      guard let place = places[leader] else { continue }
      for directory in PathName.ancestorDirectories(from: document.directory) {
        byDirectory[directory, default: []].insert(place)
      }
    }
    var last: (file: FileID, place: Int)?
    for (document, leader) in zip(documents, leaders).dropFirst(start) {
      let neighbours =
        PathName.ancestorDirectories(from: document.directory).firstResult { byDirectory[$0] }
        ?? []
      let near = last.flatMap { $0.file == document.file ? $0.place : nil }
      let onlyNeighbor = neighbours.count == 1 ? neighbours.first : nil
      let fallback = start > 0 ? 0 : onlyNeighbor
      if let place = places[leader] ?? near ?? fallback {
        clusters[place].append(document)
        last = (document.file, place)
      } else {
        rest.append(document)
      }
    }
  }
}
