internal import ClusterAssembly
package import ClusterModel
internal import FormatRegistry
package import InputLoading
package import ProjectConfig
package import SpecFormats
package import Syntax

/// A server list as a cluster, with the requirements and the profile that apply to its file.
package struct ServerListReading {
  package let list: ServerList
  /// The cluster in which every usable server is a node; `nil` if the list has problems.
  package let cluster: Cluster?

  /// Returns `nil` unless the only input is a server list.
  package init?(_ inputs: InputList, options: Options) {
    guard inputs.inputs.count == 1, let input = inputs.inputs.first else { return nil }
    self.init(input.file, configuration: input.configuration, options: options)
  }

  /// Reads a server list, and applies `configuration` and `options` to its cluster. Returns `nil` if
  /// the file is not a server list.
  package init?(
    _ file: SourceFile, configuration: Configuration? = nil, options: Options = Options()
  ) {
    let parsedList = FileCache([file]).withCompanions(of: nil) { ServerList(file, companions: $0) }
    guard let list = parsedList else { return nil }
    self.list = list

    let name = file.path == InputGatherer.standardInputName ? "cluster" : PathName.stem(file.path)
    var models = ClusterModels(clusters: [], incompleteClusters: [])
    if list.problems.isEmpty {
      models.clusters = [Cluster(merging: [list.part], name: name) { _ in file }]
    }

    var configurations: [FileID: Configuration] = [:]
    if let configuration { configurations[file.id] = configuration }
    let policy = AppliedPolicy(
      models, files: [file], configurations: configurations, scope: PolicyScope(), options: options)
    cluster = policy.models.clusters.first
  }
}
