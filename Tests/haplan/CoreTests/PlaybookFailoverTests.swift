import CommandTestSupport
import TestSupport
import Testing

/// The steps for a failover limit name the inventory variables from which a playbook configures k3s.
@Suite struct PlaybookFailoverTests {
  typealias Row = CertaintyTests.Row

  private static let timings = [
    "leader-elect-lease-duration=12s", "leader-elect-renew-deadline=8s",
    "leader-elect-retry-period=1.6s",
  ]
  private static let otherArgument = "--kube-controller-manager-arg=bind-address=0.0.0.0"

  private static func inventory(_ variables: String...) -> [String: String] {
    let head = """
      k3s_cluster:
        children:
          server: {hosts: {10.1.0.11: , 10.1.0.12: , 10.1.0.13: }}
          agent: {hosts: {10.1.0.21: }}
        vars:
          k3s_version: v1.32.5+k3s1
          api_endpoint: api.corp.internal

      """
    return ["inventory.yml": head + variables.map { "    \($0)\n" }.joined()]
  }

  @Test(arguments: [
    Row(
      "no variable", inventory(), flags: "--failover 20s", exits: 1,
      says: "the inventory's `server_config_yaml`"),
    Row(
      "another argument", inventory("extra_server_args: \(otherArgument)"), flags: "--failover 20s",
      exits: 1, says: "`extra_server_args`: --kube-controller-manager-arg=\(timings[0])"),
    Row(
      "a long lease",
      inventory("server_config_yaml: 'kube-scheduler-arg: [leader-elect-lease-duration=90s]'"),
      flags: "--failover 40s", exits: 1, says: "error[requirement-unmet]"),
    Row(
      "the steps, once they are done",
      inventory(
        "extra_server_args: \(otherArgument) "
          + timings.map { "--kube-controller-manager-arg=\($0)" }.joined(separator: " "),
        "server_config_yaml: |", "  etcd-arg: [heartbeat-interval=100, election-timeout=1000]",
        "  kube-scheduler-arg: [\(timings.joined(separator: ", "))]"),
      flags: "--failover 20s", exits: 0, says: "Failover up to 20 s"),
    Row(
      "arguments with an expression", inventory("extra_server_args: '\(otherArgument) {{ more }}'"),
      flags: "--failover 40s", exits: 1, says: "error[requirement-unproven]"),
    Row(
      "arguments that replace the config's list",
      inventory(
        "extra_server_args: \(otherArgument)",
        "server_config_yaml: 'kube-controller-manager-arg: [leader-elect-lease-duration=12s]'"),
      flags: "--failover 40s", exits: 1, says: "error[requirement-unproven]"),
  ])
  func `the variables decide the failover time`(row: Row) throws { try row.check() }

  @Test func `a trimmed Talos config is not read as a description`() throws {
    let config = """
      version: v1alpha1
      machine: {type: controlplane}
      cluster:
        clusterName: edge
        controlPlane: {endpoint: 'https://10.50.0.10:6443'}
        apiServer:
          image: registry.k8s.io/kube-apiserver:v1.33.2
        controllerManager:
          extraArgs: {bind-address: 0.0.0.0}

      """
    let directory = try TemporaryDirectory(files: ["controlplane.yaml": config])
    let result = try directory.haplan("improve --failover 20s --write --unsafe-fixes .")
    #expect(result.status == 0, "\(result)")
    #expect(try directory.read("controlplane.yaml").contains("leader-elect-lease-duration"))
  }
}
