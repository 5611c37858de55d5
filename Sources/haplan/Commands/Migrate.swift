public import ArgumentParser
public import ClusterModel
import InputLoading
import OutputSupport
import Planning
import Runbooks

extension ManagingTool: ExpressibleByArgument {
  public init?(argument: String) { self.init(option: argument) }
  /// The value on the command line, which differs from the raw value.
  public var defaultValueDescription: String { option }
  /// The values for help and completion, with the most general first.
  public static var allValueStrings: [String] { allCases.reversed().map(\.option) }
  /// Empty, so that help lists the values on one line.
  public static var allValueDescriptions: [String: String] { [:] }
}

struct Migrate: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "migrate",
    abstract: "List the steps to change a cluster's topology, or to repair it.",
    usage: "haplan migrate [options] FROM [TO]",
    discussion: """
      Use migrate for the steps on the running cluster; improve --write changes only its file.

      EXAMPLES
        haplan migrate one.yaml three.yaml
        haplan migrate inventory/ new-inventory/ -o markdown > runbook.md
        haplan migrate cluster.yaml --survive '1 zone'           the fewest changes
        haplan migrate live: --dead m2                           replace a dead node
        haplan migrate one.yaml three.yaml --live members.json   where to resume
        haplan migrate cluster.yaml --dead m2,m3 --recover       restore lost quorum

      FROM and TO are inputs that list the etcd members: a haplan spec, an inventory, or the output \
      of `etcdctl member list -w json`. FROM can also be live:, or several paths with --merge. If it includes the output of \
      `etcdctl endpoint status --cluster -w json`, members that did not respond are treated as dead. \
      With FROM alone, migrate prints the steps for a full etcd or expired certificates. See \
      `haplan explain recovery`.

      EXIT STATUS
        0  steps were printed, or none are needed
        1  the migration or recovery is refused, or --live matches no step
        2  the command failed, or an input is invalid
      """)

  @Option(
    help: """
      Instead of a target, use the fewest changes that survive these failures, as found by haplan \
      improve: '1 zone + 1 node'. Repeatable.
      """, transform: PlanFlag.survive)
  var survive: [Requirements.Survive] = []

  @Option(name: .output, help: "Output format.")
  var output = PageFormat.text

  @OptionGroup var migration: MigrationOptions

  @ArgumentParser.Flag(
    help: "Print the recovery from a lost quorum, which can lose writes. Requires --dead.")
  var recover = false

  @Option(
    name: .customLong("live"),
    help: "File with the current output of `etcdctl member list`, to find the step to resume at.",
    completion: .file())
  var members: [String] = []

  @OptionGroup(title: InputOptions.title) var input: InputOptions
  @OptionGroup(title: LiveFlags.title) var live: LiveFlags

  var inputPaths: [String] { live.paths(input.paths + members) }

  private var inputs: [String] { input.paths }
  private var merge: Bool { input.merge }
  private var from: [String] { live.paths(merge ? inputs : Array(inputs.prefix(1))) }
  private var to: String? { merge ? nil : inputs.dropFirst().first }

  func validate() throws {
    if from.isEmpty, live.collectors.isEmpty {
      throw ValidationError("pass the current cluster")
    }
    if !merge, inputs.count > 2 {
      throw ValidationError(
        "pass at most FROM and TO, or --merge if all inputs describe the current cluster")
    }
    if to != nil, !survive.isEmpty {
      throw ValidationError("pass either a target cluster or --survive")
    }
    if recover, migration.dead.isEmpty || !survive.isEmpty || to != nil && to != inputs.first {
      throw ValidationError(
        "--recover requires --dead, and takes neither a target cluster nor --survive")
    }
  }

  func run() throws {
    let request = input.request(live)
    var run = MigrationRun(from: from, to: [to].compactMap(\.self), live: members, request: request)
    run.migrator = migration.migrator
    let isRepair = to == nil || (to == inputs.first && !migration.dead.isEmpty)
    let report =
      if !survive.isEmpty {
        try run.report(surviving: survive)
      } else if isRepair {
        try run.repair(recovers: recover)
      } else {
        try run.report()
      }
    let bytes =
      switch output {
      case .text: MigrationText.render(report, on: request.terminal)
      case .markdown: MigrationMarkdown.render(report)
      case .json: MigrationJSON.form.render(report)
      }
    try Output.deliver(bytes, to: request.outputFile)
    if !report.isFeasible { throw ExitStatus.found }
  }
}
