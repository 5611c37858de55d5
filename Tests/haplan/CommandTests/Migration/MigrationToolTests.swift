import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Runbooks use the commands of the tool that manages the cluster, and are valid shell.
@Suite struct MigrationToolTests {
  static let tools = ["kubeadm", "kubespray", "kops", "cluster-api", "none"]

  static let sides: [(title: String, from: String, to: String, words: [String])] = [
    (
      "1 to 3", MigrationCase.stacked([(1, "a")]),
      MigrationCase.stacked([(1, "a"), (2, "b"), (3, "c")]), ["--accept-outage"]
    ),
    (
      "5 to 3", MigrationCase.stacked([(1, "a"), (2, "b"), (3, "c"), (4, "a"), (5, "b")]),
      MigrationCase.stacked([(1, "a"), (2, "b"), (3, "c")]), []
    ),
    (
      "stacked to external", MigrationCase.stacked([(1, "a"), (2, "b"), (3, "c")]),
      MigrationCase.external(3, "{a: 1, b: 1, c: 1}"), []
    ),
    (
      "names that a shell would obey",
      Specs.spec(
        named: "it's", "controlPlane: {nodes: [\"m 1'; reboot #\", \"-oProxyCommand=x\"]}",
        "etcd: {topology: external, members: [{name: \"e$(id)\"}, {name: \"e`id`\"}, {name: \"x'y\"}]}"
      ),
      Specs.spec(
        named: "it's", "controlPlane: {nodes: [\"m 1'; reboot #\", \"x;reboot\"]}",
        "etcd: {topology: external, members: [{name: \"e`id`\"}, {name: \"x'y\"}, {name: \"\\\"e\"}, "
          + "{name: \"$(reboot)\"}, {name: \"a;id\"}]}"
      ), ["--dead", "e$(id)"]
    ),
  ]

