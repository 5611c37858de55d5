import ArgumentParser
import CheckPipeline
import OutputSupport
import Planning
internal import Syntax
import SystemCalls

/// The options of `plan` that generate config files for the tools that will run the cluster.
struct PlanEmission: ParsableArguments {
  @Option(
    help: """
      Generate config files for these tools: kubeadm, k3s, rke2, talos, kubespray or systemd; haproxy or nginx; \
      keepalived or kube-vip. Comma-separated or repeated.
      """, completion: .list(ArtifactTool.allCases.map(\.rawValue)))
  var emit: [String] = []

  @Option(
    name: .customLong("output-dir"),
    help: "Output directory for --emit, created if necessary.", completion: .directory)
  var outputFolder: String?

  @ArgumentParser.Flag(help: "Overwrite files in the output directory that have different content.")
  var overwrite = false

  /// Writes the output directory and lists the files.
  func write(_ writer: DirectoryWriter, list stream: Output.Stream) throws {
    var writer = writer
    try writer.write(overwriting: overwrite)
    for path in writer.paths {
      if stream == .results {
        try Output.print("\(Visible.text(path))\n")
      } else {
        Output.notice("wrote \(path)")
      }
    }
    if System.isTerminal(2) { Output.notice("next, follow \(writer.path)/README.md") }
    if !writer.others.isEmpty {
      Output.notice(
        "\(writer.path) also contains files that were not generated or changed: "
          + DirectoryWriter.named(writer.others))
    }
  }

  /// Returns the files to write, or `nil` if `--emit` was not passed or the plan is infeasible.
  func writer(for plan: Plan) throws(Refusal) -> DirectoryWriter? {
    guard !emit.isEmpty else {
      if outputFolder != nil || overwrite {
        throw Refusal("--output-dir and --overwrite require --emit")
      }
      return nil
    }
    guard let path = outputFolder, !path.isEmpty else {
      throw Refusal("--emit requires --output-dir")
    }
    guard plan.isFeasible else { return nil }
    let bare = path.reversed().drop { $0 == "/" }.reversed()
    let (files, warnings) = try PlanArtifacts.checkedFiles(plan)
    for warning in warnings { Output.notice("not fixed by this plan: \(warning)") }
    return DirectoryWriter(bare.isEmpty ? "/" : String(bare), files)
  }

  /// Returns the tools that `--emit` names.
  func tools() throws(Refusal) -> [ArtifactTool] {
    var tools: [ArtifactTool] = []
    for name in emit.flatMap({ $0.split(separator: ",", omittingEmptySubsequences: false) }) {
      guard let tool = ArtifactTool(rawValue: String(name)) else {
        let known = ArtifactTool.allCases.map(\.rawValue).joined(separator: ", ")
        throw Refusal("--emit: unknown tool `\(name)`; expected one of \(known)")
      }
      if !tools.contains(tool) { tools.append(tool) }
    }
    return tools
  }
}
