internal import ClusterAssembly
internal import ClusterModel
internal import Discovery
internal import Syntax

/// The second stage: the files and documents that are neither backups nor superseded, and the files
/// that specs list under `sources`.
struct SelectedFiles {
  private(set) var readings: [FileReading]
  /// Every file of the run, indexed by `FileID`.
  private(set) var files: [SourceFile] = []
  private(set) var exclusions: [Exclusion]
  private(set) var notices: [Notice] = []
  let declared: [DeclaredCluster]
  /// The directories of test data that contain control-plane config and were not read.
  let testData: [String]

  init(_ read: ReadFiles, testData: [String]) {
    let selection = SourceSelection(Self.inputFiles(read.readings), declared: read.declared)
    let recognized = Set(read.readings.filter(\.isRecognized).map(\.file.id))
    declared = read.declared
    self.testData = testData.sorted(by: ByteSearch.isOrdered)
    exclusions = selection.exclusions.filter { recognized.contains($0.file) }
    readings = read.readings.compactMap { reading in
      guard let documents = selection.documents[reading.file.id] else { return nil }
      var reading = reading
      reading.documents = documents
      return reading
    }
    notices = [testDataNotice, examplesNotice].compactMap(\.self)
    FileReading.readSources(&readings, cache: read.cache)
    files = read.cache.files
    removeCompanionDescriptions()
    removeRenderedTemplates()
    // A spec's `sources` can bring back a file that the scan ignored, under a new ID.
    let current = Dictionary(readings.map { ($0.file.path, $0.file.id) }) { first, _ in first }
    exclusions.removeAll { (current[$0.path] ?? $0.file) != $0.file }
  }

  /// A file that another one refers to, such as a file of variables, describes no cluster of its own.
  private mutating func removeCompanionDescriptions() {
    let companions = readings.companions
    readings.removeAll { reading in
      companions.contains(reading.file.id) && reading.isOwnFormat
        && reading.documents.allSatisfy(\.part.stated.isDescription)
    }
  }

  /// A template that was passed by name needs no rendering if an inventory's playbook applies it.
  private mutating func removeRenderedTemplates() {
    let inventories = readings.lazy.flatMap(\.documents).filter {
      $0.part.format == .ansibleInventory
    }
    let applied = Set(inventories.flatMap(\.part.includedFiles))
    readings.removeAll {
      applied.contains($0.file.id) && $0.origin == .named && TemplateScan.isName($0.file.name)
    }
  }

  private var testDataNotice: Notice? {
    guard !testData.isEmpty else { return nil }
    return Notice(
      "ignored \(Notices.list(testData)): \(AssemblyRule.testData.reason)", rules: [.testData])
  }

  private var examplesNotice: Notice? {
    let example = readings.first { reading in
      guard !reading.documents.isEmpty, reading.limit <= .sample else { return false }
      let isPage =
        reading.file.name.hasSuffix(".md") && reading.file.name.inLowercase != "readme.md"
      return reading.origin.root.map {
        isPage || PathClassifier.isInGuide(reading.file.path, below: $0)
      } == true
    }
    guard let example, readings.allSatisfy({ $0.limit <= .sample || $0.documents.isEmpty }) else {
      return nil
    }
    return Notice(
      "checked examples such as \(example.file.path), because no other config was found")
  }

  private static func inputFiles(_ readings: [FileReading]) -> [InputFile] {
    let overrides = overridingUnits(readings)
    return readings.map { reading in
      var file = InputFile(id: reading.file.id, path: reading.file.path, root: reading.origin.root)
      file.limit = reading.limit
      file.documents = reading.documents
      file.templateDocuments = reading.unrendered
      file.backup = reading.backup
      file.isBrokenCluster =
        reading.isOwnFormat && reading.documents.isEmpty && !reading.problems.isEmpty
      file.overridingUnit = overrides[reading.file.path]
      return file
    }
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

extension [FileReading] {
  /// The files that were read together with a supported one.
  var companions: Set<FileID> { Set(lazy.filter { !$0.isUnsupported }.flatMap(\.readWith)) }
}
