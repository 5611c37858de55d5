internal import ClusterAssembly
internal import ClusterModel
internal import FaultTolerance
internal import InputLoading
internal import ProjectConfig
internal import Reports
internal import Rules
internal import Syntax

/// The `clusters` section of a `.haplan.yaml`, written from a scan of the current directory.
///
/// The draft changes no verdict and no exit status. Guesses are comments until the user confirms them,
/// and so is every line that would make a difference.
package struct ClusterDraft {
  /// The file that `init` writes the section to.
  package static let path = ConfigurationFinder.fileNames[0]

  private let list: InputList
  private let options: Options
  private let reading: Reading
  private let directory: String
  /// The inventories in which no control-plane group was detected, with their groups.
  private let inventoriesWithoutControlPlane: [UngroupedInventory]

  private static let maxListedInventories = 10

  /// Entries are tried one by one for at most this many clusters, because each trial reads all files.
  private static let maxTrials = 20

  /// Scans a directory.
  package init(directory: String = ".") {
    var options = Options()
    options.paths = [directory]
    (self.options, self.directory) = (options, directory)
    list = Reading.gather(options)
    reading = Reading.read(list, options: options)
    inventoriesWithoutControlPlane = UngroupedInventory.all(in: reading.inputs)
  }

  /// Whether the scan found a file that could be declared. A haplan spec declares itself.
  package var hasDeclarableFiles: Bool {
    !inventoriesWithoutControlPlane.isEmpty
      || reading.models.contains { !$0.formats.contains(.haplan) }
  }

  /// Returns whether the draft for a run without a cluster would have an entry to complete.
  static func hasEntries(in reading: Reading) -> Bool {
    reading.configurations.isEmpty
      && (reading.incompleteClusters.contains { $0.stated.site?.entry != nil }
        || reading.inputs.contains { !$0.isRecognized && PathClassifier.isInventory($0.file.path) })
  }

  /// Whether `clusters` already declares one of the clusters.
  package var isDeclared: Bool { reading.models.contains { $0.stated.declaration != nil } }

  /// The section as YAML.
  package var text: String {
    let before = Result(reading)
    func isHarmless(_ text: String) -> Bool { result(with: text) == before }
    let all = Set(
      reading.describedClusters.indices.filter {
        newEntry(of: reading.describedClusters[$0]) != nil
      })
    let whole = text(declaring: all)
    // The section cannot be tried next to an existing config.
    guard reading.configurations.isEmpty, !isHarmless(whole) else { return whole }
    var declared: Set<Int> = []
    for index in all.sorted().prefix(Self.maxTrials)
    where isHarmless(text(declaring: declared.union([index]))) {
      declared.insert(index)
    }
    return text(declaring: declared)
  }

  /// The parts of a check that the draft must not change.
  private struct Result: Equatable {
    let verdicts: [String]
    let worstSeverity: Severity?
    let hasProblems: Bool

    init(_ reading: Reading) {
      let report = Checking.report(of: reading, options: reading.options, detail: .findings)
      verdicts = reading.describedClusters.map { "\($0.name): \(Assessment($0).verdict)" }.sorted()
      worstSeverity = report.findings.map(\.severity).filter { $0 >= .warning }.max()
      hasProblems = !reading.problems.isEmpty || !reading.faults.isEmpty
    }
  }

  /// Returns the result of a check with this config, or `nil` if the config is invalid.
  private func result(with text: String) -> Result? {
    var finder = ConfigurationFinder(.none)
    let path = directory == "." ? Self.path : "\(directory)/\(Self.path)"
    let file = SourceFile(id: FileID(0), path: path, text: text)
    let (configuration, problems) = ConfigurationReader.read(
      file, directory: finder.absolute(directory))
    guard let configuration, problems.isEmpty else { return nil }

    var list = list
    for index in list.inputs.indices { list.inputs[index].configuration = configuration }
    list.scansWithDeclaredClusters = [(configuration.directory, configuration)]
    return Result(Reading.read(list, options: options))
  }

  /// Returns the entry that would declare a cluster, or `nil` if there can be none.
  private func newEntry(of cluster: Cluster) -> ClusterSite.Entry? {
    guard cluster.stated.site?.entry?.others.isEmpty == true else { return nil }
    let examples = reading.inputs.filter { $0.limit <= .sample && !$0.documents.isEmpty }
    return examples.contains { cluster.files.contains($0.file.id) }
      ? nil : cluster.stated.site?.entry
  }

  private func text(declaring declared: Set<Int>) -> String {
    var lines: [String] = []
    for (index, cluster) in reading.describedClusters.enumerated() {
      let entry = entry(name: cluster.name, paths: paths(of: cluster)) + facts(of: cluster)
      lines +=
        declared.contains(index) ? entry : commentedOut(entry, because: reasonNotToDeclare(cluster))
    }
    for cluster in reading.incompleteClusters.prefix(Self.maxListedInventories) {
      let entry = entry(name: cluster.name, paths: paths(of: cluster)) + ["    control-planes: N"]
      let reason =
        "Too incomplete for a verdict. Add these paths to a cluster, or set the node count"
      lines += commentedOut(entry, because: reason)
    }
    for inventory in inventoriesWithoutControlPlane.prefix(Self.maxListedInventories) {
      let (path, list) = (inventory.file.path, inventory.groupList)
      let entry =
        entry(name: PathName.stem(path), paths: [path]) + ["    control-plane-group: GROUP"]
      lines += commentedOut(entry, because: "No known control-plane group. The groups are \(list)")
    }
    let head = [
      "# Each entry forms exactly one cluster from its paths. Uncomment a line to confirm a guess,",
      "# or correct it. Other keys: etcd-group, flags, profile, requirements.", "clusters:",
    ]
    return (head + lines).joined(separator: "\n") + "\n"
  }

  private func entry(name: String, paths: [String]) -> [String] {
    let items = paths.map { YAMLText.scalar($0) }
    let line = "    paths: [\(items.joined(separator: ", "))]"
    return ["  - name: \(YAMLText.scalar(name))"]
      + (line.count <= 100 ? [line] : ["    paths:"] + items.map { "      - \($0)" })
  }

  private func commentedOut(_ entry: [String], because reason: String) -> [String] {
    ["  # \(reason.filter { !$0.isNewline }):"] + entry.map { "  # " + $0.dropFirst(2) }
  }

  private func reasonNotToDeclare(_ cluster: Cluster) -> String {
    switch cluster.stated.site?.home {
    case .spec: "Has a spec, so it needs no entry"
    case .entry where newEntry(of: cluster) != nil:
      "Declaring this cluster would change the result, so it is detected automatically"
    case .entry(let entry) where entry.others.isEmpty:
      "Found in an example, a template or documentation. Uncomment if it is a real cluster"
    default: "Shares a file with another cluster, so it is detected automatically"
    }
  }

  private func paths(of cluster: Cluster) -> [String] {
    if let paths = cluster.stated.site?.entry?.paths, !paths.isEmpty { return paths }
    return cluster.files.compactMap { reading.file($0)?.path }
  }

  /// Returns a comment for each fact of a cluster that is a guess or is unknown.
  private func facts(of cluster: Cluster) -> [String] {
    var lines = cluster.files.compactMap { id -> String? in
      guard let rule = reading.dispositions[id]?.rule, rule.isGuess, let file = reading.file(id)
      else { return nil }
      return "guess: \(YAMLText.scalar(file.path)) is listed because \(rule.reason)"
    }
    let count = cluster.controlPlaneNodes.count
    if let source = cluster.stated.countSource {
      // The key cannot select a group of an inventory that is quoted on a page.
      let groups = PathName.isPage(source.path) ? nil : source.groups?.map { YAMLText.scalar($0) }
      let value = groups.map { $0.count == 1 ? $0[0] : "[\($0.joined(separator: ", "))]" }
      let key = value.map { "control-plane-group: \($0)" } ?? "control-planes: found"
      lines.append("\(key)  # from \(source.text)")
    } else if cluster.controlPlaneBasis == .seen {
      lines.append("control-planes: found  # guess: the \(count) nodes that were found are all")
    } else if !cluster.isControlPlaneComplete, cluster.stated.managedProvider == nil {
      lines.append("control-planes: N  # unknown: no file gives the number of nodes")
    }
    for rival in cluster.stated.rivals {
      guard case .group(let name, _) = rival.source else { continue }
      let size = Words.counted(rival.nodeCount, "node")
      lines.append(
        "control-plane-group: \(YAMLText.scalar(name))  # alternative: a group of \(size)")
    }
    let summary = Assessment(cluster).summaryWithoutFix
    let settings = (summary.next + summary.furtherSteps).flatMap(\.settings).uniqued
    lines += settings.flatMap(Self.examples)

    // Without a load balancer, the endpoint would be the next question.
    let asksEndpoint = settings.contains { if case .endpoint = $0 { true } else { false } }
    let mayLackBalancer = settings.contains {
      if case .balancers(_, _, _, _, _, isSeen: false) = $0 { true } else { false }
    }
    if mayLackBalancer, !asksEndpoint, cluster.endpoint == nil {
      lines += Self.examples(of: .endpoint("", isSeen: false))
    }
    return lines.map { "    # " + $0.filter { !$0.isNewline } }
  }

  /// Returns the labeled alternatives for a fact that `check` asks for, other than the number of nodes.
  private static func examples(of setting: NextStep.Setting) -> [String] {
    guard let line = setting.entryLine else { return [] }
    return switch setting {
    case .nodeZones: ["\(line)  # unknown: the number of nodes in each zone"]
    case .endpoint(_, let isSeen):
      ["\(line)  # \(isSeen ? "guess" : "unknown"): the address that clients connect to"]
    case .holder(let holder):
      ["\(line)  # guess: the control-plane nodes share the VIP in \(holder.place)"]
    case .foundBalancers(vip: SharedEndpoint.exampleHost):
      ["\(line)  # unknown: the VIP that the load balancers share, if they have one"]
    case .foundBalancers, .balancers(_, _, _, _, _, isSeen: true):
      ["\(line)  # guess: the load balancers that were found are all"]
    case .balancers(let kind, _, _, _, _, _):
      [
        "\(kind == .cloud ? "load-balancers: {count: N, vip: IP}" : line)  # if you run the load balancers",
        "load-balancers: [{name: api, kind: kube-vip, vip: IP}]  # if the control-plane nodes share a VIP",
        "load-balancers: [{name: api, kind: cloud}]  # if a provider runs them",
        "load-balancers: [{name: api, kind: dns}]  # if a DNS name resolves to every node",
        "load-balancers: []  # if there is no load balancer or VIP",
      ]
    case .value: ["\(line)  # unknown: a file sets it in a form that haplan does not read"]
    case .nodeCount, .foundNodes, .inventoryGroups, .roundRobin: []
    }
  }
}
