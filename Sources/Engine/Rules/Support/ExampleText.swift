/// Boilerplate that surrounds the relevant lines of a rule example.
enum ExampleText {
  /// Returns a spec of three stacked nodes with these controller manager flags.
  static func controllerManager(_ flags: String...) -> String {
    spec(component: "controllerManager", flags)
  }

  static func scheduler(_ flags: String...) -> String { spec(component: "scheduler", flags) }

  static func apiServer(version: String? = nil, count: Int = 3, _ flags: String...) -> String {
    spec(component: "apiServer", version: version, count: count, flags)
  }

  /// Returns a spec of three stacked nodes with these etcd flags.
  static func etcd(_ flags: String...) -> String {
    ExampleCluster.spec(
      ["controlPlane: {count: 3}", "etcd:", "  topology: stacked", "  flags:"]
        + flags.map { "    \($0)" })
  }

  /// Returns a kubeadm ClusterConfiguration with these lines.
  static func kubeadm(_ lines: String...) -> String {
    (["apiVersion: kubeadm.k8s.io/v1beta4", "kind: ClusterConfiguration"] + lines)
      .joined(separator: "\n") + "\n"
  }

  /// Returns a ClusterConfiguration with one external etcd endpoint and these TLS file settings.
  static func externalEtcd(_ endpoint: String, _ files: String...) -> String {
    kubeadm("etcd:", "  external:", "    endpoints: [\"\(endpoint)\"]")
      + files.map { "    \($0)\n" }.joined()
  }

  /// Returns a KubeSchedulerConfiguration with this `leaderElection` field.
  static func schedulerConfiguration(_ field: String) -> String {
    """
    apiVersion: kubescheduler.config.k8s.io/v1
    kind: KubeSchedulerConfiguration
    leaderElection:
      \(field)

    """
  }

  /// Returns a systemd unit that runs this command, one argument per continued line.
  static func unit(_ words: String..., end: String = #" \"#) -> String {
    """
    [Unit]
    Description=Control plane

    [Service]
    ExecStart=\(words.joined(separator: end + "\n  "))
    Restart=on-failure

    """
  }

  /// Returns a static pod manifest that runs this command.
  static func pod(_ words: String...) -> String {
    """
    apiVersion: v1
    kind: Pod
    metadata: {name: control-plane, namespace: kube-system}
    spec:
      hostNetwork: true
      containers:
        - name: main
          command:
    \(words.map { "        - \($0)" }.joined(separator: "\n"))

    """
  }

  /// Returns one etcd static pod manifest for each list of flags.
  static func etcdPods(_ members: [String]...) -> String { pods(members.map { ["etcd"] + $0 }) }

  /// Returns one static pod manifest for each command.
  static func pods(_ commands: [String]...) -> String { pods(commands) }

  private static func pods(_ commands: [[String]]) -> String {
    commands.enumerated().map { index, words in
      """
      apiVersion: v1
      kind: Pod
      metadata: {name: pod-\(index + 1), namespace: kube-system}
      spec:
        containers:
          - name: main
            command:
      \(words.map { "        - \($0)" }.joined(separator: "\n"))

      """
    }.joined(separator: "---\n")
  }

  /// Returns a spec with one stacked node per flag, each setting its flag on `component`.
  static func nodes(_ component: String, _ flags: String...) -> String {
    let nodes = flags.enumerated().map { index, flag in
      "    - {name: master-\(index + 1), \(component): {flags: {\(flag)}}}"
    }
    return ExampleCluster.spec(["controlPlane:", "  nodes:"] + nodes + ["etcd: stacked"])
  }

  private static func spec(
    component: String, version: String? = nil, count: Int = 3, _ flags: [String]
  ) -> String {
    ExampleCluster.spec(
      (version.map { ["kubernetesVersion: \($0)"] } ?? [])
        + ["controlPlane:", "  count: \(count)", "  \(component):", "    flags:"]
        + flags.map { "      \($0)" } + ["etcd: stacked"])
  }
}
