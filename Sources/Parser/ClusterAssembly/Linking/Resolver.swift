internal import ClusterModel
internal import Syntax

/// Applies links to candidates, strongest first.
///
/// A link is accepted if all its targets have become one cluster and its rule allows the union.
/// If the targets are different clusters and none is closest, the link is a tie and joins nothing.
struct Resolver {
  /// A source that could belong to several clusters.
  struct Tie {
    let path: String
    let rule: AssemblyRule
    let clusterCount: Int
  }

  private var candidates: [Candidate]
  /// The candidates that were united as equals.
  private var united: DisjointSets
  /// By attached or superseded candidate: the candidate that absorbed it.
  private var absorbers: [Int: Int] = [:]
  private var tiesBySource: [Int: Tie] = [:]
  private let currentDirectory: String
  private(set) var exclusions: [Exclusion] = []

  /// The candidates that remain, each with the documents that it absorbed.
  var resolved: [Candidate] { candidates.filter { !$0.documents.isEmpty } }

  /// The ties of the sources that no weaker link placed either.
  var ties: [Tie] {
    tiesBySource.filter { unattachedRoot(of: $0.key) == $0.key }
      .sorted { $0.key < $1.key }.map(\.value)
  }

  /// `currentDirectory` names a cluster whose directories meet only in the current directory.
  init(_ candidates: [Candidate], currentDirectory: String) {
    self.candidates = candidates
    self.currentDirectory = currentDirectory
    united = DisjointSets(count: candidates.count)
    guard candidates.count > 1 else { return }
    let index = CandidateIndex(candidates)
    for rule in LinkRules.all.sorted(by: { $0.strength > $1.strength }) {
      let links = rule.links(in: index)
      for link in rule.effect == .attachIfOnly ? uncontested(links) : links {
        apply(link, of: rule)
      }
    }
  }

  /// Returns the candidate that now holds the documents of `index`.
  private func root(of index: Int) -> Int {
    var index = united.leader(of: index)
    while let absorber = absorbers[index] { index = united.leader(of: absorber) }
    return index
  }

  /// Returns the candidate that acts for a link's source, or `nil` if it is already attached.
  private func unattachedRoot(of index: Int) -> Int? {
    let leader = united.leader(of: index)
    return absorbers[leader] == nil ? leader : nil
  }

  private func uncontested(_ links: [Link]) -> [Link] {
    let open = links.filter { unattachedRoot(of: $0.source) != nil }
    let byTargets = Dictionary(grouping: open) { Set($0.targets.map(root)) }
    return open.filter { byTargets[Set($0.targets.map(root))]?.count == 1 }
  }

  private mutating func apply(_ link: Link, of rule: any LinkRule.Type) {
    guard let source = unattachedRoot(of: link.source) else { return }
    let documents = candidates[source].documents
    let targets = clusters(among: link.targets, for: source, rule)
    if case .sections(let sections) = link.sharing, divide(source, into: sections, rule) { return }

    guard let target = targets.first else { return }
    if targets.count > 1 { return share(link, from: source, among: targets, rule) }
    guard rule.allows(documents, joining: candidates[target].documents) else { return }
    if rule.strength <= .layout, ClusterKind.differ(documents, candidates[target].documents) {
      return
    }
    if rule.name.isGuess, documents.areInAnotherNetwork(than: candidates[target].documents) {
      return
    }
    switch rule.effect {
    case .attach, .attachIfOnly:
      candidates[target].documents += rule.adapt(documents).linked(by: rule.name)
      absorb(source, into: target)
    case .supersede:
      // The path of a candidate without a whole-cluster document is its directory.
      let list = candidates[target].documents.first(where: \.isScriptList)
      let replacement = list?.path ?? candidates[target].path
      exclusions += documents.map { Exclusion($0, rule.name, replacement: replacement) }
      absorb(source, into: target)
    case .unite:
      unite(min(source, target), max(source, target), rule.name)
    }
  }

  /// Returns the clusters that hold a link's targets. Environments often reuse private addresses and host names,
  /// so if the link rests on those, the location decides. `names` are further hints at the cluster.
  private func clusters(
    among targets: [Int], for source: Int, _ rule: any LinkRule.Type, names: [String] = []
  ) -> [Int] {
    let others = targets.map(root).uniqued.filter { $0 != source }
    guard [.sharedHost, .sharedMembers].contains(rule.strength), rule.effect != .supersede else {
      return others
    }

    let own = candidates[source]
    return others.filter { !own.documents.areInAnotherEnvironment(than: candidates[$0].documents) }
      .best { own.closeness(to: candidates[$0], names: names) }
  }

  private mutating func share(
    _ link: Link, from source: Int, among targets: [Int], _ rule: any LinkRule.Type
  ) {
    guard case .whole = link.sharing else {
      let path = candidates[source].documents[0].path
      tiesBySource[source] =
        tiesBySource[source] ?? Tie(path: path, rule: rule.name, clusterCount: targets.count)
      return
    }

    let documents = rule.adapt(candidates[source].documents).linked(by: rule.name)
    for target in targets { candidates[target].documents += documents }
    absorb(source, into: targets[0])
  }

  /// Gives each cluster its sections of a load balancer's config. Returns false unless they route to several
  /// clusters, and each to at most one.
  private mutating func divide(
    _ source: Int, into sections: [Link.Section], _ rule: any LinkRule.Type
  ) -> Bool {
    let owners = sections.map { section in
      let backends = section.balancer.backends?.value ?? []
      let names = [section.balancer.section ?? ""] + backends.map(\.host)
      return clusters(among: section.targets, for: source, rule, names: names)
    }
    let targets = owners.joined().uniqued.sorted()
    guard targets.count > 1, owners.allSatisfy({ $0.count < 2 }) else { return false }

    for target in targets {
      let foreign = zip(sections, owners).filter { !$1.isEmpty && $1 != [target] }.map(
        \.0.balancer.span)
      let own = candidates[source].documents.map { document in
        document.changed { $0.balancers.removeAll { foreign.contains($0.span) } }
      }
      candidates[target].documents += own.filter { !$0.part.balancers.isEmpty }.linked(
        by: rule.name)
    }
    absorb(source, into: targets[0])
    return true
  }

  private mutating func absorb(_ source: Int, into target: Int) {
    candidates[source].documents = []
    absorbers[source] = target
  }

  /// United directories are named after the directory that contains them all.
  private mutating func unite(_ first: Int, _ second: Int, _ rule: AssemblyRule) {
    candidates[first].documents += candidates[second].documents.linked(by: rule)
    candidates[second].documents = []
    united.join(first, second)
    guard candidates[first].kind != .explicit else { return }
    let directory = PathName.common([candidates[first].path, candidates[second].path])
    candidates[first].documents = candidates[first].documents.inSourceOrder
    candidates[first].path = directory
    candidates[first].name = directory == "." ? currentDirectory : PathName.base(directory)
  }
}
