import ClusterModel
import FaultTolerance
import HaplanKit
import Migrating
import Planning
import Reporting

/// Reads both sides of a migration, and plans it.
struct MigrationRun {
  var from: [String]
  var to: [String] = []
  var live: [String] = []
  var migrator = Migrator()

  /// Plans the migration. Exits with status 2 if an input is invalid or the sides cannot be
  /// compared.
  func report() throws -> MigrationReport {
    let from = try read(self.from)
    let to = try read(self.to)
    return try report(from: from, to: to)
  }

  /// Plans the migration to the fewest changes that survive `asked`. It has no steps if none are
  /// needed.
  func report(
    surviving asked: [Requirements.Survive]
  ) throws -> MigrationReport {
    let source = try read(from)
    guard let cluster = source.clusters.first, source.clusters.count == 1 else {
      throw Refusal(
        "FROM contains \(source.clusters.count) clusters, but migrate takes exactly one")
    }
    let answer = Improving.answer(for: cluster, surviving: asked)
    switch answer {
    case .kept: return try report(from: source, to: source)
    case .impossible(let reason), .unknown(let reason):
      Output.notice("\(cluster.name): \(reason)")
      if case .unknown = answer { throw ExitStatus.impossible }
      throw ExitStatus.found
    case .change(let improvement, let best, _):
      let target = improvement.clusterOfNewMachines(best) ?? best.cluster
      let steps = ImprovementWording(improvement, best).steps
      var run = self
      run.migrator.configChanges = steps.filter { Self.isManual($0.change) }.map(\.text)
      var page = try run.report(from: source, to: ([target], parts: []))
      page.changes = steps.map(\.text)
      return page
    }
  }

  /// Returns whether a change needs a step of its own, because it adds or removes nothing.
  private static func isManual(_ change: TopologyChange) -> Bool {
    switch change {
    case .house, .seat, .listMembers, .promote, .forget: false
    default: change.machine == nil
    }
  }

  /// Returns the migration to a planned cluster; `nil` without a plan or a supported installer.
  func report(to plan: Plan) throws -> MigrationReport? {
    guard let cluster = plan.cluster else { return nil }
    let source = try read(from)
    if let installer = migrator.unsupportedInstaller(of: source.clusters) {
      Output.notice("no migration steps, because \(installer) manages etcd itself")
      return nil
    }
    return try report(from: source, to: ([cluster], parts: []), isPlanned: true)
  }

  private func report(
    from: MigrationSource, to: MigrationSource, isPlanned: Bool = false
  ) throws -> MigrationReport {
    var migrator = migrator
    migrator.isPlanned = isPlanned
    if !live.isEmpty { migrator.live = try read(live) }
    return try migrator.report(from: from, to: to)
  }

  private func read(_ paths: [String]) throws -> MigrationSource {
    var request = InputRequest()
    request.options.paths = paths
    request.options.merges = paths.count > 1
    let reading = try request.read()
    try Output.exitOnProblems(of: reading)
    return (reading.clusters, reading.parts)
  }
}
