internal import ClusterModel
package import FaultTolerance

extension Assessment {
  /// The typical topology that is evaluated when the input is incomplete, and a phrase naming it.
  package var typicalTopology: (words: String, assessment: Assessment)? {
    guard let supposed, !isStandaloneServer else { return nil }
    // The supposition is useful only if it gives a result: an outage or a known tolerance.
    guard supposed.status(of: .controlPlane) == .down || supposed.machineTolerance != nil
    else { return nil }
    let words =
      cluster.isControlPlaneComplete
      ? "with an etcd member on each control-plane node" : "with --control-planes 3"
    return (words, supposed)
  }

  /// The typical topology to answer a question about, the reason for using it, and a phrase naming it.
  /// This is `nil` when the answer depends on which machine runs an etcd member, which would be a pure guess.
  package var assumingTypicalTopology: (assessment: Assessment, reason: String, words: String)? {
    guard status(of: .controlPlane) != .down, let typicalTopology,
      !typicalTopology.assessment.cluster.hasMissingFact(on: .unknownMachine),
      let condition = cluster.conditions.last
    else { return nil }
    let reason = "\(condition.message) (to confirm, provide \(condition.confirmation))"
    return (typicalTopology.assessment, reason, typicalTopology.words)
  }

  /// The assessment with a typical etcd topology if only that is unknown, and otherwise this one.
  package var assumingTypicalEtcd: Assessment {
    cluster.isControlPlaneComplete ? assumingTypicalTopology?.assessment ?? self : self
  }

  /// The number of machine failures that the control plane always survives, if it is known.
  package var machineTolerance: Int? { tolerance(against: .machine).proven }

  /// Whether the control plane is proven to survive the loss of any one machine.
  var survivesAnyMachine: Bool { (machineTolerance ?? 0) > 0 }
}
