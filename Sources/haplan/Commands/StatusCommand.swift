import ArgumentParser
import CheckPipeline
import ClusterModel
import FaultTolerance
import InputLoading
import OutputSupport
import Reports
import Syntax
import SystemCalls

/// The formats of `status`.
enum StatusFormat: String, ExpressibleByArgument, CaseIterable {
  case text, json, prometheus
}

struct Status: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "status",
    abstract: "Show what is down in a running cluster, and what it can still lose.",
    discussion: """
      EXAMPLES
        haplan status                      query the current kubectl context
        haplan status live:a live:b        query several contexts
        kubectl get nodes,pods -A -o json | haplan status -
        haplan status --since last.json    show changes since a saved -o json report
        haplan status -o prometheus --output-file /var/lib/node_exporter/haplan.prom

      EXIT STATUS
        0  nothing is known to be down, or another failure is still tolerated
        1  a service is down, or something is missing and no more can fail
        2  a cluster could not be queried, or a request failed
      """)

  @Option(name: .output, help: "The output format.")
  var output = StatusFormat.text

  @Option(
    help: ArgumentHelp(
      "Show only the changes since this report, saved with -o json.", valueName: "file"),
    completion: .file())
  var since: String?

  @OptionGroup(title: InputOptions.title) var input: InputOptions
  @OptionGroup(title: LiveFlags.title) var live: LiveFlags

  var inputPaths: [String] { (try? live.presentPaths(input.paths)) ?? [] }

  func validate() throws {
    if since != nil, output == .prometheus {
      throw ValidationError("--since requires -o text or -o json; metrics are always complete")
    }
  }

  func run() throws {
    let earlier = try since.map(savedStatus)
    var request = input.request(live)
    let hasOnlyHosts =
      request.options.paths.isEmpty && !live.collectors.hosts.isEmpty
      && !request.options.live.hasCluster
    if !hasOnlyHosts { request.options.paths = try live.presentPaths(input.paths) }
    request.options.live.listsWorkers = false
    let reading = read(request.options)
    try request.requireInputs(reading)
    let report = StatusReport(
      reading.evaluate(reading.clusters), queries: queries(request.options.paths, reading),
      since: earlier)
    let bytes =
      switch output {
      case .text: report.text(on: request.terminal)
      case .json: StatusReport.form.render(report)
      case .prometheus: report.metrics
      }
    try Output.deliver(bytes, to: request.outputFile)
    if report.isUnchanged { Output.notice("nothing has changed since \(since ?? "then")") }
    try Output.exitOnProblems(of: reading)
    if report.isEndangered { throw ExitStatus.found }
    if reading.clusters.contains(where: { !$0.failedRequests.isEmpty }) {
      throw ExitStatus.impossible
    }
  }

  /// Even the newest lease being this many seconds old means that either writes have stopped or a clock is off.
  private static let staleLeaseSeconds = 30

  /// Reads the inputs. If the leases are inconclusive, watches them and reads again.
  private func read(_ options: Options) -> Reading {
    var inputs = RepeatedReading()
    let reading = inputs.read(options)
    let queried = reading.clusters.map(\.stated.presence).filter { $0.query != nil }
    let isInconclusive = queried.contains { presence in
      let newest = presence.leases.map(\.seconds).max() ?? .max
      return newest < System.secondsSince1970 - Self.staleLeaseSeconds
        || presence.awaitedLeases.contains(where: \.isDisputed)
    }
    guard isInconclusive else { return reading }
    var options = options
    var plan = LiveQuery.Plan()
    plan.hosts = queried.flatMap(\.awaitedLeases).map(\.host)
    options.live.watch = plan.hosts.isEmpty ? nil : plan
    options.live.progress = LeaseProgress.show
    return inputs.read(options)
  }

  /// Returns the outcome for each `live:` path. A file read from a bare `live:` is named after its context.
  private func queries(_ paths: [String], _ reading: Reading) -> [StatusReport.Query] {
    let partial = reading.clusters.filter { !$0.failedRequests.isEmpty }.flatMap(\.files)
      .compactMap { reading.file($0)?.path }
    let failed = (partial + reading.problems.map(\.path)).compactMap { reading.sources[$0].context }
    let contexts = paths.compactMap(PathName.liveContext).uniqued
    return contexts.map { context in
      let hasFailed = failed.contains { $0 == context || context.isEmpty && !contexts.contains($0) }
      return StatusReport.Query(context: context, isComplete: !hasFailed)
    }
  }

  private func savedStatus(_ path: String) throws -> SavedStatus {
    let text = try Output.document(at: path)
    guard let savedStatus = SavedStatus(text) else {
      throw Refusal("\(path) is not a report from `haplan status -o json`")
    }
    return savedStatus
  }
}
