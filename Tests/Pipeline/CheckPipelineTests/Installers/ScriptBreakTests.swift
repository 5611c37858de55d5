import CheckPipeline
import Reports
import Rules
import Testing

/// A script's command is reported if the shell ends it before its last flag.
@Suite struct ScriptBreakTests {
  private static let rule = "unit-command-ends-early"

  private static func labels(_ text: String, path: String = "install.sh") throws -> [String?] {
    let findings = try CheckedDirectory.check([(path, text + "\n")]).report.findings
    return findings.filter { $0.rule == rule && $0.severity == .warning }.map(\.label)
  }

  @Test(arguments: [
    ("curl -sfL https://get.k3s.io | sh -s - server", "--cluster-init"),
    ("kubeadm init --upload-certs", "--control-plane-endpoint 10.0.0.9:6443"),
    ("ssh cp2 sudo kubeadm join 10.0.0.9:6443", "--control-plane | tee join.log"),
    ("k0s install controller", "--token-file /etc/k0s/token"), ("etcd", "-name e1"),
    ("kube-scheduler --kubeconfig=/etc/scheduler.conf", "--leader-elect=true"),
    ("kube-vip manifest pod --arp --address 10.0.0.9", "--controlplane"),
  ])
  func `each supported command needs its backslash`(_ start: String, _ rest: String) throws {
    #expect(try Self.labels("#!/bin/sh\n\(start)\n  \(rest)") == ["missing backslash"])
    #expect(try Self.labels("#!/bin/sh\n\(start) \\\n  \(rest)").isEmpty)
  }

  @Test(arguments: [
    (" \\ ", "text after the backslash"), (" \\ # first node", "text after the backslash"),
    (" # first node", "missing backslash"), ("\n  --debug", "missing backslash"),
    (" \\\n  # --debug \\", "continues into a comment or an empty line"),
    (" \\\n", "continues into a comment or an empty line"),
  ])
  func `one finding names the cause`(_ lineEnd: String, _ label: String) throws {
    #expect(try Self.labels("k3s server --node-ip 10.0.0.1\(lineEnd)\n  --cluster-init") == [label])
  }

  @Test(arguments: [
    "command=(\n  kubeadm init\n  --upload-certs\n)",
    "case $1 in\n  init)\n    kubeadm init\n    ;;\n  --help|-h) usage ;;\nesac",
    "kubeadm init \\\n{% if ha %}\n  --upload-certs\n{% endif %}",
    "kubeadm init\nhelm install cilium cilium/cilium\n  --wait",
    "cat <<EOF\nkubeadm init\n  --upload-certs\nEOF",
  ])
  func `other lines that start with a flag are not reported`(_ script: String) throws {
    #expect(try Self.labels("#!/bin/bash\n" + script).isEmpty)
  }

  @Test func `a space after the backslash that stops etcd is one error`() throws {
    let script = "#!/bin/sh\netcd --name e1 \\ \n  --data-dir /var/lib/etcd\n"
    let findings = try CheckedDirectory.check([("etcd.sh", script)]).report.findings
    #expect(findings.filter { $0.severity > .note }.map(\.rule) == ["argument-refused"])
    #expect(findings.contains { $0.help?.hasSuffix("after the backslash") == true })
  }

  @Test func `cloud-init is checked, but documentation and Ansible's command module are not`()
    throws
  {
    let command = "kubeadm init --apiserver-advertise-address 10.0.0.1\n      --upload-certs"
    let cloudInit = "#cloud-config\nruncmd:\n  - |\n      \(command)"
    #expect(try Self.labels(cloudInit, path: "user-data.yaml").count == 1)
    #expect(try Self.labels(cloudInit.replacing("|", with: ">"), path: "user-data.yaml").isEmpty)
    #expect(try Self.labels("```sh\n\(command)\n```", path: "README.md").isEmpty)
    #expect(try Self.labels("- command: |\n      \(command)", path: "tasks.yml").isEmpty)
  }

  @Test(arguments: [
    ("--server https://10.0.0.1:6443", [rule]), ("--debug", [rule, "servers-join-nobody"]),
  ])
  func `a server that lost its join address gets one finding`(_ lost: String, _ rules: [String])
    throws
  {
    let files = [
      ("s1/install.sh", "#!/bin/sh\nk3s server --cluster-init --node-ip 10.0.0.1\n"),
      ("s2/install.sh", "#!/bin/sh\nk3s server --node-ip 10.0.0.2\n  \(lost)\n"),
      (
        "s3/install.sh", "#!/bin/sh\nk3s server --node-ip 10.0.0.3 --server https://10.0.0.1:6443\n"
      ),
    ]
    let findings = try CheckedDirectory.check(files).report.findings.filter { $0.severity > .note }
    #expect(Set(findings.map(\.rule)) == Set(rules))
  }
}
