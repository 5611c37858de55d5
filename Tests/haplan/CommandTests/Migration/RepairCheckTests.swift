import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Runs the checks of a repair with stand-ins, to see that each stops for the right reason.
@Suite struct RepairCheckTests {
  /// Returns the lines of a procedure from the first that has `start` to the first after it that has `end`.
  private func commands(
    from start: String, to end: String, _ options: [String], _ files: [String: String]
  )
    throws -> String
  {
    let text = try ManagingToolLawTests.run(
      ["migrate", "--merge", ".", "-o", "markdown"] + options, files
    ).output
    let lines = text.components(separatedBy: "\n").drop { !$0.contains(start) }
    let last = try #require(lines.firstIndex { $0.contains(end) }, "\(text)")
    let chain = lines[...last].joined(separator: "\n")
    return "stop() { echo \"STOP: $*\"; return 1; }\n" + chain
      + (chain.hasSuffix("&&") ? "\n" : " &&\n") + "echo passed"
  }

  /// Runs a script on a PATH that has only these programs, and a few text tools.
  private func run(_ script: String, with programs: [String: String]) throws -> String {
    let directory = try TemporaryDirectory()
    for (name, body) in programs { try directory.write("bin/\(name)", "#!/bin/sh\n\(body)\n") }
    let setup =
      "mkdir -p bin; for tool in grep sed seq; do ln -s $(command -v $tool) bin/; done; chmod +x bin/* 2>/dev/null"
    return try Haplan.shell("\(setup)\nPATH=$PWD/bin\n\(script)", [], cwd: directory.url).stdout
  }

  private static let members = ["members.txt": ManagingToolLawTests.members]
  private static let recovery = ["--tool", "kubeadm", "--dead", "n2,n3", "--recover"]

  @Test(
    arguments: [
      ("3.6.5", "3.4.23", nil, false), ("3.6.5", "3.6.5", nil, false),
      ("3.6.5", "3.6.5", "3.6.5", true),
      ("3.6.5", "3.4.23", "3.5.9", false), ("3.5.21", "3.5.21", nil, true),
      ("3.4.23", "3.4.23", nil, true),
      ("", "3.5.21", "3.5.21", false),
    ] as [(String, String, String?, Bool)])
  func `a recovery needs a restore tool that is as new as etcd`(
    etcd: String, etcdctl: String, etcdutl: String?, passes: Bool
  ) throws {
    func tool(_ version: String, restores: Bool) -> String {
      "case $1 in version) echo 'tool version: \(version)' ;; endpoint) echo '{\"version\":\"\(etcd)\"}' ;; "
        + "snapshot) echo \(restores ? "'  --data-dir'" : "save") ;; esac"
    }
    var programs = ["etcdctl": tool(etcdctl, restores: !etcdctl.hasPrefix("3.6"))]
    programs["etcdutl"] = etcdutl.map { tool($0, restores: true) }
    let script = try commands(from: "minor()", to: "install etcdutl", Self.recovery, Self.members)
    let output = try run(script.replacing("/etc/kubernetes", with: "."), with: programs)
    #expect(output.hasPrefix(passes ? "passed" : "STOP: install etcdutl 3."), "\(output)")
  }

  @Test(
    arguments: [
      (nil, "STOP: install etcdctl"), ("exit 1", "STOP: etcdctl cannot reach etcd"),
      ("true", "STOP: etcd reports no NOSPACE alarm"), ("echo alarm:NOSPACE", "passed"),
    ] as [(String?, String)])
  func `a missing or failing etcdctl is not the absence of an alarm`(
    etcdctl: String?, result: String
  ) throws {
    var files = Self.members
    files["alarms.txt"] = "$ etcdctl alarm list\nmemberID:2586 alarm:NOSPACE\n"
    let script = try commands(
      from: "command -v etcdctl", to: "no NOSPACE alarm", ["--tool", "kubeadm"], files)
    let output = try run(script, with: etcdctl.map { ["etcdctl": $0] } ?? [:])
    #expect(output.contains(result), "\(output)")
  }

  @Test(arguments: [(3, "passed"), (999, "STOP: kube-apiserver is still running")])
  func `an external recovery waits until the API servers have stopped`(seconds: Int, result: String)
    throws
  {
    let files = ["cluster.yaml": "installer: kubeadm\nmasters: [m1, m2]\netcd: [e1, e2, e3]\n"]
    let script = try commands(
      from: "pgrep -x kube-apiserver", to: "is still running", ["--dead", "e2,e3", "--recover"],
      files)
    let clock = "now=0; sleep() { now=$((now + $1)); }; pgrep() { [ $now -lt \(seconds) ]; }\n"
    #expect(try run(clock + script, with: [:]) == result + "\n")
  }

  @Test(arguments: [
    ("config.yaml", "server: https://a:9345\ntoken: x\n", "passed"),
    (
      "config.yaml.d/50-rancher.yaml",
      "{\n  \"server\": \"https://a:9345\",\n  \"token\": \"x\"\n}\n", "passed"
    ),
    ("config.yaml", "token: x\n", "STOP: restore the config, and set server"),
    (
      "config.yaml", "server: https://a:9345\ntoken-file: /missing\n",
      "STOP: the config has no token"
    ),
    (
      "config.yaml", "server: https://a:9345\ntoken: x\nprofile: cis\n",
      "STOP: the CIS profile needs the user etcd"
    ),
  ])
  func `the checks of an RKE2 replacement read every form of its config`(
    file: String, text: String, result: String
  ) throws {
    let script = try commands(
      from: "server\"?:", to: "CIS profile", ["--tool", "rke2", "--dead", "n2"], Self.members)
    let directory = try TemporaryDirectory()
    try directory.write(file, text)
    let output = try Haplan.shell(
      "id() { false; }\n" + script.replacing("/etc/rancher/rke2", with: "."), [], cwd: directory.url
    ).stdout
    #expect(output.hasPrefix(result), "\(output)")
  }

  @Test(arguments: [
    ("v1.33.1+k3s1", "k3s", "systemctl start k3s"), ("v1.33.1", "talos", "-n 10.3.0.53 reset"),
  ])
  func `a server that has moved joins again`(version: String, tool: String, command: String) throws
  {
    var files = Self.members
    files["nodes.txt"] = ManagingToolLawTests.readyNodes(version)
      .replacing("n3 Ready", with: "n3 NotReady").replacing("10.3.0.3", with: "10.3.0.53")
    let text = try ManagingToolLawTests.run(
      ["migrate", ".", "--tool", tool, "--dead", "n3"], files
    ).words
    let removal = try #require(text.firstRange(of: " a3a"), "\(text)")
    #expect(text[removal.upperBound...].contains(command), "\(text)")
  }
}
