public import ArgumentParser
import CheckPipeline
public import ClusterModel
import OutputSupport
import Planning
import Runbooks
import Syntax
import SystemCalls

/// The formats of `plan`.
enum PlanFormat: String, ExpressibleByArgument, CaseIterable {
  case yaml, text, json
}

extension PlanRequest.EtcdLayout: ExpressibleByArgument {}
extension EndpointPolicy: ExpressibleByArgument {}

struct PlanCommand: ClusterCommand {
  static let configuration = CommandConfiguration(
    commandName: "plan",
    abstract: "Find the cheapest topology that meets the requirements.",
    discussion: """
      Use plan to design a new control plane; improve makes the fewest changes to an existing one.

      EXAMPLES
        haplan plan --zones a,b,c --survive 2    tolerate 2 machine failures
        haplan plan --zones a,b,c --failover 10s   choose the lease timings
        haplan plan --zones a,b,c --topology external --vip 10.0.0.5
        haplan plan servers.yaml --emit kubeadm,kube-vip --output-dir lab
        haplan plan --zones a,b,c --load-balancers 2    dedicated HAProxy or LB hosts
        haplan plan --zones a,b,c --vip 10.0.0.5        kube-vip on the nodes
        haplan plan --zones a,b,c --availability 99.99% --assume node=0.004
        haplan plan servers.csv --vip 10.0.0.5   choose a role for each server
        haplan plan servers.csv --vip 10.0.0.5 --from cluster.yaml
        haplan plan --zones a,b,c              survive any 1 machine or zone
        haplan table --members 3,5             compare stacked and external etcd
        haplan plan --zones a,b,c --survive zone=1,node=1 --members 9 > cluster.yaml
        haplan plan --zones a,b --witness c --survive zone=1   two sites, a tiebreaker
        haplan plan request.yaml -o json
        haplan plan cluster.yaml -o text       plan for the requirements in the spec
        haplan plan request.yaml --from cluster.yaml -o text    with migration steps
        haplan plan --from cluster.yaml --fewest-changes --survive '1 zone' -o text
        haplan plan design.yaml --as-written --emit k3s --output-dir prod

      The input is a server list, a PlanRequest or a cluster. Without one, the options are the request. \
      Without --survive, the plan survives the loss of a machine, and of a failure domain if there are three.

      SERVER LIST (also JSON, CSV or an Ansible inventory)
        vip: 10.0.0.5
        servers:
          - {name: ash, ip: 10.0.0.11, rack: r1}
          - {name: elm, ip: 10.0.0.21, rack: r2, role: control-plane}
          - {name: oak, ip: 10.0.0.31, rack: r3}
      """)

  @Option(
    help: """
      Existing cluster. Text and JSON output include the steps to migrate from it. Without an input, \
      its zones and requirements are used.
      """, completion: .file())
  var from: String?

  @ArgumentParser.Flag(
    help: """
      With --from: move, add or remove as few machines as possible, instead of finding the cheapest \
      topology.
      """)
  var fewestChanges = false

  @ArgumentParser.Flag(help: "Keep the input cluster as it is, to --emit an existing design.")
  var asWritten = false

  @Option(
    name: .output,
    help: """
      Output format; yaml is a Cluster spec, and text with -v includes the reasoning. (default: text on a \
      terminal, otherwise yaml)
      """)
  var output: PlanFormat?

  @Option(name: .customLong("zones"), help: "Comma-separated zone names, or the number of zones.")
  var zoneOptions: [String] = []
  var zones: String? { zoneOptions.first }

  @Option(help: "Zones for etcd members only (tie-breakers), comma-separated.")
  var witness: String?

  @Option(
    help: "Simultaneous failures to survive: '1 zone + 1 node', or zone=1,node=1. Repeatable.",
    transform: PlanFlag.survive)
  var survive: [Requirements.Survive] = []

  @OptionGroup var failover: FailoverOption

  @Option(
    help: "Required availability of API writes, such as 99.95%.", transform: PlanFlag.availability)
  var availability: Double?

  @Option(help: "Allowed etcd topology.")
  var topology: PlanRequest.EtcdLayout?

  @Option(
    help: "etcd members that each stacked API server lists: its local member, or all.")
  var etcdEndpoints: EndpointPolicy?

  @Option(
    help: "Number of load balancers: 2, or 1..3. They are spread evenly over the zones.",
    transform: PlanFlag.range)
  var loadBalancers: ClosedRange<Int>?

  @Option(help: "Maximum number of etcd members (default: 9).")
  var members: Int?

  @Option(help: "Maximum number of machines, not counting load balancers (default: 30).")
  var nodes: Int?

  @Option(
    help: """
      Cost of one machine or load balancer, in any unit: node=10 or load-balancer=3. Repeatable. \
      (default: 1)
      """, completion: .list(PlanFlag.costNames.map { "\($0)=" }), transform: PlanFlag.cost)
  var cost: [(name: String, cost: PlanCost)] = []

