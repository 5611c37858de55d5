import ClusterModel
import Syntax

struct FlagPartnerRefused: Rule {
  static let about = RuleMetadata(
    name: "flag-partner-refused", category: .input, grades: [.refused],
    summary: "A flag is missing a flag that it requires, or conflicts with another flag.",
    rationale: """
      Some flags must be set together, and others are mutually exclusive. Control-plane components \
      validate these combinations at startup and exit if one is invalid. Coordinated leader election \
      needs its feature gate and its API on the API servers, or no leader is elected.
      """,
    remedy: "Add the missing flag, or remove one of the two conflicting flags.",
    sources: [
      "pkg/kubeapiserver/options authentication.go, authorization.go: Validate; 1.20 to 1.34",
      "apiserver pkg/server/options admission.go: overlapped, serving.go: missing filename",
      "cmd/kube-controller-manager/app/options/csrsigningcontroller.go: Validate",
      "etcd client/pkg/transport/listener.go: KeyFile and CertFile must both be present",
      "etcd 3.6 server/embed/config.go: experimentalFlagMigrationMap; kubeadm phases/etcd/local.go",
    ],
    usesReleaseTables: true,
    stopsComponent: true,
    examples: [
      .bad(ExampleText.apiServer("oidc-issuer-url: ⟦https://id.example⟧")),
      .bad(ExampleText.apiServer("authorization-mode: \"Node,RBAC,⟦Webhook⟧\"")),
      .bad(
        ExampleText.apiServer(
          "authorization-config: ⟦/etc/kubernetes/authz.yaml⟧", "authorization-mode: \"Node,RBAC\"")
      ),
      .bad(ExampleText.apiServer("authorization-mode: \"Node,RBAC,⟦Node⟧\"")),
      .bad(
        ExampleText.apiServer(
          "enable-admission-plugins: \"⟦NodeRestriction⟧\"",
          "disable-admission-plugins: \"NodeRestriction\"")),
      .bad(
        ExampleText.apiServer(
          "max-requests-inflight: ⟦0⟧", "max-mutating-requests-inflight: 0")),
      .bad(
        ExampleText.apiServer("service-cluster-ip-range: \"10.96.0.0/12,⟦10.97.0.0/16⟧\"")),
      .bad(
        ExampleText.kubeadm(
          "apiServer:", "  extraArgs:",
          "    - {name: enable-admission-plugins, value: \"NodeRestriction,⟦EventRateLimit⟧\"}"),
        file: "kubeadm.yaml"),
      .bad(
        ExampleText.unit("/usr/bin/kube-scheduler", "--tls-cert-file=⟦/etc/scheduler.crt⟧"),
        file: "kube-scheduler.service"),
      .bad(
        ExampleText.unit("/usr/bin/etcd", "--name=e1", "--peer-key-file=⟦/etc/etcd/peer.key⟧"),
        file: "etcd.service"),
      .bad(
        ExampleText.apiServer(version: "v1.34.3", "feature-gates: ⟦CoordinatedLeaderElection=true⟧")
      ),
      .bad(kubeadmEtcd("v1.34.3", "⟦experimental-initial-corrupt-check⟧"), file: "kubeadm.yaml"),
      .good(kubeadmEtcd("v1.33.4", "experimental-initial-corrupt-check"), file: "kubeadm.yaml"),
      .good(
        ExampleText.apiServer(
          "oidc-issuer-url: https://id.example", "oidc-client-id: kubernetes",
          "authorization-mode: \"Node,RBAC,ABAC\"", "authorization-policy-file: /etc/abac.jsonl")),
      .good(ExampleText.apiServer("tls-cert-file: /etc/kubernetes/pki/apiserver.crt")),
    ])

  private static func kubeadmEtcd(_ version: String, _ flag: String) -> String {
    ExampleText.kubeadm(
      "kubernetesVersion: \(version)",
      "etcd: {local: {extraArgs: [{name: \(flag), value: \"true\"}]}}")
  }

  /// A flag that requires or excludes another. `flag=word` matches one item of the flag's value.
  private struct Constraint {
    let programs: [Component]
    let first: String
    let second: String
    var isMutuallyExclusive = false
    /// Whether tools that generate manifests add the second flag automatically.
    var isAddedByTools = false
    /// Whether kubeadm, unlike other tools, does not add the second flag.
    var isLeftOutByKubeadm = false

    /// The name of the first flag.
    var flag: String { String(first.prefix { $0 != "=" }) }
  }

  private static let kubernetesComponents: [Component] = [
    .apiServer, .controllerManager, .scheduler,
  ]

