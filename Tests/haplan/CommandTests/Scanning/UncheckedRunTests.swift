import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// CI never passes in silence what it did not check.
@Suite struct UncheckedRunTests {
  private func directory(_ files: [String: String]) throws -> TemporaryDirectory {
    let directory = try TemporaryDirectory()
    for (path, text) in files { try directory.write(path, text) }
    return directory
  }

  private func check(_ words: String..., in directory: TemporaryDirectory) throws -> Haplan.Result {
    try Haplan.run(["check"] + words + ["."], cwd: directory.url)
  }

  private static let template =
    "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n{% if ha %}\n"
    + "controlPlaneEndpoint: {{ vip }}\n{% endif %}\n"

  private static let webhook = """
    apiVersion: admissionregistration.k8s.io/v1
    kind: MutatingWebhookConfiguration
    metadata:
      name: stamp
    webhooks:
      - name: stamp.example.org
        clientConfig: {service: {namespace: stamp, name: stamp}}
        rules: [{apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: ["*"]}]

    """

  private static func twoZones(_ extra: String...) -> String {
    Specs.spec(
      named: "prod", "controlPlane:", "  nodes:", "    - {name: cp1, domains: {zone: a}}",
      "    - {name: cp2, domains: {zone: b}}", "    - {name: cp3, domains: {zone: a}}",
      "etcd: stacked") + extra.map { "  \($0)\n" }.joined()
  }

  @Test func `a run without a verdict fails, unless that is allowed`() throws {
    let directory = try directory(["roles/k8s/templates/kubeadm.yaml.j2": Self.template])
    let plain = try check(in: directory)
    #expect(plain.status == 1 && plain.stdout.contains("error[no-cluster-checked]"))
    #expect(try check("--survive", "1 node", in: directory).status == 1)
    #expect(try !check("--allow-empty", in: directory).stdout.contains("no-cluster-checked"))
    try directory.write(
      ".haplan.yaml", "overrides: [{paths: [prod/], requirements: {dataLoss: 1h}}]\n")
    #expect(try check(in: directory).status == 1)
  }

  @Test func `a webhook is reported without a cluster, and between two clusters`() throws {
    let directory = try directory(["addons/stamp.yaml": Self.webhook])
    #expect(try check(in: directory).stdout.contains("[webhook-blocks-control-plane]"))
    try directory.write("east/cluster.yaml", Specs.sound)
    try directory.write("west/cluster.yaml", Self.twoZones())
    #expect(try check(in: directory).stdout.contains("[webhook-blocks-control-plane]"))
  }

  @Test(arguments: [("  name: stamp\n", "\tname: stamp\n"), ("webhooks:", "webhooks:\u{A0}")])
  func `a damaged webhook manifest is named`(_ old: String, _ new: String) throws {
    let text = Self.webhook.replacing(old, with: new, maxReplacements: 1)
    let result = try check(in: directory(["cluster.yaml": Specs.sound, "stamp.yaml": text]))
    #expect(result.stderr.contains("skipped stamp.yaml"), "\(result.stderr)")
  }

  @Test func `config that .gitignore hides is named, but a backup is not`() throws {
    let files = [".gitignore": "real/\n*.bak\n", "real/c.yaml": Specs.sound, "c.yaml": Specs.sound]
    let directory = try directory(files.merging(["c.yaml.bak": Specs.sound]) { $1 })
    let notices = try check(in: directory).stderr
    #expect(notices.contains("skipped real: listed in .gitignore") && !notices.contains(".bak"))
  }

  @Test func `a saved installer is read like a piped one`() throws {
    let script = "#!/bin/sh\nINSTALL_K3S_SKIP_DOWNLOAD=true sh install.sh server --cluster-init\n"
    let directory = try directory(["up.sh": script])
    let inputs = try Haplan.run(["inputs", "up.sh"], cwd: directory.url)
    #expect(inputs.status == 0 && inputs.stdout.contains("k3s"), "\(inputs.stdout)")
  }

  @Test func `unproven requirements are counted, and fail the run`() throws {
    let hosts = "[kube_control_plane]\ncp1\ncp2\ncp3\n[etcd:children]\nkube_control_plane\n"
    let directory = try directory(["hosts.ini": hosts])
    let before = try check("--survive", "1 zone", in: directory)
    #expect(before.status == 1 && before.stdout.contains(", 1 requirement not proven"))
    #expect(try Haplan.run(["init", "--clusters"], cwd: directory.url).status == 0)
    #expect(try check("--survive", "1 zone", in: directory).status == 1)
  }

