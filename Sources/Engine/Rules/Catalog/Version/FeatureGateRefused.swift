import ClusterModel
import Syntax

struct FeatureGateRefused: Rule {
  private static let unknownVersionGrade = Grade.warningInProd.onlyInOtherRelease(
    "if the Kubernetes version is unknown")

  static let about = RuleMetadata(
    name: "feature-gate-refused", category: .version, grades: [.refused, unknownVersionGrade],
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
    usesReleaseTables: true,
    stopsComponent: true,
    fixRisk: "the cluster may rely on the gate's value",
    examples: [
      .bad(
        ExampleText.apiServer(
          version: "v1.27.3", "feature-gates: ⟦EphemeralContainers=true⟧,NodeSwap=true"),
        fixed: ExampleText.apiServer(version: "v1.27.3", "feature-gates: NodeSwap=true")),
      .bad(
        ExampleText.controllerManager("feature-gates: ⟦GracefulNodeShutdwon=true⟧")),
      .good(
        ExampleText.apiServer(version: "v1.26.3", "feature-gates: EphemeralContainers=true")),
      .good(ExampleText.apiServer(version: "v1.33.2", "feature-gates: kube:WatchList=true")),
      .good(
        ExampleText.apiServer(
          version: "v1.33.2", "emulated-version: kube=1.32",
          "feature-gates: SidecarContainers=false")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    kubeletViolations(in: view)
      + view.statedFlags.filter { $0.name == "feature-gates" && $0.component != .etcd }
      .flatMap { stated in
        stated.places.flatMap { flag, index in
          view.items(of: flag).compactMap { item in
            violation(item, of: flag, index, stated, view)
          }
        }
      }
  }

  /// Checks the kubelet's gates. A node whose kubelet fails runs no control-plane pods.
  private func kubeletViolations(in view: ClusterView) -> [Violation] {
    guard let release = view.cluster.version.map(Release.init) else { return [] }
    return view.marks.compactMap { mark in
      guard mark.kind == .kubeletGate,
        let fault = fault(Gate(mark.text), release, lockedAsIn: release)
      else { return nil }
      var violation = Violation("kubelet \(release) \(fault.text)", at: mark.span)
      violation.isUnknownName = GateTable.known[Gate(mark.text).name] == nil
      violation.isTypo = Typo.isLikely(Gate(mark.text).name, among: GateTable.known.keys)
      (violation.help, violation.cause) = (fault.help ?? Self.removalHelp, mark.text)
      return violation
    }
  }

  private func violation(
    _ item: Located<String>, of flag: Flag, _ index: Int, _ stated: StatedFlag, _ view: ClusterView
  ) -> Violation? {
    let invocations = view.invocations(with: flag.name, of: index)
    let emulatedRelease = Self.emulatedRelease(
      by: invocations, view.cluster.flagSets[index], stated.release)
    let gate = Gate(item.value)
    let others = gate.component.isEmpty ? [] : view.items(of: flag).map { Gate($0.value) }
    let ofPrefix = prefixFault(gate, among: others, stated.release)
    guard let fault = ofPrefix ?? fault(gate, stated.release, lockedAsIn: emulatedRelease)
    else { return nil }
    var violation = Violation("\(stated.program) \(fault.text)", at: item.span)
    violation.item = ofPrefix == nil ? item.value : String(gate.component)
    violation.grade = fault.isCertain ? nil : Self.unknownVersionGrade
    violation.isUnknownName = GateTable.known[gate.name] == nil
    violation.isTypo = Typo.isLikely(gate.name, among: GateTable.known.keys)
    violation.help = fault.help ?? Self.removalHelp
    if fault.isCertain { violation.failingInvocations = invocations }
    if fault.isCertain, fault.help == nil {
      // Only a gate at its final value has no effect, and only once the cluster runs this release.
      let finalValue = GateTable.lockedValues[gate.name].flatMap { GoBool.parse(String($0.value)) }
      let isRemoved = stated.release.flatMap { GateTable.known[gate.name]?.state(in: $0) } == .gone
      let hasNoEffect =
        isRemoved && finalValue == GoBool.parse(String(gate.value))
        && !view.cluster.stated.presence.awaitsUpgrade
      violation.setFix(
        "remove \(item.value)", safety: hasNoEffect ? .safe : .unsafe,
        view.changes(item, to: nil, of: flag, in: index))
    }
    return violation
  }

  /// Returns the release that decides which gates are locked, or `nil` if it is unknown. If several
  /// nodes share the flag, the oldest release counts.
  private static func emulatedRelease(
    by invocations: [Invocation], _ set: FlagSet, _ release: Release?
  ) -> Release? {
    let name = "emulated-version"
    let flags = invocations.compactMap { $0.flag(name)?.flag } + [set.flag(name)].compactMap(\.self)
    let releases = flags.compactMap { flag -> Release? in
      // The value is `1.32` or `kube=1.32`.
      let text = flag.text?.split(separator: "=").last?.filter { $0 != " " }
      return text.flatMap { KubernetesVersion.parse(String($0)) }.map(Release.init)
    }
    return releases.count == flags.count ? releases.min() ?? release : nil
  }

  private static let removalHelp = "remove the feature gate"
  /// The first release that accepts `kube:Name=true` (component-base compatibility/registry.go).
  private static let firstReleaseWithPrefixes = Release(major: 1, minor: 31)

  /// One item of --feature-gates, `[component:]Name=value`. Components trim each part.
  private struct Gate {
    var component: Substring = ""
    var name: Substring
    let value: Substring

    init(_ text: String) {
      let head = text.prefix { $0 != "=" }
      (name, value) = (head.trimmed, text[head.endIndex...].dropFirst().trimmed)
      if let colon = head.firstIndex(of: ":"), text.hasSubstring("=") {
        (component, name) = (head[..<colon].trimmed, head[colon...].dropFirst().trimmed)
      }
    }
  }

  private struct Fault {
    /// The text that follows the component's name.
    let text: String
    /// The help, if removing the gate is not the fix.
    var help: String?
    /// Whether the component rejects the gate for sure, rather than only in some of its possible releases.
    var isCertain = true
  }

  private func prefixFault(_ gate: Gate, among all: [Gate], _ release: Release?) -> Fault? {
    guard !gate.component.isEmpty else { return nil }
    let help = "remove the `\(gate.component):` prefix"
    if gate.component != "kube" {
      let text = "will not start: feature gate \(gate.name) has the unknown prefix"
      return Fault(text: "\(text) `\(gate.component):`", help: help)
    }
    if let release, release < Self.firstReleaseWithPrefixes {
      return Fault(
        text: "will not start: the `kube:` prefix requires \(Self.firstReleaseWithPrefixes)",
        help: help)
    }
    guard all.contains(where: { $0.component.isEmpty && !$0.name.isEmpty }) else { return nil }
    return Fault(
      text: "will not start: only some feature gates have the `kube:` prefix", help: help)
  }

  /// Returns the reason why a component rejects a gate, if it does. The binary's `release` decides which
  /// gates exist, and the `emulatedRelease` which are locked.
  private func fault(_ gate: Gate, _ release: Release?, lockedAsIn emulatedRelease: Release?)
    -> Fault?
  {
    guard !gate.name.isEmpty else { return nil }
    guard GoBool.parse(String(gate.value)) != nil else { return faultOfInvalidValue(gate) }
    guard let lifetime = GateTable.known[gate.name] else {
      return faultOfUnknownName(gate, release)
    }

    let removal = "will not start: feature gate \(gate.name) was removed"
    guard let release else {
      return lifetime.gone.map { firstWithout in
        Fault(text: "\(firstWithout) and later \(removal)", isCertain: false)
      }
    }

    switch lifetime.state(in: release) {
    case .gone: return Fault(text: removal)
    case .notYet:
      return Fault(text: "will not start: feature gate \(gate.name) requires a later version")
    case .known: return emulatedRelease.flatMap { faultOfLockedValue(gate, in: $0) }
    }
  }

  private func faultOfInvalidValue(_ gate: Gate) -> Fault {
    let hasSecondGate = gate.value.hasSubstring("=")
    return Fault(
      text: "will not start: feature gate \(gate.name) must be true or false, not `\(gate.value)`",
      help: hasSecondGate
        ? "separate feature gates with commas" : "use \(gate.name)=true or \(gate.name)=false")
  }

  /// The table lacks some gates of older releases, and all that newer releases add. For those releases, only a
  /// likely misspelling is reported.
  private func faultOfUnknownName(_ gate: Gate, _ release: Release?) -> Fault? {
    let isNewerThanTable = release.map { $0 > FlagTable.newest(of: .apiServer) } ?? false
    let isTableComplete = !isNewerThanTable && release.map { $0 >= GateTable.oldest } ?? false
    let intendedName = Spelling.meant(by: String(gate.name), among: GateTable.known.keys)
    guard isTableComplete || intendedName != nil else { return nil }

    return Fault(
      text: "will not start: unknown feature gate \(gate.name)",
      help: intendedName.map { "did you mean \($0)?" },
      isCertain: release != nil && !isNewerThanTable)
  }

  private func faultOfLockedValue(_ gate: Gate, in release: Release) -> Fault? {
    guard let lock = GateTable.lockedValues[gate.name], lock.lifetime.state(in: release) == .known,
      GoBool.parse(String(gate.value)) != GoBool.parse(String(lock.value))
    else { return nil }

    return Fault(
      text:
        "will not start: feature gate \(gate.name) is locked to \(lock.value) but set to \(gate.value)"
    )
  }
}
