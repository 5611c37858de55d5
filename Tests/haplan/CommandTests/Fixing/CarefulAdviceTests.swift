import CommandTestSupport
import TestSupport
import Testing

/// Following haplan's advice breaks nothing that works, and overrules no decision of the user.
@Suite(.slow) struct CarefulAdviceTests {
  /// Returns the arguments of the first command that a text recommends.
  private func command(in output: String) throws -> String {
    String(try #require(output.firstMatch(of: /run:\s+haplan (.*)/), "\(output)").1)
  }

  @Test func `an unsafe fix to real config is only previewed`() throws {
    let files = try TemporaryDirectory(files: ["haproxy.cfg": SampleConfig.haproxy])
    try files.replace("inter 2s", with: "inter 40s", in: "haproxy.cfg")
    #expect(try command(in: files.haplan("check .").stdout) == "check --diff --unsafe-fixes .")
  }

  @Test func `a faulty spec needs one command`() throws {
    let files = try TemporaryDirectory(files: ["c.yaml": SampleConfig.twoSites])
    try files.replace("15s", with: "4s", in: "c.yaml")
    try files.haplan(command(in: files.haplan("check c.yaml").stdout))
    // Only the values that the fix made up are left.
    #expect(try files.haplan("check c.yaml").status == 1)
    #expect(
      try files.haplan("check --ignore placeholder-left,requirement-unproven c.yaml").status == 0)
  }

  @Test(arguments: [
    ("--add-ignore --select requirement-unmet --reason 'no third site'", ""),
    ("--write-baseline known.json", "--baseline known.json"),
  ])
  func `an accepted site outlasts a lease fault and its fix`(accept: String, options: String) throws
  {
    let files = try TemporaryDirectory(files: ["c.yaml": SampleConfig.twoSites])
    try files.haplan("check \(accept) c.yaml")
    let accepted = try files.snapshot()

    try files.replace("15s", with: "4s", in: "c.yaml")
    let output = try files.haplan("check \(options) c.yaml").stdout
    #expect(!output.contains("unused"))
    try files.haplan(command(in: output))
    #expect(try files.snapshot() == accepted)
    #expect(try files.haplan("improve c.yaml").stdout.contains("third site"))

    // A fourth node adds to the risk, but there is still no third site.
    try files.replace("etcd:", with: "    - {name: n4, domains: {site: east}}\netcd:", in: "c.yaml")
    let grown = try files.haplan("check \(options) c.yaml")
    #expect(grown.status == 1 && !grown.stdout.contains("improve --write"), "\(grown.stdout)")
  }

  @Test func `a forecast does not count on the fix for an accepted risk`() throws {
    let spec =
      "controlPlane: {count: 2}\netcd: stacked\nloadBalancers: [{name: front, kind: nginx}]\n"
    let files = try TemporaryDirectory(files: ["c.yaml": spec])
    #expect(try files.haplan("check c.yaml").stdout.contains("After the fix"))
    try files.haplan("check --add-ignore --select lb-single-instance --reason budget c.yaml")
    #expect(try !files.haplan("check c.yaml").stdout.contains("After the fix"))
  }

  @Test func `only an explicit unsafe fix removes a suppression that it did not resolve`() throws {
    let spec = "# haplan: ignore-file[etcd-two-members] on order\n" + SampleConfig.spec
    let files = try TemporaryDirectory(files: ["c.yaml": spec])
    #expect(try !files.haplan("check c.yaml").stdout.contains("--fix --unsafe-fixes"))
    try files.haplan("check --fix c.yaml")
    #expect(try files.read("c.yaml") == spec)
    try files.haplan("check --fix --unsafe-fixes c.yaml")
    #expect(try files.read("c.yaml") == SampleConfig.spec)
  }

  @Test(arguments: ["2019-03-31", "31.03.2099"])
  func `a bad expiry date is named`(date: String) throws {
    let files = try TemporaryDirectory(files: ["c.yaml": SampleConfig.twoSites])
    let result = try files.haplan("check --add-ignore --reason 'later until=\(date)' c.yaml")
    #expect(result.status != 0 && result.stderr.contains("until="), "\(result)")
    #expect(try files.read("c.yaml") == SampleConfig.twoSites)
  }

  @Test func `each command under one key keeps its own flags`() throws {
    let text = """
      masters: 3
      etcd: stacked
      flags: |
        kube-controller-manager --leader-elect=true
        kube-apiserver --etcd-servers=https://127.0.0.1:2379

      """
    let files = try TemporaryDirectory(files: ["c.yaml": text])
    #expect(try files.haplan("check --fix --unsafe-fixes c.yaml").status == 0)
    #expect(try files.read("c.yaml") == text)
  }

