internal import ClusterModel
internal import Syntax

/// Divides documents into candidates by what is certain: references between objects, and the
/// directory that per-machine files are in. It also assigns scanned files to their machines.
struct Partition {
  private(set) var candidates: [Candidate] = []
  private(set) var exclusions: [Exclusion] = []

  private let currentDirectory: String
  /// By directory: the candidates whose whole-cluster description is in it.
  private var candidatesByDirectory: [String: [Int]] = [:]

  /// `currentDirectory` is the name of the current directory.
  init(_ all: [Document], currentDirectory: String) {
    self.currentDirectory = currentDirectory
    let guides = WholeClusterPages(all)
    for guide in guides.pages { addWholeClusterPage(guide) }
    if let first = guides.pages.first {
      exclusions += Exclusion.ofFiles(
        in: all, missingFrom: guides.others + guides.pages.joined(), .repeatedPage
      ) { _ in first[0].path }
    }
    var documents = guides.others.markingNodeDirectories
    let references = References(documents)
    let hasNodeFiles = documents.contains { !$0.part.isWhole }
    var scanned: [Document] = []
    var explicit: [[Document]] = []
    var trees: [[Document]] = []
    for set in HostListPairing.joining(references.sets, of: &documents) {
      let members = set.map { documents[$0] }
      if !members.contains(where: \.part.isWhole) {
        if members.allSatisfy({ $0.root != nil }) {
          scanned += members
        } else {
          explicit += [members]
        }
      } else if members.allSatisfy({
        $0.root != nil && MachineDirectories.home(of: $0).machine != nil
      }) {
        trees.append(members)
      } else {
        addDescription(
          members, missingFacts: references.missingFacts(of: set), claimsDirectory: hasNodeFiles)
      }
    }
    addDirectories(of: scanned)
    candidates += trees.map(Self.nodeTrees) + Self.byFile(explicit)
    candidates.removeAll { $0.documents.isEmpty }
  }

  /// Returns one candidate with all documents. Machines are still named after directories.
  static func merged(
    _ documents: [Document], by rule: AssemblyRule, currentDirectory: String
  ) -> Candidate? {
    guard let first = documents.first else { return nil }
    let nodeFiles = documents.filter { !$0.part.isWhole }
    let machines = MachineDirectories(nodeFiles, clusterDirectories: [], currentDirectory)
    let all = documents.filter(\.part.isWhole) + machines.placed.flatMap(\.documents)
    return Candidate(all.inSourceOrder.linked(by: rule), path: first.path)
  }

  /// Names the machines of files passed by name. Output from several clusters is split.
  static func placingMachines(in candidate: Candidate) -> [Candidate] {
    guard candidate.kind == .explicit else { return [candidate] }
    let (documents, path) = (candidate.documents, candidate.path)
    let name = PathName.stem(path)
    let split =
      documents.allSatisfy(\.part.isLive) ? MemberListPartition(documents, beside: []) : nil
    guard let split, split.clusters.count > 1 else {
      return [Candidate(MachineAssignment.assign(documents, fallback: name), path: path)]
    }
    let rest = notingAmbiguity(split.rest, clusterCount: split.clusters.count, in: path)
    return split.clusters.map { Candidate($0, name: name, path: firstNode(in: $0) ?? path) }
      + (rest.isEmpty ? [] : [Candidate(rest, path: path)])
  }

  // MARK: Descriptions of whole clusters

  /// Adds a page that shows a whole control plane. A command without a machine applies to all.
  private mutating func addWholeClusterPage(_ page: [Document]) {
    let commands = PageDeduplicator.withoutRepeats(page.filter { !$0.part.isWhole })
    let placed = commands.filter { $0.part.machineHint != nil }
    let common = placed.isEmpty ? [] : commands.filter { $0.part.machineHint == nil }
    let machines = MachineAssignment.assign(
      placed.isEmpty ? commands : placed, fallback: PathName.stem(page[0].path))
    candidates.append(
      Candidate(page.filter(\.part.isWhole) + machines + common, path: page[0].path))
  }

  /// Adds a whole cluster's description with the documents that refer to it.
  private mutating func addDescription(
    _ members: [Document], missingFacts: [MissingFact], claimsDirectory: Bool
  ) {
    let wholes = members.filter(\.part.isWhole)
    // kind runs its nodes in containers, so files next to its config are not theirs.
    let directories = Set(
      wholes.filter { claimsDirectory && $0.root != nil && $0.part.format != .kind }
        .flatMap(MachineDirectories.ownedDirectories))
    for directory in directories {
      candidatesByDirectory[directory, default: []].append(candidates.count)
    }
    var documents = wholes
    if wholes.count < members.count {
      let nodeFiles = members.filter { !$0.part.isWhole }
      documents += MachineDirectories(nodeFiles, clusterDirectories: directories, currentDirectory)
        .placed
        .flatMap(\.documents)
    }
    for index in documents.indices.dropFirst() { documents[index].link = .reference }
    documents[0].missingFacts += missingFacts
    // Terraform reads a directory as a unit.
    let name = wholes[0].part.format == .terraform ? name(ofDirectory: wholes[0].directory) : nil
    candidates.append(Candidate(documents, name: name, path: wholes[0].path))
  }

  /// Returns a candidate for kubeadm configs from the nodes' file systems.
  static func nodeTrees(_ members: [Document]) -> Candidate {
    var documents = members
    for index in documents.indices where !documents[index].part.isWhole {
      documents[index].machine = MachineDirectories.home(of: members[index]).machine.map(
        PathName.base)
    }
    if Set(members.filter(\.part.isWhole).compactMap(\.part.endpoint?.value)).count > 1 {
      documents = documents.map { $0.changed { $0.endpoint = nil } }
      documents[0].missingFacts.append(
        MissingFact(
          about: "cluster", topic: .endpoint,
          message:
            "each node sets a different controlPlaneEndpoint, so the one that workers use is unknown",
          span: documents[0].part.anchor))
    }
    return Candidate(documents, path: documents[0].path, kind: .nodeTree)
  }

