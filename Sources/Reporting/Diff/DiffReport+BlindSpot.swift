internal import Rendering
internal import Syntax

extension DiffReport {
  /// The limits of a comparison in which no file gives the nodes of a cluster.
  package struct BlindSpot: Sendable {
    /// The way to let `diff` see the nodes.
    package enum Remedy: Sendable {
      case compareTerraformOutput, compareKustomizeOutput, commitNodeList
      case countInSpec(path: String)
    }

    static let headline = "not guarded: no file that haplan reads gives its number of nodes"

    /// The changed files that may give the nodes.
    let uncompared: [String]
    private let remedy: Remedy

    package init(uncompared: [String], remedy: Remedy) {
      self.uncompared = uncompared
      self.remedy = remedy
    }

    /// The remedy as an imperative.
    var next: String {
      switch remedy {
      case .compareTerraformOutput: "compare the output of `terraform show -json`"
      case .compareKustomizeOutput: "compare the output of `kustomize build`"
      case .countInSpec(let path):
        "state the control-plane nodes in \(path), as in `controlPlane: {count: 3}`"
      case .commitNodeList:
        "commit a file that lists the control-plane nodes, such as your inventory, or keep a spec with "
          + "`controlPlane: {count: N}` beside the config"
      }
    }

    /// The lines below the headline.
    var lines: [LabeledLine] {
      let files = uncompared.isEmpty ? nil : Words.truncated(uncompared, after: 5)
      return [LabeledLine]("Not compared", [files]) + [LabeledLine]("Next", [next])
    }
  }
}
