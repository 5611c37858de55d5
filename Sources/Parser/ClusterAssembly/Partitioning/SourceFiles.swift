internal import ClusterModel
internal import Syntax

extension SourceFact {
  /// Returns the source's path, resolved against the path of its spec.
  package func path(besides spec: String) -> String {
    let path =
      path.value.count > 1 && path.value.hasSuffix("/") ? String(path.value.dropLast()) : path.value
    guard !path.hasPrefix("/"), let directory = PathName.directory(of: spec) else { return path }
    var segments = directory.split(separator: "/", omittingEmptySubsequences: false).map(
      String.init)
    for segment in path.split(separator: "/").map(String.init) where segment != "." {
      if segment == "..", let last = segments.last, !["..", ".", ""].contains(last) {
        segments.removeLast()
      } else {
        segments.append(segment)
      }
    }
    return segments.joined(separator: "/")
  }
}

/// Attaches the files in a spec's `sources` to that spec, so that no other cluster uses them.
struct SourceFiles {
  /// The documents of all other files, with those of their sources attached.
  private(set) var documents: [Document]
  private(set) var problems: [InputProblem] = []
  private(set) var exclusions: [Exclusion] = []

  /// `currentDirectory` is the name of the current directory.
  init(_ all: [Document], currentDirectory: String) {
    documents = all
    guard all.contains(where: { !$0.part.sources.isEmpty }) else { return }
    let places = Dictionary(grouping: all.indices) { all[$0].path }
    var taken: Set<Int> = []
    for index in all.indices where !taken.contains(index) {
      var unplaced: [Document] = []
      for source in all[index].part.sources {
        let path = source.path(besides: all[index].path)
        let contents =
          places[path]
          ?? all.indices.filter {
            all[$0].path.hasPrefix(path + "/") && all[$0].part.format != .haplan
          }
        let own = contents.filter { all[$0].path != all[index].path && !taken.contains($0) }
        taken.formUnion(own)

        var parts = own.map { documents[$0] }
        guard let node = source.node else {
          unplaced += parts
          continue
        }
        for place in parts.indices {
          parts[place].machine = node.value
          parts[place].isMachineDeclared = true
        }
        if let problem = Self.unlistedMachineProblem(source, parts, of: all[index].part) {
          problems.append(problem)
        } else {
          documents[index].attached += parts
        }
      }
      let placed = placing(unplaced, beside: all[index], currentDirectory)
      documents[index].attached += placed
    }
    documents = documents.indices.filter { !taken.contains($0) }.map { documents[$0] }
  }

  /// Assigns documents to machines, as a scan of the spec's directory does.
  private mutating func placing(
    _ documents: [Document], beside spec: Document, _ currentDirectory: String
  ) -> [Document] {
    guard !documents.isEmpty else { return [] }

    let root = PathName.common(([spec] + documents).map(\.directory))
    let selection = SourceSelection(scanning: documents, in: root)
    exclusions += selection.exclusions

    let scanned = selection.kept.markingNodeDirectories
    let wholes = scanned.filter {
      $0.part.isWhole && MachineDirectories.home(of: $0).machine == nil
    }
    let inTrees = scanned.filter {
      $0.part.isWhole && MachineDirectories.home(of: $0).machine != nil
    }
    let machines = MachineDirectories(
      scanned.filter { !$0.part.isWhole },
      clusterDirectories: Set(
        wholes.flatMap(MachineDirectories.ownedDirectories) + [spec.directory]),
      currentDirectory)
    let trees = inTrees.isEmpty ? [] : Partition.nodeTrees(inTrees).documents
    return (wholes + trees + machines.placed.flatMap(\.documents)).inSourceOrder
  }

  /// Returns an error if a source is assigned to a machine that a complete spec does not list. Load
  /// balancer configs are exempt, because they can run on any machine.
  private static func unlistedMachineProblem(
    _ source: SourceFact, _ parts: [Document], of spec: ClusterFragment
  ) -> InputProblem? {
    guard let node = source.node, spec.nodesStatedAt != nil,
      parts.contains(where: { !$0.part.flagSets.isEmpty })
    else { return nil }
    let known =
      spec.nodes.map(\.name) + spec.etcdHosts.map(\.name) + machines(of: spec.members, "etcd")
      + spec.overrides.flatMap { machines(of: $0.members, $0.name) } + spec.balancers.map(\.name)
    guard !known.contains(node.value) else { return nil }
    let guess = Spelling.nearest(to: node.value, among: known)
    return InputProblem(
      "source \(source.path.value) is assigned to node `\(node.value)`, which is not in the spec"
        + Spelling.hint(guess), node.span)
  }

  /// Returns the machine names of etcd members. Unnamed members are numbered.
  private static func machines(of members: [MemberFact], _ cluster: String) -> [String] {
    members.enumerated().flatMap { index, member in
      [member.name?.value ?? "\(cluster)-\(index + 1)"] + (member.node.map { [$0.value] } ?? [])
    }
  }
}
