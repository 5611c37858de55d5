internal import ClusterAssembly
package import ClusterModel
package import Discovery
internal import FormatRegistry
package import HaplanFormats
internal import Settings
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

  /// Reads a file without any `.haplan.yaml`.
  package init?(_ file: SourceFile) { self.init(file, configuration: nil, options: Options()) }

  private init?(_ file: SourceFile, configuration: Configuration?, options: Options) {
    guard let list = FileCache([file]).withCompanions(of: nil, { ServerList(file, companions: $0) })
    else { return nil }
    self.list = list
    let name = file.path == InputGatherer.standardInputName ? "cluster" : PathName.stem(file.path)
    let clusters =
      list.problems.isEmpty ? [Cluster(merging: [list.part], name: name) { _ in file }] : []
    cluster =
      AppliedPolicy(
        ClusterModels(clusters: clusters, incompleteClusters: []), files: [file],
        configurations: configuration.map { [file.id: $0] } ?? [:], scope: PolicyScope(), options
      ).models.clusters.first
  }
}
