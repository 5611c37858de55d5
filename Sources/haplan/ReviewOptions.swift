import ArgumentParser
import CheckPipeline
import ClusterModel
import InputLoading
import OutputSupport
import Planning
import Reports
import Syntax

/// The options that `table` and `report` share.
struct ReviewOptions: ParsableArguments {
  /// One path of a comparison, read by itself.
  struct Design {
    let path: String
    let options: Options
    let list: InputList
    let reading: Reading
    let table: TableReport

    /// Reads `list`, or else the paths of the request.
    init(_ request: InputRequest, path: String = "", list generated: InputList? = nil) throws {
      self.path = path
      options = request.options
      list = generated ?? Reading.gather(options)
      reading = Reading.read(list, options: options)
      try request.requireInputs(reading)
      table = TableReporter.report(of: reading, advises: false)
    }
  }

  @ArgumentParser.Flag(help: "Evaluate each path alone, and show the designs side by side.")
  var compare = false

  @Option(
    help: "Require every cluster to survive these failures: '1 zone + 1 node'. Repeatable.",
    transform: PlanFlag.survive)
  var survive: [Requirements.Survive] = []

  @Option(
    help:
      "Show the availability, given the fraction of time that a type is down: machine=0.004. Repeatable.",
    transform: PlanFlag.failing)
  var assume: AssumedRates = []

  /// Whether a requirement or a failure rate is about zones.
  var mentionsZones: Bool {
    (survive.flatMap(\.failures).map(\.className) + assume.map(\.name)).contains("zone")
  }

  /// Adds these options to a request.
  func apply(to request: inout InputRequest) {
    request.options.survive = survive
    request.options.failureRates = assume.byType
    assume.warnAboutAvailabilities()
  }

  /// Throws if `--assume` names a type that none of the clusters has, because it would change nothing.
  func validate(for clusters: [Cluster]) throws(Refusal) {
    let known = FailureClass.names + clusters.flatMap(\.levels).uniqued
    guard !clusters.isEmpty, let name = assume.map(\.name).first(where: { !known.contains($0) })
    else { return }
    throw Refusal(
      "--assume: unknown component type or failure domain `\(name)`; expected one of "
        + known.joined(separator: ", "))
  }

  /// Reads each path of the request. Exits with status 2 if one has a problem or no cluster.
  func designs(of request: InputRequest) throws -> [Design] {
    let paths = request.options.paths.isEmpty ? ["."] : request.options.paths
    guard request.options.collectors.isEmpty else {
      throw Refusal("--compare cannot be used with --ssh or --from-command")
    }
    let designs = try paths.map { path -> Design in
      var own = request
      own.options.paths = [path]
      let design = try Design(own, path: path)
      try Output.exitOnProblems(of: design.reading)
      guard !design.table.clusters.isEmpty else { throw Refusal("\(path) describes no cluster") }
      return design
    }
    try validate(for: designs.flatMap(\.reading.describedClusters))
    guard designs.flatMap(\.table.clusters).count > 1 else {
      throw Refusal("--compare needs at least two designs, such as: stacked.yaml external.yaml")
    }
    return designs
  }

  /// Reads the spec of each generated design.
  func designs(_ generated: GeneratedDesigns, for request: InputRequest) throws -> [Design] {
    var request = request
    // The specs state their nodes, and there is no file for --verbose to list.
    request.options.controlPlanes = nil
    request.isVerbose = false

    let designs = try generated.specs.map { name, text -> Design in
      let list = InputGatherer.gather(
        text: text, named: name, configuration: request.options.configuration)
      let design = try Design(request, path: name, list: list)
      try Output.exitOnProblems(of: design.reading)
      return design
    }
    try validate(for: designs.flatMap(\.reading.describedClusters))
    return designs
  }
}
