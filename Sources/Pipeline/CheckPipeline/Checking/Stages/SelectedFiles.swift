internal import ClusterAssembly
internal import ClusterModel
internal import InputLoading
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

  /// Selects the documents to assemble, and reads the files that the selected specs list.
  init(_ read: ReadFiles) {
    declared = read.declared

    let setAside = read.exclusions + ImageScripts.exclusions(in: read)
    let excludedFiles = Set(setAside.map(\.file))
    let candidates = read.readings.filter { !excludedFiles.contains($0.file.id) }
    let selection = SourceSelection(Self.inputFiles(candidates), declared: read.declared)
    // The exclusion of a file that is not control-plane config is not worth reporting.
    let recognizedFiles = Set(read.readings.filter(\.isRecognized).map(\.file.id))
    exclusions = selection.exclusions.filter { recognizedFiles.contains($0.file) } + setAside
    readings = read.readings.compactMap { reading in
      // A file that is excluded as a whole has no entry.
      guard let selectedDocuments = selection.documents[reading.file.id] else { return nil }
      var reading = reading
      reading.documents = selectedDocuments
      return reading
    }
    notices = [examplesNotice].compactMap(\.self)

    // This follows the selection, so that an excluded spec adds no sources.
    FileReading.readSources(&readings, cache: read.cache)
    files = read.cache.files

    removeCompanionDescriptions()
    removeRenderedTemplates()
    removeExclusionsOfRestoredFiles()
  }

  /// Removes the exclusions of the files that a spec's `sources` has brought back under a new ID.
  private mutating func removeExclusionsOfRestoredFiles() {
    let idsByPath = Dictionary(
      readings.map { ($0.file.path, $0.file.id) }, uniquingKeysWith: { first, _ in first })
    exclusions.removeAll { exclusion in
      guard let currentID = idsByPath[exclusion.path] else { return false }
      return currentID != exclusion.file
    }
  }

  /// Removes the files that were read as a free-form description of a cluster, but that another input
  /// refers to, such as a file of variables. They describe no cluster of their own.
  private mutating func removeCompanionDescriptions() {
    let companions = readings.companions
    readings.removeAll { reading in
      companions.contains(reading.file.id) && reading.isOwnFormat
        && reading.documents.allSatisfy(\.part.stated.isDescription)
    }
  }

  /// Removes the named templates that an inventory's playbook applies. They are rendered with that
  /// inventory, so the user need not render them first.
  private mutating func removeRenderedTemplates() {
    let inventories = readings.lazy.flatMap(\.documents).filter {
      $0.part.format == .ansibleInventory
    }
    let appliedFiles = Set(inventories.flatMap(\.part.includedFiles))
    readings.removeAll { reading in
      appliedFiles.contains(reading.file.id) && reading.origin == .named
        && TemplateScan.isName(reading.file.name)
    }
  }

  /// A notice that the results are about examples from the docs, if no other file has facts.
  private var examplesNotice: Notice? {
    guard let example = readings.first(where: Self.isGuideWithFacts) else { return nil }

    let hasRealConfig = readings.contains { !Self.isExampleOrDocs($0) && !$0.documents.isEmpty }
    if hasRealConfig { return nil }
    return Notice(
      "checked examples such as \(example.file.path), because no other config was found")
  }

  /// Returns whether a file's path or content limits the trust in its facts to that of a sample, or less.
  private static func isExampleOrDocs(_ reading: FileReading) -> Bool { reading.limit <= .sample }

  /// Returns whether a scanned file has facts, but is part of a guide or is a page other than a README.
  private static func isGuideWithFacts(_ reading: FileReading) -> Bool {
    guard !reading.documents.isEmpty, isExampleOrDocs(reading), let root = reading.origin.root
    else { return false }

    let name = reading.file.name
    let isPage = name.hasSuffix(".md") && name.inLowercase != "readme.md"
    return isPage || PathClassifier.isInGuide(reading.file.path, below: root)
  }

  /// Returns the facts about each file from which `SourceSelection` decides.
  private static func inputFiles(_ readings: [FileReading]) -> [InputFile] {
    let overrides = overridingUnits(readings)
    return readings.map { reading in
      var file = InputFile(id: reading.file.id, path: reading.file.path, root: reading.origin.root)
      file.limit = reading.limit
      file.documents = reading.documents
      file.templateDocuments = reading.unrendered
      file.backup = reading.backup
      // A spec or a description that failed to read still stands for a whole cluster.
      file.isBrokenCluster =
        reading.isOwnFormat && reading.documents.isEmpty && !reading.problems.isEmpty
      file.overridingUnit = overrides[reading.file.path]
      return file
    }
  }

  /// Returns the path of the unit file that systemd loads, by the path of each one that it overrides.
  /// For example, a unit in `/etc` overrides one of the same name in `/usr/lib`.
  private static func overridingUnits(_ readings: [FileReading]) -> [String: String] {
    let unitPaths = readings.filter { $0.file.name.hasSuffix(".service") }.map(\.file.path)
    let pathsByUnit = Dictionary(grouping: unitPaths, by: UnitPath.init)

    var overrides: [String: String] = [:]
    for paths in pathsByUnit.values where paths.count > 1 {
      // systemd loads the first file in its search order.
      let loadedPath = paths.min { UnitPath.rank($0) < UnitPath.rank($1) }
      for path in paths where path != loadedPath { overrides[path] = loadedPath }
    }
    return overrides
  }
}

extension [FileReading] {
  /// The files that were read together with a supported one.
  var companions: Set<FileID> { Set(lazy.filter { !$0.isUnsupported }.flatMap(\.readWith)) }
}
