import ArgumentParser
import HaplanKit
import Reporting

struct CanDrain: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "can-drain",
    abstract: "Check whether it is safe to take machines down now.",
    discussion: """
      Machines that are already down, cordoned or not responding count as lost. A machine that runs \
      no control-plane components is always safe to drain.

      EXAMPLES
        haplan can-drain m2 && kubectl drain m2 --ignore-daemonsets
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

  @OptionGroup var input: InputOptions
  @OptionGroup(title: "Running clusters") var live: LiveFlags

  /// Between two questions.
  private static let pauseSeconds = 5

  private var patience: Int? { wait.flatMap(LiveFlags.seconds(in:)) }

  /// As `kubectl get nodes -o name` prints them, too.
  private var names: [String] {
    machines.split(separator: ",").map { String($0.hasPrefix("node/") ? $0.dropFirst(5) : $0) }
  }

  func validate() throws {
    if names.isEmpty { throw ValidationError("name a machine: haplan can-drain NODE[,NODE]") }
    // As `kubectl delete node a b` takes them.
    if let name = input.paths.first(where: Self.isNoPath) {
      throw ValidationError(
        "\(name) is not a file; separate machines with commas: haplan can-drain \(machines),\(name)"
      )
    }
    if leave < 0 { throw ValidationError("--leave must be 0 or more") }
    if wait != nil, patience == nil {
      throw ValidationError("--wait must be a duration, such as 10m")
    }
  }

  private static func isNoPath(_ text: String) -> Bool {
    text != "-" && !text.contains(where: { "/:".contains($0) }) && System.kind(of: text) == nil
  }

  func run() throws {
    var request = input.request(live)
    if request.options.paths.isEmpty { request.options.paths = ["live:"] }
    request.options.live.machines = names
    var left = patience ?? 0
    while true {
      let reading = try request.read()
      try Output.endOnProblems(of: reading)
      let question = DrainRequest(machines: names, leave: leave)
      let (status, text) = question.answer(reading.clusters)
      guard status == .no, left > 0 else {
        let answer =
          output == .json
          ? DrainRequest.form.render((question, status, text)) : Array("\(text)\n".utf8)
        try Output.deliver(answer, to: request.outputFile)
        if status == .yes { return }
        throw status == .no ? ExitStatus.found : ExitStatus.impossible
      }
      Output.remark("\(text); retrying")
      System.sleep(milliseconds: Self.pauseSeconds * 1000)
      left -= Self.pauseSeconds
    }
  }
}
