internal import CheckPipeline
internal import ClusterModel
package import OutputSupport
internal import Rules
internal import Syntax

/// Generates a plan's config files as one directory that haplan reads back as a single cluster.
package enum PlanArtifacts {
  private static let specPath = "cluster.yaml"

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
    files.insert(Artifact(path: specPath, text: spec, machine: nil), at: 0)
    return [SetupGuide(plan: plan, cluster: cluster, files: files).file] + files
  }

  /// Returns the files with their suppression comments, and the warnings that only the files show.
  /// Throws if they could not start, or could not be reached.
  package static func checkedFiles(_ plan: Plan) throws(Refusal) -> (
    files: [(path: String, text: String)], warnings: [String]
  ) {
    let drafts = try files(plan).map { (path: $0.path, text: $0.text) }
    let found = Checking.findings(inDrafts: drafts, profile: nil)
    let unexpected = found.map(\.finding).filter {
      $0.severity >= .warning && !PlanSuppressions.isExpected($0)
    }
    if let fault = unexpected.first(where: \.makesClusterUnusable) {
      throw Refusal(
        "no files were written, because \(fault.message) [\(fault.rule)]"
          + (fault.help.map { "; \($0)" } ?? ""))
    }
    let strict = Checking.findings(inDrafts: drafts, profile: .prod)
    let files = drafts.map { path, text in
      let own = strict.filter { $0.path == path }.map(\.finding)
      return (path, PlanSuppressions.comments(on: own, isInSpec: path == specPath) + text)
    }
    return (
      files,
      unexpected.map { "\($0.message) [\($0.rule)]" }.uniqued.filter {
        !plan.remainingFindings.contains($0)
      }
    )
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
