package import ClusterModel
internal import Syntax

/// Groups the documents of one tool that share an identity or refer to each other.
package struct References {
  /// The groups of document indices, in order of their first document. An unlinked document is a
  /// group of one.
  package private(set) var sets: [[Int]] = []
  /// The ambiguous references, keyed by document index.
  private var ambiguousReferences: [Int: [String]] = [:]

  private let documents: [Document]
  private var linkedDocuments: DisjointSets
  private var wholeClusterIndex = IdentityIndex()
  private var partialDocumentIndex = IdentityIndex()
  /// The first document with an unresolved reference, keyed by reference and directory.
  private var unresolvedReferences: [IdentityIndex.Place: Int] = [:]

  /// Groups `documents`, which must be in file order.
  package init(_ documents: [Document]) {
    self.documents = documents
    linkedDocuments = DisjointSets(count: documents.count)
    let tied = documents.indices.filter {
      !documents[$0].part.identities.isEmpty || !documents[$0].part.refersTo.isEmpty
    }
    if !tied.isEmpty {
      joinWithinFiles(tied)
      joinMachines(tied)
      let lookupKeys = lookupKeys(tied)
      if !lookupKeys.isEmpty {
        index(tied, lookupKeys)
        joinAcrossFiles(tied)
      }
    }
    linkedDocuments.compressPaths()
    sets = Dictionary(grouping: documents.indices) { linkedDocuments.leader(of: $0) }.values
      .sorted { $0[0] < $1[0] }
  }

  /// Returns the keys to look up: all references, and the identities of partial documents.
  private func lookupKeys(_ tied: [Int]) -> Set<String> {
    var keys: Set<String> = []
    for index in tied {
      keys.formUnion(documents[index].part.refersTo)
      if !documents[index].part.isWhole { keys.formUnion(documents[index].part.identities) }
    }
    return keys
  }

  private mutating func index(_ tied: [Int], _ lookupKeys: Set<String>) {
    for index in tied {
      for key in documents[index].part.identities where lookupKeys.contains(key) {
        if documents[index].part.isWhole {
          wholeClusterIndex.add(key, index, directory: documents[index].directory)
        } else {
          partialDocumentIndex.add(key, index, directory: documents[index].directory)
        }
      }
    }
  }

  /// Returns a missing fact for each ambiguous reference in a group.
  package func missingFacts(of set: [Int]) -> [MissingFact] {
    set.flatMap { index in
      (ambiguousReferences[index] ?? []).map { key in
        MissingFact(
          about: "cluster", fact: "cluster",
          message:
            "\(documents[index].path) refers to \(key), which several files define: pass only the "
            + "matching files, or combine all files with --merge",
          span: documents[index].part.anchor)
      }
    }
  }

  /// Resolves the references whose targets are in the same file.
  private mutating func joinWithinFiles(_ tied: [Int]) {
    let files = Dictionary(grouping: tied) { documents[$0].part.anchor.file }
    for own in files.values where own.count > 1 {
      var firsts: [String: Int] = [:]
      for index in own {
        for key in documents[index].part.identities {
          if let first = firsts[key] {
            linkedDocuments.join(index, first)
          } else {
            firsts[key] = index
          }
        }
      }
      for index in own {
        for key in documents[index].part.refersTo {
          if let other = firsts[key] { linkedDocuments.join(index, other) }
        }
      }
    }
  }

  /// Joins per-node kubeadm configs that have the same endpoint but different machines. In copies
  /// of the nodes' file systems, each endpoint may be the node itself or a local proxy, so the etcd
  /// endpoints are compared instead.
  private mutating func joinMachines(_ tied: [Int]) {
    var firsts: [IdentityIndex.Place: [Int]] = [:]
    for index in tied {
      let document = documents[index]
      guard document.part.isWhole, document.part.nodesStatedAt == nil else { continue }
      let (home, nodes) = (MachineDirectories.home(of: document), document.part.nodes)
      let etcd = home.machine == nil ? nil : document.part.endpointList?.value.map(\.value).joined()
      guard nodes.count == 1 || home.machine != nil,
        let key = etcd ?? document.part.identities.first
      else { continue }
      var places = [IdentityIndex.Place(key: key, directory: home.directory)]
      // `m1/kubeadm.yaml` beside `m2/kubeadm.yaml`
      if home.machine == nil, !key.hasPrefix("kubeadm/127."), !key.hasPrefix("kubeadm/localhost"),
        let above = PathName.directory(of: home.directory)
      {
        let name = PathName.base(documents[index].path)
        places.append(IdentityIndex.Place(key: key, directory: "\(above)/*/\(name)"))
      }
      let known = places.flatMap { firsts[$0] ?? [] }
      let isCopy = known.contains { other in
        if let machine = home.machine {
          return machine == MachineDirectories.home(of: documents[other]).machine
        }
        guard let first = documents[other].part.nodes.first, let node = nodes.first else {
          return false
        }
        return first.name == node.name || first.address?.value == node.address?.value
      }
      if isCopy { continue }
      if let first = known.first { linkedDocuments.join(index, first) }
      for place in places { firsts[place, default: []].append(index) }
    }
  }

  private mutating func joinAcrossFiles(_ tied: [Int]) {
    for index in tied {
      let part = documents[index].part
      for key in part.refersTo where !isAnsweredInFile(key, index) { joinNearestTarget(key, index) }
      for key in part.identities where !part.isWhole { joinNearestTarget(key, index) }
    }
  }

  private func isAnsweredInFile(_ key: String, _ index: Int) -> Bool {
    let directory = documents[index].directory
    return
      (wholeClusterIndex.documentsInDirectory(key, directory)
      + partialDocumentIndex.documentsInDirectory(key, directory)).contains {
        documents[$0].part.anchor.file == documents[index].part.anchor.file
      }
  }

  /// Joins a document with the nearest target of `key`. The search goes up from the document's
  /// directory, and at each level prefers the directory itself to its descendants.
  private mutating func joinNearestTarget(_ key: String, _ index: Int) {
    for directory in PathName.ancestorDirectories(from: documents[index].directory) {
      // Partial documents with one identity in one directory are one cluster. Whole ones are
      // copies.
      for (found, areEquivalent) in [
        (wholeClusterIndex.documentsInDirectory(key, directory), false),
        (partialDocumentIndex.documentsInDirectory(key, directory), true),
        (wholeClusterIndex.documentsInSubtree(key, directory), false),
        (partialDocumentIndex.documentsInSubtree(key, directory), false),
      ] {
        let candidates = found.filter { $0 != index }
        if candidates.isEmpty { continue }
        let leaders = candidates.map { linkedDocuments.leader(of: $0) }
        if areEquivalent || leaders.allSatisfy({ $0 == leaders[0] }) {
          for candidate in candidates { linkedDocuments.join(index, candidate) }
        } else if !leaders.contains(linkedDocuments.leader(of: index)) {
          ambiguousReferences[index, default: []].append(key)
        }
        return
      }
    }
    let place = IdentityIndex.Place(key: key, directory: documents[index].directory)
    if let first = unresolvedReferences[place] {
      linkedDocuments.join(index, first)
    } else {
      unresolvedReferences[place] = index
    }
  }
}

/// An index of documents by identity and directory.
private struct IdentityIndex {
  struct Place: Hashable {
    let key: String
    let directory: String
  }

  /// The most documents remembered per subtree, which is enough to detect a tie.
  private static let maxDocumentsPerSubtree = 8
  private var inDirectory: [Place: [Int]] = [:]
  private var belowDirectory: [Place: [Int]] = [:]

  /// Adds a document with the identity `key`.
  mutating func add(_ key: String, _ index: Int, directory: String) {
    inDirectory[Place(key: key, directory: directory), default: []].append(index)
    for above in PathName.ancestorDirectories(from: directory) {
      let place = Place(key: key, directory: above)
      if belowDirectory[place, default: []].count < Self.maxDocumentsPerSubtree {
        belowDirectory[place, default: []].append(index)
      }
    }
  }

  /// Returns the documents directly in the directory.
  func documentsInDirectory(_ key: String, _ directory: String) -> [Int] {
    inDirectory[Place(key: key, directory: directory)] ?? []
  }

  /// Returns the first few documents in or below the directory.
  func documentsInSubtree(_ key: String, _ directory: String) -> [Int] {
    belowDirectory[Place(key: key, directory: directory)] ?? []
  }
}
