internal import ClusterModel
internal import Syntax

/// Assigns per-machine documents to machines and clusters based on their directories.
struct MachineDirectories {
  /// The names of directories that may group one component's files for all machines.
  private static let components = Set(Component.allCases.map(\.program))

  /// The documents of each cluster directory with their machines assigned, in path order.
  private(set) var placed: [(directory: String, documents: [Document])] = []

  /// `clusterDirectories` contain whole-cluster documents, so they are not machines. `currentDirectory` is
  /// the name of the current directory.
  init(_ documents: [Document], clusterDirectories: Set<String>, _ currentDirectory: String) {
    var machines: [String: [Document]] = [:]
    let machineDirectories = documents.map(Self.machineDirectory)
    // Command output in a machine's tree belongs with that machine's files.
    let trees = Set(
      machineDirectories.filter(\.isTree).map(\.path)
        + documents.compactMap(Self.directoryNamedAfterListedNode))
    var taken = clusterDirectories
    var clusters: [String: [Document]] = [:]
    for (document, home) in zip(documents, machineDirectories) {
      if let bundle = Self.bundle(of: document) {
        taken.insert(bundle)
        clusters[bundle, default: []].append(document)
      } else {
        let tree =
          document.part.isLive
          ? PathName.ancestorDirectories(from: home.path).first(where: trees.contains) : nil
        let isBeside = !home.isTree && clusterDirectories.contains(document.directory)
        machines[isBeside ? document.directory : tree ?? home.path, default: []].append(document)
      }
    }
    machines = ComponentDirectories.merging(
      machines.mapValues(Self.removingInactiveConfigs), except: clusterDirectories)
    let isRepeated = Set(machines.keys.map(PathName.base)).count < machines.count
    // Go deepest first, because the parent of a machine directory is a cluster and not a machine.
    let order = machines.sorted { left, right in
      let depths = (Self.depth(left.key), Self.depth(right.key))
      return depths.0 == depths.1 ? left.key < right.key : depths.0 > depths.1
    }
    for (directory, members) in order {
      if taken.contains(directory) || Self.isClusterDirectory(directory, containing: members) {
        taken.insert(directory)
        clusters[directory, default: []] += MachineAssignment.assign(
          members, fallback: directory == "." ? currentDirectory : PathName.base(directory))
      } else {
        let above = Self.clusterDirectory(
          above: directory, containing: members, taken: taken, namesRepeat: isRepeated)
        taken.insert(above)
        clusters[above, default: []] += members.map { Self.assigningMachine(to: $0, in: directory) }
      }
    }
    placed = clusters.sorted { $0.key < $1.key }.map { ($0.key, $0.value.inSourceOrder) }
  }

  /// Returns whether a directory holds a whole cluster rather than a single machine.
  private static func isClusterDirectory(_ directory: String, containing members: [Document])
    -> Bool
  {
    if members.contains(where: { $0.host != nil }) { return false }
    let isRoot = directory == "." || members.contains { $0.root == directory }
    // A directory such as `1.33.2` is a version of the setup, not a machine.
    let isVersion =
      KubernetesVersion.parse(PathName.base(directory)) != nil
      && members.contains { !$0.part.roles.isEmpty }
    let isExample = PathClassifier.isExampleCollection(
      PathName.base(PathName.directory(of: directory) ?? ""))
    return isRoot || isVersion || isExample || MachineAssignment.spansMultipleMachines(members)
  }

  /// Returns the cluster directory above a machine's directory. It skips levels that group files
  /// by kind: `etcd/m1` next to `kube-apiserver/m1`, or `units/m1` next to `env/m1`.
  private static func clusterDirectory(
    above directory: String, containing members: [Document], taken: Set<String>, namesRepeat: Bool
  ) -> String {
    func groupsByKind(_ name: String) -> Bool {
      components.contains(name) || namesRepeat && PathClassifier.isNodeSubdirectory(name)
    }
    var above = PathName.directory(of: directory) ?? "."
    while groupsByKind(PathName.base(above)), !taken.contains(above),
      !members.contains(where: { $0.root == above })
    {
      above = PathName.directory(of: above) ?? "."
    }
    return above
  }

  /// Returns the document with its machine set: the one that it names, or else the directory.
  private static func assigningMachine(to document: Document, in directory: String) -> Document {
    guard document.part.isPerMachine else { return document }
    var document = document
    let namesItself =
      document.part.format == .talos || document.part.provenance.medium == .terraform
    let name = (namesItself ? document.machineHintName : nil)
      .flatMap { IPAddress.parse($0) == nil ? $0 : nil }
    document.machine =
      document.part.explicitMachine?.value ?? document.host ?? name ?? PathName.base(directory)
    return document
  }

