import ClusterModel
import Syntax

struct FeatureGateRefused: Rule {
  private static let later = Grade.caution.only("if the Kubernetes version is unknown")

  static let about = RuleAbout(
    name: "feature-gate-refused", category: .version, grades: [.refused, later],
    summary: "The cluster's Kubernetes version rejects a feature gate or its value.",
    rationale: """
      After a feature graduates, its gate is locked to one value for a few releases and then \
      removed. Components exit at startup if a gate is unknown or if a locked gate is set to another \
      value, so they fail on every control-plane node that is upgraded.
      """,
    remedy: "Remove the gate from --feature-gates.",
    sources: [
      "component-base featuregate: unrecognized feature gate, cannot set feature gate",
      "kubernetes pkg/features, 1.24 to 1.37",
    ],
    examples: [
      .bad(
        ExampleText.apiServer(
          version: "v1.27.3", "feature-gates: ⟦EphemeralContainers=true⟧,NodeSwap=true"),
        fixed: ExampleText.apiServer(version: "v1.27.3", "feature-gates: NodeSwap=true")),
      .bad(
        ExampleText.controllerManager("feature-gates: ⟦GracefulNodeShutdwon=true⟧")),
      .good(
        ExampleText.apiServer(version: "v1.26.3", "feature-gates: EphemeralContainers=true")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    ofKubelets(in: view)
      + view.statedFlags.filter { $0.name == "feature-gates" && $0.component != .etcd }
      .flatMap { stated in
        stated.places.flatMap { flag, index in
          view.items(of: flag).compactMap { item in
            violation(item, of: flag, index, stated, view)
          }
        }
      }
  }

  /// Kubelets know the same gates, and without its kubelet a machine runs nothing of the control plane.
  private func ofKubelets(in view: ClusterView) -> [Violation] {
    guard let release = view.cluster.version.map(Release.init) else { return [] }
    return view.marks.compactMap { mark in
      guard mark.kind == .kubeletGate, let fault = fault(mark.text, release) else { return nil }
      var violation = Violation("kubelet \(release) \(fault.text)", at: mark.span)
      (violation.help, violation.cause) = (fault.help ?? Self.takeOut, mark.text)
      return violation
    }
  }

  private func violation(
    _ item: Located<String>, of flag: Flag, _ index: Int, _ stated: StatedFlag, _ view: ClusterView
  ) -> Violation? {
    guard let fault = fault(item.value, stated.release) else { return nil }
    var violation = Violation("\(stated.program) \(fault.text)", at: item.span)
    violation.grade = fault.isCertain ? nil : Self.later
    violation.help = fault.help ?? Self.takeOut
    if fault.isCertain { violation.stops = view.invocations(with: flag.name, of: index) }
    if fault.isCertain, fault.help == nil {
      violation.mend(
        "remove \(item.value)", safety: .safe, view.changes(item, to: nil, of: flag, in: index))
    }
    return violation
  }

  private static let takeOut = "remove the feature gate"

  /// What is wrong with a gate, as it follows the program's name, and what helps if not to take it out.
  private func fault(
    _ gate: String, _ release: Release?
  ) -> (text: String, help: String?, isCertain: Bool)? {
    let pair = gate.split(separator: "=", maxSplits: 1)
    guard let name = pair.first else { return nil }
    let value = pair.count > 1 ? pair[1] : ""
    if GoBool.parse(value.filter { $0 != " " }) == nil {
      let isLong = value.contains("=")
      return (
        "will not start: feature gate \(name) must be true or false, not `\(value)`",
        isLong ? "separate feature gates with commas" : "use \(name)=true or \(name)=false", true
      )
    }
    guard let lifetime = GateTable.known[name] else {
      let guess = Spelling.meant(by: String(name), among: GateTable.known.keys)
      // Gates that went before the table begins are not all in it.
      guard release.map({ $0 >= GateTable.oldest }) ?? false || guess != nil else { return nil }
      let help = guess.map { "did you mean \($0)?" }
      return ("will not start: unknown feature gate \(name)", help, release != nil)
    }
    guard let release else {
      return lifetime.gone.map {
        ("\($0) and later will not start: feature gate \(name) was removed", nil, false)
      }
    }
    switch lifetime.state(in: release) {
    case .gone:
      return ("will not start: feature gate \(name) was removed", nil, true)
    case .notYet:
      return ("will not start: feature gate \(name) requires a later version", nil, true)
    case .known:
      guard let only = GateTable.onlyValue[name], only.lifetime.state(in: release) == .known,
        GoBool.parse(String(value)) != GoBool.parse(String(only.value))
      else { return nil }
      return (
        "will not start: feature gate \(name) is locked to \(only.value) but set to \(value)", nil,
        true
      )
    }
  }
}
