import ClusterModel
import Syntax

struct VersionSkew: Rule {
  private static let unsupportedProbes = Grade.refused.only(
    "if etcd is too old for kubeadm's probes")

  static let about = RuleMetadata(
    name: "version-skew", category: .version, grades: [.alwaysWarning, unsupportedProbes],
    summary: "Component versions differ by more than the version skew policy allows.",
    rationale: """
      API servers may differ by one minor version during an upgrade. kube-controller-manager and \
      kube-scheduler may be one minor version older than the API servers they connect to, and \
      kubelets three. None of them may be newer, because they would request APIs that the server \
      does not have and stop reconciling objects.
      """,
    remedy: """
      Upgrade one minor version at a time: first all API servers, then the controller managers and \
      schedulers, then the kubelets.
      """,
    sources: ["kubernetes.io: version skew policy"],
    examples: [
      .bad(
        pods(
          ("kube-apiserver", "⟦registry.k8s.io/kube-apiserver:v1.32.4⟧"), ("kube-apiserver", newest)
        ), file: "pods.yaml"),
      .bad(
        pods(
          ("kube-apiserver", "registry.k8s.io/kube-apiserver:v1.33.1"),
          ("kube-scheduler", "⟦registry.k8s.io/kube-scheduler:v1.34.0⟧")), file: "pods.yaml"),
      .bad(
        pods(("kube-apiserver", "registry.k8s.io/kube-apiserver:v1.33.1")) + """
          ---
          apiVersion: v1
          kind: Node
          metadata: {name: w1}
          status: {nodeInfo: {kubeletVersion: ⟦v1.34.0⟧}}

          """, file: "dump.yaml"),
      .bad(
        """
        kind: Cluster
        apiVersion: kind.x-k8s.io/v1alpha4
        nodes:
          - role: control-plane
            image: kindest/node:v1.33.4
          - role: control-plane
            image: ⟦kindest/node:v1.31.9⟧

        """, file: "kind.yaml"),
      .good(
        pods(
          ("kube-apiserver", "registry.k8s.io/kube-apiserver:v1.33.1"), ("kube-apiserver", newest),
          ("kube-apiserver", newest)),
        file: "pods.yaml"),
    ])

  private static let newest = "registry.k8s.io/kube-apiserver:v1.34.0"

  private static func pods(_ containers: (program: String, image: String)...) -> String {
    containers.enumerated().map { index, container in
      let flag =
        container.program == "kube-apiserver" ? "--etcd-servers=http://127.0.0.1:2379" : "--v=2"
      return """
        apiVersion: v1
        kind: Pod
        metadata: {name: \(container.program)-m\(index + 1), namespace: kube-system}
        spec:
          nodeName: m\(index + 1)
          containers:
          - name: main
            image: \(container.image)
            command: [\(container.program), "\(flag)"]

        """
    }.joined(separator: "---\n")
  }

  private struct Program {
    let title: String
    let machine: String?
    let version: KubernetesVersion
    let place: Span

    var release: Release { Release(version) }

    init?(_ title: String, of machine: String?, _ version: Located<String>?) {
      guard let version, let known = KubernetesVersion.parse(version.value) else { return nil }
      (self.title, self.machine, self.version, place) = (title, machine, known, version.span)
    }
  }

  func violations(in view: ClusterView) -> [Violation] {
    guard
      !view.cluster.stated.versions.isEmpty
        || view.cluster.flagSets.contains(where: { $0.version != nil })
    else { return [Self.unsupportedProbes(in: view)].compactMap(\.self) }
    func programs(_ component: Component) -> [Program] {
      view.cluster.flagSets.filter { $0.component == component }
        .compactMap { Program(component.program, of: $0.machines.name, $0.version) }
    }
    func running(_ program: RunningVersion.Program, _ title: (String) -> String) -> [Program] {
      view.cluster.stated.versions.filter { $0.program == program }
        .compactMap { Program(title($0.machine), of: $0.machine, $0.version) }
    }
    let members = programs(.etcd) + running(.etcd) { _ in "etcd" }
    let etcd =
      Self.replicaSkewViolation(
        members, "etcd members",
        help: "upgrade all members to each minor version before starting on the next")
      ?? Self.unsafeUpgrade(members)
    let kubelets = running(.kubelet) { "kubelet on \($0)" }
    let servers = programs(.apiServer) + running(.apiServer) { "kube-apiserver on \($0)" }
    let differing = Self.replicaSkewViolation(servers, "API servers", help: Self.help)
    let found = [etcd, differing, Self.unsupportedProbes(in: view)].compactMap(\.self)
    let isInferred = servers.isEmpty
    // If the API server version is unknown, the control-plane kubelets give a lower bound.
    let controlPlaneNames = Set(view.cluster.controlPlaneNodes.map(\.name))
    let known =
      isInferred ? kubelets.filter { $0.machine.map(controlPlaneNames.contains) ?? false } : servers
    guard let oldest = known.min(by: { $0.release < $1.release }),
      let newest = known.max(by: { $0.release < $1.release })
    else { return found }
    // If API server skew is already reported, compare other components only with the newest.
    let serverVersions = ServerVersions(
      byMachine: Dictionary(known.compactMap { server in server.machine.map { ($0, server) } }) {
        first, _ in first
      }, oldest: differing == nil && !isInferred ? oldest : newest, newest: newest,
      isInferred: isInferred)
    let upgraded = ServerVersions(
      byMachine: [:], oldest: newest, newest: newest, isInferred: isInferred)
    return found
      + [Component.controllerManager, .scheduler].flatMap {
        serverVersions.violations(programs($0), mostBehind: 1)
      }
      // API servers may be one release apart, and none is older than its own node's kubelet.
      + (isInferred ? upgraded.violations(known, mostBehind: 4) : [])
      // Before Kubernetes 1.28, kubelets could be only two minor versions behind.
      + serverVersions.violations(kubelets, mostBehind: newest.release.minor < 28 ? 2 : 3)
      // kube-proxy is upgraded with the first control-plane node or after the last.
      + upgraded.violations(running(.kubeProxy) { _ in "kube-proxy" }, mostBehind: 3)
  }

