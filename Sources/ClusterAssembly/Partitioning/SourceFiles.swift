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
      if segment == "..", let last = segments.last, last != "..", !last.isEmpty {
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

  init(_ all: [Document]) {
    documents = all
    guard all.contains(where: { !$0.part.sources.isEmpty }) else { return }
    let places = Dictionary(grouping: all.indices) { all[$0].path }
    var taken: Set<Int> = []
    for index in all.indices where !taken.contains(index) {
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
        for place in parts.indices {
          let fallback = places[path] == nil ? parts[place].machine : nil
          parts[place].machine =
            source.node?.value ?? parts[place].part.machineHint?.value ?? fallback
            ?? PathName.stem(path)
        }
        if let problem = Self.unlistedMachineProblem(source, parts, of: all[index].part) {
          problems.append(problem)
        } else {
          documents[index].attached += parts
        }
      }
    }
    documents = documents.indices.filter { !taken.contains($0) }.map { documents[$0] }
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
        + (guess.map { "; did you mean `\($0)`?" } ?? ""), node.span)
  }

  /// Returns the machine names of etcd members. Unnamed members are numbered.
  private static func machines(of members: [MemberFact], _ cluster: String) -> [String] {
    members.enumerated().flatMap { index, member in
      [member.name?.value ?? "\(cluster)-\(index + 1)"] + (member.node.map { [$0.value] } ?? [])
    }
  }
}
