import ArgumentParser
import FaultTolerance
import HaplanKit
import Reporting

/// The formats of `status`.
enum StatusFormat: String, ExpressibleByArgument, CaseIterable {
  case text, json, prometheus
}

struct Status: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "status",
    abstract: "Show what is down in a running cluster, and how much more it can lose.",
    discussion: """
      EXAMPLES
        haplan status                      query the current kubectl context
        haplan status live:a live:b        query several contexts
        kubectl get nodes,pods -A -o json | haplan status -
        haplan status --since last.json    show changes since a saved -o json report
        haplan status -o prometheus --output-file /var/lib/node_exporter/haplan.prom

      EXIT STATUS
        0  everything is up, or the cluster can still survive another failure
        1  the control plane is down, or one more failure would take it down
        2  a cluster could not be queried
      """)

  @Option(name: .output, help: "The output format.")
  var output = StatusFormat.text

  @Option(
    help: ArgumentHelp(
      "Show only the changes since this report, saved with -o json.", valueName: "file"),
    completion: .file())
  var since: String?

  @OptionGroup var input: InputOptions
  @OptionGroup(title: "Running clusters") var live: LiveFlags

  func validate() throws {
    if since != nil, output == .prometheus {
      throw ValidationError("--since requires -o text or -o json; metrics are always complete")
    }
  }

  func run() throws {
    let earlier = try since.map(saved)
    var request = input.request(live)
    if request.options.paths.isEmpty { request.options.paths = ["live:"] }
    let reading = try request.read()
    let report = StatusReport(reading.clusters.map { Assessment($0) }, since: earlier)
    let bytes =
      switch output {
      case .text: report.text(request.theme)
      case .json: StatusReport.form.render(report)
      case .prometheus: report.metrics
      }
    try Output.deliver(bytes, to: request.outputFile)
    if report.isUnchanged { Output.remark("nothing has changed since \(since ?? "then")") }
    try Output.endOnProblems(of: reading)
    if report.isEndangered { throw ExitStatus.found }
  }

  private func saved(_ path: String) throws -> SavedStatus {
    let text = try Output.document(at: path)
    guard let saved = SavedStatus(text) else {
      throw Refusal("\(path) is not a report from `haplan status -o json`")
    }
    return saved
  }
}