  @Option(
    help: "Fraction of time that a component of this type is down: node=0.004. Repeatable.",
    transform: PlanFlag.failing)
  var assume: AssumedRates = []

  @Option(help: "Kubernetes version for the files generated by --emit.")
  var kubernetesVersion: String?

  @Option(help: "Control-plane endpoint for clients, such as k8s.example:6443.")
  var endpoint: String?

  @Option(
    name: .customLong("vip"),
    help: "Virtual IP (VIP). Without --load-balancers, the control-plane nodes hold it.")
  var virtualAddress: String?

  @OptionGroup var emission: PlanEmission

  @Option(help: "Maximum number of search steps. The default takes about ten seconds.")
  var searchSteps = Plan.defaultStepLimit

  @OptionGroup(title: "Migration steps for --from") var migration: MigrationOptions
  @OptionGroup(title: InputOptions.title) var input: InputOptions
  @OptionGroup(title: LiveFlags.title) var live: LiveFlags

  var inputPaths: [String] { live.paths(input.paths + [from].compactMap(\.self)) }

  var ignoredOwnFlags: [IgnoredFlags] {
    guard from == nil else { return [] }
    let steps: KeyValuePairs = [
      "dead": !migration.dead.isEmpty, "tool": migration.tool != nil,
      "accept-outage": migration.acceptOutage,
    ]
    return [IgnoredFlags(steps, without: "--from"), file == nil ? ignoredNodeCount : nil]
      .compactMap(\.self)
  }

  /// The warning for `--control-planes`, which only completes the config of an existing cluster.
  private var ignoredNodeCount: IgnoredFlags? {
    IgnoredFlags(
      ["control-planes": input.controlPlanes != nil && from == nil],
      without: "an existing cluster; the requirements decide the number of nodes")
  }

  /// The server list, plan request or cluster to plan from.
  var file: String? { input.paths.first }
  /// The value of `--from`, with `--context` applied if it is `live:`.
  private var existingClusterPath: String? { from.flatMap { live.paths([$0]).first } }
  private var outputFile: String? { input.outputFile }

  func validate() throws {
    guard searchSteps > 0 else { throw ValidationError("--search-steps must be at least 1") }
    guard zoneOptions.count < 2 else {
      throw ValidationError(
        "plan takes --zones once; to compare layouts, run `haplan table --zones 2 --zones 3`")
    }
    guard from != nil || !fewestChanges else {
      throw ValidationError("--fewest-changes requires --from")
    }
    if asWritten {
      guard file != nil else { throw ValidationError("--as-written requires a FILE") }
      let searchOptions = [
        "zones": zones != nil, "witness": witness != nil, "topology": topology != nil,
        "load-balancers": loadBalancers != nil, "members": members != nil, "nodes": nodes != nil,
        "fewest-changes": fewestChanges,
      ]
      if let name = searchOptions.filter(\.value).keys.min() {
        throw ValidationError("--as-written cannot be combined with --\(name)")
      }
    }
    for (name, count) in [("members", members), ("nodes", nodes)] {
      guard (1...1000).contains(count ?? 1) else {
        throw ValidationError("--\(name) must be a number from 1 to 1000")
      }
    }
  }

  /// Finds the plan, prints it, and writes the files for `--emit`. Exits 1 if a requirement is not met.
  func run() throws {
    try requireSomethingToPlan()
    let sharedOptions = input.request(live)
    var reader = try PlanInput(sharedOptions, from: existingClusterPath)
    let request = try readRequest(from: &reader)
    if file != nil, !request.isOfClusterConfig, let flags = ignoredNodeCount {
      Output.notice(flags.warning)
    }

    let progress = SearchProgressLine()
    let plan =
      try asWritten
      ? Plan(asWritten: request) : Plan(request, steps: searchSteps, progress: progress.show)
    progress.end()
    if format != .text { printDiagnostics(plan) }
    noteUnusedMembers(in: plan)
    let migrationReport = try planMigration(from: reader.existingCluster, to: plan)

    let directoryWriter = try emission.writer(for: plan)
    let outputPaths = (directoryWriter?.paths ?? []) + [outputFile].compactMap(\.self)
    try reader.requireNoInput(among: outputPaths)

    let hasOutputOption = output != nil || outputFile != nil
    if let directoryWriter, !hasOutputOption {
      // With --emit alone, the list of generated files is printed instead of the plan.
      try emission.write(directoryWriter, list: .results)
    } else {
      let bytes = render(plan, migration: migrationReport, for: sharedOptions, progress: progress)
      try deliverAndRequireFeasible(bytes, of: plan)
      if let directoryWriter { try emission.write(directoryWriter, list: .notices) }
      if let migrationReport { try requireSafeMigration(migrationReport) }
    }

    if !plan.meetsEveryRequirement { throw ExitStatus.found }
  }