  private static let constraints =
    mutuallyRequired("oidc-issuer-url", "oidc-client-id", of: [.apiServer])
    + mutuallyRequired("authorization-mode=ABAC", "authorization-policy-file", of: [.apiServer])
    + mutuallyRequired(
      "authorization-mode=Webhook", "authorization-webhook-config-file", of: [.apiServer])
    + mutuallyRequired(
      "tls-cert-file", "tls-private-key-file", of: kubernetesComponents, isAddedByTools: true)
    + mutuallyRequired("cert-file", "key-file", of: [.etcd], isAddedByTools: true)
    + mutuallyRequired("peer-cert-file", "peer-key-file", of: [.etcd], isAddedByTools: true)
    + [
      Constraint(
        programs: [.apiServer], first: "encryption-provider-config-automatic-reload=true",
        second: "encryption-provider-config", isAddedByTools: true),
      Constraint(
        programs: [.apiServer], first: "service-account-signing-key-file",
        second: "service-account-issuer", isAddedByTools: true),
      Constraint(
        programs: [.apiServer], first: "enable-admission-plugins=EventRateLimit",
        second: "admission-control-config-file", isAddedByTools: true, isLeftOutByKubeadm: true),
    ]
    + mutuallyExclusive(
      [
        ("authorization-config", "authorization-mode"),
        ("admission-control", "enable-admission-plugins"),
        ("authentication-config", "oidc-issuer-url"),
        ("service-account-signing-endpoint", "service-account-signing-key-file"),
      ], of: .apiServer)
    + mutuallyExclusive(
      [
        "kubelet-serving", "kubelet-client", "kube-apiserver-client", "legacy-unknown",
      ].map { ("cluster-signing-\($0)-cert-file", "cluster-signing-cert-file") },
      of: .controllerManager)

  /// The indices of the constraints on each component, with the flag that triggers them.
  private static let constraintsByComponent = Dictionary(
    uniqueKeysWithValues: Component.allCases.map { component in
      let indices = constraints.indices.filter { constraints[$0].programs.contains(component) }
      return (component, indices.map { (flag: constraints[$0].flag, index: $0) })
    })

  /// Returns constraints for pairs of mutually exclusive flags.
  private static func mutuallyExclusive(_ pairs: [(String, String)], of program: Component)
    -> [Constraint]
  {
    pairs.map { Constraint(programs: [program], first: $0, second: $1, isMutuallyExclusive: true) }
  }

