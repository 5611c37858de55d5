import ArgumentParser
import ClusterModel
import Discovery
import Fixing
import HaplanKit
import Planning
import Reporting
import Syntax

/// The formats of `improve`.
enum ImproveFormat: String, ExpressibleByArgument, CaseIterable {
  case text, json, yaml
}

struct Improve: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "improve",
    abstract: "Find the fewest changes that make a cluster meet its requirements.",
    discussion: """
      EXAMPLES
        haplan improve cluster.yaml --survive '1 zone'
        haplan improve .                       use each cluster's requirements
        haplan improve --diff cluster.yaml     preview the changes as a patch
        haplan improve --write cluster.yaml    apply that patch
        haplan improve inventory/ -o yaml > better.yaml
        haplan migrate cluster.yaml --survive '1 zone'    list the migration steps

      Without --survive, the goal is each cluster's own requirements. If a cluster has none or \
      already meets them, the goal is to survive the loss of any 1 machine or any 1 zone, with an \
      odd number of etcd members.

      EXIT STATUS
        0  changes were printed or none are needed; with --write, the goal is met
        1  the goal cannot be met; with --diff, changes are needed
        2  information is missing, or an input is invalid or cannot be edited
      """)

  @Option(
    help: "Simultaneous failures to survive: '1 zone + 1 node', or zone=1,node=1. Repeatable.",
    transform: PlanFlag.survive)
  var survive: [Requirements.Survive] = []

  @Option(name: .output, help: "Output format; yaml prints the improved cluster spec.")
  var output = ImproveFormat.text

  @ArgumentParser.Flag(help: "Print the changes as a patch, without writing files.")
  var diff = false

  @ArgumentParser.Flag(help: "Apply the patch that --diff prints.")
  var write = false

  @OptionGroup var input: InputOptions
  @OptionGroup var live: LiveFlags

  func validate() throws {
    if write, diff || output != .text || input.request(live).outputFile != nil {
      throw ValidationError("--write cannot be combined with --diff, --output or --output-file")
    }
  }

  func run() throws {
    let request = input.request(live)
    let list = Reading.gather(request.options)
    let reading = Reading.read(list, options: request.options)
    try request.requireInputs(reading)
    let report: ImproveReport
    do {
      report = try Improving.report(of: reading, surviving: survive)
    } catch {
      Output.printProblems(of: reading)
      throw error
    }
    let spec = ImprovedSpec(report, of: reading, list, request.options)
    if diff { return try show(spec, request, reading) }
    if write {
      try Output.exitOnProblems(of: reading)
      return try apply(spec.edited, of: report, to: list, request)
    }
    let paths = request.options.paths
    lazy var yaml = spec.yaml
    let bytes =
      switch output {
      case .text:
        ImproveText.render(
          report, input: paths.count > 1 ? "INPUT" : paths.first ?? ".", on: request.terminal)
      case .json: ImproveJSON.form(report.files).render(report)
      case .yaml: yaml.bytes
      }
    try Output.deliver(bytes, to: request.outputFile)
    if output == .yaml { for notice in yaml.notices { Output.notice(notice) } }
    try Output.exitOnProblems(of: reading)
    try end(report)
  }

  private func end(_ report: ImproveReport) throws(ExitStatus) {
    for entry in report.clusters {
      if case .unknown(let reason) = entry.answer {
        if output == .yaml || write {
          Output.notice("\(entry.name): not enough information: \(reason)")
        }
        throw .impossible
      }
      guard case .impossible(let reason) = entry.answer else { continue }
      if output == .yaml || write { Output.notice("\(entry.name): not possible: \(reason)") }
      throw .found
    }
  }

  /// Writes the patch, unless a safeguard refuses one of its files. Standard input goes to standard output.
  private func apply(
    _ patch: TopologyPatch, of report: ImproveReport, to list: InputList, _ request: InputRequest
  ) throws(ExitStatus) {
    let standardInput = request.standardInputPath
    var failures = patch.writeRefusals(in: list, except: standardInput)
    if let standardInput, list.isFiltered(standardInput) {
      failures.append("\(standardInput) is too large to edit")
    }
    if failures.isEmpty {
      failures = FixedFiles.write(patch.files, of: list, except: standardInput).map {
        "\($0.path) \($0.reason)"
      }
    }
    guard failures.isEmpty else {
      for failure in failures { Output.notice(failure) }
      throw .impossible
    }
    if let original = list.files.first(where: { $0.path == standardInput }) {
      try Output.printVerbatim(
        patch.files.first { $0.path == standardInput }?.after ?? original.bytes)
    }
    let applied =
      patch.changes.map { "applied to \($0.cluster): \($0.steps.joined(separator: "; "))" }
      + patch.files.filter { $0.path != standardInput }.map { "wrote \($0.path)" }
    for notice in (request.isQuiet ? [] : applied) + patch.notices + patch.refusals {
      Output.notice(notice)
    }
    if !patch.refusals.isEmpty { throw .impossible }
    try end(report)
    for name in patch.unresolved {
      Output.notice(
        "\(name) does not meet the goal yet; run `haplan check` for the remaining fixes")
    }
    if !patch.unresolved.isEmpty { throw .found }
    if applied.isEmpty, !request.isQuiet { Output.notice("no changes are needed") }
  }

  private func show(
    _ spec: ImprovedSpec, _ request: InputRequest, _ reading: Reading
  ) throws {
    let patch = spec.edited
    try Output.deliverPatch(
      of: patch.files, to: request.outputFile,
      alternative: "make the changes that `haplan improve` lists by hand")
    for notice in patch.notices + patch.refusals { Output.notice(notice) }
    try Output.exitOnProblems(of: reading)
    if !patch.refusals.isEmpty { throw ExitStatus.impossible }
    if !patch.files.isEmpty { throw ExitStatus.found }
  }
}
