internal import ClusterModel
internal import Syntax

/// A count that no file states and that a cluster's figures depend on.
package struct Condition: Hashable, Sendable {
  package let message: String
  /// The command output, file or flag that would confirm the count.
  package let confirmation: String
  /// The count that was assumed; `nil` if it is simply unknown.
  let assumption: String?
  /// `confirmation` as an instruction.
  let step: String

  fileprivate init(assuming assumption: String, confirmation: String, step: String) {
    (message, self.assumption) = ("assumed that \(assumption)", assumption)
    (self.confirmation, self.step) = (confirmation, step)
  }

  fileprivate init(unknown message: String, confirmation: String, step: String) {
    (self.message, assumption) = (message, nil)
    (self.confirmation, self.step) = (confirmation, step)
  }
}

extension Cluster {
  /// The counts that the cluster's figures depend on and that no file states.
  package var conditions: [Condition] {
    [controlPlaneCondition, etcdCondition].compactMap(\.self)
  }

  private var controlPlaneCondition: Condition? {
    let count = nodes.count(where: \.isControlPlane)
    switch controlPlaneBasis {
    case .stated: return nil
    case .seen:
      return Condition(
        assuming: "there are no control-plane nodes besides the \(count) that were found",
        confirmation: "\(nodeListCommand), or --control-planes \(count)",
        step: "to confirm, pass --control-planes \(count) or add \(nodeListCommand)"
          + declareCountStep)
    case .assumed:
      if stated.declaration?.machines?.value.zones.count == count { return nil }
      let nodes = Words.counted(count, "control-plane node")
      return Condition(
        assuming:
          "there \(count == 1 ? "is" : "are") \(nodes) (from --control-planes or Terraform)",
        confirmation: nodeListCommand, step: "to confirm, add \(nodeListCommand)")
    case .unknown:
      guard hasSupposed else { return nil }
      return Condition(
        unknown: "no file gives the number of control-plane nodes",
        confirmation: "\(nodeListCommand), or --control-planes 3",
        step: "pass --control-planes N, or add \(nodeListCommand)" + declareCountStep)
    }
  }

  private var etcdCondition: Condition? {
    let count = etcd.members.count
    if isControlPlaneComplete, hasSupposed {
      // With a complete member list, only the addresses of the nodes are missing.
      let command =
        etcd.basis == .stated && count > 0
        ? "the output of `kubectl get nodes,pods -A -o yaml`" : memberListCommand(orPods: true)
      return Condition(
        unknown: "no file says where etcd runs", confirmation: command, step: "add \(command)")
    }
    guard etcd.basis == .seen, stated.otherDatastore == nil else { return nil }
    // One member on each node that was found is the same assumption as the node count.
    let isSame =
      controlPlaneBasis == .seen
      && etcd.members.allSatisfy { member in
        member.node.map { nodes[$0].isControlPlane } == true
      }
    guard !isSame else { return nil }
    let command = memberListCommand(orPods: false)
    return Condition(
      assuming: count == 1
        ? "the etcd member that was found is the only one"
        : "there are no etcd members besides the \(count) that were found",
      confirmation: command, step: "to confirm, add \(command)")
  }

  /// The step that confirms or corrects a guessed count; `nil` if it was not guessed.
  var confirmationStep: String? {
    stated.countSource.map { source in
      // The key cannot select a group of an inventory that is quoted on a page.
      let isGroup =
        source.subject?.hasPrefix("group ") == true && !source.location.hasSubstring(".md:")
      return "to confirm, "
        + MissingFactHints.declare(isGroup ? "`control-plane-group`" : "`control-planes`")
    }
  }

  /// Whether `clusters` in .haplan.yaml is the place for missing facts. A spec has keys of its own,
  /// and the output of a running cluster is better completed with more output.
  var canDeclareInConfig: Bool {
    stated.declaration?.machines != nil
      || !formats.contains { [.haplan, .nodeDump, .etcdctl].contains($0) }
  }

  private var declareCountStep: String {
    canDeclareInConfig ? ", or \(MissingFactHints.declare("`control-planes`"))" : ""
  }

  /// The command output that lists all control-plane nodes.
  private var nodeListCommand: String {
    if formats.contains(.terraform) { return "the output of `terraform show -json`" }
    return isK0s ? memberListCommand(orPods: false) : "the output of `kubectl get nodes -o yaml`"
  }

  /// Whether the cluster runs k0s, whose controllers are not nodes unless they run workloads.
  private var isK0s: Bool {
    stated.anonymousAuthDisabledBy?.value == "k0s" || formats.contains(.k0sctl)
  }

  /// Returns the command output that lists the etcd members. `orPods` also offers the pod list, for
  /// distributions that run etcd as pods.
  private func memberListCommand(orPods: Bool) -> String {
    if isK0s { return "the output of `k0s etcd member-list`" }
    if stated.anonymousAuthDisabledBy?.value == "Talos" || formats.contains(.talos) {
      return "the output of `talosctl etcd members`"
    }
    return "the output of "
      + (orPods ? "`kubectl get pods --all-namespaces -o yaml` or " : "")
      + "`etcdctl member list`"
  }
}
