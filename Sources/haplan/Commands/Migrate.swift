import ArgumentParser
import ClusterModel
import Migrating
import Planning
import Reporting

extension MigrationTool: ExpressibleByArgument {}

struct Migrate: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "migrate",
    abstract: "List the steps to migrate safely from one topology to another.",
    discussion: """
      EXAMPLES
        haplan migrate one.yaml three.yaml
        haplan migrate inventory/ new-inventory/ -o markdown > runbook.md
        haplan migrate members.json three.yaml --dead etcd-2
        haplan migrate cluster.yaml --survive '1 zone'           the fewest changes
        haplan migrate one.yaml three.yaml --live members.json   where to resume

      FROM and TO are files or directories that list the etcd members: a haplan spec, an inventory, \
      or the output of `etcdctl member list -w json`. If the same directory has the output of \
      `etcdctl endpoint status --cluster -w json`, members that did not respond are treated as dead.

      EXIT STATUS
        0  steps were printed, or none are needed
        1  the migration is not possible, or --live matches no step
        2  the command failed, or an input is invalid
      """)

  @Argument(help: "File or directory with the current cluster.", completion: .file())
  var from: String

  @Argument(
    help: "File or directory with the target cluster. Omit it with --survive.", completion: .file())
  var to: String?

  @Option(
    help: """
      Instead of a target, use the fewest changes that survive these failures, as found by haplan \
      improve: '1 zone + 1 node'. Repeatable.
      """, transform: PlanFlag.survive)
  var survive: [Requirements.Survive] = []

  @Option(name: .output, help: "Output format.")
  var output = PageFormat.text

  @Option(help: "etcd member in FROM that is down. Comma-separated or repeated.")
  var dead: [String] = []

  @Option(
    help: """
      Tool that manages the cluster, which determines the commands; none uses etcdctl. (default: \
      detected from the files)
      """)
  var tool: MigrationTool?

  @Option(
    help: "File with the current output of `etcdctl member list`, to find the step to resume at.",
    completion: .file())
  var live: [String] = []

  @ArgumentParser.Flag(
    help: "Allow steps in which the tool briefly loses etcd quorum.")
  var acceptOutage = false

  @Option(
    name: .customLong("output-file"), help: "Write to this file instead of standard output.",
    completion: .file())
  var outputFile: String?

  @Option(help: "When to use color; auto uses it on a terminal.")
  var color = ColorChoice.auto

  func validate() throws {
    guard (to == nil) != survive.isEmpty else {
      throw ValidationError("pass either a target cluster or --survive")
    }
  }

  func run() throws {
    var request = InputRequest()
    request.outputFile = outputFile
    request.color = color
    var run = MigrationRun(from: [from], to: [to].compactMap(\.self), live: live)
    run.migrator.dead = dead.flatMap { $0.split(separator: ",").map(String.init) }
    run.migrator.tool = tool
    run.migrator.acceptsOutage = acceptOutage
    let report = survive.isEmpty ? try run.report() : try run.report(surviving: survive)
    let bytes =
      switch output {
      case .text: MigrationText.render(report, on: request.terminal)
      case .markdown: MigrationMarkdown.render(report)
      case .json: MigrationJSON.form.render(report)
      }
    try Output.deliver(bytes, to: outputFile)
    if !report.isFeasible { throw ExitStatus.found }
  }
}
