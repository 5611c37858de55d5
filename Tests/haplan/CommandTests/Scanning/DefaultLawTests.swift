import CommandTestSupport
import Testing

/// A default that is omitted gives the same verdict as the same value written out.
@Suite struct DefaultLawTests {
  /// Files in which each default is between `«` and `»`.
  struct Case: Sendable, CustomTestStringConvertible {
    let testDescription: String
    let files: [String: String]

    init(_ title: String, _ files: [String: String]...) {
      testDescription = title
      self.files = Dictionary(uniqueKeysWithValues: files.joined().map { ($0.key, $0.value) })
    }

    var defaults: [String] {
      files.values.flatMap { $0.matches(of: /«[^»]*»/) }.map { String($0.output) }.sorted()
    }

    func files(writing written: [String]) -> [String: String] {
      files.mapValues { text in
        text.replacing(/«([^»]*)»/) { written.contains(String($0.0)) ? $0.1 : "" }
      }
    }
  }

  private static let kubeadm = DeployedFiles.kubeadm(
    endpoint: "172.16.4.100«:6443»",
    """
    «etcd: {local: {}}»
    «apiServer: {extraArgs: [{name: secure-port, value: "6443"}]}»
    «scheduler: {extraArgs: [{name: leader-elect, value: "true"}]}»
    ---
    apiVersion: kubeadm.k8s.io/v1beta4
    kind: InitConfiguration
    localAPIEndpoint: {advertiseAddress: 172.16.4.1«, bindPort: 6443»}
    """)

  private static let proxies = [
    "the right ports": DeployedFiles.haproxy(),
    "another listener port": DeployedFiles.haproxy(bind: "*:7443"),
    "another backend port": DeployedFiles.haproxy(backend: "6433 check"),
  ]

  static let cases =
    proxies.map {
      Case("kubeadm with \($0)", ["kubeadm.yaml": kubeadm], DeployedFiles.balancers($1))
    } + [
      Case(
        "kubeadm init",
        [
          "k1/init.sh":
            "#!/bin/sh\nkubeadm init --apiserver-advertise-address 172.16.4.1 --control-plane-endpoint 172.16.4.100«:6443»« --apiserver-bind-port 6443»\n"
        ],
        DeployedFiles.balancers(DeployedFiles.haproxy(bind: "*:7443"))),
      Case(
        "kubespray",
        [
          "hosts.ini": DeployedFiles.inventory(group: "kube_control_plane"),
          "group_vars/all.yml": """
          kube_network_plugin: cilium
          kube_scheduler_leader_elect_lease_duration: 8s
          «kube_scheduler_leader_elect_renew_deadline: 10s»
          «kube_scheduler_leader_elect_extra_opts: {retryPeriod: 2s}»
          «loadbalancer_apiserver_localhost: true»
          «etcd_election_timeout: 5000»
          """,
        ]),
      Case(
        "talhelper",
        [
          "talconfig.yaml":
            "clusterName: t\ntalosVersion: v1.10.3\nendpoint: https://172.16.4.100«:443»\nnodes:\n"
            + (1...3).map {
              "  - {hostname: k\($0), ipAddress: 172.16.4.\($0), controlPlane: true}\n"
            }.joined()
        ], DeployedFiles.balancers(DeployedFiles.haproxy())),
      Case(
        "k0sctl",
        [
          "k0sctl.yaml": """
          apiVersion: k0sctl.k0sproject.io/v1beta1
          kind: Cluster
          spec:
            k0s: {config: {spec: {api: {externalAddress: 172.16.4.100«, port: 6443»}«, storage: {type: etcd}»}}}
            hosts:

          """
            + (1...3).map { "    - {role: controller, ssh: {address: 172.16.4.\($0)}}\n" }.joined()
        ], DeployedFiles.balancers(DeployedFiles.haproxy(bind: "*:7443"))),
      Case(
        "kube-hetzner",
        [
          "kube.tf": """
          module "kube" {
            source = "kube-hetzner/kube-hetzner/hcloud"
            control_plane_nodepools = [{ name = "cp", count = 3 }]
            «use_control_plane_lb = false»
          }
          """
        ]),
      Case(
        "hetzner-k3s",
        [
          "config.yaml": """
          cluster_name: h
          k3s_version: v1.33.2+k3s1
          masters_pool: {instance_type: cx22, instance_count: 3, locations: [fsn1, nbg1, hel1]}
          «create_load_balancer_for_the_kubernetes_api: false»
          """
        ]),
    ]

  /// Returns the exit status, the headlines, and the lines that qualify them.
  private func verdict(on files: [String: String]) throws -> [String] {
    let result = try DeployedFiles.run(on: files)
    let lines = result.stdout.split(separator: "\n").filter {
      $0.contains(#/^[ ?x] [\w-]+: |^    (Assumed|Unknown) /#)
    }
    #expect(!lines.isEmpty && result.status < 2, "\(result.stdout)\(result.stderr)")
    return ["status \(result.status)"]
      + lines.map { $0.split(separator: " ").joined(separator: " ") }
  }

  @Test(arguments: cases) func `writing out a default changes no verdict`(_ item: Case) throws {
    let expected = try verdict(on: item.files(writing: []))
    for written in item.defaults.map({ [$0] }) + [item.defaults] {
      let actual = try verdict(on: item.files(writing: written))
      #expect(actual == expected, "with \(written)")
    }
  }
}
