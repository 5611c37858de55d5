import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Reads the output of `plan --emit` back with haplan.
@Suite(.slow) struct EmitTests {
  @Test(.disabled(if: Sample.isPartial, "a slice has only some of the plans"))
  func `the test plans cover every kind`() throws {
    let plans = try EmittedPlan.all.get()
    #expect(plans.count >= 60)
    #expect(Set(plans.map(\.title)).count >= 35)
    for choice in EmittedPlan.choices {
      #expect(plans.contains { $0.tools == choice }, "\(choice)")
    }
    let specs = plans.map(\.spec)
    #expect(specs.contains { $0.contains("etcd: stacked") })
    #expect(specs.contains { $0.contains("clientURL") || $0.contains("{name: etcd-1, domains") })
    // A mixed topology has both stacked and external members.
    #expect(specs.contains { $0.contains("node: master-1}") && $0.contains("{name: etcd-3, dom") })
  }

  @Test func `every emitted file is listed`() throws {
    for plan in try EmittedPlan.all.get() {
      let expected = [
        "Latency is not modeled", "share one layer 2 network", "new machine",
        "Not covered: the load balancer", "Assumed: the cluster must survive",
        "Trade-off: etcd gets its own default election timeout",
        "Assumed: the cluster was installed with kubespray 2.31",
      ]
      let notices = plan.result.stderr.split(separator: "\n").filter {
        !expected.contains(where: $0.contains)
      }
      #expect(plan.result.status == 0 && notices.isEmpty, "\(plan): \(notices)")
      let listed = plan.result.stdout.split(separator: "\n").map(String.init).sorted()
      #expect(try listed == plan.files.map { plan.directory.path + "/" + $0 }.sorted(), "\(plan)")
    }
  }

  /// The files must form one cluster with the same figures as the plan's spec.
  @Test func `the directory reads back as the plan`() throws {
    for plan in try EmittedPlan.all.get() {
      // kubespray up to 2.30 connects the controllers through the load balancer.
      let usesEndpoint = try plan.text("cluster.yaml").contains("connectsTo: endpoint")
      let paths = ["controllerManager", "scheduler"].map { "\n    \($0): {connectsTo: endpoint}" }
        .joined()
      let spec = plan.spec.replacing("\n  etcd:", with: (usesEndpoint ? paths : "") + "\n  etcd:")

      let planned = try Haplan.run(["table", "-", "-o", "json"], text: spec).clusters()
      let read = try Haplan.run(["table", plan.directory.path, "-o", "json"]).clusters()
      #expect(planned.count == 1 && read.count == 1, "\(plan)")
      for key in ["name", "etcd", "services"] {
        let one = planned.first?[key] as? NSObject
        #expect(one != nil && one == read.first?[key] as? NSObject, "\(plan): \(key)")
      }

      // The files add a DNS name if the plan has no load balancer, so their verdict covers the endpoint too.
      var verdict = try #require(planned.first?["verdict"] as? String)
      if try plan.text("cluster.yaml").contains("kind: dns") {
        #expect(!plan.spec.contains("loadBalancers:"), "\(plan)")
        verdict = verdict.replacing("etcd and the API servers survive", with: "survives")
      }
      #expect(verdict == read.first?["verdict"] as? String, "\(plan)")
    }
  }