  @Test(.slow, .requiresLinux(for: "GNU timeout"), arguments: tools, sides.map(\.title))
  func `every command is valid shell`(_ tool: String, _ title: String) throws {
    let side = try #require(Self.sides.first { $0.title == title })
    let directory = try TemporaryDirectory()
    try directory.write("from.yaml", side.from)
    try directory.write("to.yaml", side.to)
    let words = ["migrate", "from.yaml", "to.yaml", "--tool", tool] + side.words
    let result = try Haplan.run(words + ["-o", "json"], cwd: directory.url)
    #expect(result.status < 2, "\(result.stderr)")
    #expect(result.status == 0 || tool != "none")
    guard result.status == 0 else { return }
    let report = try result.json()
    var lines = try #require(report["environment"] as? [String])
    lines += runs(report["goNoGo"])
    for step in try #require(report["steps"] as? [[String: Any]]) {
      lines += runs(step["precheck"]) + (step["run"] as? [String] ?? []) + runs(step["verify"])
      lines += step["undo"] as? [String] ?? []
    }
    try directory.write("all.sh", lines.joined(separator: "\n") + "\n")
    let shell = try Haplan.shell("bash -n all.sh", ["sh"], cwd: directory.url)
    #expect(shell.status == 0, "\(shell.stderr)")
    // No part of a name may be executed, either locally or through ssh.
    // The checks would stop each block early, so the commands are unchained.
    try directory.write(
      "each.sh", lines.joined(separator: "\n").replacing(" &&\n", with: "\n") + "\n")
    try directory.write("play.sh", Self.stage + "set +e\n. ./each.sh </dev/null\n")
    _ = try Haplan.shell("exec bash play.sh", ["sh"], cwd: directory.url)
    #expect(!FileManager.default.fileExists(atPath: directory.file("obeyed").path))
    try fence(words, directory)
  }

  /// A shell with no real programs, in which an ssh stub evaluates its arguments as the remote
  /// shell would.
  private static let stage = """
    PATH=/nowhere
    id() { : >obeyed; }
    reboot() { : >obeyed; }
    sudo() { "$@"; }
    ssh() {
      [ "$1" = -n ] && shift
      if [ "$1" != -- ]; then
        case "$1" in -*) : >obeyed ;; esac
      fi
      shift 2
      eval "$*"
    }

    """

  /// Checks the code blocks of the Markdown checklist in a shell too.
  private func fence(_ words: [String], _ directory: TemporaryDirectory) throws {
    let page = try Haplan.run(words + ["-o", "markdown"], cwd: directory.url).stdout
    var isInside = false
    var code: [Substring] = []
    for line in page.split(separator: "\n", omittingEmptySubsequences: false) {
      if line.hasPrefix("```") { isInside.toggle() } else if isInside { code.append(line) }
    }
    #expect(!isInside && code.count > 5)
    try directory.write("page.sh", code.joined(separator: "\n") + "\n")
    let shell = try Haplan.shell("bash -n page.sh", ["sh"], cwd: directory.url)
    #expect(shell.status == 0, "\(shell.stderr)")
    #expect(page.contains("- [ ] "))
  }

  private func runs(_ checks: Any?) -> [String] {
    (checks as? [[String: Any]] ?? []).compactMap { $0["run"] as? String }
  }

  private func text(_ words: [String], _ from: String, _ to: String) throws -> Haplan.Result {
    let directory = try TemporaryDirectory()
    try directory.write("from.yaml", from)
    try directory.write("to.yaml", to)
    return try Haplan.run(["migrate", "from.yaml", "to.yaml"] + words, cwd: directory.url)
  }

  @Test(arguments: [
    ("kubeadm", "kubeadm token create", []), ("kubespray", "cluster.yml", ["--accept-outage"]),
    ("kops", "kops update cluster", ["--accept-outage"]),
    ("cluster-api", "\"replicas\":3", []),
  ])
  func `a managing tool adds etcd members itself`(
    _ tool: String, _ command: String, _ words: [String]
  ) throws {
    let side = Self.sides[0]
    let page = try text(["--tool", tool] + words, side.from, side.to)
    #expect(page.status == 0)
    #expect(page.stdout.contains(command))
    #expect(!page.stdout.contains("member add"))
  }

  /// kubespray, kOps and kubeadm before 1.29 add voting members instead of learners.
  @Test(arguments: [
    ("kubespray", "v1.33.2"), ("kops", "v1.33.2"), ("kubeadm", "v1.28.4"),
  ])
  func `adding a second voting member before it starts requires --accept-outage`(
    _ tool: String, _ version: String
  ) throws {
    let result = try text(
      ["--tool", tool], MigrationCase.stacked([(1, "a")], version: version),
      MigrationCase.stacked([(1, "a"), (2, "b"), (3, "c")], version: version))
    #expect(result.status == 1)
    #expect(result.stdout.contains("as a voting member before starting it"))
    #expect(result.stdout.contains("--accept-outage"))
  }

  @Test func `the tool is detected from the inputs`() throws {
    let inventory = """
      [kube_control_plane]
      n1 ansible_host=10.6.0.1
      n2 ansible_host=10.6.0.2
      n3 ansible_host=10.6.0.3

      [etcd]
      n1
      n2
      n3

      [kube_node]
      w1 ansible_host=10.6.0.9

      [k8s_cluster:children]
      kube_control_plane
      kube_node

      """
    let more = inventory.replacing(
      "n3 ansible_host=10.6.0.3\n",
      with: "n3 ansible_host=10.6.0.3\nn4 ansible_host=10.6.0.4\nn5 ansible_host=10.6.0.5\n"
    ).replacing("n3\n\n[kube_node]", with: "n3\nn4\nn5\n\n[kube_node]")
    let directory = try TemporaryDirectory()
    try directory.write("from/inventory.ini", inventory)
    try directory.write("to/inventory.ini", more)
    let result = try Haplan.run(["migrate", "from", "to", "-o", "json"], cwd: directory.url)
    let report = try result.json()
    #expect(report["tool"] as? String == "kubespray")
    let steps = try #require(report["steps"] as? [[String: Any]])
    #expect(
      steps.map { $0["target"] as? String ?? "" }.filter { $0.hasPrefix("n") } == [
        "n4", "n5", "n4", "n5", "n1, n2, n3, n4, n5",
      ])
    // With an unstarted voting member, quorum is 3 of 4 and the other 3 are up.
    let during = steps.compactMap { $0["during"] as? [String: Any] }
      .compactMap { $0["tolerates"] as? Int }
    #expect(during == [1, 1, 1, 1, 0, 1, 2, 2, 2])
  }

  /// The dumps have static pods with kubeadm's certificate paths.
  @Test func `kubeadm is also detected in dumps`() throws {
    let nodes = (1...5).map { "{name: cp-\($0), address: 10.30.\($0).10}" }.joined(separator: ", ")
    let directory = try TemporaryDirectory()
    try directory.write(
      "to.yaml", Specs.spec(named: "x", "controlPlane: {nodes: [\(nodes)]}", "etcd: stacked"))
    let result = try Haplan.run(
      ["migrate", "examples/bad/live-dump", directory.file("to.yaml").path, "-o", "json"])
    let report = try result.json()
    #expect(report["tool"] as? String == "kubeadm")
    let steps = try #require(report["steps"] as? [[String: Any]])
    #expect(
      steps.map { "\($0["action"] ?? "") \($0["target"] ?? "")" }.filter { $0.contains("cp-") }
        == ["provision cp-4", "provision cp-5", "add-api-server cp-4", "add-api-server cp-5"])
  }

  @Test(arguments: ["stock/talos", "stock/k0sctl", "stock/openshift"])
  func `distributions that manage etcd themselves are declined`(_ example: String) throws {
    let directory = try TemporaryDirectory()
    try directory.write("to.yaml", Self.sides[0].to)
    let words = ["migrate", "examples/\(example)", directory.file("to.yaml").path]
    let result = try Haplan.run(words)
    #expect(result.status == 2)
    #expect(result.stdout.isEmpty)
    #expect(result.stderr.contains("which manages etcd itself"), "\(result.stderr)")
  }

  /// remove-node.yml always removes the whole machine.
  @Test func `kubespray cannot remove a member from a machine that stays`() throws {
    let side = Self.sides[2]
    let result = try text(["--tool", "kubespray"], side.from, side.to)
    #expect(result.status == 1)
    #expect(result.stdout.contains("adds and removes an etcd member only"), "\(result.stdout)")
  }

  /// Each worker has its own list of API servers, which is updated only when kubespray runs on it.
  @Test func `kubespray workers are updated before old control-plane nodes are removed`() throws {
    let result = try text(
      ["--tool", "kubespray", "-o", "json"], Self.sides[2].from,
      MigrationCase.stacked([(4, "a"), (5, "b"), (6, "c")]))
    let steps = try #require(try result.json()["steps"] as? [[String: Any]])
    let scripts: [String] = steps.flatMap { $0["run"] as? [String] ?? [] }
    let lines = scripts.joined(separator: "\n").components(separatedBy: "\n")
    let told = try #require(lines.firstIndex { $0.contains("--name nginx-proxy") })
    let first = try #require(lines.firstIndex { $0.contains("remove-node.yml") })
    #expect(told < first)
    #expect(!lines[told - 1].contains("--limit"))
  }

  @Test func `kOps gets etcd members before their instance groups`() throws {
    let lines = try text(
      ["--tool", "kops", "--accept-outage"], Self.sides[0].from, Self.sides[0].to
    ).stdout.split(separator: "\n")
    let replace = try #require(lines.firstIndex { $0.contains("kops replace -f") })
    let create = try #require(lines.firstIndex { $0.contains("kops create instancegroup") })
    #expect(replace < create)
    let leaving = try text(["--tool", "kops"], Self.sides[1].from, Self.sides[1].to).stdout
    #expect(leaving.contains("kops delete instancegroup"))
  }

  @Test func `kubeadm's etcd pod is stopped by moving its manifest`() throws {
    let side = Self.sides[2]
    let result = try text(["--tool", "kubeadm"], side.from, side.to)
    #expect(result.status == 0)
    #expect(result.stdout.contains("sudo mv /etc/kubernetes/manifests/etcd.yaml"))
    #expect(!result.stdout.contains("disable --now etcd\n       ssh 10.8.0"))
    #expect(result.stdout.contains("ETCD_FILE=/etc/default/etcd"))
    #expect(result.stdout.contains("Prepare etcd-1 for etcd"))
  }

  @Test func `changes that Cluster API cannot make are declined`() throws {
    let even = try text(
      ["--tool", "cluster-api"], Self.sides[0].from, MigrationCase.stacked([(1, "a"), (2, "b")]))
    #expect(even.status == 1)
    #expect(even.stdout.contains("rejects an even number"))
    let external = try text(["--tool", "cluster-api"], Self.sides[2].from, Self.sides[2].to)
    #expect(external.status == 1)
    #expect(
      external.stdout.replacing("\n", with: " ").contains(
        "rejects a switch between local and external etcd"))
  }

  @Test func `Cluster API scales from one machine to three by replica count`() throws {
    let directory = try TemporaryDirectory()
    try directory.write(
      "kcp.yaml",
      "apiVersion: controlplane.cluster.x-k8s.io/v1beta1\nkind: KubeadmControlPlane\n"
        + "metadata: {name: elm}\nspec: {replicas: 1, version: v1.31.3}\n")
    let words = ["migrate", "kcp.yaml", "--survive", "node=1"]
    let result = try Haplan.run(words, cwd: directory.url)
    #expect(result.status == 0 && result.stdout.contains("\"replicas\":3"), "\(result)")
  }
}
