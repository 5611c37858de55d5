import ArgumentParser
import CheckPipeline
import ClusterModel
import Syntax
import SystemCalls

/// The formats of `convert`.
enum ConvertFormat: String, ExpressibleByArgument, CaseIterable {
  case yaml, json
}

struct Convert: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "convert",
    abstract: "Convert any supported input to an equivalent haplan Cluster spec.",
    discussion: """
      EXAMPLES
        haplan convert inventory/ > cluster.yaml
        haplan convert --merge kops.yaml haproxy.cfg --output-file cluster.yaml
        haplan convert -o json kubeadm.yaml

      Each cluster becomes one YAML document. Use --merge to combine all inputs into one cluster. \
      Facts that a spec cannot hold are named in comments and on standard error. If the output \
      file is the input, and would lose comments or keys, the original is kept beside it as FILE.bak.
      """)

  @Option(name: .output, help: "Output format.")
  var output = ConvertFormat.yaml

  @OptionGroup(title: InputOptions.title) var input: InputOptions
  @OptionGroup(title: LiveFlags.title) var live: LiveFlags

  func run() throws {
    let request = input.request(live)
    let reading = try request.read()
    try Output.keep(request.outputFile, afterProblemsIn: reading)
    let converted = Converting(reading)
    // A description may become a spec in place, but another tool's config would be lost.
    if output == .yaml, request.options.paths.count == 1, reading.problems.isEmpty,
      [".yaml", ".yml"].contains(where: request.options.paths[0].hasSuffix),
      reading.clusters.allSatisfy({ $0.formats == [.haplan] })
    {
      let path = request.options.paths[0]
      Output.rewrittenInput = path
      if request.outputFile == path, !converted.isLossless { try Output.backUp(path) }
    }
    switch output {
    case .yaml: try Output.deliver(converted.yaml, to: request.outputFile)
    case .json:
      guard let bytes = converted.json else {
        Output.printProblems(of: reading)
        let names = reading.clusters.prefix(3).map(\.name).joined(separator: ", ")
        Output.notice(
          "\(reading.clusters.count) clusters (\(names)\(reading.clusters.count > 3 ? ", …" : "")) "
            + "do not fit into one JSON document; pass the files of one cluster, or use --merge or -o yaml"
        )
        throw ExitStatus.impossible
      }
      try Output.deliver(bytes, to: request.outputFile)
    }
    if !request.isQuiet {
      for notice in converted.notices { Output.notice(notice) }
    }
    try Output.exitOnProblems(of: reading)
  }
}
