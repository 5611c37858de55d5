import ArgumentParser
import CheckPipeline
import ClusterModel
import FaultTolerance
import Fixing
import InputLoading
import OutputSupport
import Planning
import Reports
import Rules
import Syntax

/// The formats of `improve`.
enum ImproveFormat: String, ExpressibleByArgument, CaseIterable {
  case text, json, yaml
}

struct Improve: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "improve",
    abstract: "Find the fewest changes that meet a cluster's requirements.",
    discussion: """
      Without --write, improve only lists its changes to the machines and the flags.

      EXAMPLES
        haplan improve cluster.yaml --survive '1 zone'
        haplan improve .                       use each cluster's requirements
        haplan improve --diff cluster.yaml     preview the changes as a patch
        haplan improve --write cluster.yaml    apply that patch
        haplan improve cluster.yaml --failover 10s    shorten the lease timings
        haplan improve inventory/ -o yaml > better.yaml
        haplan migrate cluster.yaml --survive '1 zone'    list the migration steps

      Without --survive, each cluster must meet its own requirements. If it has none or already \
      meets them, it must survive the loss of any 1 machine or any 1 failure domain, such as a zone \
      or a rack, with an odd number of etcd members.

      EXIT STATUS
        0  changes were listed or written, or none are needed
        1  no change is enough, one is left to you, or --diff printed a patch
        2  information is missing, or an input is invalid or cannot be edited
      """)

  @Option(
    help: "Simultaneous failures to survive: '1 zone + 1 node', or zone=1,node=1. Repeatable.",
    transform: PlanFlag.survive)
  var survive: [Requirements.Survive] = []

  @OptionGroup var failover: FailoverOption

  @Option(name: .output, help: "Output format; yaml prints the improved cluster spec.")
  var output = ImproveFormat.text

  @ArgumentParser.Flag(help: "Print the patch that --write applies, without writing files.")
  var diff = false

  @ArgumentParser.Flag(help: "Apply the fixes of check --fix, and change the topology.")
  var write = false

  @ArgumentParser.Flag(
    help: "With --write or --diff, include fixes that may discard a setting or break what works.")
  var unsafeFixes = false

  @OptionGroup(title: InputOptions.title) var input: InputOptions
  @OptionGroup(title: LiveFlags.title) var live: LiveFlags

  func validate() throws {
    if write, diff || output != .text || input.request(live).outputFile != nil {
      throw ValidationError("--write cannot be combined with --diff, --output or --output-file")
    }
    if unsafeFixes, !write, !diff {
      throw ValidationError("--unsafe-fixes requires --write or --diff")
    }
  }

  func run() throws {
    var request = input.request(live)
    request.options.takeoverLimit = failover.limit
    request.options = request.options.withConfiguredBaseline
    let list = Reading.gather(request.options)
    let reading = Reading.read(list, options: request.options)
    try request.requireInputs(reading)
    try Output.keep(request.outputFile, afterProblemsIn: reading)
    do {
      try Improving.validate(survive, for: reading)
    } catch {
      Output.printProblems(of: reading)
      throw error
    }
    if write || diff { return try edit(list, reading, request) }
    try preview(list, reading, request)
  }

  /// Runs `--write` in memory, and prints the result.
  private func preview(_ list: InputList, _ reading: Reading, _ request: InputRequest) throws {
    let result = Fixer.recommendedFix(
      list, reading: reading, options: request.options, goals: survive,
      refusal: { FixedFiles.collectionRefusal(of: list.sources[$0]) })
    var report = try Improving.report(of: reading, surviving: survive)
    report.preview = result.preview(command: command(making: result, list, request.options))

    lazy var spec = ImprovedSpec(report, of: reading, options: request.options)
    let bytes =
      switch output {
      case .text:
        ImproveText.render(report, goals: survive.map(\.failures.described), on: request.terminal)
      case .json: ImproveJSON.form(report.files).render(report)
      case .yaml: spec.bytes
      }
    try Output.deliver(bytes, to: request.outputFile)
    if output == .yaml { for notice in spec.notices { Output.notice(notice) } }

    try Output.exitOnProblems(of: reading)
    // The spec of `-o yaml` has only the changes of the report.
    let isComplete = output != .yaml && decisiveAnswers(of: result).allSatisfy(\.isResolved)
    if !isComplete { try end(report.clusters) }
  }

  /// Returns the command that makes the previewed edits, or prints them if it may not.
  private func command(making result: FixResult, _ list: InputList, _ options: Options)
    -> SuggestedCommand?
  {
    guard options.isRepeatable else { return nil }

    let refusal = FixedFiles.refusal(for: list, standardInput: nil)
    let isWritable =
      result.reading.problems.isEmpty && result.changes.allSatisfy { refusal($0.path) == nil }
    var own = options.withoutCheckOptions
    own.survive = survive
    return own.command(["improve", isWritable ? "--write" : "--diff"] + result.unsafeFlag)
  }

  /// Returns the answers for the edited files that decide the exit status.
  private func decisiveAnswers(of result: FixResult) -> [ImproveReport.Entry] {
    // The flags of one node's file can be fixed in full, although it shows no topology.
    let isFullyFixed = survive.isEmpty && !result.changes.isEmpty && result.tasks.isEmpty
    return result.answers.filter { entry in
      guard case .unknown = entry.answer else { return true }

      let requirements = entry.assessment.requirements
      let meetsRequirements =
        survive.isEmpty && !requirements.isEmpty && requirements.allSatisfy { $0.status == .met }
      return !isFullyFixed && !meetsRequirements
    }
  }

  private func end(_ entries: [ImproveReport.Entry]) throws(ExitStatus) {
    for entry in entries {
      if case .unknown(let reason) = entry.answer {
        if output == .yaml || write {
          Output.notice("\(entry.name): not enough information: \(reason)")
        }
        throw .impossible
      }
      guard case .impossible(let reason) = entry.answer else { continue }
      if output == .yaml || write { Output.notice("\(entry.name): no change found: \(reason)") }
      throw .found
    }
  }

  /// Prints or writes the patch, and exits with the status of what is left to do.
  private func edit(_ list: InputList, _ reading: Reading, _ request: InputRequest)
    throws(ExitStatus)
  {
    if write { try Output.exitOnProblems(of: reading) }
    let fix = FixRequest(way: .improve(surviving: survive, unsafe: unsafeFixes), isDiff: diff)
    let (result, failures) = try fix.run(on: list, reading: reading, request)
    try Output.exitOnProblems(of: reading)
    let isUneditable = result.changes.isEmpty && result.unwritten.contains { $0.lines == nil }
    if isUneditable || !failures.isEmpty || result.obstacles.contains(where: \.isRefusal) {
      throw .impossible
    }
    let isLeft = result.obstacles.contains(where: \.isCancellation)
    guard write else {
      if isLeft || !result.changes.isEmpty { throw .found }
      return
    }

    let answers = decisiveAnswers(of: result)
    // The steps under "Left for you" already say how to reach a failover limit.
    let isOnlyTooSlow = answers.allSatisfy {
      $0.isResolved || $0.assessment.missesOnlyFailoverLimit
    }
    if result.tasks.isEmpty || !isOnlyTooSlow { try end(answers) }
    let unresolved = answers.filter { entry in
      !entry.isResolved && !result.unwritten.contains { $0.change.cluster == entry.name }
    }
    let hasTasks = !result.tasks.isEmpty
    for entry in unresolved where !hasTasks {
      Output.notice(
        "\(entry.name) still has a fault; run \(entry.command("check")) for the cause")
    }
    if isLeft || !unresolved.isEmpty { throw .found }
    if result.changes.isEmpty, !hasTasks, !request.isQuiet {
      Output.notice("no changes are needed")
    }
  }
}