  // MARK: Per-machine files

  /// Returns a candidate for each file passed by name, together with the files that it refers to.
  private static func byFile(_ sets: [[Document]]) -> [Candidate] {
    var candidates: [Candidate] = []
    var byPath: [String: Int] = [:]
    for set in sets {
      let index = set.firstResult { [byPath] in byPath[$0.path] } ?? candidates.count
      if index == candidates.count {
        candidates += [Candidate([], path: set[0].path, kind: .explicit)]
      }
      candidates[index].documents += set
      for document in set where byPath[document.path] == nil { byPath[document.path] = index }
    }
    return candidates
  }

  private mutating func addDirectories(of scanned: [Document]) {
    let documents = PageDeduplicator.withoutRepeats(scanned)
    let firstPage = documents.first(where: \.isPage)
    exclusions += Exclusion.ofFiles(in: scanned, missingFrom: documents, .repeatedPage) { _ in
      firstPage?.path
    }
    let machines = MachineDirectories(
      documents, clusterDirectories: Set(candidatesByDirectory.keys), currentDirectory)
    for (directory, documents) in machines.placed {
      let owners = candidatesByDirectory[directory] ?? []
      let split = DistributionPartition(
        documents.linked(by: .directory), in: directory,
        beside: owners.count == 1 ? candidates[owners[0]].documents : [])
      for group in split.groups {
        addDirectory(Self.home(of: group, in: directory) ?? directory, group, owners: [])
      }
      let environments = EnvironmentPartition(split.rest)
      for (name, documents) in environments.groups {
        addDirectory(directory == "." ? name : "\(directory)/\(name)", documents, owners: [])
      }
      if !environments.rest.isEmpty { addDirectory(directory, environments.rest, owners: owners) }
    }
  }

  /// Adds the per-machine files of a directory to the cluster described there, if there is exactly
  /// one. Files that list different members form separate candidates.
  private mutating func addDirectory(_ directory: String, _ all: [Document], owners: [Int]) {
    let owner = owners.count == 1 ? owners.first : nil
    let description = owner.map { candidates[$0].documents } ?? []
    let documents = removingUnrelatedEtcd(all, in: directory, beside: description)
    let split = MemberListPartition(documents, beside: description)
    if let owner { candidates[owner].documents += split.clusters[0] }
    let name = name(ofDirectory: directory)
    let ownedDirectories = split.clusters.map {
      split.clusters.count > 1 ? Self.home(of: $0, in: directory) : nil
    }
    let homeCounts = Dictionary(ownedDirectories.map { ($0, 1) }, uniquingKeysWith: +)
    for (documents, home) in zip(split.clusters, ownedDirectories).dropFirst(owner == nil ? 0 : 1) {
      let node = homeCounts[home, default: 0] > 1 ? Self.firstNode(in: documents) : nil
      candidates.append(
        Candidate(
          Self.notingAmbiguity(documents, clusterCount: owners.count, in: name),
          name: home.map(PathName.stem) ?? name, path: node ?? home ?? directory))
    }
    let rest = Self.notingAmbiguity(split.rest, clusterCount: split.clusters.count, in: name)
    candidates.append(Candidate(rest, name: name, path: directory))
  }

  /// An etcd that the control plane does not list is ignored, unless it may hold the events.
  private mutating func removingUnrelatedEtcd(
    _ documents: [Document], in directory: String, beside description: [Document]
  ) -> [Document] {
    let indices = UnrelatedEtcd.places(in: documents, beside: description)
    guard !indices.isEmpty else { return documents }
    let unrelated = indices.sorted().map { documents[$0] }
    if documents.flatMap(\.part.flagSets).contains(where: {
      $0.flag("etcd-servers-overrides") != nil
    }) {
      let home =
        Self.home(of: unrelated, in: directory) ?? PathName.common(unrelated.map(\.directory))
      candidates.append(Candidate(unrelated, path: home))
    } else {
      exclusions += unrelated.map { Exclusion($0, .unrelatedEtcd) }
    }
    return documents.indices.filter { !indices.contains($0) }.map { documents[$0] }
  }

  private func name(ofDirectory directory: String) -> String {
    directory == "." ? currentDirectory : PathName.base(directory)
  }

  /// Returns the subdirectory or the file that holds one of a directory's several clusters.
  private static func home(of documents: [Document], in directory: String) -> String? {
    let home = PathName.common(documents.map(\.directory))
    if home != directory { return home }
    let paths = Set(documents.map(\.path))
    return paths.count == 1 ? paths.first : nil
  }

  private static func firstNode(in documents: [Document]) -> String? {
    documents.firstResult { $0.part.nodes.first?.name ?? $0.part.members.first?.name?.value }
  }

  /// Adds a hint to documents that could belong to any of several clusters.
  private static func notingAmbiguity(
    _ documents: [Document], clusterCount: Int, in name: String
  ) -> [Document] {
    guard clusterCount > 1, let first = documents.first else { return documents }
    var documents = documents
    documents[0].missingFacts.append(
      MissingFact(
        about: "cluster", fact: "cluster",
        message: "\(name) contains \(clusterCount) clusters: list these files under spec.sources "
          + "of the one they belong to, or combine all files with --merge", span: first.part.anchor)
    )
    return documents
  }
}
