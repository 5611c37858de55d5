import ClusterModel
import Rules
import Testing

/// The same timings can be set by a flag, by the scheduler's config file or by kubeadm.
@Suite struct LeaseSettingTests {
  /// A flag overrides the field of the config file.
  @Test(arguments: [
    ("leaseDuration: 60s", "--leader-elect-lease-duration=1m", ""),
    ("leaseDuration: 60s", "--leader-elect-lease-duration=30s", "set the field to 30s"),
    ("leaseDuration: 60s", "--v=2", ""),
    ("leaseDuration: soon", "--leader-elect-lease-duration=30s", "set the field to 30s"),
    ("leaderElect: true", "--leader-elect=1", ""),
    ("leaderElect: false", "--leader-elect=true", "set the field to true"),
    ("resourceName: first", "--leader-elect-resource-name=first", ""),
    ("resourceName: first", "--leader-elect-resource-name=second", "set the field to second"),
  ])
  func `a field must agree with its flag`(field: String, flag: String, text: String) throws {
    let checked = try Checked(files: [
      "kube-scheduler.service": Unit.text("kube-scheduler", "--config=/etc/scheduler.yaml \(flag)"),
      "scheduler.yaml": """
      apiVersion: kubescheduler.config.k8s.io/v1
      kind: KubeSchedulerConfiguration
      leaderElection: {\(field)}

      """,
    ])
    let found = checked.findings(in: .leaderElection)
    found.expect(text.isEmpty ? "" : "warning[scheduler-config-flag-conflict]", text: text)
    #expect(found.flatMap(\.fixes).allSatisfy { $0.safety == .safe })
  }

  /// kube-apiserver validates its own timings, and needs no room for jitter.
  @Test(arguments: [
    ("lease-duration: 11s", ""),
    ("lease-duration: 10s", "error[leader-elect-lease-not-greater-than-renew]"),
    ("retry-period: 9s", ""),
    ("retry-period: 10s", "error[leader-elect-renew-not-greater-than-jittered-retry]"),
  ])
  func `the API server has timings for coordinated leadership`(flag: String, findings: String)
    throws
  {
    let checked = try Checked(
      "controlPlane: {count: 3, apiServer: {flags: {coordinated-leadership-\(flag)}}}",
      "etcd: stacked")
    checked.findings(in: .leaderElection).expect(findings)
  }

  /// kubeadm writes the manifest again from its config, which would undo a fix in the manifest alone.
  @Test(arguments: [("7s", "15s"), ("20s", "20s")])
  func `a fix also changes a kubeadm config with the same value`(configured: String, fixed: String)
    throws
  {
    let checked = try Checked(files: [
      "kubeadm.yaml": """
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      scheduler:
        extraArgs: [{name: leader-elect-lease-duration, value: \(configured)}]

      """,
      "kube-scheduler.yaml": """
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-scheduler, namespace: kube-system}
      spec:
        containers:
          - {name: kube-scheduler, command: [kube-scheduler, --leader-elect-lease-duration=7s]}

      """,
    ])
    let finding = try #require(checked.findings(in: .leaderElection).first)
    let files = try #require(try checked.applyingFix(of: finding)).result.files
    #expect(files["kube-scheduler.yaml"]?.contains("lease-duration=15s") == true)
    #expect(files["kubeadm.yaml"]?.contains("value: \(fixed)") == true)
  }

  @Test func `a takeover limit adds the timings to a list of arguments`() throws {
    let description = """
      masters: 3
      etcd: stacked
      scheduler: {args: [--v=2]}
      requirements: {controllerTakeover: 10s}

      """
    let checked = try Checked(files: ["shop.yaml": description])
    let finding = try #require(checked.findings(in: .requirements).first)
    let result = try #require(try checked.applyingFix(of: finding)).result
    #expect(result.schedulerTimings == "6s 4s 800ms")
    #expect(result.files["shop.yaml"]?.contains("--leader-elect-lease-duration=6s") == true)
  }

  @Test(arguments: [("", nil), ("15s", "used on m1 and m2")])
  func `a finding names the nodes that share a value, unless all do`(own: String, label: String?)
    throws
  {
    let nodes = "[{name: m1}, {name: m2}, {name: m3, \(Scheduler.flags(own))}]"
    let checked = try Checked(
      "controlPlane: {nodes: \(nodes), \(Scheduler.flags("5s"))}", "etcd: stacked")
    #expect(checked.findings(in: .leaderElection).map(\.label) == [label])
  }

  @Test func `a value on one node needs no list of nodes`() throws {
    let found = try Checked(Scheduler.each(["5s", "-", "-"]), "etcd: stacked").findings(
      in: .leaderElection)
    #expect(found.map(\.label) == [nil])
  }

  private static let config = """
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    leaderElection: {leaderElect: true}

    """

  /// The first replica names its lock `other`. A scheduler's config file may do the same for the second.
  @Test(arguments: [
    ("kube-scheduler", "", false, true),
    ("kube-scheduler", "--config=/etc/scheduler.yaml", false, false),
    ("kube-scheduler", "--config=/etc/scheduler.yaml", true, true),
    (
      "kube-scheduler", "--config=/etc/scheduler.yaml --leader-elect-resource-name=second", false,
      true
    ),
    ("kube-controller-manager", "--config=/etc/scheduler.yaml", false, true),
  ])
  func `a lock is unknown if an unseen config file may set it`(
    program: String, flags: String, hasConfig: Bool, isReported: Bool
  ) throws {
    var files = [
      "m1/\(program).service": Unit.text(
        program, "--leader-elect --leader-elect-resource-name=other"),
      "m2/\(program).service": Unit.text(program, "--leader-elect \(flags)"),
    ]
    files["m2/scheduler.yaml"] = hasConfig ? Self.config : nil
    try Checked(files: files).findings(of: "leader-elect-identity-split")
      .expect(isReported ? "error[leader-elect-identity-split]" : "")
  }

  @Test func `a takeover limit does not change the API server's timings`() throws {
    let checked = try Checked(
      "controlPlane: {count: 3, apiServer: {flags: {coordinated-leadership-renew-deadline: 20s}}}",
      "etcd: stacked", "requirements: {controllerTakeover: 10s}")
    #expect(
      checked.findings(in: .leaderElection).flatMap(\.fixes).map(\.title) == [
        "raise --coordinated-leadership-lease-duration to 30s"
      ])
  }

  @Test func `a fix on one node leaves an equal shared value to its own finding`() throws {
    let nodes = "[{name: m1, \(Scheduler.flags("5s"))}, {name: m2}]"
    let found = try Checked(
      "controlPlane: {nodes: \(nodes), \(Scheduler.flags("5s"))}", "etcd: stacked"
    ).findings(in: .leaderElection)
    #expect(found.flatMap(\.fixes).map(\.edits.count) == [1, 1])
  }
}