  /// The patch release that every member needs before the next minor release, and the risk of an older one
  /// (etcd.io, "Upgrade etcd from v3.5 to v3.6" and "from v3.6 to v3.7").
  private static let upgradeMinimums: [(minor: Int, patch: Int, risk: String)] = [
    (5, 32, "with older versions, removed members can reappear as voting members"),
    (6, 11, "etcd supports a rolling upgrade to 3.7 only from 3.6.11 or later"),
  ]

  /// Reports a member of the next minor release alongside one that is too old for that upgrade.
  private static func unsafeUpgrade(_ members: [Program]) -> Violation? {
    upgradeMinimums.firstResult { minor, patch, risk in
      guard let new = members.first(where: { $0.release == Release(major: 3, minor: minor + 1) }),
        let old = members.first(where: {
          $0.release == Release(major: 3, minor: minor) && $0.version.patch ?? patch < patch
        })
      else { return nil }

      var found = violation(
        "etcd members run 3.\(minor).\(old.version.patch ?? 0) and 3.\(minor + 1)", old, new,
        help:
          "upgrade all members to 3.\(minor).\(patch) or later before upgrading to 3.\(minor + 1)")
      found.notes = [risk]
      return found
    }
  }

  /// Reports an etcd older than 3.5.11, which lacks the /livez and /readyz endpoints that kubeadm
  /// 1.31 and later probes (Kubernetes CHANGELOG-1.31).
  private static func unsupportedProbes(in view: ClusterView) -> Violation? {
    let first = KubernetesVersion(major: 3, minor: 5, patch: 11)
    guard let kubernetes = view.cluster.version,
      Release(kubernetes) >= Release(major: 1, minor: 31),
      let set = view.cluster.flagSets.first(where: {
        $0.component == .etcd && $0.format == .kubeadm
      }),
      let text = set.version, let version = KubernetesVersion.parse(text.value),
      version.patch != nil, version < first
    else { return nil }
    var violation = Violation(
      "etcd will never become ready: kubeadm \(Release(kubernetes)) probes /readyz, which "
        + "requires etcd 3.5.11 or later", at: text.span)
    violation.grade = unsupportedProbes
    violation.help = "remove the etcd image tag to use kubeadm's default etcd version"
    return violation
  }

  /// Reports replicas that are more than one minor version apart.
  private static func replicaSkewViolation(
    _ programs: [Program], _ title: String, help: String
  ) -> Violation? {
    guard let oldest = programs.min(by: { $0.release < $1.release }),
      let newest = programs.max(by: { $0.release < $1.release }),
      newest.release.minor - oldest.release.minor > 1
    else { return nil }
    return violation(
      "\(title) run \(oldest.release) and \(newest.release)", oldest, newest, help: help)
  }

  /// The versions of the API servers that other components connect to.
  private struct ServerVersions {
    /// The API server on each machine. Local components use only that one, which rolling upgrades
    /// rely on.
    let byMachine: [String: Program]
    let oldest: Program
    let newest: Program
    /// Whether the versions are inferred from the control-plane kubelets.
    let isInferred: Bool

    /// Reports components that are newer than their API server, or more than `mostBehind` minor
    /// versions older.
    func violations(_ programs: [Program], mostBehind: Int) -> [Violation] {
      let pairs = programs.map { program in
        let beside = program.machine.flatMap { byMachine[$0] }
        return (program, oldest: beside ?? oldest, newest: beside ?? newest)
      }
      let new = pairs.filter { $0.0.release > $0.oldest.release }.map { ($0.0, $0.oldest) }
      let old = pairs.filter { $0.newest.release.minor - $0.0.release.minor > mostBehind }
        .map { ($0.0, $0.newest) }
      return [
        (new, "is newer than", help),
        (old, "is too old for", "upgrade this component before upgrading the API servers again"),
      ].compactMap { wrong, relation, help -> Violation? in
        guard let (first, server) = wrong.first else { return nil }
        let others = wrong.count > 1 ? " (and \(wrong.count - 1) more)" : ""
        var found = violation(
          "\(first.title) at \(first.release) \(relation) an API server at \(server.release)\(others)",
          first, server, help: help)
        if isInferred {
          found.notes = ["the API server version is inferred from the control-plane kubelets"]
        }
        return found
      }
    }
  }

  private static let help = "upgrade all API servers to the same version before other components"

  private static func violation(
    _ text: String, _ program: Program, _ other: Program, help: String
  ) -> Violation {
    var violation = Violation("unsupported version skew", of: text, at: program.place)
    violation.related = [.init("\(other.title) runs \(other.release)", at: other.place)]
    violation.help = help
    return violation
  }
}