  @Test func `placeholders cause the only warnings`() throws {
    for plan in try EmittedPlan.all.get() {
      let check = try Haplan.run(
        ["check", "--profile", "prod", "-o", "json", plan.directory.path])
      var loud = try check.findings().filter { $0["severity"] as? String != "note" }
      // A plan accepts the loss of one of several zones only if the user has stated the goals.
      let offersSeveralZones = Set(plan.request.matches(of: /zone-\d/).map(\.output)).count > 1
      if offersSeveralZones, plan.result.stderr.contains("Assumed: the cluster must survive") {
        loud.removeAll { $0["category"] as? String == "failure-domain" }
      }
      let others = loud.filter { $0["rule"] as? String != "placeholder-left" }
      #expect(others.isEmpty, "\(plan): \(others.map { $0["message"] ?? "" })")
      #expect(try check.problems().isEmpty, "\(plan)")
      // Exactly the files that contain a placeholder are reported.
      let told = loud.compactMap { ($0["location"] as? [String: Any])?["path"] as? String }
      let open = try plan.files.filter {
        try $0 != "README.md" && plan.text($0).contains("# replace: ")
      }
      #expect(Set(told) == Set(open.map { plan.directory.path + "/" + $0 }), "\(plan)")
    }
  }

  private static let nets = ["192.0.2.", "198.51.100.", "203.0.113."]

  private static func isOpen(_ text: some StringProtocol) -> Bool {
    nets.contains { text.contains($0) }
  }

