internal import ClusterModel
package import FaultTolerance
internal import InputLoading
package import Reports
internal import Syntax

/// The question of `can-drain`, with the machines as the user named them.
package struct DrainQuestion: Sendable {
  package var query: DrainQuery

  package init(machines: [String]) { query = DrainQuery(machines: machines) }

  /// Makes one attempt: reads the inputs, and reads them again after a watch if the answer needs one.
  /// The final reading comes at least `settleSeconds` after the question. The report is `nil` if an input
  /// could not be read.
  package func ask(_ options: Options, _ inputs: inout RepeatedReading, settleSeconds: Int)
    -> (reading: Reading, report: DrainReport?)
  {
    var options = options
    options.live.machines = query.machines
    options.live.earliestWatchEnd = options.live.host.milliseconds() + settleSeconds * 1000
    inputs.startAttempt()
    var reading = inputs.read(options)
    guard reading.problems.isEmpty else { return (reading, nil) }
    var report = report(of: reading)
    if let plan = report.watch {
      options.live.watch = plan
      reading = inputs.read(options)
      guard reading.problems.isEmpty else { return (reading, nil) }
      report = self.report(of: reading)
    }
    guard report.status != .unknown,
      let (fresh, paths) = inputs.withoutOutdatedEvidence(reading, options),
      self.report(of: fresh).status != report.status
    else { return (reading, report) }
    let reason =
      "the answer depends on \(Words.listed(paths)), which is older than this attempt; with "
      + "--wait, pass the command with --from-command"
    return (reading, DrainReport(query, .unknown(.staleInput, reason)))
  }

  /// Returns the answer from one reading of the inputs.
  package func report(of reading: Reading) -> DrainReport {
    let names = MachineNames(reading.clusters)
    let machines = query.machines.map { names.machine($0) ?? $0 }
    let owners = reading.clusters.filter { machines.contains(where: $0.hasMachine) }
    if let stranger = machines.first(where: { name in !owners.contains { $0.hasMachine(name) } }) {
      return DrainReport(query, verdict(forUnknown: stranger, among: reading.clusters))
    }
    guard let cluster = owners.first, owners.count == 1 else {
      let reason =
        "clusters \(Words.listed(owners.map(\.name))) each have a machine named "
        + "\(Words.listed(machines, "or")); if they are the same cluster, pass --merge"
      return DrainReport(query, .unknown(.unknownMachine, reason))
    }
    var located = query
    located.machines = machines
    let report = DrainReport(query, located.decide(Assessment(cluster)))
    guard report.status == .yes, let guess = query.machines.firstResult(names.guess(about:)) else {
      return report
    }
    return DrainReport(query, .unknown(.unknownMachine, guess))
  }

  private func verdict(forUnknown name: String, among clusters: [Cluster]) -> DrainVerdict {
    if let failure = clusters.flatMap(\.failedRequests).first {
      return .unknown(.requests, "\(failure.reason); \(failure.remedy)")
    }
    let names = clusters.flatMap { $0.controlPlaneNodes.map(\.name) + $0.externalMemberMachines }
      .uniqued
    let known = names.isEmpty ? "" : " (control plane: \(Words.listed(Array(names.prefix(9)))))"
    return .unknown(.unknownMachine, "the cluster has no machine named \(name)\(known)")
  }
}

extension Cluster {
  /// The machines of etcd members that are external or whose node is unknown.
  fileprivate var externalMemberMachines: [String] {
    etcd.members.filter { $0.node.map { !nodes[$0].isControlPlane } ?? true }
      .map { machine(ofMember: $0.name) }
  }

  fileprivate func hasMachine(_ name: String) -> Bool {
    runsControlPlanePart(name) || stated.workerNames.contains(name)
  }
}