  /// Returns constraints for two flags that require each other.
  private static func mutuallyRequired(
    _ first: String, _ second: String, of programs: [Component], isAddedByTools: Bool = false
  ) -> [Constraint] {
    [(first, second), (second, first)].map {
      Constraint(programs: programs, first: $0, second: $1, isAddedByTools: isAddedByTools)
    }
  }

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.invocations.filter { $0.hasKnownFlags && $0.incompletenessReason == nil }
      .flatMap { Self.faults(of: $0, view) } + CoordinationFaults(view: view).violations
  }

  /// Returns a violation for the flags or the values in `items`.
  private static func fault(
    _ text: String, about items: [String], help: String, at span: Span, _ invocation: Invocation
  ) -> Violation {
    var violation = Violation(
      "\(text), so it will not start", of: invocation.component.program, at: span)
    violation.help = help
    violation.failingInvocations = [invocation]
    violation.item = items.joined(separator: " ")
    violation.cause = ([invocation.component.program] + items).joined(separator: " ")
    return violation
  }

  private static func faults(of invocation: Invocation, _ view: ClusterView) -> [Violation] {
    let layers = invocation.layers.map { view.cluster.flagSets[$0] }
    let isWhole = layers.allSatisfy(\.isCommandLine)
    let isOfKubeadm = layers.allSatisfy { $0.isCommandLine || $0.format == .kubeadm }
    let triggers = constraintsByComponent[invocation.component] ?? []
    let broken = triggers.compactMap { flag, index -> Violation? in
      guard invocation.flag(flag) != nil else { return nil }
      let bond = constraints[index]
      guard isWhole || !bond.isAddedByTools || bond.isLeftOutByKubeadm && isOfKubeadm,
        let sourceRange = sourceRange(of: bond.first, in: invocation, view),
        mayBeSet(bond.second, in: invocation, view) == bond.isMutuallyExclusive
      else { return nil }
      return bond.isMutuallyExclusive
        ? fault(
          "--\(bond.first) conflicts with --\(bond.second)", about: [bond.first, bond.second],
          help: "remove either --\(bond.first) or --\(bond.second)", at: sourceRange, invocation)
        : fault(
          "--\(bond.first) is set without --\(bond.second)", about: [bond.first, bond.second],
          help: "add --\(bond.second), or remove --\(bond.first)", at: sourceRange, invocation)
    }
    return switch invocation.component {
    case .apiServer: broken + duplicateValueViolations(in: invocation, view)
    case .etcd: broken + renamedFlagViolations(in: invocation, layers, view)
    case .controllerManager, .scheduler: broken
    }
  }

  /// The flags that kubeadm 1.34 and later pass to etcd 3.6, unless `extraArgs` has one of the same name.
  private static let addedByKubeadm = [
    "feature-gates": "InitialCorruptCheck=true", "watch-progress-notify-interval": "5s",
  ]

  /// Finds the flags that etcd 3.6 gets in both their experimental and their new form. Other releases
  /// know only one form, so `flag-not-in-version` reports them.
  private static func renamedFlagViolations(
    in invocation: Invocation, _ layers: [FlagSet], _ view: ClusterView
  ) -> [Violation] {
    guard layers.reversed().firstResult(view.release) == Release(major: 3, minor: 6) else {
      return []
    }

    let isRecentKubeadm =
      layers.allSatisfy { $0.format == .kubeadm } && view.cluster.version?.minor ?? 0 >= 34
    let added = isRecentKubeadm ? addedByKubeadm : [:]
    return invocation.flags.compactMap { old in
      let gate = FlagTable.etcdGates[old.name]
      guard let new = gate == nil ? FlagTable.newName(of: old.name, .etcd) : "feature-gates",
        old.name.hasPrefix("experimental-"),
        let value = invocation.flag(new)?.flag.text ?? added[new],
        gate.map(value.hasSubstring) ?? true
      else { return nil }

      let origin = invocation.flag(new) == nil ? ", which kubeadm adds" : ""
      return fault(
        "--\(old.name) conflicts with --\(new)\(gate.map { "=\($0)" } ?? "")\(origin)",
        about: [old.name, new], help: "remove --\(old.name)", at: old.nameSpan, invocation)
    }
  }

  /// Finds API server flags with duplicate or contradictory values.
  private static func duplicateValueViolations(in invocation: Invocation, _ view: ClusterView)
    -> [Violation]
  {
    let off = Set(view.list("disable-admission-plugins", invocation).map(\.value))
    let both = view.list("enable-admission-plugins", invocation)
      .filter { off.contains($0.value) }
    var modes: Set<String> = []
    let again = view.list("authorization-mode", invocation)
      .filter { !modes.insert($0.value).inserted }
    var families: Set<Bool> = []
    let networks = view.list("service-cluster-ip-range", invocation)
    let alike = networks.filter { !families.insert($0.value.hasSubstring(":")).inserted }
    let own = invocation.flag("advertise-address")?.flag.text.flatMap(IPAddress.parse)
    let foreign = networks.prefix(1).filter { network in
      own.map { ($0.bytes.count == 16) != network.value.hasSubstring(":") } ?? false
    }
    let limits = ["max-requests-inflight", "max-mutating-requests-inflight"]
      .compactMap { invocation.flag($0)?.flag }.filter { $0.text == "0" }
    let isFair =
      invocation.flag("enable-priority-and-fairness").map { $0.flag.text == "true" } ?? true
    let closed = limits.count == 2 && isFair ? limits[0].valueSpan : nil
    func itemFault(_ item: Located<String>, of flags: String..., text: String, help: String)
      -> Violation
    {
      fault(text, about: flags + [item.value], help: help, at: item.span, invocation)
    }
    let range = "service-cluster-ip-range"
    let ofPlugins = both.map {
      itemFault(
        $0, of: "enable-admission-plugins",
        text: "admission plugin \($0.value) is both enabled and disabled",
        help: "remove the plugin from --enable-admission-plugins or --disable-admission-plugins")
    }
    let ofModes = again.map {
      itemFault(
        $0, of: "authorization-mode", text: "--authorization-mode lists \($0.value) twice",
        help: "remove the duplicate")
    }
    let ofFamilies = alike.map {
      itemFault(
        $0, of: range, text: "--\(range) has two CIDRs of the same IP family",
        help: "list at most one IPv4 CIDR and one IPv6 CIDR")
    }
    let ofAddress = foreign.map {
      itemFault(
        $0, of: range, "advertise-address",
        text: "the first CIDR in --\(range) is not in the IP family of --advertise-address",
        help: networks.count > 1
          ? "list the other CIDR first" : "use the same IP family in both flags")
    }
    return ofPlugins + ofModes + ofFamilies + ofAddress
      + [closed].compactMap(\.self).map { sourceRange in
        fault(
          "--max-requests-inflight and --max-mutating-requests-inflight are both 0",
          about: ["max-requests-inflight"],
          help: "remove both flags to use the defaults, 400 and 200", at: sourceRange, invocation)
      }
  }

  /// Returns the location of a flag or list item, if it is known to be set.
  private static func sourceRange(
    of term: String, in invocation: Invocation, _ view: ClusterView
  ) -> Span? {
    if term.hasSubstring("=") {
      let halves = term.words(separatedBy: "=")
      return view.list(halves[0], invocation).first { $0.value == halves[1] }?.span
    }
    guard let flag = invocation.flag(term)?.flag, flag.text?.isEmpty == false else { return nil }
    return flag.valueSpan
  }

  /// Returns whether a flag or list item is set, or may be set because the value is unknown.
  private static func mayBeSet(
    _ term: String, in invocation: Invocation, _ view: ClusterView
  ) -> Bool {
    guard let flag = invocation.flag(String(term.prefix { $0 != "=" }))?.flag else { return false }
    return flag.text == nil || sourceRange(of: term, in: invocation, view) != nil
  }
}
