import ClusterAssembly
import ClusterModel
import FormatRegistry
import FormatSupport
import Syntax
import Testing

/// Tests how config files and environment variables combine with a unit's command line.
@Suite struct CommandLayersTests {
  /// A unit and the other files on its machine.
  private final class Machine: Companions {
    let files: [SourceFile]

    init(_ texts: KeyValuePairs<String, String>) {
      files = texts.enumerated().map { index, entry in
        SourceFile(id: FileID(UInt32(index)), path: entry.key, text: entry.value)
      }
    }

    func file(_ path: String) -> SourceFile? { files.first { $0.path == path } }
    func files(inDirectory directory: String, ending: String) -> [SourceFile] { [] }

    /// Returns the effective value of a component's flag, after merging the first file's fragment.
    func flag(_ component: Component, _ name: String) -> String? {
      invocation(component)?.flag(name)?.flag.text
    }

    func invocation(_ component: Component) -> Invocation? {
      let parts = Formats.read(FormatInput(files[0], companions: self)).parts
      let cluster = Cluster(merging: parts, name: "m") { [files] in files[Int($0.rawValue)] }
      return cluster.invocations(of: component).first
    }
  }

  @Test func `a config file disables flags and variables`() {
    let machine = Machine([
      "m/systemd/etcd.service": """
      [Service]
      Environment=ETCD_ELECTION_TIMEOUT=9000
      ExecStart=/usr/bin/etcd --config-file=/etc/etcd/etcd.yml --heartbeat-interval=7
      """,
      "m/etcd/etcd.yml": "name: e1\nelection-timeout: 2000\n",
    ])
    #expect(machine.flag(.etcd, "election-timeout") == "2000")
    #expect(machine.flag(.etcd, "heartbeat-interval") == nil)
    #expect(machine.invocation(.etcd)?.incompletenessReason == nil)
  }

  @Test func `a missing config file leaves all settings unknown`() {
    let machine = Machine([
      "etcd.service": "[Service]\nExecStart=/usr/bin/etcd --config-file /x.yml --name=e1\n"
    ])
    #expect(machine.flag(.etcd, "name") == nil)
    #expect(machine.invocation(.etcd)?.incompletenessReason?.hasSubstring("/x.yml") == true)
  }

  @Test func `a flag overrides its variable`() {
    let machine = Machine([
      "etcd.service": """
      [Service]
      EnvironmentFile=-/etc/default/etcd
      ExecStart=/usr/bin/etcd --heartbeat-interval=200
      """,
      "etcd": "ETCD_HEARTBEAT_INTERVAL=300\nETCD_ELECTION_TIMEOUT=3000\nETCD_NAME=\n",
    ])
    #expect(machine.flag(.etcd, "heartbeat-interval") == "200")
    #expect(machine.flag(.etcd, "election-timeout") == "3000")
    #expect(machine.flag(.etcd, "name") == nil)
  }

  @Test func `scheduler flags override its config file`() {
    let machine = Machine([
      "m/manifests/kube-scheduler.yaml": """
      apiVersion: v1
      kind: Pod
      spec:
        containers:
        - command: [kube-scheduler, --config=/etc/kubernetes/s.yaml, --leader-elect-retry-period=3s]
      """,
      "m/s.yaml": """
      apiVersion: kubescheduler.config.k8s.io/v1
      kind: KubeSchedulerConfiguration
      leaderElection: {leaseDuration: 30s, retryPeriod: 5s}
      """,
    ])
    #expect(machine.flag(.scheduler, "leader-elect-retry-period") == "3s")
    #expect(machine.flag(.scheduler, "leader-elect-lease-duration") == "30s")
    let election = machine.invocation(.scheduler).map(LeaderElection.init)
    // Neither source sets the renew deadline, so it has its default value.
    #expect(election?.renewDeadline == .defaulted(10_000_000_000))
  }

  /// An etcd variable that cannot be resolved must not fall back to the default.
  @Test(arguments: [
    "Environment=ETCD_NAME=%H\nExecStart=/usr/bin/etcd --initial-cluster=m1=http://10.0.0.1:2380",
    "PassEnvironment=ETCD_NAME\nExecStart=/usr/bin/etcd --data-dir=/d",
    "UnsetEnvironment=ETCD_NAME\nEnvironment=ETCD_NAME=m9\nExecStart=/usr/bin/etcd --data-dir=/d",
    "ExecStart=/usr/bin/env ETCD_NAME=m1 /usr/bin/etcd --data-dir=/d",
    "ExecStart=/bin/sh -c \"ETCD_NAME=m1 exec /usr/bin/etcd --data-dir=/d\"",
  ]) func `an unknown variable leaves its flag unknown`(lines: String) {
    let machine = Machine(["etcd.service": "[Service]\n\(lines)\n"])
    #expect(machine.flag(.etcd, "name") == nil)
    #expect(machine.invocation(.etcd)?.incompletenessReason != nil)
  }

  @Test func `an empty command resets the earlier ones`() {
    let machine = Machine([
      "etcd.service":
        "[Service]\nExecStart=/bin/etcd --name=a\nExecStart=\nExecStart=/bin/etcd --name=b\n"
    ])
    #expect(machine.flag(.etcd, "name") == "b")
  }

  @Test func `a later known value wins`() {
    let machine = Machine([
      "etcd.service": """
      [Service]
      PassEnvironment=ETCD_NAME
      Environment=ETCD_NAME=%H
      Environment=ETCD_NAME=m2
      ExecStart=/usr/bin/etcd --data-dir=/d
      """
    ])
    #expect(machine.flag(.etcd, "name") == "m2")
    #expect(machine.invocation(.etcd)?.incompletenessReason == nil)
  }

  private func pod(_ lines: String) -> Machine {
    Machine([
      "etcd.yaml": """
      apiVersion: v1
      kind: Pod
      metadata: {name: etcd}
      spec:
        containers:
        - name: etcd
          command: [etcd, --data-dir=/d]
          \(lines)
      """
    ])
  }

  @Test func `a container's unknown variables leave flags unknown`() {
    let all = pod("envFrom: [{configMapRef: {name: etcd}}]").invocation(.etcd)
    #expect(all?.incompletenessReason != nil)
    let one = pod("env: [{name: ETCD_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]")
    let name = one.invocation(.etcd)?.flag("name")?.flag
    #expect(name != nil && name?.text == nil)
  }

  /// etcd treats an empty variable as unset (pkg/flags/flag.go).
  @Test func `a container's variables set flags`() {
    let machine = pod(
      "env: [{name: ETCD_ELECTION_TIMEOUT, value: '5000'}, {name: ETCD_NAME, value: ''}]")
    #expect(machine.flag(.etcd, "election-timeout") == "5000")
    #expect(machine.flag(.etcd, "name") == nil)
    #expect(machine.invocation(.etcd)?.incompletenessReason == nil)
  }
}
