import CheckPipeline
import ClusterModel
import FaultTolerance
import InputLoading
import OutputSupport
import Planning
import Reports
import Runbooks
import Syntax

/// Reads both sides of a migration, and plans it.
struct MigrationRun {
  var from: [String]
  var to: [String] = []
  var live: [String] = []
  /// The options with which FROM is read.
  var request = InputRequest()
  var migrator = Migrator()

  /// Plans the repair of FROM.
  func repair(recovers: Bool) throws -> MigrationReport {
    let source = try read(from, isSource: true)
    return try liveMigrator().repair(source, recovers: recovers)
  }

  /// Plans the migration. Exits with status 2 if an input is invalid or the sides cannot be
  /// compared.
  func report() throws -> MigrationReport {
    let from = try read(self.from, isSource: true)
    let to = try read(self.to)
    return try report(from: from, to: to)
  }

  /// Plans the migration to the fewest changes that survive `asked`. It has no steps if none are
  /// needed.
  func report(
    surviving asked: [Requirements.Survive]
  ) throws -> MigrationReport {
    let reading = try reading(of: from, isSource: true)
    let source: MigrationSource = (reading.clusters, reading.parts)
    guard let cluster = source.clusters.first, source.clusters.count == 1 else {
      throw Refusal(
        "FROM contains \(source.clusters.count) clusters, but migrate takes exactly one")
    }
    let answer = Improving.answer(for: reading.evaluate([cluster])[0], surviving: asked)
    switch answer {
    case .kept: return try report(from: source, to: source)
    case .unknown where cluster.mayHaveOneNode:
      let goals = asked.flatMap { ["--survive", $0.failures.described] }
      let command = SuggestedCommand(
        ["migrate", "--control-planes", "1"], input: cluster.commandInput, trailing: goals)
      Output.notice(
        "the number of control-plane nodes is unknown; if there is only the one that haplan found, "
          + "run `\(command.text)`")
      throw ExitStatus.impossible
    case .impossible(let reason), .unknown(let reason):
      Output.notice("\(cluster.name): \(reason)")
      if case .unknown = answer {
        Output.notice(
          "run `\(SuggestedCommand(["check"], input: cluster.commandInput).text)` to see what to add"
        )
        throw ExitStatus.impossible
      }
      throw ExitStatus.found
    case .change(let improvement, let best, _):
      var report = try liveMigrator().report(from: source, applying: best, of: improvement)
      report.hasPlaceholderNames = true
      return report
    }
  }

  /// Returns the migration to a planned cluster; `nil` without a plan or a supported installer.
  func report(from origin: Reading, to plan: Plan) throws -> MigrationReport? {
    guard plan.isFeasible, let cluster = plan.cluster else { return nil }
    let source: MigrationSource = (origin.clusters, origin.parts)
    if let installer = migrator.unsupportedInstaller(of: source.clusters) {
      Output.notice("no migration steps, because \(installer) manages etcd itself")
      return nil
    }
    // The names in a server list are real, so its steps are those of `migrate` to the printed spec.
    let hasRealNames =
      plan.request.servers != nil && !origin.clusters[0].nodes.contains(where: \.isUnnamed)
    return try report(from: source, to: ([cluster], parts: []), isPlanned: !hasRealNames)
  }

  private func report(
    from: MigrationSource, to: MigrationSource, isPlanned: Bool = false
  ) throws -> MigrationReport {
    var migrator = try liveMigrator()
    migrator.isPlanned = isPlanned
    migrator.targetPath = self.to.count == 1 && self.to != ["-"] ? self.to.first : nil
    return try migrator.report(from: from, to: to)
  }

  /// Returns the migrator with the state that `--live` gives.
  private func liveMigrator() throws -> Migrator {
    var migrator = migrator
    if !live.isEmpty { migrator.live = try read(live) }
    return migrator
  }

  private func read(_ paths: [String], isSource: Bool = false) throws -> MigrationSource {
    let reading = try reading(of: paths, isSource: isSource)
    return (reading.clusters, reading.parts)
  }

  private func reading(of paths: [String], isSource: Bool) throws -> Reading {
    var request = request
    request.options.paths = paths
    if !isSource {
      request.options.controlPlanes = nil
      request.options.collectors = Collectors()
    }
    request.options.merges = paths.count > 1
    let reading = try request.read()
    // A dead host is still queried, because an answer from it is evidence against the repair.
    let names = MachineNames(reading.clusters)
    let dead = migrator.dead.map { names.member($0) ?? $0 }
    let deadHosts = request.options.collectors.hosts.map(\.name).filter {
      dead.contains(names.member($0) ?? $0)
    }
    if !reading.problems.isEmpty,
      reading.problems.allSatisfy({ deadHosts.map { "\($0):" }.contains($0.path) })
    {
      for problem in reading.problems {
        Output.notice(
          "\(problem.path) \(problem.problem.message); continuing, because --dead names this host")
      }
      return reading
    }
    try Output.exitOnProblems(of: reading)
    return reading
  }
}
