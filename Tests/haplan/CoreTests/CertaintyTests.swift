import CommandTestSupport
import TestSupport
import Testing

/// A certain fault fails `check`, and a guess does not. Each condition has a row on both sides.
@Suite struct CertaintyTests {
  struct Row: Sendable, CustomTestStringConvertible {
    let testDescription: String
    let files: [String: String]
    let flags: String
    let status: Int32
    let text: String

    init(
      _ name: String, _ files: [String: String], flags: String = "", exits status: Int32,
      says text: String
    ) {
      (testDescription, self.files, self.flags, self.status, self.text) = (
        name, files, flags, status, text
      )
    }

    init(
      _ name: String, spec: String..., flags: String = "", exits status: Int32, says text: String
    ) {
      let files = ["shop.yaml": (["name: shop"] + spec).joined(separator: "\n") + "\n"]
      self.init(name, files, flags: flags, exits: status, says: text)
    }

    func check() throws {
      let result = try TemporaryDirectory(files: files).haplan("check \(flags) .")
      let words = result.stdout.split(whereSeparator: \.isWhitespace).joined(separator: " ")
      #expect(result.status == status, "\(result.stdout)\(result.stderr)")
      #expect(words.contains(text), "\(result.stdout)")
    }
  }

  private static let three = "controlPlane: {count: 3}"
  private static let one = "controlPlane: {count: 1}"
  private static let members =
    "etcd: {topology: external, members: [10.0.0.21, 10.0.0.22, 10.0.0.23]}"
  private static let addressed =
    "nodes: [{name: m1, address: 10.0.0.1}, {name: m2, address: 10.0.0.2}, {name: m3, address: 10.0.0.3}]"

  private static func listing(_ hosts: Int...) -> String {
    let urls = hosts.map { "https://10.0.0.\($0):2379" }.joined(separator: ",")
    return "controlPlane: {count: 3, apiServer: {flags: {etcd-servers: \"\(urls)\"}}}"
  }

  private static func placed(in type: String, _ domains: String...) -> String {
    let nodes = domains.enumerated().map { "{name: m\($0), domains: {\(type): \($1)}}" }
    return "controlPlane: {nodes: [\(nodes.joined(separator: ", "))]}"
  }

  private static func kubeadm(_ lines: String...) -> [String: String] {
    let header = ["apiVersion: kubeadm.k8s.io/v1beta4", "kind: ClusterConfiguration"]
    return ["kubeadm.yaml": (header + lines).joined(separator: "\n") + "\n"]
  }

  private static func external(_ count: Int) -> String {
    let urls = (1...count).map { "\"http://10.0.0.2\($0):2379\"" }.joined(separator: ", ")
    return "etcd: {external: {endpoints: [\(urls)]}}"
  }

  private static func scheduler(_ flag: String, _ value: String) -> String {
    "scheduler: {extraArgs: [{name: \(flag), value: \"\(value)\"}]}"
  }

  private static let endpoint = "controlPlaneEndpoint: api.corp.internal:6443"
  private static let overlap = scheduler("leader-elect-lease-duration", "11s")
  private static let template = [
    "roles/k8s/templates/kubeadm.yaml.j2":
      "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n{% if vip %}\ncontrolPlaneEndpoint: {{ vip }}\n{% endif %}\n"
  ]

