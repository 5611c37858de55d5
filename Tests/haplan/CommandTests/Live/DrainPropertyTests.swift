import CommandTestSupport
import TestSupport
import Testing

/// Random faults and random request failures, checked against quorum arithmetic.
@Suite struct DrainPropertyTests {

  private enum Fault: CaseIterable {
    /// The machine has been off long enough for every object to show it.
    case poweredOff
    /// The machine is off, and its node and pods still say Ready.
    case justPoweredOff
    case memberDown
    case cordoned
  }

  /// The requests, by the words that the stand-in for kubectl matches.
  private static let requests = [
    "nodes --selector node-role.kubernetes.io/control-plane",
    "nodes --selector node-role.kubernetes.io/master", "pods", "leases", "endpointslices",
    "configmap", "etcdmembers",
  ]
  private static let errors = [
    "echo 'Error from server (Forbidden): not allowed' >&2; exit 1",
    "echo 'Unable to connect to the server: EOF' >&2; exit 1", "head -c 20 none",
  ]
  private static let removed = "cat none"

  private func apply(
    _ fault: Fault, to machine: inout RecordedCluster.Machine, hasLocalMember: Bool
  ) {
    switch fault {
    case .cordoned:
      machine.isCordoned = true
      return
    case .poweredOff:
      machine.isReady = false
      machine.stopped = ["etcd", "etcd-manager-events", "kube-apiserver"]
    case .justPoweredOff: break
    case .memberDown:
      machine.stopped = hasLocalMember ? ["etcd", "kube-apiserver"] : ["etcd"]
      if !hasLocalMember { return }
    }
    machine.silence = 40
    machine.isInService = false
  }

  @Test(.slow, arguments: Distribution.allCases.enumerated().map { ($1, UInt64($0)) }.sliced)
  func `the answer is never yes if quorum would be lost`(
    _ distribution: Distribution, seed: UInt64
  ) throws {
    var random = SeededRandom(seed)
    for round in 0..<16 {
      let count = round.isMultiple(of: 4) ? 5 : 3
      var cluster = RecordedCluster(count)
      cluster.listsAllMembers = distribution == .kubeadm && Bool.random(using: &random)
      let hasLocalMember = !cluster.listsAllMembers && distribution != .openshift
      // The first two rounds are healthy, and the others mostly sit at the edge of quorum.
      let faulty = (1..<count).shuffled(using: &random)
        .prefix(round < 2 ? 0 : count / 2 - (round.isMultiple(of: 8) ? 1 : 0))
      let faults = faulty.compactMap { _ in Fault.allCases.randomElement(using: &random) }
      for (index, fault) in zip(faulty, faults) {
        apply(fault, to: &cluster.machines[index], hasLocalMember: hasLocalMember)
      }
      let isSafe = count - 1 - faulty.count > count / 2
      cluster = cluster.installed(by: distribution)
      // An empty response can hide a fault that only one kind of object shows, and so can a partial dump.
      let isWidelyVisible = faults.allSatisfy { $0 == .poweredOff || $0 == .memberDown }
      let outcomes =
        Self.errors + (isWidelyVisible ? [String](repeating: Self.removed, count: 6) : [])
      for request in Self.requests
      where round % 8 != 0 && Int.random(in: 0..<4, using: &random) == 0 {
        cluster.broken[request] = outcomes.randomElement(using: &random)
      }
      // --quick has the least evidence, so it is the mode most likely to say yes wrongly.
      let result = try cluster.run("can-drain", "m1", "--quick")
      let context: Comment = "round \(round), \(faults), \(cluster.broken): \(result)"
      #expect(isSafe || result.status == 1 || result.status == 2, context)
      if cluster.broken.isEmpty { #expect((result.status == 0) == isSafe, context) }
    }
  }
}
