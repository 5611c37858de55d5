internal import ClusterAssembly
internal import ClusterFormats
internal import ClusterModel
internal import Discovery
internal import Syntax
internal import SystemCalls

extension Reading {
  /// Removes the files and documents that `SourceSelection` does not use.
  mutating func select(
    _ readings: inout [FileReading], declared: [DeclaredCluster], testData: [String]
  ) {
    let overrides = Self.overridingUnits(readings)
    let files = readings.map { reading in
      var file = InputFile(id: reading.file.id, path: reading.file.path, root: reading.origin.root)
      file.limit = reading.limit
      file.documents = reading.documents
      file.templateDocuments = reading.unrendered
      file.backup = reading.backup
      file.overridingUnit = overrides[reading.file.path]
      return file
    }
    let selection = SourceSelection(files, declared: declared)
    let recognized = Set(readings.filter(\.isRecognized).map(\.file.id))
    exclusions = selection.exclusions.filter { recognized.contains($0.file) }
    readings = readings.compactMap { reading in
      guard let documents = selection.documents[reading.file.id] else { return nil }
      var reading = reading
      reading.documents = documents
      return reading
    }
    self.testData = testData.sorted(by: ByteSearch.isOrdered)
    if !testData.isEmpty {
      let rule = AssemblyRule.testData
      notices.append("ignored \(Notices.list(self.testData)): \(rule.reason) [\(rule.rawValue)]")
    }
    let example = readings.first { reading in
      let isPage =
        reading.file.name.hasSuffix(".md") && reading.file.name.inLowercase != "readme.md"
      return reading.origin.root.map {
        isPage || PathClassifier.isInGuide(reading.file.path, below: $0)
      } == true
        && !reading.documents.isEmpty
    }
    if let example, readings.allSatisfy({ $0.limit <= .sample || $0.documents.isEmpty }) {
      notices.append(
        "checked examples such as \(example.file.path), because no other config was found")
    }
  }

  /// Assembles the clusters, and removes the files that turn out to belong to something else.
  mutating func assemble(
    _ readings: inout [FileReading], declared: [DeclaredCluster], options: Options
  ) {
    var documents = readings.flatMap(\.documents)
    if let version = options.kubernetesVersion {
      documents = documents.map { $0.upgraded(to: version) }
    }
    var settings = Assembly.Options()
    settings.merges = options.merges
    settings.declared = declared
    settings.controlPlanes = options.controlPlanes
    settings.currentDirectory = System.currentDirectoryName
    settings.otherFiles = readings.filter { !$0.isRecognized }.map(\.file)
    settings.map = { Parallel.map(count: $0, jobs: options.jobs, $1) }
    let assembly = Assembly(documents, options: settings) { [files] in files[$0] }
    let oversized = (assembly.clusters + assembly.fragments).filter(MachineLimit.isExceeded)
    for problem in assembly.problems + oversized.map({ MachineLimit.problem(at: $0.anchor) }) {
      let index = readings.firstIndex { $0.file.id == problem.span?.file }
      if let index { readings[index].problems.append(problem) }
    }
    describedClusters = assembly.clusters.filter { !MachineLimit.isExceeded(by: $0) }
    fragments = assembly.fragments.filter { !MachineLimit.isExceeded(by: $0) }
    machines = assembly.machines
    record(assembly, readings)
    placeClients(&readings, declared: declared)
    recordUsedTemplates(&readings)
    noteFilesWithoutFacts(readings)
    readings.removeAll { reading in
      let disposition = dispositions[reading.file.id]
      return disposition?.rule == .unrelatedEtcd || disposition?.rule == .unrelatedVIP
        || disposition?.rule == .kubelet
    }
    // A stray script must not fail the run for the cluster next to it.
    for index in readings.indices where dispositions[readings[index].file.id]?.rule == .script {
      readings[index].notes += readings[index].problems.map(\.message)
      readings[index].problems = []
    }
  }

  /// Records the outcome for each file, and adds notices for those that get no verdict.
  private mutating func record(_ assembly: Assembly, _ readings: [FileReading]) {
    // A spec's `sources` can bring back a file that the scan ignored, under a new ID.
    let current = Dictionary(readings.map { ($0.file.path, $0.file.id) }) { first, _ in first }
    exclusions.removeAll { (current[$0.path] ?? $0.file) != $0.file }
    exclusions += assembly.exclusions
    dispositions.merge(assembly.dispositions) { $1 }
    for exclusion in exclusions where dispositions[exclusion.file] == nil {
      dispositions[exclusion.file] = exclusion.disposition
    }
    notices += Notices.lines(for: exclusions) { assembly.dispositions[$0] != nil }
    notices += assembly.notices
    let fragments = readings.compactMap { reading -> (path: String, rule: AssemblyRule)? in
      guard let found = dispositions[reading.file.id], found.outcome == .fragment else {
        return nil
      }
      return (reading.file.path, found.rule)
    }
    if let line = Notices.line(forFragments: fragments) { notices.append(line) }
  }

  /// If a scan found no cluster, names the recognized files that contain no facts. Without this
  /// notice, the run would pass with no verdict and no explanation.
  private mutating func noteFilesWithoutFacts(_ readings: [FileReading]) {
    let recognized = readings.filter(\.isRecognized)
    let areEmpty = recognized.allSatisfy { reading in
      reading.origin.root != nil && reading.documents.isEmpty && reading.notes.isEmpty
        && reading.problems.isEmpty && reading.skipReason == nil
    }
    guard models.isEmpty, unplacedWebhooks.isEmpty, !recognized.isEmpty, areEmpty else { return }
    notices.append(
      "found no cluster in \(Notices.list(recognized.map(\.file.path))), so fault tolerance was "
        + "not checked; declare the cluster under `clusters` in .haplan.yaml")
  }

  /// If no cluster was found, names the Ansible inventories that have no known control-plane group.
  mutating func noteUnknownInventories(_ readings: [FileReading]) {
    guard describedClusters.isEmpty else { return }
    let paths = readings.filter { reading in
      !reading.isRecognized && reading.limit > .sample && reading.notes.isEmpty
        && ByteSearch.contains("ansible_host", in: reading.file.bytes)
        && PathClassifier.isInventory(reading.file.path)
    }.map(\.file.path)
    guard !paths.isEmpty else { return }
    notices.append(
      "found no known control-plane group in the Ansible inventory \(Notices.list(paths))")
  }

  /// Returns, by path, the unit that systemd loads instead: `/etc` takes precedence over `/usr/lib`.
  private static func overridingUnits(_ readings: [FileReading]) -> [String: String] {
    let paths = readings.filter { $0.file.name.hasSuffix(".service") }.map(\.file.path)
    var overrides: [String: String] = [:]
    for unit in Dictionary(grouping: paths, by: UnitPath.init).values where unit.count > 1 {
      let loaded = unit.min { UnitPath.rank($0) < UnitPath.rank($1) }
      for path in unit where path != loaded { overrides[path] = loaded }
    }
    return overrides
  }
}
