package import Reporting

/// Generates a plan's config files as one directory that haplan reads back as a single cluster.
package enum PlanArtifacts {
  /// Returns the files in the order to write them, or none if the plan has no placement.
  package static func files(
    _ plan: Plan
  ) throws(Refusal) -> [Artifact] {
    guard let best = plan.best else { return [] }
    let cluster = try EmittedCluster(best, plan.request)
    if let objection = cluster.objection { throw Refusal(objection) }
    var files: [Artifact] = []
    for tool in ArtifactTool.allCases where cluster.tools.contains(tool) {
      files += try Self.files(of: cluster, for: tool)
    }
    let spec = PlannedSpec.text(plan, (cluster, files))
    files.insert(Artifact(path: "cluster.yaml", text: spec, machine: nil), at: 0)
    return [SetupGuide(plan: plan, cluster: cluster, files: files).file] + files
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
    case .k3s, .rke2: cluster.rancher(tool)
    case .talos: cluster.talos
    case .kubeVIP: cluster.kubeVIP
    }
  }
}
