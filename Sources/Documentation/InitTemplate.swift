internal import ClusterModel
internal import FaultTolerance
internal import HaplanKit
internal import Syntax

/// The files that `init` generates: a CI job or hook for each case, and a starter spec.
package enum InitTemplate: String, CaseIterable, Sendable {
  case github, gitlab
  case preCommit = "pre-commit"

  /// The path of the file, relative to the repository root.
  package var path: String {
    switch self {
    case .github: ".github/workflows/haplan.yml"
    case .gitlab: ".gitlab-ci.yml"
    case .preCommit: ".pre-commit-config.yaml"
    }
  }

  /// Returns the content of the file. `release` is where a CI job downloads haplan by default.
  package func text(release: ReleaseAddress?) -> String {
    switch self {
    case .github: CIJob(release: release).gitHub
    case .gitlab: CIJob(release: release).gitLab
    case .preCommit: Self.hooks
    }
  }

  /// The step that remains if no release URL is known; `nil` if nothing is downloaded.
  package var releaseHelp: String? {
    guard self != .preCommit else { return nil }
    let setting = self == .github ? CIJob.gitHubSetting : CIJob.gitLabSetting
    return
      "the job cannot download haplan yet: set \(setting) to \(CIJob.value), or pass --from URL"
  }

  private static var hooks: String {
    """
    # Blocks commits that have an error or reduce the control plane's fault tolerance.
    repos:
      - repo: local
        hooks:
          - id: haplan-check
            name: haplan check
            entry: haplan check --allow-empty .
            language: system
            pass_filenames: false
          - id: haplan-diff
            name: haplan diff
            entry: haplan diff --rev HEAD
            language: system
            pass_filenames: false

    """
  }

  /// The path of the spec that `init` writes.
  package static let specPath = "cluster.yaml"
  /// The path of the spec's JSON Schema, for editors that validate YAML.
  package static let schemaPath = "cluster.schema.json"

  /// Returns a valid starter spec. If the directory contains one cluster, its files become the
  /// spec's `sources`. Returns `nil` if it contains several, which need no spec.
  package static func spec(in folder: String) -> String? {
    var options = Options()
    options.paths = [folder]
    let reading = Reading.read(options)
    if reading.clusters.count > 1 { return nil }
    guard let cluster = reading.clusters.first,
      !cluster.formats.contains(.haplan)
    else { return blankSpec }
    // A file that a unit includes, such as an environment file, needs no entry of its own.
    let companions = Set(FragmentIndex(reading).includingFiles.keys)
    let files = Set(cluster.files).subtracting(companions).sorted()
    let assessment = Assessment(cluster)
    let held = [FailureClass.node, .domain("zone")].filter { failureClass in
      (assessment.tolerance(of: .controlPlane, against: failureClass)?.figures?.guaranteed ?? 0) > 0
    }
    let sources = files.compactMap { id -> String? in
      guard let path = reading.file(id)?.path else { return nil }
      let machines = reading.machines[id] ?? []
      let node = machines.count == 1 ? ", node: \(YAMLText.scalar(machines[0]))" : ""
      return "    - {path: \(YAMLText.scalar(relative(path, to: folder)))\(node)}\n"
    }
    return specHeader(cluster.name)
      + "  # Config files found in this directory. They take precedence over this spec.\n"
      + "  sources:\n" + sources.joined() + "  # Add any facts that those files do not provide:\n"
      + specTemplate.split(separator: "\n").map(commentedOut).joined()
      + requirementsSection(held.map { "1 \($0.name)" })
  }

  /// A starter spec without `sources`.
  package static var blankSpec: String {
    specHeader("prod") + specTemplate + requirementsSection(["1 node", "1 zone"])
  }

  private static func commentedOut(_ line: Substring) -> String {
    let text = line.drop { $0 == " " }
    return text.hasPrefix("#") ? "\(line)\n" : "  # \(line.dropFirst(2))\n"
  }

  private static func relative(_ path: String, to folder: String) -> String {
    path.hasPrefix("\(folder)/") ? String(path.dropFirst(folder.utf8.count + 1)) : path
  }

  private static func specHeader(_ name: String) -> String {
    """
    # yaml-language-server: $schema=cluster.schema.json
    # Edit this spec to match your control plane, remove the parts you do not use, then run:
    #   haplan check    to find misconfigurations
    #   haplan table    to see which failures it survives
    apiVersion: haplan.dev/v1alpha1
    kind: Cluster
    metadata:
      name: \(YAMLText.scalar(name))
    spec:

    """
  }

  private static let specTemplate = """
      kubernetesVersion: v1.33.2
      controlPlane:
        # The address that kubelets and clients connect to:
        # endpoint: k8s.example.internal:6443
        # Number of control-plane nodes in each zone. Alternatively, use `count: 3`, or list
        # `nodes` with their names, addresses and failure domains.
        zones: {a: 1, b: 1, c: 1}
        # Command-line flags that differ from the defaults:
        # controllerManager:
        #   flags: {leader-elect-lease-duration: 15s, leader-elect-renew-deadline: 10s}
      # One etcd member per control-plane node. For external etcd, see `haplan explain spec.etcd`.
      etcd: stacked
      # Load balancers in front of the API servers:
      # loadBalancers:
      #   - {name: lb-1, kind: haproxy, vip: 10.240.0.4, domains: {zone: a}}
      #   - {name: lb-2, kind: haproxy, vip: 10.240.0.4, domains: {zone: b}}
      # This cluster's config files, relative to this spec. They take precedence over it:
      # sources:
      #   - {path: cp-1/kube-apiserver.service, node: cp-1}

    """

  private static func requirementsSection(_ survived: [String]) -> String {
    let hint = "  # Failures that the cluster must survive. `haplan check` enforces them:\n"
    guard !survived.isEmpty else {
      return hint + "  # requirements: {survive: [1 node]}\n"
    }
    return hint + "  requirements:\n    survive: [\(survived.joined(separator: ", "))]\n"
  }
}
