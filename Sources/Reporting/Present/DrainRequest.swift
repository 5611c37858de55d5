package import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The question whether machines may go down now.
package struct DrainRequest {
  /// The answer in one word.
  package enum Status: String, CaseIterable { case yes, no, unknown }

  private let machines: [String]
  private let leave: Int

  package init(machines: [String], leave: Int) {
    self.machines = machines
    self.leave = leave
  }

  /// What an answer says as JSON, in the shape of `schema can-drain-report`.
  package static var form: JSONForm<(request: DrainRequest, status: Status, sentence: String)> {
    .report("The output of haplan can-drain -o json.") {
      $0.key("machines", .texts, "The machines to drain.") { $0.request.machines }
      $0.key("answer", .word, "Whether it is safe to take them down now.") { $0.status }
      $0.key("message", .text, "The answer as a sentence, with its reason.") { $0.sentence }
    }
  }

  /// The answer in one sentence, about the cluster that has the machines.
  package func answer(_ clusters: [Cluster]) -> (Status, String) {
    func unknown(_ reason: String) -> (Status, String) { (.unknown, "cannot tell: \(reason)") }
    let all = clusters.flatMap { $0.nodes.map(\.name) + $0.stated.workerNames }
    let machines = self.machines.map { name in
      // `hostname` may say more or less than the node's name.
      let near = all.filter { HostName.areOne($0, name) }
      return clusters.lazy.compactMap { $0.machine(at: name) }.first
        ?? (near.count == 1 ? near[0] : name)
    }
    let owners = clusters.filter { machines.contains(where: $0.hasMachine) }
    guard let cluster = owners.first else {
      let names = clusters.flatMap { $0.controlPlaneNodes.map(\.name) + $0.membersApart }.uniqued
      let known =
        names.isEmpty ? "" : " (control plane: \(Wording.listed(Array(names.prefix(9)))))"
      return unknown("the cluster has no machine named \(Wording.listed(machines, "or"))\(known)")
    }
    if owners.count > 1 {
      return unknown(
        "clusters \(Wording.listed(owners.map(\.name))) each have a machine named "
          + "\(Wording.listed(machines, "or")); if they are the same cluster, pass --merge")
    }
    let strangers = machines.filter { !cluster.hasMachine($0) }
    if let stranger = strangers.first {
      return unknown("\(cluster.name) has no machine named \(stranger)")
    }
    let asked = machines.filter { !cluster.stated.workerNames.contains($0) }
    if asked.isEmpty {
      let verb = machines.count == 1 ? "runs" : "run"
      return (.yes, "yes: \(Wording.listed(machines)) \(verb) no control-plane components")
    }
    let gap = cluster.gaps.first { [Gap.formerMember, Gap.openPlace].contains($0.fact) }
    let assessment = Assessment(cluster)
    let answer = assessment.mayGoDown(asked, leaving: leave)
    guard cluster.stated.outages != nil else {
      // What the design does not bear, nothing that is up makes bearable.
      if gap == nil, case .no = answer { return (.no, answer.sentence(asked, assessment)) }
      return unknown(
        "the input does not show what is running now; to check the design instead, run "
          + "`haplan what-if --maintain \(asked[0])`")
    }
    if let gap { return unknown(gap.message) }
    if let refusal = cluster.refusal { return (.no, "no: \(refusal)") }
    // Of fewer members than masters nobody knows which of these have one.
    let areFewer = cluster.etcd.members.count < cluster.controlPlaneNodes.count
    if case .unknown = answer, !areFewer || !cluster.etcd.isComplete,
      let supposed = assessment.withSupposition
    {
      let answer = supposed.assessment.mayGoDown(asked, leaving: leave)
      // Of members that are all known, no more can go with a machine.
      if cluster.isControlPlaneComplete, cluster.etcd.isComplete, answer.isYes == true {
        return (.yes, answer.sentence(asked, assessment))
      }
      return unknown("\(supposed.ground): \(answer.sentence(asked, supposed.assessment))")
    }
    if case .unknown(let reason) = answer, cluster.controlPlaneBasis == .unknown {
      return unknown("\(reason); to confirm, add the output of `kubectl get nodes -o yaml`")
    }
    let status: Status = answer.isYes.map { $0 ? .yes : .no } ?? .unknown
    return (status, answer.sentence(asked, assessment))
  }
}

extension Cluster {
  /// The name of the machine that an address, or a member's name, is of.
  package func machine(at address: String) -> String? {
    nodes.first { node in
      node.name == address || node.addresses.contains { $0.value == address }
    }?.name
      ?? etcd.members.first { member in
        member.name == address
          || (member.peerURLs + member.clientURLs).contains {
            EndpointURL.parse($0.value)?.host == address
          }
      }.map { machine(ofMember: $0.name) }
  }

  /// The machines of members that are on no master, or nobody knows where.
  fileprivate var membersApart: [String] {
    etcd.members.filter { $0.node.map { !nodes[$0].isControlPlane } ?? true }
      .map { machine(ofMember: $0.name) }
  }

  /// Whether a machine of this name is one of its own.
  fileprivate func hasMachine(_ name: String) -> Bool {
    nodes.contains { $0.name == name } || stated.workerNames.contains(name)
      || membersApart.contains(name)
      || balancers.contains { $0.name == name || $0.program?.name == name }
  }
}
