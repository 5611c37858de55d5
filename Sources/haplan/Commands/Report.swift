import ArgumentParser
import CheckPipeline
import ClusterModel
import Diagrams
import Fixing
import Reports

/// The formats of `report`.
enum ReportFormat: String, ExpressibleByArgument, CaseIterable {
  case html
}

struct Report: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "report",
    abstract: "Generate an HTML report with a diagram, tables and findings.",
    discussion: """
      EXAMPLES
        haplan report cluster.yaml >report.html
        haplan report --output-file report.html .
        haplan report --compare stacked.yaml external.yaml >report.html

      The report is a single file that loads nothing. Its reader can select machines, failure \
      domains and dependencies in the diagram to see what their loss takes down.
      """)

  @Option(name: .output, help: "Output format.")
  var output = ReportFormat.html

  @ArgumentParser.Flag(
    name: .customLong("static"), help: "Leave out the script that simulates failures.")
  var isStatic = false

  @OptionGroup var review: ReviewOptions
  @OptionGroup(title: InputOptions.title) var input: InputOptions
  @OptionGroup(title: LiveFlags.title) var live: LiveFlags

  func run() throws {
    var request = input.request(live)
    review.apply(to: &request)
    let designs = try review.compare ? review.designs(of: request) : [.init(request)]
    for design in designs {
      try Output.keep(request.outputFile, afterProblemsIn: design.reading)
    }
    try review.validate(for: designs.flatMap(\.reading.describedClusters))
    let inputs = designs.map { design in
      let review = DesignReview(design.list, reading: design.reading, options: design.options)
      var table = review.added(to: design.table)
      table.isDetailed = true
      return (
        table: table, check: review.check,
        arguments: isStatic ? nil : design.options.whatIfArguments
      )
    }
    let comparison =
      review.compare
      ? TableReporter.comparison(of: zip(designs, inputs).map { (path: $0.path, table: $1.table) })
      : nil
    try Output.deliver(ReportHTML.render(inputs, comparison: comparison), to: request.outputFile)
    for (design, input) in zip(designs, inputs) {
      for step in input.table.nextSteps { Output.notice(step) }
      try Output.exitOnProblems(of: design.reading)
    }
  }
}

extension Options {
  /// The arguments with which a reviewer's `what-if` reads the same files.
  var whatIfArguments: [String] {
    var shared = Options()
    shared.paths = paths.isEmpty ? ["."] : paths
    shared.merges = merges
    shared.controlPlanes = controlPlanes
    return shared.commandInput.arguments
  }
}
