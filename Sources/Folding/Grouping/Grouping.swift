package import ClusterModel
package import Syntax

/// Decides which documents make one cluster, and which machine each loose one is of.
package struct Grouping {
  private struct Group {
    var documents: [Document]
    let name: String
    /// Tells clusters of one name apart.
    let path: String
  }

  private let documents: [Document]
  private let merges: Bool
  private let currentFolder: String
  /// Whether there is any whose folder has to tell where it belongs.
  private let hasLoose: Bool
  /// What standard error should say.
  package private(set) var remarks: [String] = []
  /// What is wrong with the `sources` of specs.
  package let problems: [InputProblem]
  /// By file: the machines whose parts it has, in order.
  package private(set) var machines: [FileID: [String]] = [:]
  private var groups: [Group] = []
  /// Index of the groups of whole-cluster documents, by the folders that these stand in.
  private var wholeByFolder: [String: [Int]] = [:]

  /// `merges`: everything is one cluster. `currentFolder` is what a cluster of the current folder is
  /// called.
  package init(_ documents: [Document], merges: Bool, currentFolder: String) {
    let sources = SourceFiles(
      Patches.withClasses(Patches.applied(Self.withoutIncluded(documents))))
    self.documents = sources.documents
    problems = sources.problems
    self.merges = merges
    self.currentFolder = currentFolder
    hasLoose = self.documents.contains { !$0.part.isWhole }
  }

  /// What a file says that a command's part was read with is said by that part.
  private static func withoutIncluded(_ documents: [Document]) -> [Document] {
    let included = Set(documents.flatMap(\.part.includedFiles))
    guard !included.isEmpty else { return documents }
    return documents.filter { $0.part.isWhole || !included.contains($0.file) }
  }

  /// Files that turned out to be of something else.
  package private(set) var foreign: Set<FileID> = []
  /// Files of other programs that lie there too.
  package var neighbours: [SourceFile] = []

  /// The clusters, in the order of their first file. `machines` are those of each control plane of which
  /// no document says how many there are.
  package mutating func clusters(
    assuming machines: AssumedMachines?, file: @escaping (FileID) -> SourceFile?
  ) -> [Cluster] {
    if merges { mergeAll() } else { gather() }
    groups.removeAll(where: \.documents.isEmpty)
    let areListed = groups.lazy.flatMap(\.documents).contains {
      $0.part.format != .terraform && $0.part.nodesStatedAt != nil
    }
    groups = groups.filter { group in
      guard
        LoneBalancers.areKubelets(group.documents)
          || areListed && LoneBalancers.areComputed(group.documents)
          || LoneBalancers.areForeign(
            group.documents, isAlone: groups.count == 1, beside: neighbours, file)
          || groups.count > 1 && ForeignEtcd.isAsked(by: neighbours, group.documents)
      else { return true }
      foreign.formUnion(group.documents.map(\.file))
      return false
    }
    groups.sort { left, right in
      (left.documents[0].part.anchor, left.path) < (right.documents[0].part.anchor, right.path)
    }
    for index in groups.indices {
      groups[index].documents = CommonFiles.settle(Answers.latest(groups[index].documents))
    }
    noteMachines()
    return zip(groups, names()).map {
      Cluster(sealing: $0.documents, name: $1, assuming: machines, file: file)
    }
  }

  /// Leaves out what tells of a cluster once more.
  private mutating func dropRepeats() {
    for (index, other) in TwinLists.repeats(in: groups.map(\.documents)) {
      remarks.append("ignored \(groups[index].path): \(other) lists the same machines")
      groups[index].documents = []
    }
    for (old, new) in Editions.newest(in: groups.map(\.documents)).sorted(by: { $0.key < $1.key }) {
      let paths = (groups[old].path, groups[new].path)
      remarks.append(
        "ignored \(paths.0): \(paths.1) is the same setup for a newer Kubernetes version")
      groups[old].documents = []
    }
  }

  /// What the clusters are called: no two have one name.
  private func names() -> [String] {
    var names = groups.map { group in
      PathName.liveContext(of: group.path) ?? group.documents.lazy.compactMap {
        $0.part.name?.value
      }.first ?? group.name
    }
    let counts = Dictionary(names.map { ($0, 1) }, uniquingKeysWith: +)
    for index in names.indices where counts[names[index], default: 0] > 1 {
      names[index] += " (\(groups[index].path))"
    }
    var seen: [String: Int] = [:]
    return names.map { name in
      seen[name, default: 0] += 1
      return seen[name] == 1 ? name : "\(name) #\(seen[name, default: 0])"
    }
  }

  private mutating func noteMachines() {
    for document in groups.flatMap(\.documents) where !document.part.isWhole {
      let file = document.part.anchor.file
      guard let machine = document.machine, machines[file]?.contains(machine) != true
      else { continue }
      machines[file, default: []].append(machine)
    }
  }

  /// Everything is one cluster; the machines are those of the files' folders all the same.
  private mutating func mergeAll() {
    guard let first = documents.first else { return }
    let loose = documents.filter { !$0.part.isWhole }
    let homes = MachineFolders(loose, clusterFolders: [], currentFolder)
    let all = documents.filter(\.part.isWhole) + homes.placed.flatMap(\.documents)
    add(all.sorted { $0.part.anchor < $1.part.anchor }, path: first.path)
  }

  private mutating func add(_ documents: [Document], name: String? = nil, path: String) {
    let own = documents.flatMap(\.withAttached)
    // `k0sctl.yaml.tpl` is called as `k0sctl.yaml`.
    let stem = PathName.stem(path)
    let isDocument = [".yaml", ".yml", ".ini", ".json"].contains(where: stem.hasSuffix)
    let ownName = isDocument ? PathName.stem(stem) : stem
    groups.append(Group(documents: own, name: name ?? ownName, path: path))
  }

  private mutating func gather() {
    let guides = Guides(documents)
    for guide in guides.pages {
      let loose = Pages.withoutRepeats(guide.filter { !$0.part.isWhole })
      // What is shown once, without a machine, is every machine's.
      let placed = loose.filter { $0.part.machineHint != nil }
      let common = placed.isEmpty ? [] : loose.filter { $0.part.machineHint == nil }
      let machines = MachineNames.assign(
        placed.isEmpty ? loose : placed, fallback: PathName.stem(guide[0].path))
      add(guide.filter(\.part.isWhole) + machines + common, path: guide[0].path)
    }
    let others = HelperScripts.withoutLists(guides.others)
    let helpers = HelperScripts.files(in: others)
    let documents = others.filter { !helpers.contains($0.file) }
    foreign.formUnion(helpers)
    for path in Set(guides.others.filter { helpers.contains($0.file) }.map(\.path)).sorted() {
      remarks.append(
        "ignored \(path): this script does not start the control plane that the other files describe"
      )
    }
    let references = References(documents)
    var walked: [Document] = []
    var named = NamedFiles()
    var copies: [[Document]] = []
    for set in references.sets {
      let members = set.map { documents[$0] }
      if members.contains(where: \.part.isWhole) {
        let areCopies = members.allSatisfy {
          $0.root != nil && MachineFolders.home(of: $0).machine != nil
        }
        if areCopies {
          copies.append(members)
          continue
        }
        addWhole(members, references.gaps(of: set))
      } else if members.allSatisfy({ $0.root != nil }) {
        walked += members
      } else {
        named.add(members)
      }
    }
    let homes = MachineFolders(
      Pages.withoutRepeats(walked), clusterFolders: Set(wholeByFolder.keys), currentFolder)
    for (folder, documents) in homes.placed { place(documents, in: folder) }
    for members in copies { addCopies(members) }
    dropRepeats()
    for (role, owners) in AnsibleRoles.owners(in: groups.map(\.documents)) {
      for owner in owners {
        groups[owner].documents += groups[role].documents.map { document in
          var document = document
          document.isMachineGuessed = true
          return document
        }
      }
      groups[role].documents = []
    }
    let found = LoneBalancers.owners(in: groups.map(\.documents))
    for (lone, owner) in found.owners {
      let isForm = LoneBalancers.isForm(groups[lone].documents)
      groups[owner].documents += groups[lone].documents.map { document in
        if isForm { return CommonFiles.settings(of: document, isShared: true) }
        var document = document
        document.isMachineGuessed = document.part.machineHint == nil
        return document
      }
      groups[lone].documents = []
    }
    for (lone, shares) in found.shares {
      for (owner, documents) in shares { groups[owner].documents += documents }
      groups[lone].documents = []
    }
    joinFolders()
    named.joinAnswers()
    named.joinMembers()
    for members in named.files { addNamed(members) }
    let machines = named.files.count { !$0.contains { $0.part.nodesStatedAt != nil } }
    if machines > 1 {
      remarks.append(
        "checking \(machines) per-node files separately; pass their directory or "
          + "--merge to check them as one cluster")
    }
  }

  /// Folders of one cluster, which is called by the folder that they lie in.
  private mutating func joinFolders() {
    for set in SplitFolders.sets(in: groups.map(\.documents)) {
      let documents = set.flatMap { groups[$0].documents }
      let folder = PathName.common(set.map { groups[$0].path })
      for index in set { groups[index].documents = [] }
      add(
        documents.sorted { $0.part.anchor < $1.part.anchor },
        name: folder == "." ? currentFolder : PathName.base(folder), path: folder)
    }
  }

  /// A whole cluster's documents, with the loose ones that refer to it.
  private mutating func addWhole(_ members: [Document], _ gaps: [Gap]) {
    let first = members.first(where: \.part.isWhole) ?? members[0]
    var folders: Set<String> = []
    if hasLoose {
      // kind's machines are containers, whose programs nobody else starts.
      for document in members
      where document.part.isWhole && document.root != nil && document.part.format != .kind {
        for folder in MachineFolders.homes(ofWhole: document) where folders.insert(folder).inserted
        {
          wholeByFolder[folder, default: []].append(groups.count)
        }
      }
    }
    let loose = members.filter { !$0.part.isWhole }
    let homes = loose.isEmpty ? nil : MachineFolders(loose, clusterFolders: folders, currentFolder)
    var own = members.filter(\.part.isWhole) + (homes?.placed.flatMap(\.documents) ?? [])
    if !gaps.isEmpty { own[0].gaps += gaps }
    // Terraform reads a folder as one.
    let folder = first.part.format == .terraform ? first.folder : nil
    add(own, name: folder.map { $0 == "." ? currentFolder : PathName.base($0) }, path: first.path)
  }

  /// What kubeadm was told on machines whose trees of files lie there: of the cluster that has what else is
  /// in these trees. Where each names another endpoint, it is its own.
  private mutating func addCopies(_ members: [Document]) {
    let trees = Set(members.compactMap { MachineFolders.home(of: $0).machine })
    var members = members.map { document in
      guard !document.part.isWhole else { return document }
      var document = document
      document.machine = MachineFolders.home(of: document).machine.map(PathName.base)
      return document
    }
    if Set(members.lazy.filter(\.part.isWhole).compactMap(\.part.endpoint?.value)).count > 1 {
      members = members.map { $0.changed { $0.endpoint = nil } }
      members[0].gaps.append(
        Gap(
          about: "cluster", fact: "controlPlaneEndpoint",
          message:
            "each node sets a different controlPlaneEndpoint, so the one that workers use is unknown",
          span: members[0].part.anchor))
    }
    let owners = groups.indices.filter { index in
      groups[index].documents.contains { other in
        trees.contains { $0 == "." || other.path.hasPrefix("\($0)/") }
      }
    }
    if let owner = owners.first, owners.count == 1 {
      groups[owner].documents += members
    } else {
      add(members, path: members[0].path)
    }
  }

  /// The loose parts of one named file are one machine's, unless it has two of one component.
  private mutating func addNamed(_ members: [Document]) {
    guard let path = members.first?.path else { return }
    // What one whole cluster's document stands beside in its own file is of that cluster.
    let owners = groups.indices.filter { groups[$0].path == path }
    if owners.count == 1, let owner = owners.first,
      members.contains(where: { $0.part.isLive || !$0.part.balancers.isEmpty })
    {
      groups[owner].documents += MachineNames.assign(members, fallback: PathName.stem(path))
      return
    }
    let fleets = members.allSatisfy(\.part.isLive) ? Fleets(members, beside: []) : nil
    guard let fleets, fleets.clusters.count > 1 else {
      add(MachineNames.assign(members, fallback: PathName.stem(path)), path: path)
      return
    }
    for documents in fleets.clusters {
      add(documents, name: PathName.stem(path), path: Self.first(of: documents) ?? path)
    }
    if !fleets.rest.isEmpty {
      add(noting(fleets.rest, count: fleets.clusters.count, in: path), path: path)
    }
  }

  /// The first node or member that one of them names.
  private static func first(of documents: [Document]) -> String? {
    documents.lazy.compactMap { document in
      document.part.nodes.first?.name ?? document.part.members.first?.name?.value
    }.first
  }

  private mutating func place(_ documents: [Document], in folder: String) {
    let owners = wholeByFolder[folder] ?? []
    let owner = owners.count == 1 ? owners.first : nil
    let strange = ForeignEtcd.places(
      in: documents, beside: owner.map { groups[$0].documents } ?? [])
    let others = strange.sorted().map { documents[$0] }
    let isForEvents = documents.contains { document in
      document.part.flagSets.contains { $0.flag("etcd-servers-overrides") != nil }
    }
    if let lone = others.first, !isForEvents {
      foreign.formUnion(others.map(\.file))
      let more = others.count == 1 ? "" : " and \(others.count - 1) more"
      remarks.append("ignored \(lone.path)\(more): no other file refers to this etcd cluster")
    } else if !others.isEmpty {
      let home = Self.home(of: others, in: folder) ?? PathName.common(others.map(\.folder))
      add(others, path: home)
    }
    let documents = documents.indices.filter { !strange.contains($0) }.map { documents[$0] }
    let fleets = Fleets(documents, beside: owner.map { groups[$0].documents } ?? [])
    if let owner { groups[owner].documents += fleets.clusters[0] }
    let name = folder == "." ? currentFolder : PathName.base(folder)
    for documents in fleets.clusters.dropFirst(owner == nil ? 0 : 1) {
      let home = fleets.clusters.count > 1 ? Self.home(of: documents, in: folder) : nil
      var own = home.map { (PathName.stem($0), $0) } ?? (name, folder)
      let isShared = fleets.clusters.count { Self.home(of: $0, in: folder) == home } > 1
      if isShared, let first = Self.first(of: documents) { own.1 = first }
      add(noting(documents, count: owners.count, in: name), name: own.0, path: own.1)
    }
    if !fleets.rest.isEmpty {
      add(noting(fleets.rest, count: fleets.clusters.count, in: name), name: name, path: folder)
    }
  }

  /// What a cluster has for itself of a folder that holds several: a folder in it, or a file.
  private static func home(of documents: [Document], in folder: String) -> String? {
    let home = PathName.common(documents.map(\.folder))
    if home != folder { return home }
    let paths = Set(documents.map(\.path))
    return paths.count == 1 ? paths.first : nil
  }

  /// Says of parts that may be any of several clusters' how to tell.
  private func noting(_ parts: [Document], count: Int, in name: String) -> [Document] {
    guard count > 1, let first = parts.first else { return parts }
    var parts = parts
    parts[0].gaps.append(
      Gap(
        about: "cluster", fact: "cluster",
        message: "\(name) contains \(count) clusters: list these files under spec.sources "
          + "of the one they belong to, or combine all files with --merge", span: first.part.anchor)
    )
    return parts
  }
}
