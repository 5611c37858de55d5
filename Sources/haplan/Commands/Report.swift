import ArgumentParser
import ClusterModel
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

      The report is a single file that loads nothing. Its reader can select machines, failure \
      domains and dependencies in the diagram to see what their loss takes down.
      """)

  @Option(name: .output, help: "Output format.")
  var output = ReportFormat.html

  @ArgumentParser.Flag(
    name: .customLong("static"), help: "Leave out the script that simulates failures.")
  var isStatic = false

  @OptionGroup var input: InputOptions
  @OptionGroup var live: LiveFlags

  func run() throws {
    let request = input.request(live)
    let reading = try request.read()
    let table = TableReporter.report(of: reading)
    let check = Checking.report(of: reading, options: request.options).mergingDuplicates
    let arguments = isStatic ? nil : request.options.whatIfArguments
    try Output.deliver(
      ReportHTML.render(table, check, arguments: arguments), to: request.outputFile)
    try Output.exitOnProblems(of: reading)
  }
}

extension Options {
  /// The arguments with which `what-if` reads the same cluster.
  var whatIfArguments: [String] {
    let zones = controlPlanes.map { given in
      let names = given.zones.compactMap(\.self)
      return names.isEmpty ? "\(given.zones.count)" : names.map { "\($0)=1" }.joined(separator: ",")
    }
    return (paths.isEmpty ? ["."] : paths) + (merges ? ["--merge"] : [])
      + (zones.map { ["--control-planes", $0] } ?? [])
  }
}