  @Test func `a nested config that hides a requirement is reported until it repeats it`() throws {
    let policy = "requirements: {survive: [1 machine]}\n"
    let directory = try directory([
      ".haplan.yaml": policy, "prod/.haplan.yaml": "profile: prod\n", "prod/c.yaml": Specs.sound,
    ])
    let hidden = "\"1 machine\" is not checked: prod/.haplan.yaml hides .haplan.yaml"
    #expect(try check(in: directory).stdout.contains(hidden))
    try directory.write("prod/.haplan.yaml", policy)
    #expect(try !check(in: directory).stdout.contains("not checked"))
  }

  @Test func `removing a cluster with requirements needs a reason`() throws {
    let required = Self.twoZones("requirements: {survive: [1 machine]}")
    let lab = Specs.spec(named: "lab", "controlPlane: {count: 1}", "etcd: stacked")
    let directory = try directory([
      "old/prod.yaml": required, "old/lab.yaml": lab, "new/lab.yaml": lab,
    ])
    #expect(try Haplan.run(["diff", "old", "new"], cwd: directory.url).status == 1)
    try directory.write("new/.haplan.yaml", "# haplan: ignore[regression] prod was retired\n")
    let accepted = try Haplan.run(["diff", "old", "new"], cwd: directory.url)
    #expect(
      accepted.status == 0 && accepted.stdout.contains("prod was retired"), "\(accepted.stdout)")
  }

  @Test(arguments: ["site", "region"])
  func `a failure domain that holds every node is named`(_ level: String) throws {
    let spec = Self.twoZones().replacing("zone: a}}\n  etcd", with: "zone: c}}\n  etcd")
      .replacing("{zone:", with: "{\(level): north, zone:")
    let text = try check(in: directory(["c.yaml": spec])).stdout
    #expect(text.contains("\(level) north stays up"), "\(text)")
    #expect(!text.contains("[single-point-of-failure]"))
  }

  @Test(arguments: [("1.34.1", true), ("1.41.0", false)])
  func `a release outside the tables gets no error for a flag`(_ version: String, _ isKnown: Bool)
    throws
  {
    let spec = Specs.spec(
      named: "c", "kubernetesVersion: v\(version)",
      "controlPlane: {count: 3, apiServer: {flags: {etcd-sharding: \"2\"}}}", "etcd: stacked")
    let result = try check(in: directory(["c.yaml": spec]))
    #expect(result.status == (isKnown ? 1 : 0))
    #expect(result.stdout.contains("the flags that Kubernetes 1.41 accepts") != isKnown)
  }

  @Test func `the starter spec is labeled until it is edited`() throws {
    let directory = try directory(["roles/k8s/templates/kubeadm.yaml.j2": Self.template])
    let starter = try Haplan.run(["init", "--print"], cwd: directory.url).stdout
    #expect(!starter.contains("\nsources:"), "a fragment became a cluster")
    try directory.write("cluster.yaml", starter)
    #expect(try check(in: directory).stdout.contains("the starter spec has not been edited"))
    try directory.write("cluster.yaml", starter.replacing("name: prod", with: "name: shop"))
    #expect(try !check(in: directory).stdout.contains("starter"))
  }

  @Test func `annotations mark every node in the zone that holds the quorum`() throws {
    let directory = try directory([
      "c.yaml": Self.twoZones(), ".haplan.yaml": "requirements: {survive: [1 zone]}\n",
    ])
    let source = Self.twoZones().split(separator: "\n")
    let marked = try check("-o", "github", in: directory).stdout.split(separator: "\n")
      .filter { $0.contains("title=requirement-unmet") }
      .compactMap { $0.firstMatch(of: /,line=(\d+)/).flatMap { Int($0.1) } }
      .map { source[$0 - 1].firstMatch(of: /cp\d/)?.0 }
    #expect(marked == ["cp1", "cp3"])
  }

  @Test func `the Markdown summary gives the reason for a suppression, and no fix`() throws {
    let spec = "# haplan: ignore-file[two-zone-control-plane] third room in May\n" + Self.twoZones()
    let text = try check("-o", "markdown", in: directory(["c.yaml": spec])).stdout
    #expect(text.contains(", 1 suppressed") && text.contains("| third room in May |"), "\(text)")
    #expect(!text.contains("Fix"))
  }
}
