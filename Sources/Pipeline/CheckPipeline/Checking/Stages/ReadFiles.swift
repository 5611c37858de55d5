internal import ClusterAssembly
internal import ClusterModel
internal import InputLoading
internal import ProjectConfig
internal import Syntax
internal import SystemCalls

/// The first stage: the facts of every input, and the clusters that the user declared.
struct ReadFiles {
  /// The inputs and the companions that they referred to.
  let cache: FileCache
  let declarations: Declarations
  /// The `.haplan.yaml` that applies to each file, if any.
  let configurations: [FileID: Configuration]
  private(set) var readings: [FileReading]
  /// The entries of `.haplan.yaml`, and the one cluster that collected hosts form.
  private(set) var declared: [DeclaredCluster]
  private(set) var notices: [Notice]
  /// The files that are known to configure no control plane.
  private(set) var exclusions: [Exclusion] = []

  /// Reads the inputs.
  ///
  /// - Parameters:
  ///   - texts: The contents that replace those of referenced files, by path.
  ///   - isClosed: Whether `texts` holds all files, so that nothing is read from disk.
  init(_ list: InputList, options: Options, texts: [String: [UInt8]], isClosed: Bool) {
    cache = FileCache(
      list.files, in: list.tree, texts: texts, isClosed: isClosed, sources: list.sources,
      usesShortcuts: options.usesShortcuts)

    // With `--merge`, all inputs form one cluster, so no entry under `clusters` applies to them.
    let declarableInputs = options.merges ? InputList() : list
    declarations = Declarations(
      declarableInputs, cache: cache, isClosed: isClosed || !list.tree.isOnDisk)
    declared = declarations.clusters

    // `declarations` covers only the config files themselves, so add the config of each input.
    var configurationsByFile = declarations.configurations
    for input in list.inputs where configurationsByFile[input.file.id] == nil {
      configurationsByFile[input.file.id] = input.configuration
    }
    configurations = configurationsByFile

    // With `--strict`, an unreadable file is a problem instead of a notice.
    let unreadable = options.isStrict ? [] : list.unreadableInScan
    let skipMessages = unreadable.map { "\($0.path) \($0.message); skipped" }
    notices = (skipMessages + list.notices + declarations.notices).map { Notice($0) }

    readings = FileReading.read(
      list.inputs, uses: declarations.uses, options: options, cache: cache)
    recordContexts(from: list)
    markQueriedDocumentsAsFresh(in: list)
    joinHosts(of: list)
  }

  /// Returns the inputs without the facts of some files, so that those displace no guide, sample or template.
  func excluding(_ unused: [Exclusion]) -> ReadFiles {
    let files = Set(unused.map(\.file))
    var result = self
    result.exclusions = unused
    for index in readings.indices where files.contains(readings[index].file.id) {
      result.readings[index].documents = []
    }
    if declarations.uses.isEmpty { FileReading.readFallbacks(&result.readings, cache: cache) }
    return result
  }

  /// Gives the documents of each running cluster the kubeconfig context that they were read from.
  private mutating func recordContexts(from list: InputList) {
    // The output of a `live:` query counts as a named input.
    for index in readings.indices where readings[index].origin == .named {
      guard let context = list.sources[readings[index].file.path].context else { continue }
      readings[index].updateDocuments { $0.context = context }
    }
  }

  /// Marks the documents that were collected in this run, and so show the present state.
  private mutating func markQueriedDocumentsAsFresh(in list: InputList) {
    let freshness = list.freshness
    for index in readings.indices where freshness[readings[index].file.id] == .queried {
      readings[index].updateDocuments { $0.isFresh = true }
    }
  }

  /// Declares the one cluster that the collected hosts form with the inputs that were passed by name,
  /// and gives each host's documents the name of its node.
  private mutating func joinHosts(of list: InputList) {
    guard let firstHost = list.hosts.first else { return }

    // A file that `.haplan.yaml` assigns to a cluster stays in that cluster.
    let namedReadings = readings.filter { reading in
      reading.origin == .named && declarations.uses[reading.file.id] == nil
    }
    let parts = namedReadings.flatMap(\.documents).map(\.part)
    let nodeNames = Self.nodeNames(in: parts)

    for host in list.hosts {
      // The name on the command line may be an alias from ssh's config.
      let identifiers = [host.name, host.hostName] + host.state.addresses.sorted()
      let nodeName = identifiers.firstResult { nodeNames[$0] } ?? host.name
      assignFiles(ofHost: host.name, toNode: nodeName, state: host.state, sources: list.sources)
    }

    let paths = namedReadings.map(\.file.path)
    let context = paths.firstResult { list.sources[$0].context }
    let clusterName = context ?? parts.firstResult(\.name?.value) ?? "ssh:\(firstHost.name)"
    declared.append(
      DeclaredCluster(name: clusterName, paths: paths, scannedFiles: list.hosts.map(\.root)))
  }

  /// Returns a table that finds the name of a node in these fragments by its host name or address.
  private static func nodeNames(in parts: [ClusterFragment]) -> NamedHosts {
    var names = NamedHosts()
    for part in parts {
      for node in part.nodes { names.add(node.hosts, of: node.name) }
      for worker in part.workers.entries { names.add([worker.host], of: worker.name) }
    }
    return names
  }

  /// Records the node's name and state in the documents that were collected from an SSH host, or adds
  /// a notice if the host has no config.
  private mutating func assignFiles(
    ofHost hostName: String, toNode nodeName: String, state: HostState, sources: InputList.Sources
  ) {
    let hostIndices = readings.indices.filter { sources[readings[$0].file.path] == .host(hostName) }
    for index in hostIndices {
      readings[index].updateDocuments { document in
        document.host = nodeName
        document.hostState = state
      }
    }

    let hasNoConfig = hostIndices.allSatisfy { index in
      readings[index].documents.isEmpty && readings[index].problems.isEmpty
    }
    guard hasNoConfig else { return }
    notices.append(Notice("found no control-plane or load balancer config on \(hostName)"))

    // Another file may list this host as a load balancer, and needs its state to check that. It is not
    // known which one does, so the first document of every file gets the state.
    for index in readings.indices where !readings[index].documents.isEmpty {
      readings[index].documents[0].blankHosts[nodeName] = state
    }
  }
}

extension FileReading {
  /// Changes each of the file's documents in place.
  fileprivate mutating func updateDocuments(_ update: (inout Document) -> Void) {
    for index in documents.indices { update(&documents[index]) }
  }
}
