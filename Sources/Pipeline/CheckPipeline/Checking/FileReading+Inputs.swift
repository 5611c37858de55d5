internal import ClusterAssembly
internal import ClusterModel
internal import FormatSupport
internal import InputLoading
internal import ProvisioningFormats
internal import Syntax
internal import SystemCalls

/// Reads all inputs of a run, and the files that specs list.
extension FileReading {
  /// Reads the inputs in parallel, and returns a reading for each in the same order.
  ///
  /// - Parameter uses: How the entries under `clusters` in `.haplan.yaml` use each file.
  static func read(
    _ inputs: [InputList.Input], uses: [FileID: Declarations.Use] = [:], options: Options,
    cache: FileCache
  ) -> [FileReading] {
    let isStrict = options.isStrict
    var readings = Parallel.map(count: inputs.count, jobs: options.jobs) { index in
      let input = inputs[index]
      return cache.withCompanions(of: index) { companions in
        readForEachCluster(
          input, use: uses[input.file.id], isStrict: isStrict, companions: companions)
      }
    }

    // Fall back on weaker sources only if the user has not declared which files form the clusters.
    if uses.isEmpty { readFallbacks(&readings, cache: cache) }
    return readings
  }

  /// Takes facts from pages and templates, if the other files have none.
  static func readFallbacks(_ readings: inout [FileReading], cache: FileCache) {
    readTopLevelReadme(&readings, cache: cache)
    readPagesIfAlone(&readings, cache: cache)
    readWantedClusterTemplates(&readings, cache: cache)
  }

  /// Reads the files that specs list under `sources`, unless they are already inputs.
  static func readSources(_ readings: inout [FileReading], cache: FileCache) {
    // Load every file first, so that a config file that a unit refers to is not read twice.
    let sources = loadSources(listedIn: &readings, cache: cache)

    for source in sources {
      let input = InputList.Input(file: source.file, origin: .named)
      let reading = cache.withCompanions(of: nil) { companions in
        read(input, isStrict: false, companions: companions)
      }
      // As in a scan, a directory may have files of other tools.
      if !source.isInDirectory || reading.isRecognized { readings.append(reading) }
    }
  }

  /// A file that a spec lists under `sources`.
  private struct ListedSource {
    let file: SourceFile
    /// Whether the spec lists a directory above the file, rather than the file itself.
    let isInDirectory: Bool
  }

  /// Adds the files that specs list under `sources` to the cache, and returns them. A file that cannot
  /// be loaded becomes a problem of the spec that lists it.
  private static func loadSources(listedIn readings: inout [FileReading], cache: FileCache)
    -> [ListedSource]
  {
    var knownPaths = Set(readings.map(\.file.path))
    var sources: [ListedSource] = []
    for index in readings.indices {
      for entry in readings[index].documents.flatMap(\.part.sources) {
        let listedPath = entry.path(besides: readings[index].file.path)
        let directoryContents = cache.paths(below: listedPath)
        let isDirectory = !directoryContents.isEmpty
        let paths = isDirectory ? directoryContents : [listedPath]

        for path in paths where knownPaths.insert(path).inserted {
          do throws(System.Failure) {
            let file = cache.add(path, try cache.bytes(of: path))
            sources.append(ListedSource(file: file, isInDirectory: isDirectory))
          } catch {
            readings[index].problems.append(
              InputProblem("source \(path) \(error.message)", entry.path.span))
          }
        }
      }
    }
    return sources
  }

  /// Reads the top-level README as if it had been passed by name, if no config file has any facts.
  /// Its machines are then presumably the ones that the repository is about.
  private static func readTopLevelReadme(_ readings: inout [FileReading], cache: FileCache) {
    let hasFactsInConfig = readings.contains { $0.limit != .documentation && !$0.documents.isEmpty }
    if hasFactsInConfig { return }

    let readmeIndex = readings.firstIndex { reading in
      guard reading.file.name.inLowercase == "readme.md" else { return false }
      let directory = PathName.directory(of: reading.file.path) ?? "."
      return directory == reading.origin.root
    }
    if let readmeIndex { rereadAsFallback(&readings[readmeIndex], cache: cache) }
  }

  /// Reads every page as if it had been passed by name, if the scan found no facts at all.
  private static func readPagesIfAlone(_ readings: inout [FileReading], cache: FileCache) {
    guard readings.allSatisfy({ $0.documents.isEmpty && $0.unrendered.isEmpty }) else { return }
    for index in readings.indices
    where readings[index].origin != .named && PathName.isPage(readings[index].file.name) {
      rereadAsFallback(&readings[index], cache: cache)
    }
  }

  /// Reads a Cluster API template as a cluster if a spec lists it under `sources`, or if the scan found
  /// no other cluster that it would crowd out.
  private static func readWantedClusterTemplates(_ readings: inout [FileReading], cache: FileCache)
  {
    let templateIndices = readings.indices.filter { index in
      readings[index].unrendered.contains { $0.part.format == .clusterAPI }
    }
    if templateIndices.isEmpty { return }

    let foundNoCluster = readings.allSatisfy(\.documents.isEmpty)
    var listedPaths: Set<String> = []
    for reading in readings {
      for entry in reading.documents.flatMap(\.part.sources) {
        let path = entry.path(besides: reading.file.path)
        listedPaths.formUnion([path] + cache.paths(below: path))
      }
    }

    for index in templateIndices
    where foundNoCluster || listedPaths.contains(readings[index].file.path) {
      rereadAsFallback(&readings[index], cache: cache)
    }
  }

  /// Reads a scanned page or template again, this time as a source of facts, because the scan found
  /// nothing better. The earlier reading stays if the file has no facts either way.
  private static func rereadAsFallback(_ reading: inout FileReading, cache: FileCache) {
    let input = InputList.Input(file: reading.file, origin: reading.origin)
    let newReading = cache.withCompanions(of: nil) { companions in
      read(input, isStrict: false, isFallback: true, companions: companions)
    }
    if !newReading.documents.isEmpty { reading = newReading }
  }

  /// Reads an input once for each declared cluster that uses it, if any of them selects inventory
  /// groups, and merges the results. Any other input is read only once.
  private static func readForEachCluster(
    _ input: InputList.Input, use: Declarations.Use?, isStrict: Bool, companions: any Companions
  ) -> FileReading {
    func readInput(selecting groups: DeclaredGroups?) -> FileReading {
      read(input, isStrict: isStrict, use: use, groups: groups, companions: companions)
    }

    let groupsByCluster = use?.groups ?? [:]
    let selectsGroups = groupsByCluster.values.contains { $0 != nil }
    guard selectsGroups else { return readInput(selecting: nil) }

    var merged: FileReading?
    for (clusterIndex, groups) in groupsByCluster.sorted(by: { $0.key < $1.key }) {
      var reading = readInput(selecting: groups)
      for index in reading.documents.indices {
        reading.documents[index].declaredOwner = clusterIndex
      }
      if let merged { reading.prepend(merged) }
      merged = reading
    }
    return merged ?? readInput(selecting: nil)
  }

  /// Adds the result of reading the same file for another cluster.
  private mutating func prepend(_ earlier: FileReading) {
    documents = earlier.documents + documents
    problems = earlier.problems + problems.filter { !earlier.problems.contains($0) }

    // The file is supported if it could be read for any one of the clusters.
    let foundNoFormat = !isRecognized || isUnsupported
    if earlier.status == .read, foundNoFormat { status = .read }
  }
}
