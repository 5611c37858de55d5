import FormatTestSupport
import Testing

@Suite struct ComponentConfigReadingTests {
  @Test(arguments: ComponentConfigReadingTests.cases)
  func `facts are read with their source locations`(_ example: ReadingCase) {
    let lines = Rendering(example.input).lines
    for line in example.expected { #expect(lines.contains(line), "\(lines)") }
    for prefix in example.forbidden {
      #expect(!lines.contains { $0.hasPrefix(prefix) }, "\(lines)")
    }
  }

  static let cases = [
    ReadingCase(
      title: "a scheduler config",
      input: """
        kind: KubeSchedulerConfiguration
        apiVersion: kubescheduler.config.k8s.io/v1
        leaderElection:
          leaderElect: yes
          leaseDuration: "20s"
          renewDeadline: 0s
          retryPeriod: null
          resourceLock: leases
        """,
      expected: [
        "part component-config partial",
        #"set kube-scheduler configurationFields 3:1 "leaderElection""#,
        #"flag kube-scheduler leader-elect=true 4:16 "yes""#,
        #"flag kube-scheduler leader-elect-lease-duration=20s 5:19 "20s""#,
        #"flag kube-scheduler leader-elect-resource-lock=leases 8:17 "leases""#,
      ],
      forbidden: [
        "problem", "incomplete", "flag kube-scheduler leader-elect-renew",
        "flag kube-scheduler leader-elect-retry",
      ]),
    ReadingCase(
      title: "a JSON scheduler config with a field in the wrong case",
      input: """
        {"apiVersion": "kubescheduler.config.k8s.io/v1",
         "kind": "KubeSchedulerConfiguration",
         "LeaderElection": {"leaderElect": false}}
        """,
      expected: [
        #"flag kube-scheduler leader-elect=false 3:36 "false""#,
        "problem 3:3 \"LeaderElection\": kube-scheduler does not recognize `LeaderElection` and "
          + "rejects the file; did you mean `leaderElection`?",
      ]),
    ReadingCase(
      title: "a controller manager config, which is unused because there is no --config flag",
      input: """
        apiVersion: kubecontrollermanager.config.k8s.io/v1alpha1
        kind: KubeControllerManagerConfiguration
        generic: {leaderElection: {leaderElect: false}}
        """,
      expected: [], forbidden: ["part", "problem"]),
    ReadingCase(
      title: "a secondary scheduler's config",
      input: """
        apiVersion: kubescheduler.config.k8s.io/v1
        kind: KubeSchedulerConfiguration
        leaderElection: {leaderElect: false}
        profiles: [{schedulerName: batch}]
        """,
      expected: [], forbidden: ["flag", "problem"]),
    ReadingCase(
      title: "a section of the wrong type",
      input: "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"
        + "leaderElection: true\n",
      expected: ["problem 3:17 \"true\": leaderElection must be a mapping, not `true`"]),
    ReadingCase(
      title: "a template that breaks the syntax",
      input: "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"
        + "parallelism: {{ count }} 1\n",
      expected: ["template 3:14 \"{{ count }}\""], forbidden: ["problem"]),
    ReadingCase(
      title: "another tool's kind", input: "apiVersion: x/v1\nkind: KubeletConfiguration\n",
      expected: [], forbidden: ["part", "problem"]),
  ]
}
