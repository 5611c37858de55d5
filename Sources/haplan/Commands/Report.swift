import ArgumentParser
import HaplanKit
import Reporting

/// The formats of `report`.
enum ReportFormat: String, ExpressibleByArgument, CaseIterable {
  case html
}

struct Report: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "report",
    abstract: "Generate an HTML report with a summary, diagram, tables and findings.",
    discussion: """
      EXAMPLES
        haplan report cluster.yaml >report.html
        haplan report --output-file report.html .

      The report is a single self-contained page with no scripts, fonts or external resources.
      """)

  @Option(name: .output, help: "Output format.")
  var output = ReportFormat.html

  @OptionGroup var input: InputOptions
  @OptionGroup(title: "Running clusters") var live: LiveFlags

  func run() throws {
    let request = input.request(live)
    let reading = try request.read()
    let table = TableReporter.report(of: reading)
    let check = Checking.report(of: reading, options: request.options).mergingDuplicates
    try Output.deliver(ReportHTML.render(table, check), to: request.outputFile)
    try Output.exitOnProblems(of: reading)
  }
}
