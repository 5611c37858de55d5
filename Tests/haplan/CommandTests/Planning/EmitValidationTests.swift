import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Validates the output of `plan --emit` with the real programs that read it.
@Suite(.slow) struct EmitValidationTests {
  /// A program's output for a file, and whether it accepts the file.
  struct Verdict {
    let accepts: Bool
    let output: String
  }

  static func has(_ path: String) -> Bool { FileManager.default.isExecutableFile(atPath: path) }

  /// Returns the files with this name from every plan.
  private static func files(_ name: String) throws -> [(title: String, text: String)] {
    try (EmittedPlan.all.get() + EmittedPlan.complete.get()).flatMap { plan in
      try plan.files.filter { $0.hasSuffix("/\(name)") }.map {
        ("\(plan), \($0)", try plan.text($0))
      }
    }
  }

  /// Expects the program to accept every file, and to reject each one after a word is corrupted.
  private func expectTaken(
    _ name: String, word: String, by judge: (String) throws -> Verdict
  ) throws {
    let files = try Self.files(name)
    Sample.expectCases(files.count, atLeast: 20)
    var seen: Set<String> = []
    for file in files where seen.insert(file.text).inserted {
      let verdict = try judge(file.text)
      #expect(verdict.accepts, "\(file.title): \(verdict.output)")
    }

    // A slice may have no file for this program.
    guard let first = files.first?.text else { return }
    #expect(first.contains(word))
    #expect(try !judge(first.replacing(word, with: "no-\(word)")).accepts)
  }

  private static func judge(
    _ text: String, _ name: String, _ script: String, refusals: [String] = []
  ) throws -> Verdict {
    let directory = try TemporaryDirectory()
    let file = try directory.write(name, text)
    let result = try Haplan.shell(
      script, ["sh", file.path, directory.url.path], usesRealClients: name == "talos.yaml")
    let output = result.stdout + result.stderr
    return Verdict(
      accepts: result.status == 0 && !refusals.contains { output.contains($0) }, output: output)
  }

  static let haproxy = "/usr/sbin/haproxy"

  @Test(.requires("haproxy", has(haproxy)))
  func `HAProxy accepts the emitted configs`() throws {
    try expectTaken("haproxy.cfg", word: "balance") { text in
      try Self.judge(
        text, "haproxy.cfg", "\(Self.haproxy) -c -f \"$1\"", refusals: ["WARNING"])
    }
  }

  static let nginx = "/usr/sbin/nginx"

  @Test(.requires("nginx", has(nginx)))
  func `nginx accepts the emitted configs`() throws {
    try expectTaken("nginx.conf", word: "proxy_pass") { text in
      try Self.judge(
        text, "nginx.conf",
        "\(Self.nginx) -t -c \"$1\" -e \"$2/errors\" -g \"pid $2/pid;\"",
        refusals: ["[warn]"])
    }
  }

  static let keepalived = "/usr/sbin/keepalived"
  /// A non-loopback interface, because keepalived requires one that exists.
  private static let interface =
    (try? FileManager.default.contentsOfDirectory(atPath: "/sys/class/net"))?.sorted().first {
      $0.hasPrefix("e")
    }

  @Test(
    .requires(
      "keepalived, curl and a network interface",
      has(keepalived) && interface != nil && has("/usr/bin/curl")))
  func `keepalived accepts the emitted configs`() throws {
    try expectTaken("keepalived.conf", word: "virtual_router_id") { text in
      try Self.judge(
        text.replacing("eth0", with: Self.interface ?? ""), "keepalived.conf",
        "exec \(Self.keepalived) --config-test --use-file \"$1\"",
        refusals: ["Unknown", "missing", "SECURITY"])
    }
  }

  private static func isOnPath(_ program: String) -> Bool {
    (try? Haplan.shell("command -v \(program)", [], usesRealClients: true).status) == 0
  }

