import ArgumentParser
import ClusterModel
import Discovery
import HaplanKit
import Planning
import Reporting

/// The options that `table` and `report` share.
struct ReviewOptions: ParsableArguments {
  /// One path of a comparison, read by itself.
  struct Design {
    let path: String
    let options: Options
    let list: InputList
    let reading: Reading
    let table: TableReport

    init(_ request: InputRequest, path: String = "") throws {
      self.path = path
      options = request.options
      list = Reading.gather(options)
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
    guard designs.flatMap(\.table.clusters).count > 1 else {
      throw Refusal("--compare needs at least two designs, such as: stacked.yaml external.yaml")
    }
    return designs
  }
}
