import ClusterModel
import Syntax

struct FlagValueInvalid: Rule {
  private static let unknownVersionGrade = Grade.warningInProd.onlyInOtherRelease(
    "if the version is unknown and may still accept the value")

  static let about = RuleMetadata(
    name: "flag-value-invalid", category: .input, grades: [.refused, unknownVersionGrade],
    summary: "A component rejects the value of one of its flags.",
    rationale: """
      A component exits at startup if a flag has an invalid value, such as a duration without a \
      unit, a number with a unit, a boolean other than true or false, or an admission plugin or \
      controller that its version does not have. The component stays down on that node, and checks \
      that depend on the value are skipped.
      """,
    remedy: """
      Give Kubernetes durations a unit (15s, 1m30s), and etcd timeouts in milliseconds without a \
      unit. Use true or false for booleans, and no spaces in URL lists.
      """,
    sources: [
      "Go time.ParseDuration, strconv.ParseBool, strconv.ParseInt with base 0, net/url.Parse",
      "cmd/kube-apiserver/app/options: --apiserver-count must be positive",
      "pkg/kubeapiserver/options: authorization-mode is not a valid mode, plugin is unknown",
      "apiserver pkg/server/resourceconfig: group version that has not been registered",
      "controller-manager options/generic.go: is not in the list of known controllers",
    ],
    supersedes: ["apiserver-count-deprecated"],
    usesReleaseTables: true,
    stopsComponent: true,
    examples: [
      .bad(ExampleText.controllerManager("leader-elect-lease-duration: ⟦15⟧"), becomes: "15s"),
      .bad(ExampleText.etcd("heartbeat-interval: ⟦100ms⟧"), becomes: "100"),
      .bad(ExampleText.scheduler(#"leader-elect: "⟦enabled⟧""#), becomes: "true"),
      .bad(ExampleText.apiServer("apiserver-count: ⟦three⟧")),
      .bad(ExampleText.apiServer(#"shutdown-delay-duration: "⟦10⟧""#), becomes: "10s"),
      .bad(
        ExampleText.unit(
          "/usr/local/bin/kube-scheduler", "--leader-elect=true", "--leader-elect-retry-period=⟦2⟧"),
        file: "kube-scheduler.service", becomes: "2s"),
      .bad(ExampleText.apiServer("authorization-mode: \"Node,⟦Rbac⟧\""), becomes: "RBAC"),
      .bad(
        ExampleText.apiServer(
          version: "v1.29.4", "enable-admission-plugins: \"NodeRestriction,⟦PodSecurityPolicy⟧\"")),
      .bad(
        ExampleText.apiServer("etcd-servers-overrides: \"⟦events#https://10.0.0.9:2379⟧\""),
        becomes: "/events#https://10.0.0.9:2379"),
      .good(
        ExampleText.apiServer(
          version: "v1.24.9", "enable-admission-plugins: \"NodeRestriction,PodSecurityPolicy\"")),
      .bad(ExampleText.apiServer("goaway-chance: ⟦1%⟧")),
      .bad(ExampleText.apiServer("service-cluster-ip-range: ⟦10.96.0.0/30⟧")),
      .bad(
        ExampleText.apiServer("oidc-issuer-url: ⟦http://id.example⟧", "oidc-client-id: kubernetes")),
      .bad(ExampleText.apiServer("secure-port: \"⟦0⟧\"")),
      .bad(ExampleText.apiServer("audit-log-path: /a", "audit-log-mode: ⟦async⟧")),
      .good(ExampleText.apiServer("audit-log-mode: async", "endpoint-reconciler-type: \"\"")),
      .good(ExampleText.controllerManager("controllers: \"*,-ttl,tokencleaner\"")),
      .good(
        ExampleText.controllerManager(
          "leader-elect: T", "leader-elect-lease-duration: 0.5m",
          "leader-elect-renew-deadline: 10000ms")),
      .good(ExampleText.etcd("heartbeat-interval: 0x64", "election-timeout: 1000")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    var violations: [Violation] = []
    for (index, set) in view.cluster.flagSets.enumerated() where !set.isBuiltIn {
      for flag in set.flags {
        for fault in ValueFault.all(in: flag, of: set, view) {
          violations.append(violation(fault, flag, index, view))
        }
      }
    }
    return violations + view.kubeletViolations(Self.kubeletFault)
  }

  private static func kubeletFault(
    _ name: String, _ value: String?, _ release: Release?
  ) -> (text: String, help: String)? {
    // Quotes in a kubeadm config are stripped before the value reaches the kubelet.
    guard let value, !value.isEmpty, value.first != "\"" else { return nil }
    if name == "node-labels", let label = KubeletLabels.refused(in: value) {
      return (
        "kubelet: --node-labels sets the restricted label `\(label)`",
        "set the label with `kubectl label node` instead"
      )
    }
    let kind = FlagTable.kubelet.entries[name[...]].flatMap { FlagKind.of($0.kind) }
    if let kind, !kind.accepts(value) {
      return ("kubelet: invalid value `\(value)` for --\(name)", "use \(kind.expectedValues)")
    }
    guard name == "cloud-provider", let release,
      let table = ValueTable.of(name[...], of: "kubelet"),
      table.verdict(on: value[...], in: release) != .taken
    else { return nil }
    return ("kubelet \(release): invalid value `\(value)` for --\(name)", "use `external`")
  }

  private func violation(
    _ fault: ValueFault, _ flag: Flag, _ index: Int, _ view: ClusterView
  ) -> Violation {
    let value = fault.text.isEmpty ? "empty value" : "value `\(fault.text)`"
    var violation = Violation(
      "invalid \(value) for --\(flag.name)\(fault.since), \(fault.effect)",
      of: view.title(ofFlagSet: index), at: fault.span)
    violation.label = "expected \(fault.expectedValues)"
    violation.flag = flag.name
    violation.isUnknownName = fault.isUnknownName
    violation.isTypo = fault.isTypo
    violation.help =
      fault.help
      ?? (fault.since.isEmpty
        ? "use \(fault.expectedValues)"
        : FlagTable.advice[flag.name] ?? "remove the value from --\(flag.name)")
    violation.subject = FlagKind.subject(flagSet: index, name: flag.name)
    violation.grade = fault.isRefused || fault.since.isEmpty ? nil : Self.unknownVersionGrade
    violation.failingInvocations =
      fault.isRefused ? view.invocations(with: flag.name, of: index) : []
    if let repaired = fault.repaired {
      let subject = fault.text == flag.text ? "--\(flag.name)" : "`\(fault.text)` in --\(flag.name)"
      let title = fault.repairTitle ?? "change \(subject) to `\(repaired)`"
      violation.help = title
      violation.fix = changes(fault, repaired, flag, index, view).map {
        Fix(title, safety: .safe, $0)
      }
    }
    return violation
  }

  /// Returns the changes that replace the whole value, or only the invalid item of a list.
  private func changes(
    _ fault: ValueFault, _ repaired: String, _ flag: Flag, _ index: Int, _ view: ClusterView
  ) -> [Change]? {
    if fault.text == flag.text {
      return [.setFlag(flagSet: index, name: flag.name, value: repaired)]
    }
    guard view.cluster.flagSets[index].flags.count(where: { $0.name == flag.name }) == 1 else {
      return nil
    }
    return view.changes(Located(fault.text, fault.span), to: repaired, of: flag, in: index)
  }
}