  /// Returns the root of the support bundle that contains a document. All objects in a bundle
  /// belong to one cluster. The result is `nil` unless the document comes from a running cluster.
  private static func bundle(of document: Document) -> String? {
    guard document.part.isLive || document.part.explicitMachine != nil else { return nil }
    let steps = document.directory.split(separator: "/", omittingEmptySubsequences: false)
    // Sonobuoy's results have `resources/cluster` and `resources/ns/kube-system`.
    let results = steps.indices.dropLast().first {
      steps[$0] == "resources" && ["cluster", "ns"].contains(steps[$0 + 1])
    }
    return (results ?? steps.firstIndex(where: PathClassifier.bundleDirectories.contains)).map {
      place in
      place == 0 ? "." : steps[..<place].joined(separator: "/")
    }
  }

  /// Returns the ancestor directory that is named after one of the nodes in a command output, with
  /// an optional date: `master-1-2026-01-31/kubectl/nodes`.
  private static func directoryNamedAfterListedNode(_ document: Document) -> String? {
    guard document.part.isLive, document.part.nodes.count > 1 else { return nil }
    return PathName.ancestorDirectories(from: document.directory).prefix { $0 != document.root }
      .first {
        let name = PathName.base($0)
        return document.part.nodes.contains { node in
          let rest = name.dropFirst(node.name.count)
          return name.hasPrefix(node.name)
            && (rest.isEmpty || rest.hasPrefix(".") || isDate(String(rest.dropFirst())))
        }
      }
  }

  /// Returns the cluster and machine directories of a kubeadm config in a machine's tree, such as
  /// `m1/etc/kubernetes`, or in a directory named after its node. For any other document, returns its own directory.
  static func home(of document: Document) -> (directory: String, machine: String?) {
    guard document.part.format == .kubeadm else { return (document.directory, nil) }
    let machine = machineDirectory(of: document)
    let isNamedAfterNode = document.part.nodes.map(\.name) == [PathName.base(machine.path)]
    guard machine.isTree || isNamedAfterNode || document.isInNodeDirectory else {
      return (document.directory, nil)
    }
    let isAlone = machine.path == document.root || machine.path == "."
    return (isAlone ? machine.path : PathName.directory(of: machine.path) ?? ".", machine.path)
  }

  /// Returns the directories whose files belong to a whole-cluster document. A config in a
  /// directory named `kubeadm` lists no machines, so it also covers the parent directory.
  static func ownedDirectories(ofWhole document: Document) -> [String] {
    let own = document.directory
    guard PathName.base(own) == "kubeadm", own != document.root, document.part.format == .kubeadm
    else { return [own] }
    return [own, PathName.directory(of: own) ?? "."]
  }

  /// Removes the configs that a machine does not use:
  /// - An etcd unit or environment file with only package defaults, if a static pod runs etcd. Both
  ///   would need the same port.
  /// - The generic Talos `controlplane.yaml`, if `controlplane-1.yaml` configures the same machine, or if
  ///   it names no machine and the configs of several nodes were derived from it.
  private static func removingInactiveConfigs(_ documents: [Document]) -> [Document] {
    let documents = documents.filter { document in
      guard document.part.format == .talos else { return true }
      let name = PathName.stem(document.path)
      guard let machine = document.part.machineHint?.value else {
        let derived = documents.lazy.filter {
          $0.part.machineHint != nil && $0.part.format == .talos
            && $0.part.endpoint?.value == document.part.endpoint?.value
        }
        return name != "controlplane" || derived.count < 2
      }
      return !documents.contains { other in
        other.part.machineHint?.value == machine && other.path != document.path
          && (name == "controlplane" || PathName.stem(other.path).hasPrefix(name))
      }
    }
    func runsEtcd(_ document: Document, _ format: FormatName) -> Bool {
      document.part.format == format && document.isEtcdOnly
    }
    guard documents.contains(where: { runsEtcd($0, .staticPod) }) else { return documents }
    return documents.filter { document in
      !runsEtcd(document, .systemdUnit) && !runsEtcd(document, .environmentFile)
        || document.part.members.flatMap(\.hosts).contains { !HostName.isLoopback($0) }
    }
  }

  /// Returns the machine's directory, which is above any `manifests`, `x.d` or `etc`, and whether
  /// it contains a copy of the machine's file system.
  static func machineDirectory(of document: Document) -> (path: String, isTree: Bool) {
    var directory = document.directory
    var machine = directory
    var isTree = false
    var below = ""
    while directory != document.root, directory != "." {
      let name = PathName.base(directory)
      let above = PathName.directory(of: directory) ?? "."
      if PathClassifier.isNodeSubdirectory(name) || isDate(name) {
        if machine == directory { machine = above }
      } else if PathClassifier.fileSystemRoots.contains("\(name)/\(below)"), above != "/" {
        machine = above
        isTree = true
      }
      guard above != directory else { break }
      directory = above
      below = name
    }
    return (machine, isTree)
  }

  /// Returns whether a directory name is only a backup date, as in `master-1/2026-01-31/etc`.
  private static func isDate(_ name: String) -> Bool {
    name.hasPrefix("20") && name.count >= 8 && IPAddress.parse(name) == nil
      && name.allSatisfy { $0.isNumber || "-_.:T".contains($0) }
  }

  private static func depth(_ directory: String) -> Int {
    directory == "." ? 0 : directory.utf8.count { $0 == UInt8(ascii: "/") } + 1
  }
}
