import ArgumentParser
import Discovery
import HaplanKit
import Reporting
import Syntax
import SystemCalls

struct CanDrain: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "can-drain",
    abstract: "Check whether it is safe to take machines down now.",
    discussion: """
      A yes counts only the etcd members and API servers that are confirmed up. On a running \
      cluster, haplan first waits for the remaining API servers to renew their leases, which takes \
      about 10 seconds. Cordoned nodes count as lost, so cordon first and ask second.

      EXAMPLES
        kubectl cordon m2 && haplan can-drain m2 || kubectl uncordon m2
        haplan can-drain m2 --wait 30m     retry until it is safe
        haplan can-drain m1,m2 --leave 1   keep one machine to spare

      EXIT STATUS
        0  yes
        1  no
        2  cannot tell
      """)

  @Option(name: .output, help: "The output format.")
  var output = AnswerFormat.text

  @Argument(help: "Comma-separated machine names.")
  var machines: String

  @Option(help: "Require that this many more machines can still fail afterward.")
  var leave = 0

  @Option(help: "Retry until the answer is yes, for at most this long, such as 10m.")
  var wait: String?

  @ArgumentParser.Flag(help: "Answer from a single snapshot, without waiting for leases to renew.")
  var quick = false

  @ArgumentParser.Flag(help: "Allow a yes when all control-plane nodes are permanently cordoned.")
  var allCordoned = false

  @OptionGroup var input: InputOptions
  @OptionGroup(title: "Running clusters") var live: LiveFlags

  /// The delay between retries with `--wait`.
  private static let retryDelaySeconds = 5

  /// The minimum time between the question and the final snapshot.
  ///
  /// A member that has just started to lag can still get one lease renewal committed, because it forwards the
  /// write to the leader. The pod of its API server turns unready only 6 to 9 s after the fault.
  private static var minObservationSeconds: Int {
    System.environment("HAPLAN_SETTLE_SECONDS").flatMap { Int($0) }.map { min(max($0, 0), 600) }
      ?? 10
  }

  private var waitSeconds: Int? { wait.flatMap(LiveFlags.seconds(in:)) }

  /// The machine names, without the `node/` prefix that `kubectl get nodes -o name` prints.
  private var names: [String] {
    machines.split(separator: ",").map { String($0.hasPrefix("node/") ? $0.dropFirst(5) : $0) }
  }

  func validate() throws {
    if names.isEmpty { throw ValidationError("name a machine: haplan can-drain NODE[,NODE]") }
    // Catch space-separated names, which kubectl accepts but which would be read as paths here.
    if let name = input.paths.first(where: Self.isNotAPath) {
      throw ValidationError(
        "\(name) is not a file; separate machines with commas: haplan can-drain \(machines),\(name)"
      )
    }
    if leave < 0 { throw ValidationError("--leave must be 0 or more") }
    if wait != nil, waitSeconds == nil {
      throw ValidationError("--wait must be a duration, such as 10m")
    }
  }

  private static func isNotAPath(_ text: String) -> Bool {
    text != "-" && !text.contains(where: { "/:".contains($0) }) && System.kind(of: text) == nil
  }

  func run() throws {
    var request = input.request(live)
    request.options.paths = try live.presentPaths(input.paths)
    request.options.live.machines = names
    request.options.live.progress = LeaseProgress.show
    let deadline = waitSeconds.flatMap { $0 > 0 ? System.milliseconds + $0 * 1000 : nil }
    request.options.live.deadline = deadline
    var inputs = RepeatedReading()
    var last: DrainReport?
    while true {
      let (reading, report) = try query(request, &inputs)
      let left = (deadline ?? 0) - System.milliseconds
      // An attempt that the deadline cut short knows less than the one before it.
      if left <= 0, report?.status ?? .unknown == .unknown, let last {
        return try deliver(last, to: request.outputFile)
      }
      let isTransient = report?.isTransient ?? reading.problems.allSatisfy(Self.isTransient)
      if isTransient, left > 0 {
        last = report
        let reason =
          report?.message ?? reading.problems.map(\.problem.message).joined(separator: "; ")
        // The last pause ends a second early, which leaves time for one more snapshot.
        let pause = min(Self.retryDelaySeconds * 1000, left - 1000)
        if pause > 0 {
          Output.notice("\(reason); retrying")
          System.sleep(milliseconds: pause)
          continue
        }
      }
      try Output.exitOnProblems(of: reading)
      guard let report else { throw ExitStatus.impossible }
      return try deliver(report, to: request.outputFile)
    }
  }

  /// Reads the inputs, and reads them again after a lease watch if the answer needs one. The report is `nil` if
  /// an input could not be read.
  private func query(
    _ request: InputRequest, _ inputs: inout RepeatedReading
  ) throws -> (Reading, DrainReport?) {
    var question = DrainRequest(machines: names)
    (question.leave, question.isQuick, question.acceptsAllCordoned) = (leave, quick, allCordoned)
    let askedAt = System.milliseconds
    var reading = inputs.read(request.options)
    let hosts = reading.problems.isEmpty ? question.answer(reading.clusters).leasesToWatch : []
    if !hosts.isEmpty {
      var options = request.options
      options.live.awaitedLeases = hosts
      options.live.earliestWatchEnd = askedAt + Self.minObservationSeconds * 1000
      reading = inputs.read(options)
    }
    try request.requireInputs(reading)
    return (reading, reading.problems.isEmpty ? question.answer(reading.clusters) : nil)
  }

  /// Returns whether the problem is a kubectl error, which can pass, as it does when a VIP moves.
  private static func isTransient(_ problem: ProblemReport.Problem) -> Bool {
    PathName.liveContext(of: problem.path) != nil && problem.problem.span == nil
      && problem.problem.message != LiveOptions.kubectlMissing
  }

  private func deliver(_ report: DrainReport, to file: String?) throws {
    try Output.deliver(output == .json ? DrainReport.form.render(report) : report.text, to: file)
    if report.status != .yes { throw report.status == .no ? ExitStatus.found : .impossible }
  }
}