  @Test(arguments: [
    Row("three members", spec: three, exits: 0, says: "passed: no findings"),
    Row(
      "four members", spec: "controlPlane: {count: 4}", exits: 1,
      says: "; or add one, so that 5 members"),
    Row(
      "two members, stacked by default", spec: "controlPlane: {count: 2}", exits: 1,
      says: "error[etcd-two-members]"),
    Row(
      "nine members are tuning", spec: "controlPlane: {count: 9}", exits: 0,
      says: "warning[etcd-too-many-members]"),
    Row(
      "kubeadm lists two members", kubeadm(external(2)), exits: 1, says: "error[etcd-two-members]"),
    Row("kubeadm lists three members", kubeadm(external(3)), exits: 0, says: "passed: no findings"),
    Row(
      "kubeadm lists four members", kubeadm(external(4)), exits: 1,
      says: "error[etcd-even-member-count]"),

    // A leader stops at most 10s + 2s after its last renewal.
    Row(
      "leases overlap", spec: "controlPlane: {count: 3, \(Scheduler.flags("11s"))}", exits: 1,
      says: "error[leader-elect-overlap-possible]"),
    Row(
      "leases touch", spec: "controlPlane: {count: 3, \(Scheduler.flags("12s"))}", exits: 0,
      says: "note[leader-elect-overlap-possible]"),
    Row(
      "leases differ", spec: Scheduler.each(["15s", "30s", "15s"]), exits: 1,
      says: "error[leader-elect-durations-differ]"),
    Row(
      "leases agree", spec: Scheduler.each(["30s", "30s", "30s"]), exits: 0,
      says: "passed: no findings"),

    Row(
      "every member is listed", spec: listing(21, 22, 23), members, exits: 0,
      says: "passed: no findings"),
    Row(
      "a member is missing", spec: listing(21, 22), members, exits: 1,
      says: "error[etcd-servers-incomplete]"),
    Row(
      "a stranger is listed", spec: listing(21, 22, 23, 99), members, exits: 1,
      says: "error[etcd-servers-unknown-endpoint]"),
    Row(
      "the local member is listed", spec: "controlPlane: {count: 3, etcdEndpoints: local}",
      exits: 0, says: "passed: no findings"),

    Row(
      "three zones", spec: placed(in: "zone", "a", "b", "c"), exits: 0, says: "passed: no findings"),
    Row(
      "two zones", spec: placed(in: "zone", "a", "a", "b"), exits: 1,
      says: "error[two-zone-control-plane]"),
    Row(
      "one rack", spec: placed(in: "rack", "a", "a", "a"), exits: 0,
      says: "warning[single-point-of-failure]"),
    Row(
      "one hypervisor", spec: placed(in: "hypervisor", "a", "a", "a"), exits: 1,
      says: "error[single-point-of-failure]"),
    Row(
      "one rack on purpose", spec: placed(in: "rack", "a", "a", "a"),
      "requirements: {survive: [1 machine]}", exits: 0, says: "requirement met"),
    Row(
      "the endpoint is a node", spec: "controlPlane: {endpoint: \"10.0.0.1:6443\", \(addressed)}",
      exits: 1, says: "error[control-plane-endpoint-is-a-node]"),
    Row(
      "one load balancer", spec: three, "loadBalancers: {count: 1}", exits: 1,
      says: "error[lb-single-instance]"),
    Row(
      "two load balancers", spec: three, "loadBalancers: {count: 2, vip: 10.0.0.9}", exits: 0,
      says: "passed: no findings"),

    Row(
      "a zone is required but unknown", spec: three, flags: "--survive '1 zone'", exits: 1,
      says: "1 requirement not proven"),
    Row(
      "a count is required but unknown", kubeadm(endpoint), flags: "--survive '1 machine'",
      exits: 1, says: "error[requirement-unproven]"),
    Row(
      "a requirement is met in part", spec: three, flags: "--survive '1 machine'", exits: 0,
      says: "1 requirement met"),
    Row(
      "a suppression has expired",
      spec: three + "  # haplan: ignore[etcd-two-members] until=2020-01-01", exits: 1,
      says: "error[expired-suppression]"),
    Row(
      "a suppression holds",
      spec: "controlPlane: {count: 2}  # haplan: ignore[etcd-two-members] until=2999-01-01",
      exits: 0, says: "; the risk in shop is accepted"),
    Row(
      "a value is made up",
      spec: "controlPlane: {nodes: [m1, m2, m3]}  # replace: m3 with a real host", exits: 1,
      says: "error[placeholder-left]"),
    Row(
      "the value is confirmed", spec: "controlPlane: {nodes: [m1, m2, m3]}", exits: 0,
      says: "passed: no findings"),
    Row("no cluster is checked", template, exits: 1, says: "error[no-cluster-checked]"),
    Row(
      "no cluster is expected", template, flags: "--allow-empty", exits: 0, says: "nothing checked"),
  ])
  func `a certain fault fails the run`(_ row: Row) throws { try row.check() }

  private static let twoMasters =
    "[masters]\nm1\nm2\n[workers]\nw1\n[all:vars]\nkubernetes_version=1.33\n"
  private static let twoServers = twoMasters.replacing("masters", with: "k3s_servers")
  private static let defaultCount = [
    "main.tf":
      "variable \"control_plane_count\" {\n  default = 2\n}\nresource \"talos_machine_secrets\" \"this\" {}\n"
  ]

  private static let overriddenCount = defaultCount.merging([
    "terraform.tfvars.example": "control_plane_count = 3\n"
  ]) { $1 }

  private static func declaring(_ files: [String: String], _ key: String) -> [String: String] {
    let entry = "{name: shop, paths: [\(files.keys.sorted()[0])], \(key)}"
    return files.merging([".haplan.yaml": "clusters: [\(entry)]\n"]) { $1 }
  }

