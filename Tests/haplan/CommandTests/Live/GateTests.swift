import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Runs the drain gates in docs/running-cluster.md and examples/recipes verbatim.
@Suite struct GateTests {
  private func blocks(_ language: String) throws -> [String] {
    let page = try String(
      contentsOf: Haplan.root.appending(path: "docs/running-cluster.md"), encoding: .utf8)
    let parts = page.components(separatedBy: "```\(language)\n").dropFirst()
    return parts.map { $0.components(separatedBy: "```")[0] }
  }

  private func recipe(_ name: String) throws -> String {
    try String(contentsOf: Haplan.root.appending(path: "examples/recipes/\(name)"), encoding: .utf8)
  }

  /// Sets up a cluster with stub drain and reboot commands that log their calls.
  private func place(_ cluster: RecordedCluster) throws -> (TemporaryDirectory, [String: String]) {
    let directory = try TemporaryDirectory()
    let environment = try cluster.install(in: directory)
    try FileManager.default.moveItem(
      at: directory.file("bin/kubectl"), to: directory.file("bin/recorded"))
    try FileManager.default.createSymbolicLink(
      at: directory.file("bin/haplan"), withDestinationURL: Haplan.binary)
    let programs = [
      "kubectl": """
      case "$*" in
      *bootID*) cat "boot-$3" 2>/dev/null || echo first ;;
      drain* | cordon* | uncordon* | wait*) echo "$1 ${*#"$1" }" | cut -d' ' -f1-2 >>done ;;
      *) exec recorded "$@" ;;
      esac
      """,
      "ssh": "echo \"reboot $1\" >>done; echo second >\"boot-$1\"",
    ]
    for (name, text) in programs {
      try directory.write("bin/\(name)", "#!/bin/sh\n\(text)\n")
      try FileManager.default.setAttributes(
        [.posixPermissions: 0o755], ofItemAtPath: directory.file("bin/\(name)").path)
    }
    return (directory, environment)
  }

  @Test func `the script reboots one machine after another`() throws {
    let script = try #require(try blocks("sh").first)
    let (directory, environment) = try place(RecordedCluster(3))
    let result = try Haplan.shell(script, [], env: environment, cwd: directory.url)
    #expect(result.status == 0, "\(result.stderr)")
    let steps = ["cordon", "drain", "reboot", "wait", "uncordon"]
    let expected = ["m1", "m2", "m3"].flatMap { machine in
      steps.map { $0 == "wait" ? "wait --for=condition=Ready" : "\($0) \(machine)" }
    }
    #expect(try directory.read("done").split(separator: "\n").map(String.init) == expected)
  }

  @Test func `the script uncordons the node if another one is down`() throws {
    let script = try #require(try blocks("sh").first).replacing(" --wait 5m", with: "")
    var cluster = RecordedCluster(3)
    cluster.machines[2].isReady = false
    let (directory, environment) = try place(cluster)
    let result = try Haplan.shell(script, [], env: environment, cwd: directory.url)
    #expect(result.status == 1 && result.stdout.hasPrefix("no: draining m1"))
    #expect(try directory.read("done") == "cordon m1\nuncordon m1\n")
  }

  @Test(arguments: Distribution.allCases)
  func `the documented roles allow every request`(_ distribution: Distribution) throws {
    let roles = try (recipe("rbac.yaml") + "---\n" + recipe("rbac-openshift.yaml"))
      .components(separatedBy: "---\n")
    let directory = try TemporaryDirectory()
    let environment = try RecordedCluster(3).installed(by: distribution).install(in: directory)
    _ = try Haplan.run(["can-drain", "m1,w1", "live:prod"], env: environment, cwd: directory.url)
    for request in try directory.read("asked").split(separator: "\n") {
      // Every user may read the kubeconfig and /api.
      if request.contains("config view") || request.contains("--raw /api ") { continue }
      let words = request.split(separator: " ").map(String.init)
      let rest = Array(words.drop { $0 != "get" }.dropFirst())
      let kinds =
        rest[0] == "--raw"
        ? ["node"] : rest[0].split(separator: ",").map { $0.prefix { $0 != "." } }
      let verb = rest[0] == "--raw" || rest[1].hasPrefix("-") ? "list" : "get"
      let scope = words.firstIndex(of: "--namespace").map { "namespace: \(words[$0 + 1])}" }
      let rules = roles.filter {
        $0.contains("kind: ClusterRole\n") || scope.map($0.contains) == true
      }.joined()
      let isAllowed = kinds.allSatisfy { kind in
        rules.split(separator: "\n").contains {
          $0.contains("resources: [\(kind)") && $0.contains(verb)
        }
      }
      #expect(isAllowed, "\(request)")
    }
  }

  /// kured splits the command as a shell would, but runs no shell.
  @Test(arguments: [(true, true), (true, false), (false, true)])
  func `kured's command succeeds only for a needed and safe reboot`(
    isNeeded: Bool, isSafe: Bool
  ) throws {
    var cluster = RecordedCluster(3)
    cluster.machines[2].isReady = isSafe
    let (directory, variables) = try place(cluster)
    let environment = variables.merging(["KURED_NODE_ID": "m1"]) { $1 }
    if isNeeded { try directory.write("reboot-required", "") }
    let command = try recipe("kured-patch.yaml").components(separatedBy: ">-\n")[1]
      .split(whereSeparator: \.isWhitespace).joined(separator: " ")
      .replacing("/var/run/", with: "").replacing(
        "/usr/local/bin", with: directory.file("bin").path)
    try directory.write("command", command)
    let result = try Haplan.shell("xargs env <command", [], env: environment, cwd: directory.url)
    #expect((result.status == 0) == (isNeeded && isSafe), "\(result)")
    #expect(result.stdout.isEmpty != isNeeded, "\(result)")
  }

  private static let ansible = "/usr/bin/ansible-playbook"

  @Test(
    .requires("ansible-playbook", FileManager.default.isExecutableFile(atPath: ansible)))
  func `Ansible accepts the tasks`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("play.yaml", recipe("reboot.yaml"))
    let result = try Haplan.shell(
      "\(Self.ansible) -i m1, --syntax-check play.yaml", [],
      env: ["HOME": directory.url.path, "LC_ALL": "C.UTF-8"], cwd: directory.url)
    #expect(result.status == 0, "\(result.stdout)\(result.stderr)")
  }
}
