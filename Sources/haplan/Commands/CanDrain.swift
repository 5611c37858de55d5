import ArgumentParser
import CheckPipeline
import FaultTolerance
import InputLoading
import OutputSupport
import Reports
import Syntax
import SystemCalls

/// A value of `--skip`.
struct SkippedCheck: ExpressibleByArgument {
  static var allValueStrings: [String] { DrainCheck.skippable.map(\.rawValue) }

  let check: DrainCheck

  init?(argument: String) {
    guard let check = DrainCheck.skippable.first(where: { $0.rawValue == argument }) else {
      return nil
    }
    self.check = check
  }
}

struct CanDrain: ClusterCommand {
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
        haplan can-drain m2 --from-command 'etcdctl endpoint status --cluster'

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

  @Option(
    help: ArgumentHelp("Override one check; the answer says so. Repeatable.", valueName: "code"))
  var skip: [SkippedCheck] = []

  @OptionGroup(title: InputOptions.title) var input: InputOptions
  @OptionGroup(title: LiveFlags.title) var live: LiveFlags

  var inputPaths: [String] { (try? live.presentPaths(input.paths)) ?? [] }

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
    request.options.live.progress = LeaseProgress.show
    let deadline = waitSeconds.flatMap { $0 > 0 ? System.milliseconds + $0 * 1000 : nil }
    request.options.live.deadline = deadline
    var question = DrainQuestion(machines: names)
    question.query.leave = leave
    question.query.isQuick = quick
    question.query.acceptsAllCordoned = allCordoned
    question.query.skipped = Set(skip.map(\.check))
    var inputs = RepeatedReading()
    var last: DrainReport?
    while true {
      let (reading, report) = question.ask(
        request.options, &inputs, settleSeconds: Self.minObservationSeconds)
      try request.requireInputs(reading)
      let left = (deadline ?? 0) - System.milliseconds
      // An attempt that the deadline cut short knows less than the one before it.
      let isCutShort = report.map { [.leases, .requests].contains($0.reason) } ?? true
      let isTransient =
        report?.isTransient ?? reading.problems.allSatisfy { Self.isTransient($0, of: reading) }
      // The last pause ends a second early, which leaves time for one more snapshot.
      let pause = min(Self.retryDelaySeconds * 1000, left - 1000)
      if isTransient, pause > 0 {
        last = report
        let reason =
          report?.message ?? reading.problems.map(\.problem.message).joined(separator: "; ")
        Output.notice("\(reason); retrying")
        System.sleep(milliseconds: pause)
        continue
      }
      if isCutShort, isTransient, let last { return try deliver(last, for: request) }
      try Output.exitOnProblems(of: reading)
      guard let report else { throw ExitStatus.impossible }
      return try deliver(report, for: request)
    }
  }

  /// Returns whether the problem is an error of kubectl or a command, which can pass, as it does when a VIP moves.
  private static func isTransient(_ problem: ProblemReport.Problem, of reading: Reading) -> Bool {
    reading.sources[problem.path] != .local
      && problem.problem.span == nil
      && !reading.sources.isKubectlMissing
  }

  private func deliver(_ report: DrainReport, for request: InputRequest) throws {
    let bytes =
      output == .json
      ? DrainReport.form.render(report)
      : report.text(on: request.terminal, wrapsAnswer: Output.isTerminal(request.outputFile))
    try Output.deliver(bytes, to: request.outputFile)
    if report.status != .yes { throw report.status == .no ? ExitStatus.found : .impossible }
  }
}