  /// Says that `--members` is only a maximum, if the plan has fewer.
  private func noteUnusedMembers(in plan: Plan) {
    guard let members, let planned = plan.cluster?.etcd.members.count, planned < members,
      members <= DesignOptions.maxMachines, !input.quiet
    else { return }

    Output.notice(
      "--members is a maximum, and the plan needs only \(planned); to compare both counts, run:")
    Output.printToStandardError("  haplan table --members \(planned),\(members)\n")
  }

  /// Returns the steps from the `--from` cluster to the planned one, or `nil` if there are none to show.
  private func planMigration(from existing: Reading?, to plan: Plan) throws -> MigrationReport? {
    guard let existing else { return nil }
    // The cluster has been read already, so the run needs no paths.
    return try MigrationRun(from: [], migrator: migration.migrator).report(from: existing, to: plan)
  }

  /// Writes the rendered plan, and then throws an exit status if the plan is not feasible.
  private func deliverAndRequireFeasible(_ bytes: [UInt8], of plan: Plan) throws {
    // Text and JSON can explain a failed search, but a YAML spec cannot.
    let isEmptySpec = format == .yaml && plan.best == nil
    if !isEmptySpec { try Output.deliver(bytes, to: outputFile) }
    if plan.isFeasible { return }

    let didSearchFinish = plan.isProven
    if format == .yaml {
      let answer = didSearchFinish ? plan.refusal : "no plan found"
      Output.notice("\(answer): \(plan.reason ?? "")")
    }

    let negativeResult = ExitStatus.found
    let commandFailure = ExitStatus.impossible
    throw didSearchFinish ? negativeResult : commandFailure
  }

  /// The format from `-o`, or else a YAML spec. On a terminal without `--emit`, the default is text.
  private var format: PlanFormat {
    output ?? (Output.isTerminal(outputFile) && emission.emit.isEmpty ? .text : .yaml)
  }

  /// Prints examples and throws exit status 2 if the command line has no request at all.
  private func requireSomethingToPlan() throws(ExitStatus) {
    let hasInput = file != nil || from != nil
    let hasRequestFlags =
      zones != nil || witness != nil || !survive.isEmpty || failover.limit != nil
    if hasInput || hasRequestFlags { return }

    Output.notice("plan needs a server list, a cluster or --zones")
    Output.printToStandardError(ExampleHints(arguments: Haplan.arguments).forIncompleteCommand)
    throw .impossible
  }

  /// Returns the plan in the output format. Text can take long enough to need the progress line.
  private func render(
    _ plan: Plan, migration: MigrationReport?, for request: InputRequest,
    progress: SearchProgressLine
  ) -> [UInt8] {
    defer { progress.end() }

    switch format {
    case .yaml: return PlannedSpec.render(plan)
    case .json: return PlanJSON.form(MigrationJSON.form).render((plan, migration))
    case .text:
      func fileExists(_ path: String) -> Bool { System.kind(of: path) != nil }
      let next = PlanNextCommand(after: plan, invocation: Self.invocation) { fileExists($0) }
      let text = PlanText(plan, on: request.terminal).render(
        next: next, isVerbose: request.isVerbose, progress: progress.show)
      guard let migration else { return text }
      return text + [UInt8(ascii: "\n")] + MigrationText.render(migration, on: request.terminal)
    }
  }

  /// Throws exit status 1 if no migration is safe, and prints the reason if the output lacks it.
  private func requireSafeMigration(_ migration: MigrationReport) throws(ExitStatus) {
    if migration.isFeasible { return }
    if format == .yaml { Output.notice("no safe migration path: \(migration.reason ?? "")") }
    throw .found
  }

  /// The command line of this run, without the options that select its output.
  private static var invocation: String {
    let outputOptions = ["-o", "--output", "--output-file"]
    var words = ["haplan"]
    for (previous, word) in zip(CommandLine.arguments, CommandLine.arguments.dropFirst()) {
      let isOutputOption = outputOptions.contains(where: word.hasPrefix)
      let isOutputValue = outputOptions.contains(previous)
      if isOutputOption || isOutputValue || ["-v", "--verbose"].contains(word) { continue }
      words.append(ShellWord.quoted(word))
    }
    return words.joined(separator: " ")
  }

  /// Prints to standard error the notes that only the text format includes.
  private func printDiagnostics(_ plan: Plan) {
    for note in plan.requestNotes { Output.notice(note.sentence) }
    let hasZonesWithoutEndpoint = zones != nil && endpoint == nil
    if hasZonesWithoutEndpoint, !input.quiet, let note = plan.clientAccessNote {
      Output.notice(note.sentence)
    }

    let hasCaveat = !plan.isProven || plan.needsConfigChange
    if hasCaveat, let searchOutcome = plan.proof { Output.notice(searchOutcome) }
    for finding in plan.remainingFindings { Output.notice("not fixed by this plan: \(finding)") }
    for note in plan.notes where !input.quiet { Output.notice(note) }
  }
}
