internal import ClusterModel
internal import ProjectConfig
internal import Rules
internal import Syntax

/// Reports a run in which no cluster got a verdict.
enum EmptyRun {
  /// Returns the finding, or `nil` if a cluster was checked or the run fails for its input already.
  static func finding(_ reading: Reading, _ options: Options, _ settings: RuleSettings) -> Finding?
  {
    let starter = reading.describedClusters.first
    guard !options.allowsEmpty, reading.problems.isEmpty,
      reading.describedClusters.allSatisfy(\.stated.isStarter),
      let first = starter?.anchor.file ?? reading.inputs.first(where: \.isRecognized)?.file.id
    else { return nil }
    let inventories = starter == nil ? UngroupedInventory.all(in: reading.inputs) : []
    let inventory = inventories.first
    let file = inventory?.file.id ?? first
    let isRequired =
      options.hasRequirements
      || reading.incompleteClusters.contains { $0.stated.requirements != nil }
      || reading.configurations.values.contains(where: \.hasRequirements)
    let about = NoClusterChecked.about
    let grade = starter != nil && !isRequired ? NoClusterChecked.starterGrade : about.grades[0]
    guard let severity = settings.severity(of: about, in: file, graded: grade.standard) else {
      return nil
    }
    let reason =
      if starter != nil {
        "the starter spec has not been edited"
      } else if inventory != nil {
        "no group of this Ansible inventory is named like a control plane"
      } else if reading.isUnrendered {
        "only templates were found"
      } else {
        "no file describes a whole cluster"
      }
    let onlyInventory = inventories.count == 1 ? inventory : nil
    let step =
      onlyInventory.map { "add `\($0.declaration)` to .haplan.yaml, with the right group" }
      ?? (ClusterDraft.hasEntries(in: reading)
        ? "run `haplan init --clusters` and complete an entry"
        : "describe the cluster in cluster.yaml")
    let help =
      starter != nil
      ? "edit the spec to match your control plane"
      : "\(step); if no cluster is expected, pass --allow-empty"
    return Finding(
      rule: about.name, category: about.category, severity: severity,
      message:
        "\(isRequired ? "no requirement was" : "fault tolerance was not") checked: \(reason)",
      label: nil, notes: [], help: help, cluster: nil, span: Span(file, 0, 0), related: [],
      fixes: [])
  }
}