  @Test(arguments: [("", true), ("  kubelet --node-ip=10.7.0.1\n", false)])
  func `a value is fixed only if all of it was understood`(line: String, isFixed: Bool) throws {
    let text =
      "masters: 3\netcd: stacked\nflags: |\n  kube-scheduler --leader-elect-lease-duration=5s\n"
      + line
    let files = try TemporaryDirectory(files: ["c.yaml": text])

    #expect(try files.haplan("check --fix --unsafe-fixes c.yaml").status == (isFixed ? 0 : 1))
    #expect(try files.read("c.yaml") == (isFixed ? text.replacing("5s", with: "15s") : text))
  }

  @Test(arguments: [("v1.15.3", false), ("v1.16.0", true)])
  func `readyz is advised only for a release that has it`(version: String, isAdvised: Bool) throws {
    let healthz = SampleConfig.haproxy.replacing(
      "default-server", with: "option httpchk GET /healthz\n  default-server check-ssl verify none")
    let kubeadm = SampleConfig.kubeadm.replacing("v1.32.1", with: version)
      .replacing("v1beta4", with: "v1beta2")

    for proxy in [SampleConfig.haproxy, healthz] {
      let files = try TemporaryDirectory(files: ["kubeadm.yaml": kubeadm, "lb/haproxy.cfg": proxy])
      let output = try files.haplan("check -v .").stdout
      #expect(output.contains("/readyz") == isAdvised, "\(output)")
    }
  }

  @Test func `made-up backends are marked`() throws {
    let text = "masters: 3\netcd: stacked\nloadBalancer: {type: nlb, backends: [10.7.0.2:6443]}\n"
    let files = try TemporaryDirectory(files: ["c.yaml": text])
    try files.haplan("improve --write c.yaml")
    #expect(try files.haplan("check c.yaml").stdout.contains("error[placeholder-left]"))
  }

  @Test func `counts stay counts when a load balancer is added too`() throws {
    let text = """
      controlPlane: {zones: {w: 1, x: 1, z: 2}}
      etcd: stacked
      loadBalancers:
        - {name: front, kind: haproxy, domains: {zone: z}}

      """
    let files = try TemporaryDirectory(files: ["c.yaml": text])
    try files.haplan("improve --write c.yaml")
    let fixed = try files.read("c.yaml")
    #expect(fixed != text && fixed.contains(/zones: \{w: \d, x: \d, z: \d\}/), "\(fixed)")
  }

  @Test(arguments: [("", 3), ("--assume node=0.001", 1)])
  func `an availability replaces the default goals only if it can be computed`(
    rates: String, nodes: Int
  ) throws {
    let plan = try TemporaryDirectory().haplan("plan --zones 3 --availability 99% -o text \(rates)")
    #expect(plan.stdout.ranges(of: "control plane, etcd").count == nodes, "\(plan)")
  }

  @Test(arguments: ["x,y", "x,y --survive '1 node'", "x"])
  func `a plan accepts the loss of a zone that its request cannot avoid`(options: String) throws {
    let files = try TemporaryDirectory()
    try files.haplan("plan --zones \(options) > c.yaml")
    #expect(try files.haplan("check --fail-on warning c.yaml").status == 0)
  }

  @Test func `the suggested update keeps the options of the check`() throws {
    let files = try TemporaryDirectory(files: ["c.yaml": SampleConfig.spec, "ha.md": "# HA\n"])
    let table = "table --assume node=0.01 --survive '1 node' c.yaml"
    try files.haplan("\(table) --update ha.md")
    try files.replace("count: 3", with: "count: 5", in: "c.yaml")
    try files.haplan(command(in: files.haplan("\(table) --check ha.md").stderr))
    #expect(try files.haplan("\(table) --exact --check ha.md").status == 0)
  }

  @Test func `the help for a closed port sends each scheduler to its own node`() throws {
    let files = try TemporaryDirectory()
    for number in 1...3 {
      let start = "[Service]\nExecStart=/usr/bin/"
      try files.write(
        "node\(number)/kube-apiserver.service",
        start + "kube-apiserver --bind-address=10.7.0.\(number) --etcd-servers=http://db:2379\n")
      try files.write(
        "node\(number)/kube-scheduler.service",
        start + "kube-scheduler --master=https://127.0.0.1:6443\n")
    }
    #expect(try files.haplan("check .").stdout.contains(/help: .*each node's own/))
  }
}
