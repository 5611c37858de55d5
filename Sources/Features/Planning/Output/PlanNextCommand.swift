internal import ClusterModel
internal import Syntax

/// The command with which the text of a plan ends.
package struct PlanNextCommand {
  let invitation: String
  let command: String

  /// `invocation` is the command that made the plan. Returns `nil` if the plan is of no use, or has been emitted.
  package init?(after plan: Plan, invocation: String, exists: (_ path: String) -> Bool) {
    func unusedPath(_ stem: String, ending: String = "") -> String {
      var path = stem + ending
      var number = 1
      while exists(path) {
        number += 1
        path = "\(stem)-\(number)\(ending)"
      }
      return ShellWord.quoted(path)
    }

    let request = plan.request
    guard plan.isFeasible, !plan.isUnusable, request.tools.isEmpty, let best = plan.best else {
      return nil
    }

    let isNewClusterOnServers = request.servers?.running.isEmpty == true
    guard isNewClusterOnServers, plan.clientAccessNote == nil else {
      invitation = "To save this design, run:"
      command =
        "\(invocation) > \(unusedPath(exists("cluster.yaml") ? "planned" : "cluster", ending: ".yaml"))"
      return
    }

    let tools = Self.suggestedTools(request, best.placement).map(\.rawValue).joined(separator: ",")
    invitation = "To write the config, run:"
    command = "\(invocation) --emit \(tools) --output-dir \(unusedPath(request.name))"
  }

  private static func suggestedTools(_ request: PlanRequest, _ placement: Placement)
    -> [ArtifactTool]
  {
    let named = request.existing?.managingTool.flatMap { ArtifactTool(rawValue: $0.option) }
    let installer =
      named.flatMap { $0.embedsEtcd && !placement.isFullyStacked ? nil : $0 } ?? .kubeadm
    let hasOtherPort = ![nil, StandardPort.apiServer].contains(
      request.endpoint.flatMap(HostPort.parse)?.port)
    if placement.balancers > 0 || request.hasProxyOnNodes
      || hasOtherPort && !request.kept.hosted.isEmpty
    {
      return [installer, request.balancerKind == .nginx ? .nginx : .haproxy, .keepalived]
    }
    if request.kept.hosted.isEmpty || installer == .talos { return [installer] }
    return [installer, request.balancerKind == .keepalived ? .keepalived : .kubeVIP]
  }
}
