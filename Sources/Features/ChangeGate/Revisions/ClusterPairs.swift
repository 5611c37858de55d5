internal import CheckPipeline
internal import ClusterModel
internal import Syntax

/// Matches the clusters of two sides, first by their machines, then by name and then by file. The path that a run appends to an
/// ambiguous name is not part of the name.
struct ClusterPairs {
  /// The matched clusters. `before` or `after` is `nil` if only one side has the cluster.
  private(set) var pairs: [(name: String, before: Cluster?, after: Cluster?)] = []
  /// For each cluster that is missing from the head although its files are not, the words for what became of it.
  private(set) var unread: [ObjectIdentifier: String] = [:]

  private var unpairedOld: [Candidate]
  private var unpairedNew: [Candidate]

  init(_ base: RevisionDiff.Side, _ head: RevisionDiff.Side) {
    unpairedOld = base.reading.models.map { Candidate($0, in: base) }
    unpairedNew = head.reading.models.map { Candidate($0, in: head) }

    // Separate networks can have the same addresses, so a cluster that stays in its place comes first.
    match(by: \.pathAndName) { $0.sharedMachines > 0 }
    match(by: { $0.hasAddresses ? "" : nil }) { $0.hasMostAddresses }

    // Host names such as `node1` repeat across clusters, so at first they only decide among namesakes.
    match(by: \.name) { $0.hasMostMachines }
    match(by: \.pathAndName)
    match(by: \.name)

    // `old/hosts.ini` and `new/hosts.ini` are named after the directories that are being compared.
    match(by: \.pathAndFormerName)

    // A cluster that is named after a renamed directory still has its machines.
    match(by: { $0.machines.isEmpty ? nil : "" }) { $0.hasMostMachines }

    matchByFile()

    // If each side has a single cluster, the user means to compare them whatever their names. An invalid
    // file of the base may have held another.
    let isOnlyPair = pairs.isEmpty && unpairedOld.count == 1 && unpairedNew.count == 1
    if isOnlyPair, base.reading.problems.isEmpty { match(by: { _ in "" }) }

    for old in unpairedOld {
      let fate = ClusterFate(of: old.cluster, from: base, to: head, pairs: pairs)
      guard case .replaced(let successor) = fate else {
        if case .unread(let state) = fate { unread[ObjectIdentifier(old.cluster)] = state }
        pairs.append((old.displayName, old.cluster, nil))
        continue
      }
      unpairedNew.removeAll { $0.cluster === successor }
      pairs.append((old.displayName, old.cluster, successor))
    }
    pairs += unpairedNew.map { ($0.displayName, nil, $0.cluster) }
  }

  /// Pairs the remaining clusters of each file that gives the nodes of exactly one on each side.
  private mutating func matchByFile() {
    let old = Dictionary(grouping: unpairedOld, by: \.mainPath)
    let new = Dictionary(grouping: unpairedNew, by: \.mainPath)
    match(by: { old[$0.mainPath]?.count == 1 && new[$0.mainPath]?.count == 1 ? $0.mainPath : nil })
  }

  /// Pairs the clusters that have equal keys and are alike enough, the most alike first. A `nil` key matches nothing.
  private mutating func match(
    by key: (Candidate) -> String?, where isAlikeEnough: (Likeness) -> Bool = { _ in true }
  ) {
    let oldByKey = Dictionary(grouping: unpairedOld.indices) { key(unpairedOld[$0]) }
    var options: [(old: Int, new: Int, likeness: Likeness)] = []
    for (new, candidate) in unpairedNew.enumerated() {
      guard let key = key(candidate) else { continue }
      for old in oldByKey[key] ?? [] {
        let likeness = Likeness(unpairedOld[old], candidate)
        if isAlikeEnough(likeness) { options.append((old, new, likeness)) }
      }
    }

    var takenOld: Set<Int> = []
    var takenNew: Set<Int> = []
    for (old, new, _) in options.sorted(by: { $0.likeness.outranks($1.likeness) })
    where !takenOld.contains(old) && !takenNew.contains(new) {
      takenOld.insert(old)
      takenNew.insert(new)
      pairs.append(
        (unpairedNew[new].displayName, unpairedOld[old].cluster, unpairedNew[new].cluster))
    }
    unpairedOld = unpairedOld.indices.filter { !takenOld.contains($0) }.map { unpairedOld[$0] }
    unpairedNew = unpairedNew.indices.filter { !takenNew.contains($0) }.map { unpairedNew[$0] }
  }
}

/// A cluster with the keys by which it is matched.
private struct Candidate {
  let cluster: Cluster
  /// The name to show, without the path prefix of its side.
  let displayName: String
  /// The name in the cluster's own files.
  let name: String
  /// The path of its first file, relative to the side's root. It is empty if the root is that file.
  let path: String
  /// The relative path and the content of the file that gives its nodes.
  let mainPath: String
  let mainText: [UInt8]
  /// The nodes, apart from those that the input only counts.
  let machines: [MachineIdentity]

  init(_ cluster: Cluster, in side: RevisionDiff.Side) {
    var identity = cluster.identity
    identity.path = identity.path.map { String(side.relativePath($0)) }.flatMap {
      $0.isEmpty ? nil : $0
    }

    self.cluster = cluster
    displayName = identity.text
    name = identity.own
    path =
      cluster.files.firstResult(side.reading.file).map { String(side.relativePath(of: $0)) } ?? ""
    mainPath = side.reading.file(cluster.mainFile).map { String(side.relativePath(of: $0)) } ?? ""
    mainText = side.reading.file(cluster.mainFile)?.bytes ?? []
    machines = cluster.nodes.compactMap(MachineIdentity.init)
  }

  var hasAddresses: Bool { machines.contains(where: \.hasAddress) }
  var pathAndName: String { "\(path)\0\(name)" }
  var pathAndFormerName: String { "\(path)\0\(cluster.stated.formerName?.own ?? name)" }
}

/// The evidence that two clusters are versions of the same one.
private struct Likeness {
  let sharedMachines: Int
  /// Whether more than half of the smaller cluster's machines are in the other.
  let hasMostMachines: Bool
  /// Whether their addresses show that.
  let hasMostAddresses: Bool
  /// The signs of identity, the strongest first.
  private let signs: [Int]

  init(_ old: Candidate, _ new: Candidate) {
    let shared = old.machines.filter { machine in new.machines.contains(where: machine.isSame) }
    let sharedAddresses = new.hasAddresses ? shared.count(where: \.hasAddress) : 0
    let half = min(old.machines.count, new.machines.count) / 2
    sharedMachines = shared.count
    hasMostMachines = shared.count > half
    hasMostAddresses = sharedAddresses > half

    let hasSameEndpoint =
      old.cluster.endpoint != nil && old.cluster.endpoint?.value == new.cluster.endpoint?.value
    let matches = [
      hasSameEndpoint, old.name == new.name, old.path == new.path, old.mainText == new.mainText,
    ]
    signs = matches.map { $0 ? 1 : 0 } + [shared.count]
  }

  func outranks(_ other: Likeness) -> Bool { other.signs.lexicographicallyPrecedes(signs) }
}
