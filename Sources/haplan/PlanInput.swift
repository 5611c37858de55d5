import ClusterModel
import Discovery
import HaplanKit
import Planning
import Reporting
import Syntax

/// Reads the input of `plan`: a plan request, a server list, or a cluster with requirements.
enum PlanInput {
  /// Returns the request. Exits with status 2 if the file is invalid or of another kind.
  /// With `isCluster`, machines without a role are not read as a server list.
  static func request(_ path: String, goals: ClusterPlanRequest.Goals = .init(), isCluster: Bool)
    throws -> PlanRequest
  {
    let list = InputGatherer.gather([path])
    let name = path == "-" ? InputGatherer.standardInputName : path
    func servers(in file: SourceFile) -> (request: PlanRequest, problems: [InputProblem])? {
      guard !isCluster else { return nil }
      return ServerPlanRequest.read(
        file, named: path == "-" ? "cluster" : PathName.stem(name), goals: goals)
    }
    if list.inputs.count == 1, let input = list.inputs.first,
      let read = PlanRequestReader.read(input.file, named: PathName.stem(name))
        ?? servers(in: input.file)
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
    if reading.isUnsupported, !isCluster {
      Output.notice("`haplan plan --help` shows the form of a server list")
    }
    try Output.exitOnProblems(of: reading)
    guard let cluster = reading.clusters.first else {
      throw Refusal("\(name) contains neither a plan request nor a cluster")
    }
    guard reading.clusters.count == 1 else {
      let names = reading.clusters.map(\.name).joined(separator: ", ")
      throw Refusal("\(name) contains several clusters (\(names)), but plan takes only one")
    }
    return ClusterPlanRequest.request(for: cluster, goals: goals)
  }
}
