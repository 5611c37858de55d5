import CheckPipeline
import ClusterModel
import Reports
import Rules
import Testing

/// A kube-vip that never holds the VIP is reported, and counts as down if that is certain. The cases
/// follow kube-vip's source, and were not run.
@Suite struct KubeVIPServingTests {
  private static let rule = "kube-vip-not-serving"
  private static let address = "address=10.0.0.9"

  /// Checks three nodes with a kube-vip manifest. Each variable is `name=value`, or a whole entry.
  private static func check(
    _ variables: [String], version: String = "v1.2.3", container: String = "args: [manager]",
    cluster: String = "loadBalancers: [{name: api, kind: kube-vip, vip: 10.0.0.9}]"
  ) throws -> (severities: [Severity], isDown: Bool) {
    let entries = variables.map { variable in
      let halves = variable.split(separator: "=", omittingEmptySubsequences: false)
      return halves.count == 2 ? "{name: \(halves[0]), value: \"\(halves[1])\"}" : variable
    }
    let manifest = """
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-vip, namespace: kube-system}
      spec:
        containers:
          - name: kube-vip
            image: ghcr.io/kube-vip/kube-vip:\(version)
            \(container)
            env: [\(entries.joined(separator: ", "))]

      """
    let spec = "controlPlane: {count: 3, endpoint: \"10.0.0.9:6443\"}\netcd: stacked\n\(cluster)\n"
    let report = try CheckedDirectory.check([("cluster.yaml", spec), ("kube-vip.yaml", manifest)])
      .report
    return (
      report.findings.filter { $0.rule == rule }.map(\.severity),
      report.clusters.contains { $0.verdict.hasPrefix("down") }
    )
  }

  @Test(arguments: [
    [address, "vip_arp=true"], [address, "vip_arp=true", "cp_enable="],
    [address, "vip_arp=true", "svc_enable=true"], [address, "cp_enable=true"],
    [address, "cp_enable=true", "vip_arp=false", "bgp_enable=false"],
    [address, "cp_enable=true", "vip_arp=true", "bgp_enable=true"],
    ["vip_address=10.0.0.9", "cp_enable=true", "vip_arp=true", "vip_cidr=32"],
  ])
  func `a complete manifest that cannot serve the endpoint is an outage`(_ variables: [String])
    throws
  {
    let result = try Self.check(variables)
    #expect(result.severities == [.error] && result.isDown)
  }

  @Test(arguments: [
    [address, "cp_enable=true", "vip_arp=true"], [address, "cp_enable=true", "bgp_enable=true"],
    [address, "cp_enable=true", "vip_routingtable=true"],
    [address, "cp_enable=true", "vip_wireguard=true"],
    [address, "cp_enable=true", "vip_arp=${ARP}"],
    [
      address, "vip_arp=true", "{name: cp_enable, valueFrom: {configMapKeyRef: {name: a, key: b}}}",
    ],
    [address, "config_file=/etc/kube-vip.yaml"],
    ["vip_address=10.0.0.9", "cp_enable=true", "vip_arp=true", "vip_subnet=32"],
    // The misspelled name is reported instead.
    [address, "cp_enabled=true", "vip_arp=true"],
  ])
  func `a manifest that may serve the endpoint is not reported`(_ variables: [String]) throws {
    let result = try Self.check(variables)
    #expect(result.severities.isEmpty && !result.isDown)
  }

  @Test(arguments: [
    "imagePullPolicy: Always", "args: [start]", "args: [manager, --controlplane, --arp]",
    "args: [manager]\n      envFrom: [{configMapRef: {name: kube-vip}}]",
  ])
  func `absent variables prove nothing if settings may come from elsewhere`(_ container: String)
    throws
  {
    #expect(try Self.check([Self.address], container: container).severities.isEmpty)
  }

  @Test func `older releases accept vip_address alone, and several modes`() throws {
    let variables = ["vip_address=10.0.0.9", "cp_enable=true", "vip_arp=true", "bgp_enable=true"]
    #expect(try Self.check(variables, version: "v0.8.10").severities.isEmpty)
    #expect(try Self.check(variables, version: "v0.9.0").severities == [.error])
  }

  @Test(arguments: [("KUBERNETES_SERVICE_HOST", [Severity.error]), ("\"${MODE}\"", [])])
  func `only a placeholder as a variable's name may hide the mode`(
    name: String, expected: [Severity]
  ) throws {
    #expect(
      try Self.check([Self.address, "cp_enable=true", "\(name)=127.0.0.1"]).severities == expected)
  }

  @Test func `an instance for Services need not hold an address that is not the endpoint`() throws {
    let result = try Self.check(
      ["address=10.0.0.50", "vip_arp=true", "svc_enable=true"],
      cluster: "loadBalancers: {count: 2, vip: 10.0.0.9}")
    #expect(result.severities.isEmpty && !result.isDown)
  }

  @Test(arguments: [
    ("pod --arp --leaderElection", ["kube-vip-admin-conf-at-init"]),
    ("pod --arp", ["kube-vip-admin-conf-at-init"]),
    ("pod --arp --k8sConfigPath /etc/kubernetes/admin.conf", ["kube-vip-admin-conf-at-init"]),
    ("pod --arp --k8sConfigPath /etc/kubernetes/super-admin.conf", []),
    ("daemonset --arp --inCluster --taint", []), ("pod --bgp", []), ("pod $MODE", []),
    ("pod", [rule]),
  ])
  func `the generator is checked like the manifest that it prints`(
    _ arguments: String, _ rules: [String]
  ) throws {
    let script = """
      #!/bin/sh
      kube-vip manifest \(arguments) --address 10.0.0.9 --controlplane > kube-vip.yaml
      kubeadm init --kubernetes-version v1.32.3 --control-plane-endpoint 10.0.0.9:6443

      """
    let findings = try CheckedDirectory.check([("init.sh", script)]).report.findings
    #expect(findings.filter { $0.severity > .note }.map(\.rule) == rules)
  }
}
