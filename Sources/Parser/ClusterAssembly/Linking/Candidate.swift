internal import Syntax

/// Documents that certainly belong together. A candidate becomes a cluster unless a link attaches
/// it to another candidate.
struct Candidate {
  /// How the candidate was formed, which determines the link rules that apply to it.
  enum Kind {
    /// A whole cluster's description, or the per-machine files of one directory.
    case regular
    /// kubeadm configs from copies of the nodes' file systems, such as `m1/etc/kubernetes`.
    case nodeTree
    /// Per-machine files passed by name. Their machines are named after linking.
    case explicit
  }

  var documents: [Document]
  /// The cluster's name if no document gives one.
  var name: String
  /// The path that distinguishes clusters of the same name.
  var path: String
  var kind = Kind.regular

  /// Creates a candidate from documents and the sources that they reference.
  init(_ documents: [Document], name: String? = nil, path: String, kind: Kind = .regular) {
    self.documents = documents.flatMap { document in
      var own = document
      own.attached = []
      return [own] + document.attached.linked(by: .sources)
    }
    self.name = name ?? PathClassifier.clusterName(ofFile: path)
    self.path = path
    self.kind = kind
  }
}

extension Candidate {
  /// How well the location of one candidate fits that of another. Greater is better.
  struct Closeness: Comparable {
    let sharedWords: Int
    /// The length of the path of the directory that contains both.
    let depth: Int

    static func < (left: Self, right: Self) -> Bool {
      (left.sharedWords, left.depth) < (right.sharedWords, right.depth)
    }
  }

  /// Returns how close another candidate is, which decides if hosts fit several. `names` are host or section
  /// names that may also say which one is meant, as `cp1.prod.example.com` does.
  func closeness(to other: Candidate, names: [String] = []) -> Closeness {
    let common = PathName.common([self, other].map { $0.documents[0].clusterDirectory })
    let own = Set(
      (pathNames + names).flatMap { PathClassifier.clusterWords(in: $0, below: common) })
    let others = other.pathNames.flatMap { PathClassifier.clusterWords(in: $0, below: common) }
    return Closeness(
      sharedWords: own.intersection(others).count, depth: common == "." ? 0 : common.count)
  }

  private var pathNames: [String] {
    let isOneFile = documents.allSatisfy { $0.file == documents[0].file }
    return [isOneFile ? documents[0].path : path] + documents.compactMap(\.distinctName)
  }
}

extension [Int] {
  /// Returns the indices that have the greatest rank.
  func best<Rank: Comparable>(by rank: (Int) -> Rank) -> [Int] {
    guard count > 1 else { return self }

    let ranks = map(rank)
    let highest = ranks.max()
    return zip(self, ranks).filter { $1 == highest }.map(\.0)
  }
}

/// The candidates, with the lookup tables that link rules share. Tables are built on first use.
final class CandidateIndex {
  let candidates: [Candidate]
  /// The indices of the candidates of kind `regular`.
  let regular: [Int]
  private var machineTables: [Int: MachineTable] = [:]

  init(_ candidates: [Candidate]) {
    self.candidates = candidates
    regular = candidates.indices.filter { candidates[$0].kind == .regular }
  }

  subscript(index: Int) -> [Document] { candidates[index].documents }

  /// The indices of the candidates whose machines are known, which excludes `explicit` ones.
  lazy var withKnownMachines: [Int] = candidates.indices.filter { candidates[$0].kind != .explicit }

  /// By host: the candidates that describe a control plane in config files.
  lazy var clustersByHost = hostIndex(
    of: withKnownMachines.filter {
      !self[$0].areLoadBalancers && !self[$0].areCommandOutput && !self[$0].areGenericConfigs
        && !self[$0].areEtcdMembers
    })

  /// By host: the candidates that consist of command output.
  lazy var outputsByHost = hostIndex(of: withKnownMachines.filter { self[$0].areCommandOutput })

  private func hostIndex(of indices: [Int]) -> HostIndex {
    HostIndex(indices) { self[$0].flatMap(\.hosts) }
  }

  /// By group of per-machine files: the lists that have its machines.
  lazy var listsWithSameMachines = findListsWithSameMachines()

  /// Returns the machines that a candidate lists or configures.
  func machines(of index: Int) -> MachineTable {
    if let known = machineTables[index] { return known }
    let table = MachineTable.allMachines(in: self[index])
    machineTables[index] = table
    return table
  }

  func overlap(of source: Int, with target: Int) -> MachineTable.Overlap {
    machines(of: source).overlap(with: machines(of: target))
  }

  /// Returns a table of candidates by the keys of their documents.
  func table<Keys: Sequence<String>>(
    _ indices: [Int], keys: (Document) -> Keys
  ) -> [String: [Int]] {
    var table: [String: [Int]] = [:]
    for index in indices {
      for key in Set(self[index].flatMap(keys))
      where table[key, default: []].count < HostIndex.limit {
        table[key, default: []].append(index)
      }
    }
    return table
  }
}

extension [String: [Int]] {
  /// Returns the candidates listed under any of the keys, in order.
  func matching(_ keys: some Sequence<String>) -> [Int] {
    Set(keys.flatMap { self[$0] ?? [] }).sorted()
  }
}
