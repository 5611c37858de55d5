package import ClusterAssembly
package import ClusterModel
package import ProjectConfig
package import Syntax
package import SystemCalls

/// The input files of one run, sorted by path.
package struct InputList: Sendable {
  /// The way in which a file became an input.
  package enum Origin: Hashable, Sendable {
    /// The user passed the file by name or on standard input.
    case named
    /// The file was found by scanning this directory.
    case scanned(directory: String)

    /// The scanned directory, or `nil` for a file that was passed by name.
    package var root: String? { if case .scanned(let directory) = self { directory } else { nil } }
  }

  /// The place that an input came from.
  package enum Source: Hashable, Sendable {
    /// A local file, or standard input.
    case local
    /// The running cluster of a kubeconfig context. The name is empty if the current one failed.
    case cluster(context: String)
    /// The output of `--from-command`.
    case command
    /// A machine whose files were collected.
    case host(String)

    /// The context of a running cluster.
    package var context: String? { if case .cluster(let context) = self { context } else { nil } }
  }

  /// The source of each input, readable or not, by path.
  package struct Sources: Sendable {
    private var remote: [String: Source] = [:]
    /// Whether a running cluster could not be queried because kubectl is not installed.
    package var isKubectlMissing = false

    package init() {}

    /// The source of the input at a path.
    package subscript(path: String) -> Source {
      get { remote[path] ?? .local }
      set { remote[path] = newValue }
    }
  }

  /// The result of gathering an input again.
  package enum Freshness: Sendable {
    /// A cluster is queried or a command is run each time, so the input shows the present.
    case queried
    /// A file is read each time, but its contents may be of any age.
    case stored
    /// Standard input and pipes can be read only once.
    case piped
  }

  /// A file that was read successfully.
  package struct Input: Sendable {
    /// The file's path and contents.
    package fileprivate(set) var file: SourceFile
    package let origin: Origin
    /// Set if the file's path marks it as a backup or a copy.
    package var copy: BackupMarker?
    /// The `.haplan.yaml` that applies to the file, if any.
    package var configuration: Configuration?
    package var freshness: Freshness

    package init(
      file: SourceFile, origin: Origin, copy: BackupMarker? = nil,
      configuration: Configuration? = nil, freshness: Freshness = .stored
    ) {
      self.file = file
      self.origin = origin
      self.copy = copy
      self.configuration = configuration
      self.freshness = freshness
    }
  }

  /// A machine whose files were collected.
  package struct Host: Sendable {
    /// The name that the user gave.
    package let name: String
    /// The name that the machine gave.
    package let hostName: String
    package let state: HostState

    /// The start of its files' paths, as in `cp1:/etc/hosts`.
    package var root: String { name + ":" }
  }

  package var inputs: [Input] = []
  /// The place of the inputs, and of the files that they refer to.
  package var tree: any FileTree = DiskTree()
  package var hosts: [Host] = []
  package var sources = Sources()
  /// The inputs that could not be read, with the reason.
  package var unreadable: [(path: String, message: String)] = []
  /// The reason why a running cluster could not be read, if it is a known error.
  package var queryError: KnownError?

  /// The files, in the order of the inputs.
  package var files: [SourceFile] { inputs.map(\.file) }

  /// The files that the user passed by name.
  package var namedFiles: Set<FileID> {
    Set(inputs.lazy.filter { $0.origin == .named }.map(\.file.id))
  }

  /// The freshness of each input.
  package var freshness: [FileID: Freshness] {
    Dictionary(inputs.lazy.map { ($0.file.id, $0.freshness) }) { _, last in last }
  }

  /// The files that a scan found but could not read, with the reason. They may be unrelated, so
  /// they are problems only with `--strict`.
  package var unreadableInScan: [(path: String, message: String)] = []

  /// The test data directories that contain control-plane config and were not read.
  package var testData: [String] = []
  /// The directories with a vendored installer's own code and samples, which a scan did not read.
  package var installerSources: [String] = []

  /// The notices about skipped paths and failed requests to a running cluster.
  package var notices: [String] = []

  /// The `.haplan.yaml` files that are invalid.
  package var faults: [ConfigurationFinder.Fault] = []

  /// The scanned directories, as absolute paths, whose config declares clusters.
  package var scansWithDeclaredClusters: [(root: String, configuration: Configuration)] = []

  package init() {}

  /// Returns the list without some files. The others get new IDs, because an ID is an index.
  package func without(_ paths: Set<String>) -> InputList {
    var list = self
    list.inputs = inputs.filter { !paths.contains($0.file.path) }.enumerated().map { index, input in
      var input = input
      input.file = SourceFile(
        id: FileID(UInt32(index)), path: input.file.path, bytes: input.file.bytes,
        variables: input.file.variables, sourceMap: input.file.sourceMap, origin: input.file.origin)
      return input
    }
    return list
  }

  /// Returns the list with the contents of some files replaced. `texts` is keyed by path.
  package func with(_ texts: [String: [UInt8]]) -> InputList {
    var list = self
    for (index, input) in inputs.enumerated() {
      guard let text = texts[input.file.path] else { continue }
      list.inputs[index].file = SourceFile(id: input.file.id, path: input.file.path, bytes: text)
    }
    return list
  }
}
