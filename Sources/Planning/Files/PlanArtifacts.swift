package import Reporting

/// Generates a plan's config files as one directory that haplan reads back as a single cluster.
package enum PlanArtifacts {
  /// Returns the files in the order to write them, or none if the plan has no placement.
  package static func files(
    _ plan: Plan, for tools: [ArtifactTool]
  ) throws(Refusal) -> [Artifact] {
    guard let best = plan.best else { return [] }
    try rejectConflictingTools(tools)
    let cluster = try EmittedCluster(best, plan.request, tools)
    if cluster.balancers.isEmpty, let tool = tools.first(where: { $0.kind != .controlPlane }) {
      throw Refusal(
        "the plan has no load balancers \(plan.request.kept.isEmpty ? "" : "with a machine of their own ")"
          + "to run \(tool.rawValue) on; add some with --load-balancers 2"
      )
    }
    var files: [Artifact] = []
    for tool in ArtifactTool.allCases where tools.contains(tool) {
      files += try Self.files(of: cluster, for: tool)
    }
    let spec = PlanYAML.text(plan, (cluster, files))
    return [Artifact(path: "cluster.yaml", text: spec, machine: nil)] + files
  }

  private static func files(
    of cluster: EmittedCluster, for tool: ArtifactTool
  ) throws(Refusal) -> [Artifact] {
    switch tool {
    case .kubeadm: try KubeadmArtifacts(cluster).files
    case .systemd: cluster.systemd
    case .haproxy: cluster.haproxy
    case .nginx: cluster.nginx
    case .keepalived: cluster.keepalived
    case .kubespray: cluster.kubespray
    }
  }

  /// Rejects two tools that would manage the same part of the cluster.
  private static func rejectConflictingTools(_ tools: [ArtifactTool]) throws(Refusal) {
    var chosen: [ArtifactTool.Kind: ArtifactTool] = [:]
    for tool in tools {
      if let other = chosen.updateValue(tool, forKey: tool.kind), other != tool {
        throw Refusal(
          "\(other.rawValue) and \(tool.rawValue) would both manage \(tool.kind.rawValue); choose one"
        )
      }
    }
  }
}