  /// Validation uses no network, because every config has a version and an address.
  @Test(.requires("kubeadm", isOnPath("kubeadm")))
  func `kubeadm accepts the emitted configs`() throws {
    let version = try Haplan.shell("kubeadm version -o short", []).stdout.split(separator: "\n")
      .joined()
    try expectTaken("kubeadm.yaml", word: "nodeRegistration") { text in
      // kubeadm rejects releases that are much older than itself.
      try Self.judge(
        text.replacing(/kubernetesVersion: .*/, with: "kubernetesVersion: \(version)"),
        "kubeadm.yaml",
        // `validate` rejects v1beta3 as deprecated, but `migrate` validates it too.
        "kubeadm config \(text.contains("v1beta3") ? "migrate --old-config" : "validate --config") \"$1\""
      )
    }
  }

  /// These commands only read and write files.
  @Test(.requires("talosctl", isOnPath("talosctl")))
  func `talosctl accepts the emitted patches`() throws {
    let base = try Haplan.shell(
      "talosctl gen config lab https://127.0.0.1:6443 --talos-version v1.12 -t controlplane -o -",
      [], usesRealClients: true)
    let directory = try TemporaryDirectory()
    let config = try directory.write("controlplane.yaml", base.stdout).path
    try expectTaken("talos.yaml", word: "hostname") { text in
      try Self.judge(
        text, "talos.yaml",
        "talosctl machineconfig patch '\(config)' --patch \"@$1\" -o \"$2/all\" && talosctl validate --strict -m metal -c \"$2/all\""
      )
    }
  }

  static let systemd = "/usr/bin/systemd-analyze"

  @Test(.requires("systemd-analyze", has(systemd)))
  func `systemd accepts the emitted units`() throws {
    let programs = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"]
    let stubs = try TemporaryDirectory()
    for program in programs {
      let stub = try stubs.write(program, "#!/bin/sh\n")
      try FileManager.default.setAttributes(
        [.posixPermissions: 0o755], ofItemAtPath: stub.path)
    }
    for program in programs {
      try expectTaken("\(program).service", word: "LimitNOFILE") { text in
        try Self.judge(
          text.replacing("/usr/local/bin/", with: stubs.url.path + "/"), "\(program).service",
          "\(Self.systemd) verify --man=no \"$1\"", refusals: [".service"])
      }
    }
  }

  static let ansible = "/usr/bin/ansible-inventory"

  @Test(.requires("ansible-inventory", has(ansible)))
  func `Ansible reads the hosts of the plan`() throws {
    var texts: Set<String> = []
    for plan in try EmittedPlan.all.get() where plan.tools.contains("kubespray") {
      guard texts.count < 6, texts.insert(try plan.text("inventory.yaml")).inserted else {
        continue
      }
      let result = try Haplan.shell(
        "\(Self.ansible) -i \"$1\" --list 2>/dev/null",
        ["sh", plan.directory.appendingPathComponent("inventory.yaml").path])
      let read = try result.json()
      func hosts(_ group: String) -> Int {
        ((read[group] as? [String: Any])?["hosts"] as? [String])?.count ?? 0
      }
      let table = try Haplan.run(["table", "-", "-o", "json"], text: plan.spec).clusters()
      let etcd = try #require(table.first?["etcd"] as? [String: Any])
      #expect(hosts("etcd") == etcd["members"] as? Int)
      let services = try #require(table.first?["services"] as? [[String: Any]])
      let classes = try #require(services.first?["tolerance"] as? [[String: Any]])
      let servers = classes.first { $0["class"] as? String == "api-server" }
      #expect(hosts("kube_control_plane") == servers?["total"] as? Int)
      let variables = (read["_meta"] as? [String: Any])?["hostvars"] as? [String: Any]
      #expect(variables?.count ?? 0 > 0)
    }
    Sample.expectCases(texts.count, atLeast: 6)
  }
}
