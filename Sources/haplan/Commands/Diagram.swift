import ArgumentParser
import CheckPipeline
import Diagrams
import OutputSupport
import Reports

/// The formats of `diagram`.
enum DiagramFormat: String, ExpressibleByArgument, CaseIterable {
  case mermaid, dot, svg
}

struct Diagram: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "diagram",
    abstract: "Draw the topology: failure domains, machines and connections.",
    discussion: """
      EXAMPLES
        haplan diagram cluster.yaml                      Mermaid, for a Markdown page
        haplan diagram -o svg cluster.yaml >topology.svg
        haplan diagram -o dot cluster.yaml | dot -Tpng >topology.png
      """)

  @Option(name: .output, help: "Output format.")
  var output = DiagramFormat.mermaid

  @ArgumentParser.Flag(help: "Make the SVG 390 pixels wide instead of 830, for mobile screens.")
  var narrow = false

  @OptionGroup(title: InputOptions.title) var input: InputOptions
  @OptionGroup(title: LiveFlags.title) var live: LiveFlags

  func validate() throws {
    if narrow, output != .svg { throw ValidationError("--narrow requires -o svg") }
  }

  func run() throws {
    let request = input.request(live)
    let reading = try request.read()
    try Output.keep(request.outputFile, afterProblemsIn: reading)
    let report = TableReporter.report(of: reading)
    let bytes =
      switch output {
      case .mermaid: DiagramMermaid.render(report)
      case .dot: DiagramDot.render(report)
      case .svg: DiagramSVG.render(report, isNarrow: narrow)
      }
    try Output.deliver(bytes, to: request.outputFile)
    try Output.exitOnProblems(of: reading)
  }
}