  /// The marker is on the same line, or on the previous one if the format has no trailing comments.
  @Test func `each placeholder address is marked`() throws {
    var count = 0
    for plan in try EmittedPlan.all.get() {
      for path in try plan.files where path != "README.md" {
        let lines = try plan.text(path).split(separator: "\n", omittingEmptySubsequences: false)
        for (index, line) in lines.enumerated() where Self.isOpen(line) {
          let marks = ["# replace: address of ", "# replace: VIP of "]
          #expect(
            marks.contains { line.contains($0) || index > 0 && lines[index - 1].hasPrefix($0) },
            "\(plan), \(path): \(line)")
          count += 1
        }
      }
    }
    Sample.expectCases(count, atLeast: 1001)
  }

  @Test func `specified names and addresses are used`() throws {
    let request = """
      apiVersion: haplan.dev/v1alpha1
      kind: PlanRequest
      spec:
        zones:
          - name: a
            machines:
              - {name: cp-a, address: "2001:4860::a"}
              - {name: lb-a, address: 10.1.0.5, role: load-balancer}
          - name: b
            machines:
              - {name: cp-b, address: "2001:4860::b"}
              - {name: lb-b, address: 10.2.0.5, role: load-balancer}
          - {name: c, role: witness, machines: [{name: tie, address: 10.3.0.9, role: etcd}]}
        loadBalancers: 2
        survive: [1 zone]
        virtualAddress: 10.1.0.4
      """
    let directory = try TemporaryDirectory()
    let words = ["--emit", "systemd,haproxy", "--output-dir", directory.file("out").path]
    let result = try Haplan.run(["plan", "-"] + words, text: request)
    #expect(result.status == 0, "\(result.stderr)")
    let servers = "server cp-a [2001:4860::a]:6443\n    server cp-b [2001:4860::b]:6443\n"
    #expect(try directory.read("out/lb-a/haproxy.cfg").hasSuffix(servers))
    #expect(
      try directory.read("out/tie/etcd.service").contains("etcd-2=https://[2001:4860::b]:2380"))
    // kube-proxy is privileged, so nodes do not become Ready without this flag.
    #expect(
      try directory.read("out/cp-a/kube-apiserver.service").contains("--allow-privileged=true"))
    let check = try Haplan.run(["check", directory.file("out").path, "-o", "json"])
    #expect(try check.problems().isEmpty)
    #expect(try check.findings().allSatisfy { $0["rule"] as? String != "placeholder-left" })
  }

  // MARK: Output directory

  private static let plan = ["plan", "--zones", "a,b,c", "--survive", "zone=1"]

  @Test func `an existing directory is not overwritten`() throws {
    let directory = try TemporaryDirectory()
    let words = Self.plan + ["--emit", "kubeadm", "--output-dir", directory.file("out").path]
    #expect(try Haplan.run(words).status == 0)
    // Repeating the same command changes nothing and succeeds.
    #expect(try Haplan.run(words).status == 0)
    try directory.write("out/master-2/kubeadm.yaml", "mine")
    try directory.write("out/notes.txt", "mine")
    let refused = try Haplan.run(words)
    #expect(refused.status == 2 && refused.stdout.isEmpty)
    #expect(refused.stderr.contains("already contains master-2/kubeadm.yaml"))
    #expect(try directory.read("out/master-2/kubeadm.yaml") == "mine")
    let forced = try Haplan.run(words + ["--overwrite"])
    #expect(forced.status == 0 && forced.stderr.contains("that were not generated or changed"))
    #expect(forced.stderr.contains("notes.txt"))
    #expect(try directory.read("out/master-2/kubeadm.yaml").contains("JoinConfiguration"))
    #expect(try FileManager.default.contentsOfDirectory(atPath: directory.url.path) == ["out"])
  }

  @Test func `a failed write leaves the directory unchanged`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("file", "mine")
    for path in ["file", "file/out"] {
      let result = try Haplan.run(
        Self.plan + ["--emit", "kubeadm", "--output-dir", directory.file(path).path])
      #expect(result.status == 2 && !result.stderr.isEmpty && result.stdout.isEmpty)
    }
    #expect(try directory.read("file") == "mine")
    #expect(try FileManager.default.contentsOfDirectory(atPath: directory.url.path) == ["file"])
  }

  @Test(arguments: [
    (["--emit", "kubeadm"], "--output-dir"),
    (["--output-dir", "x"], "--emit"),
    (["--emit", "ansible", "--output-dir", "x"], "expected one of kubeadm, systemd"),
    (["--emit", "kubeadm,systemd", "--output-dir", "x"], "both manage the control plane"),
    (["--emit", "haproxy", "--emit", "nginx", "--output-dir", "x"], "choose one"),
    (["--emit", "keepalived", "--output-dir", "x"], "--load-balancers 2"),
    (
      ["--emit", "kubeadm", "--output-dir", "x", "--kubernetes-version", "v1.21.0"],
      "1.22 or later"
    ),
    (
      ["--emit", "kubeadm", "--output-dir", "x", "--kubernetes-version", "new"],
      "not a Kubernetes version"
    ),
  ])
  func `output that cannot be emitted is reported`(_ words: [String], _ message: String) throws {
    let result = try Haplan.run(Self.plan + words)
    #expect(result.status == 2 && result.stdout.isEmpty)
    #expect(result.stderr.contains(message), "\(result.stderr)")
    #expect(!FileManager.default.fileExists(atPath: Haplan.root.path + "/x"))
  }

  @Test func `running out of documentation addresses is reported`() throws {
    let directory = try TemporaryDirectory()
    let request = """
      apiVersion: haplan.dev/v1alpha1
      kind: PlanRequest
      spec:
        zones: [a]
        topology: external
        limits: {members: 1, nodes: 300}
        survive: [253 api-server]
      """
    let words = ["plan", "-", "--emit", "haproxy", "--output-dir", directory.file("out").path]
    let result = try Haplan.run(words + ["--load-balancers", "1"], text: request)
    #expect(result.status == 2)
    #expect(result.stderr.contains("placeholder addresses for only 253 machines"))
    #expect(!FileManager.default.fileExists(atPath: directory.file("out").path))
  }

  @Test func `an infeasible request writes nothing`() throws {
    let directory = try TemporaryDirectory()
    let result = try Haplan.run([
      "plan", "--zones", "a,b", "--survive", "zone=1", "--emit", "kubeadm", "--output-dir",
      directory.file("out").path,
    ])
    #expect(result.status == 1 && result.stderr.contains("not possible"))
    #expect(!FileManager.default.fileExists(atPath: directory.file("out").path))
  }
}

extension Haplan.Result {
  /// Returns the clusters in `table -o json` output.
  func clusters() throws -> [[String: Any]] { try json()["clusters"] as? [[String: Any]] ?? [] }
}
