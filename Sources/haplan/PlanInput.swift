import ClusterModel
import Discovery
import HaplanKit
import Planning
import Reporting
import Syntax

/// Reads the input of `plan`: a plan request, or a cluster with requirements.
enum PlanInput {
  /// Returns the request. Exits with status 2 if the file is invalid or of another kind.
  static func request(_ path: String) throws -> PlanRequest {
    let list = InputGatherer.gather([path])
    let name = path == "-" ? InputGatherer.standardInputName : path
    if list.inputs.count == 1, let input = list.inputs.first,
      let read = PlanRequestReader.read(input.file, named: PathName.stem(name))
    {
      guard read.problems.isEmpty else {
        Output.printDiagnostics(
          ProblemReport(
            problems: read.problems.map { .init(path: name, problem: $0) }, files: list.files))
        throw ExitStatus.impossible
      }
      return read.request
    }
    let reading = Reading.read(list, options: Options())
    Output.hideSecrets(of: reading)
    try Output.exitOnProblems(of: reading)
    guard let cluster = reading.clusters.first else {
      throw Refusal("\(name) contains neither a plan request nor a cluster")
    }
    guard reading.clusters.count == 1 else {
      let names = reading.clusters.map(\.name).joined(separator: ", ")
      throw Refusal("\(name) contains several clusters (\(names)), but plan takes only one")
    }
    return ClusterPlanRequest.request(
      for: cluster, document: Converting.document(of: cluster, in: reading.files))
  }
}
