internal import ClusterAssembly
internal import ClusterModel
internal import Discovery
internal import Settings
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

  /// Reads the inputs. `texts` replaces the contents of referenced files, by path. With `isClosed`,
  /// nothing is read from disk.
  init(_ list: InputList, _ options: Options, texts: [String: [UInt8]], isClosed: Bool) {
    cache = FileCache(
      list.files, in: list.tree, texts: texts, isClosed: isClosed, sources: list.sources,
      usesShortcuts: options.usesShortcuts)
    declarations = Declarations(
      options.merges ? InputList() : list, cache: cache, isClosed: isClosed || !list.tree.isOnDisk)
    declared = declarations.clusters
    let nearest = list.inputs.compactMap { input in input.configuration.map { (input.file.id, $0) }
    }
    configurations = declarations.configurations.merging(nearest) { own, _ in own }
    let unreadable = options.isStrict ? [] : list.unreadableInScan
    notices =
      (unreadable.map { "\($0.path) \($0.message); skipped" } + list.notices + declarations.notices)
      .map { Notice($0) }
    readings = FileReading.read(
      list.inputs, uses: declarations.uses, options: options, cache: cache)
    for index in readings.indices where readings[index].origin == .named {
      guard let context = list.sources[readings[index].file.path].context else { continue }
      for place in readings[index].documents.indices {
        readings[index].documents[place].context = context
      }
    }
    let freshness = list.freshness
    for index in readings.indices where freshness[readings[index].file.id] == .queried {
      for place in readings[index].documents.indices {
        readings[index].documents[place].isFresh = true
      }
    }
    joinHosts(of: list)
  }

  /// Declares the one cluster that the collected hosts form with the inputs that were passed by name,
  /// and gives each host's documents the name of its node.
  private mutating func joinHosts(of list: InputList) {
    guard let first = list.hosts.first else { return }
    let named = readings.filter { $0.origin == .named && declarations.uses[$0.file.id] == nil }
    let parts = named.flatMap(\.documents).map(\.part)
    var known = NamedHosts()
    for part in parts {
      for node in part.nodes { known.add(node.hosts, of: node.name) }
      for worker in part.workers.entries { known.add([worker.host], of: worker.name) }
    }
    for host in list.hosts {
      // The name on the command line may be an alias from ssh's config.
      let node = ([host.name, host.hostName] + host.state.addresses.sorted()).firstResult {
        known[$0]
      }
      let own = readings.indices.filter { list.sources[readings[$0].file.path] == .host(host.name) }
      for index in own {
        for place in readings[index].documents.indices {
          readings[index].documents[place].host = node ?? host.name
          readings[index].documents[place].hostState = host.state
        }
      }
      if own.allSatisfy({ readings[$0].documents.isEmpty && readings[$0].problems.isEmpty }) {
        notices.append(Notice("found no control-plane or load balancer config on \(host.name)"))
        for index in readings.indices where !readings[index].documents.isEmpty {
          readings[index].documents[0].blankHosts[node ?? host.name] = host.state
        }
      }
    }
    let paths = named.map(\.file.path)
    let name =
      paths.firstResult { list.sources[$0].context }
      ?? parts.firstResult(\.name?.value) ?? "ssh:\(first.name)"
    declared.append(DeclaredCluster(name: name, paths: paths, scannedFiles: list.hosts.map(\.root)))
  }
}