  @Test(arguments: [
    Row(
      "a group has a conventional name", ["hosts.ini": twoServers], exits: 1,
      says: "error[etcd-two-members]"),
    Row(
      "a hybrid group may add a node", ["hosts.ini": "[hybrid]\nh1\n" + twoServers],
      exits: 0, says: "paths: [hosts.ini] control-plane-group: k3s_servers"),
    Row(
      "the group is confirmed",
      declaring(["hosts.ini": twoMasters], "control-plane-group: masters"), exits: 1,
      says: "error[etcd-two-members]"),
    Row("a default has two nodes", defaultCount, exits: 1, says: "error[etcd-two-members]"),
    Row(
      "a sample overrides the default", overriddenCount, exits: 0,
      says: "control-planes: found passed: 1 warning"),
    Row(
      "the count is confirmed", declaring(overriddenCount, "control-planes: found"), exits: 1,
      says: "error[etcd-two-members]"),
    Row(
      "a guess breaks a requirement", overriddenCount, flags: "--survive '1 machine'", exits: 1,
      says: "error[requirement-unmet]"),
    Row(
      "a level lets the fault pass", spec: "controlPlane: {count: 2}", flags: "--fail-on never",
      exits: 0, says: "; the risk in shop is accepted"),
  ])
  func `a guess passes, and the output says how to confirm it`(_ row: Row) throws {
    try row.check()
  }

  private static let k3s = "token: secret\nkube-scheduler-arg: [leader-elect-lease-duration=11s]\n"
  private static let k3sPath = "etc/rancher/k3s/config.yaml"

  @Test(arguments: [
    Row("one node", spec: one, exits: 1, says: "error[etcd-single-member]"),
    Row(
      "one node in a lab", spec: one, "profile: lab", exits: 0,
      says: "passed: no findings in 1 file; shop is a lab"),
    Row(
      "the notes of a lab", spec: one, "profile: lab", flags: "-v", exits: 0,
      says: "note[etcd-single-member]"),
    Row(
      "one node for development", spec: one, "environment: dev", exits: 0,
      says: "lab, because the environment is dev"),
    Row("one node before production", spec: one, "env: pre-prod", exits: 0, says: "shop is a lab"),
    Row(
      "one node in production", spec: one, "environment: Production", exits: 1,
      says: "error[etcd-single-member]"),
    Row(
      "one node in a production region", spec: one, "env: eu-prod-1", exits: 1,
      says: "error[etcd-single-member]"),
    Row(
      "two nodes for development", spec: "controlPlane: {count: 2}", "environment: dev", exits: 1,
      says: "error[etcd-two-members]"),
    Row(
      "environments by name",
      [
        "all.yaml":
          "environments:\n  dev: {masters: 1, etcd: stacked}\n  prod: {masters: 3, etcd: stacked}\n"
      ], exits: 0, says: "dev is a lab"),
    Row(
      "an installer's single node", ["hosts.ini": "[kube_control_plane]\nm1\n[etcd]\nm1\n"],
      exits: 0, says: "is a lab"),
    Row("an unknown count", kubeadm(overlap), flags: "-v", exits: 0, says: "Profile lab"),
    Row(
      "an unknown count with an endpoint", kubeadm(endpoint, overlap), exits: 1,
      says: "error[leader-elect-overlap-possible]"),
    Row(
      "a first server", [k3sPath: k3s + "cluster-init: true\n"], flags: "-v", exits: 0,
      says: "Profile lab"),
    Row(
      "a joining server", [k3sPath: k3s + "server: https://10.0.0.1:6443\n"], exits: 1,
      says: "error[leader-elect-overlap-possible]"),
    Row(
      "no election in a lab", kubeadm(scheduler("leader-elect", "false")), exits: 0,
      says: "passed: no findings"),
    Row(
      "no election behind an endpoint", kubeadm(endpoint, scheduler("leader-elect", "false")),
      exits: 0, says: "warning[leader-elect-disabled]"),
  ])
  func `a lab is a choice`(_ row: Row) throws { try row.check() }

  @Test(arguments: ["controlPlane: {count: 4}", "controlPlane: {zones: {a: 2, b: 2}}", one])
  func `the printed command accepts the risk`(nodes: String) throws {
    let directory = try TemporaryDirectory(files: ["shop.yaml": "name: shop\n\(nodes)\n"])
    let lines = try directory.haplan("check shop.yaml").stdout.split(separator: "\n")
    let command = try #require(lines.first { $0.contains("--add-ignore") })

    #expect(try directory.haplan(String(command.trimmingPrefix("  haplan "))).status == 0)
    #expect(try directory.haplan("check shop.yaml").status == 0)
  }

  @Test(arguments: [("4", "", false), ("4", "-v", true), ("5", "", true)])
  func `a run that fails gives a healthy cluster one line`(
    count: String, flags: String, isWhole: Bool
  ) throws {
    let directory = try TemporaryDirectory(files: [
      "blog.yaml": "name: blog\nmasters: 3\netcd: stacked\n",
      "shop.yaml": "name: shop\ncontrolPlane: {count: \(count)}\netcd: stacked\n",
    ])
    let text = try directory.haplan("check \(flags) .").stdout
    #expect(text.contains("blog: etcd and the API servers survive"))
    #expect(text.contains("Read as  3 control-plane nodes") == isWhole, "\(text)")
  }
}
