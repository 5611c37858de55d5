/// A file generated from a plan.
package struct Artifact: Sendable, Hashable {
  /// The `/`-separated path, relative to the output directory.
  package let path: String
  package let text: String
  /// The machine that the file belongs on, or `nil` for a cluster-wide file.
  package let machine: String?
}

extension Artifact {
  /// Creates a file in a machine's directory, or at the top level if `machine` is `nil`.
  init(on machine: EmittedCluster.Machine?, _ path: String, _ lines: [String]) {
    self.init(
      path: machine.map { "\($0.name)/\(path)" } ?? path,
      text: lines.joined(separator: "\n") + "\n", machine: machine?.name)
  }
}
