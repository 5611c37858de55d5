internal import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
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

  /// Returns the content of the file. `source` is where a CI job gets haplan by default, and
  /// `existing` is the content of the file that the user already has.
  package func text(source: JobSource?, existing: [UInt8] = []) -> String {
    switch self {
    case .github: CIJob(source: source).gitHub
    case .gitlab: CIJob(source: source).gitLab(for: existing)
    case .preCommit: Self.hooks
    }
  }

  /// The step that remains if no URL is known; `nil` if nothing is installed.
  package var releaseHelp: String? {
    guard self != .preCommit else { return nil }
    let setting = self == .github ? CIJob.gitHubSetting : CIJob.gitLabSetting
    return "set \(setting) to \(CIJob.value), or pass --from URL"
  }

  /// The step without which the job may not block a merge; `nil` if there is none.
  package var mergeHelp: String? {
    guard self == .gitlab else { return nil }
    return """
      If your other jobs run in merge request pipelines, this job cannot block a merge
      until you uncomment this line in \(path):
        \(CIJob.gitLabRules)

      """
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
            always_run: true
          - id: haplan-diff
            name: haplan diff
            entry: haplan diff --rev HEAD
            language: system
            pass_filenames: false
            always_run: true

    """
  }

  /// The path of the spec that `init` writes.
  package static let specPath = "cluster.yaml"
  /// The path of the spec's JSON Schema, for editors that validate YAML.
  package static let schemaPath = "cluster.schema.json"

  /// Whether the file at `specPath` is a description, whose keys the schema of a spec would reject.
  package static var isExistingFileDescription: Bool {
    var options = Options()
    options.paths = [specPath]
    return Reading.read(options).models.contains(where: \.stated.isDescription)
  }

  /// Returns a valid starter spec. If the directory contains one cluster, its files become the
  /// spec's `sources`. Returns `nil` if it contains several, which need no spec.
  package static func spec(in directory: String) -> String? {
    var options = Options()
    options.paths = [directory]
    let reading = Reading.read(options)
    if reading.describedClusters.count > 1 { return nil }
    guard let cluster = reading.describedClusters.first,
      !cluster.formats.contains(.haplan)
    else { return StarterSpec.text }
    // A file that a unit includes, such as an environment file, needs no entry of its own.
    let companions = Set(FragmentIndex(reading).includingFiles.keys)
    let files = Set(cluster.files).subtracting(companions).sorted()
    let assessment = Assessment(cluster)
    let held = [FailureClass.node, .domain("zone")].filter { failureClass in
      assessment.tolerance(against: failureClass).provesSurvival(of: 1)
        && assessment.meets([.init(className: failureClass.name, count: 1)])
    }
    let sources = files.compactMap { id -> String? in
      guard let path = reading.file(id)?.path else { return nil }
      let machines = reading.machines[id] ?? []
      let node = machines.count == 1 ? ", node: \(YAMLText.scalar(machines[0]))" : ""
      return "  - {path: \(YAMLText.scalar(relative(path, to: directory)))\(node)}\n"
    }
    return """
      \(StarterSpec.schemaComment)
      name: \(YAMLText.scalar(cluster.name))
      # The config files in this directory. They take precedence over the other keys.
      sources:
      \(sources.joined())\
      # Add any facts that those files do not give. `haplan explain spec` lists every key.
      # controlPlane: {count: 3}
      # etcd: stacked
      # loadBalancers: {count: 2, vip: 10.0.0.10}
      \(StarterSpec.requirements(held.map { "1 \($0.name)" }))
      """
  }

  private static func relative(_ path: String, to directory: String) -> String {
    path.hasPrefix("\(directory)/") ? String(path.dropFirst(directory.count + 1)) : path
  }
}
