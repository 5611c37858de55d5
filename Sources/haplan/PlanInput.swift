import CheckPipeline
import ClusterModel
import FormatSupport
import InputLoading
import OutputSupport
import Planning
import Reports
import Syntax
import SystemCalls

/// Reads the inputs of `plan`: a plan request, a server list, or a cluster with requirements.
struct PlanInput {
  /// The shared options, without paths.
  private let base: InputRequest
  /// The cluster of `--from`.
  private(set) var existingCluster: Reading?
  /// The files that were read, which no output may replace.
  private var paths: [String] = []

  init(_ base: InputRequest, from: String?) throws {
    self.base = base
    guard let from else { return }
    existingCluster = try cluster(in: gather([from]))
  }

  /// Returns the request. Exits with status 2 if an input is invalid or of another kind.
  mutating func request(_ files: [String], goals: ClusterPlanRequest.Goals) throws -> PlanRequest {
    let existing = existingCluster?.clusters.first
    guard !files.isEmpty else {
      return existing.map { ClusterPlanRequest.request(for: $0, goals: goals) }
        ?? PlanRequest(name: "cluster")
    }
    let input = gather(files)
    var read: (request: PlanRequest, problems: [InputProblem])?
    if let file = input.list.inputs.first?.file, input.list.inputs.count == 1 {
      Output.protect(file)
      read = PlanRequestReader.read(file, named: PathName.stem(file.path))
      if read != nil, let problem = file.withoutComments.encodingProblem {
        read?.problems = [problem]
      }
      if read == nil, !goals.isAsWritten,
        let servers = ServerListReading(input.list, options: input.request.options)
      {
        read = ServerPlanRequest.request(for: servers, goals: goals, from: existing)
      }
      if let problems = read?.problems, !problems.isEmpty {
        Output.printDiagnostics(
          ProblemReport(
            problems: problems.map { .init(path: file.path, problem: $0) }, files: input.list.files)
        )
        throw ExitStatus.impossible
      }
    }
    var request =
      try read?.request
      ?? ClusterPlanRequest.request(for: cluster(in: input).clusters[0], goals: goals)
    if let existing, request.servers == nil, !goals.isAsWritten {
      request.start(from: ClusterPlanRequest.request(for: existing))
    }
    return request
  }

  /// Throws if writing one of these paths would replace an input.
  func requireNoInput(among outputs: [String]) throws(Refusal) {
    let inputs = Set(paths.compactMap(System.realPath))
    func isInput(_ path: String) -> Bool {
      guard let existing = System.realPath(path) else { return false }
      // The files under a spec's `sources` are not among the paths.
      return inputs.contains(existing) || Output.isInput(path)
    }

    guard let path = outputs.first(where: isInput) else { return }
    throw Refusal(
      "\(path) is an input of this command, and is never overwritten; write to another path")
  }

  private mutating func gather(_ files: [String]) -> (list: InputList, request: InputRequest) {
    var request = base
    request.options.paths = files
    let list = Reading.gather(request.options)
    paths += list.inputs.map(\.file.path)
    return (list, request)
  }

  /// Reads inputs that must describe exactly one cluster.
  private func cluster(in input: (list: InputList, request: InputRequest)) throws -> Reading {
    let reading = Reading.read(input.list, options: input.request.options)
    if reading.isUnsupported {
      Output.notice(
        "a server list needs a name or an IP address in each row; see `haplan plan --help`")
    } else {
      try input.request.requireInputs(reading)
    }
    try Output.exitOnProblems(of: reading)
    let name = Words.listed(
      input.request.options.paths.map { $0 == "-" ? InputGatherer.standardInputName : $0 })
    if reading.clusters.isEmpty {
      throw Refusal("\(name) contains neither a plan request nor a cluster")
    }
    guard reading.clusters.count == 1 else {
      let names = reading.clusters.map(\.name).joined(separator: ", ")
      throw Refusal("\(name) contains several clusters (\(names)), but plan takes only one")
    }
    return reading
  }
}
