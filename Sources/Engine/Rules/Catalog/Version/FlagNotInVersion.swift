import ClusterModel
import Syntax

struct FlagNotInVersion: Rule {
  private static let unknownVersionGrade = Grade.warningInProd.onlyInOtherRelease(
    "if the version is unknown and may still have the flag")

  static let about = RuleMetadata(
    name: "flag-not-in-version", category: .version, grades: [.refused, unknownVersionGrade],
    summary: "A flag does not exist in the component's version.",
    rationale: """
      A component exits at startup on a flag that was removed from its version or was added in a \
      later one. Control-plane nodes usually share a template, so an upgrade takes the component \
      down on all of them.
      """,
    remedy: "Remove the flag before upgrading, or switch to its replacement.",
    sources: [
      "kubernetes cmd/*/app/options, 1.24 to 1.37; CHANGELOG of each release",
      "kubernetes/kubernetes#130162 (--cloud-provider), #115840 (--pod-eviction-timeout)",
      "etcd server/embed/config.go, 3.4 to 3.7; cmd/kubeadm/app/constants for the etcd of kubeadm",
    ],
    usesReleaseTables: true,
    stopsComponent: true,
    fixRisk: "the release that runs before the upgrade may not have the new flag",
    examples: [
      .bad(ExampleText.apiServer(version: "v1.33.1", "⟦cloud-provider⟧: aws")),
      .bad(
        kubeadm("⟦experimental-compaction-batch-limit⟧"), file: "kubeadm.yaml",
        becomes: "compaction-batch-limit"),
      .bad(ExampleText.apiServer(version: "v1.28.0", "⟦authentication-config⟧: /etc/a.yaml")),
      .good(ExampleText.apiServer(version: "v1.32.4", "cloud-provider: external")),
    ])

  private static func kubeadm(_ flag: String) -> String {
    ExampleText.kubeadm(
      "kubernetesVersion: v1.37.0", "etcd:", "  local:", "    extraArgs:", "      - name: \(flag)",
      "        value: \"500\"")
  }

  func violations(in view: ClusterView) -> [Violation] {
    var violations: [Violation] = []
    var removedLater: [(StatedFlag, Release)] = []
    for stated in view.statedFlags {
      guard let lifetime = FlagTable.of(stated.component).entries[stated.name[...]]?.lifetime,
        !view.isSkipped(stated)
      else { continue }
      if let release = stated.release {
        if let found = violation(stated, lifetime, in: release, view) { violations.append(found) }
      } else if let gone = lifetime.gone {
        removedLater.append((stated, gone))
      }
    }
    violations += view.kubeletViolations { name, _, release in
      guard let release, let gone = FlagTable.kubelet.entries[name[...]]?.lifetime.gone,
        gone <= release
      else { return nil }
      return ("kubelet \(release) no longer supports --\(name)", "remove --\(name)")
    }
    return removedLater.isEmpty ? violations : violations + [Self.upgradeViolation(removedLater)]
  }

  /// Returns one violation for all flags that an upgrade would break, when the version is unknown.
  private static func upgradeViolation(_ flags: [(stated: StatedFlag, gone: Release)]) -> Violation
  {
    let names = flags.map { "--\($0.stated.name) (\($0.gone))" }.uniqued
    let noun = Words.noun("flag", for: names.count)
    var violation = Violation(
      "an upgrade will fail on the removed \(noun) "
        + Words.truncated(names, after: 5), at: flags[0].stated.first.nameSpan)
    violation.related = flags.uniqued(by: \.stated.first.nameSpan).dropFirst().map {
      .init("removed in \($0.stated.component.program) \($0.gone)", at: $0.stated.first.nameSpan)
    }
    violation.grade = unknownVersionGrade
    violation.help = "remove the \(noun) before upgrading"
    return violation
  }

  private func violation(
    _ stated: StatedFlag, _ lifetime: Lifetime, in release: Release, _ view: ClusterView
  ) -> Violation? {
    let state = lifetime.state(in: release)
    guard state != .known else { return nil }
    var text: String
    if state == .notYet {
      text = "does not support --\(stated.name) yet"
      if let first = lifetime.first { text += " (added in \(first))" }
    } else {
      text = "no longer supports --\(stated.name)"
      if let gone = lifetime.gone, gone != release { text += " (removed in \(gone))" }
    }
    var violation = Violation(
      "\(stated.program) \(text), so it will not start", at: stated.first.nameSpan)
    violation.related = stated.related
    violation.failingInvocations = view.invocations(with: stated)
    if state == .notYet {
      violation.help = "remove --\(stated.name) until you upgrade"
    } else {
      setFix(&violation, stated, in: view)
    }
    return violation
  }

  /// Adds help, and a fix that renames a renamed flag or removes one that had no effect.
  private func setFix(_ violation: inout Violation, _ stated: StatedFlag, in view: ClusterView) {
    if let name = FlagTable.newName(of: stated.name, stated.component) {
      violation.help = "rename to --\(name)"
      violation.fix = view.renaming(
        stated, to: name, safety: view.cluster.stated.presence.awaitsUpgrade ? .unsafe : .safe)
    } else if let advice = FlagTable.advice[stated.name] {
      violation.help = advice
    } else {
      violation.help = "remove --\(stated.name)"
    }
    // Port 0 only disabled plain HTTP, so the flag is safe to remove.
    let isOff =
      ["port", "insecure-port"].contains(stated.name)
      && stated.places.allSatisfy { $0.flag.text == "0" }
    guard violation.fixes.isEmpty, isOff || FlagTable.noOpFlags.contains(stated.name) else {
      return
    }
    violation.setFix(
      "remove --\(stated.name)", safety: .safe,
      stated.places.map { .removeFlag(flagSet: $0.flagSet, name: stated.name) })
  }
}
