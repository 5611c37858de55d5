import CommandTestSupport
import Foundation
import TestSupport
import Testing

@Suite(.requires("python3")) struct CompareScriptTests {
  /// Compares haplan with a wrapper that runs `change` first. The wrapper can get different answers
  /// by moving to another directory.
  private func compare(change: String, path: String = "three") throws -> Haplan.Result {
    let directory = try TemporaryDirectory()
    let controlPlanes = [
      "three": "nodes: [a, b, c]", "two": "nodes: [a, b]",
      "slow": "nodes: [a, b, c], scheduler: {flags: {leader-elect-lease-duration: 25s}}",
    ]
    for (name, controlPlane) in controlPlanes {
      try directory.write(
        "\(name)/cluster.yaml",
        """
        apiVersion: haplan.dev/v1alpha1
        kind: Cluster
        metadata: {name: shop}
        spec: {controlPlane: {\(controlPlane)}, etcd: stacked}

        """)
    }
    try directory.write(
      "balanced/cluster.yaml",
      directory.read("three/cluster.yaml").replacing(
        "etcd:", with: "loadBalancers: {count: 2}, etcd:"))
    try directory.write("empty/notes.txt", "")
    try directory.write(
      "new", "#!/bin/sh\n[ \"$1\" = --version ] || { \(change); }\nexec \"$OLD\" \"$@\"\n")
    return try Haplan.shell(
      #"chmod +x new && "$0/bin/compare" "$OLD" ./new "$1""#, [Haplan.root.path, path],
      env: ["OLD": Haplan.binary.path], cwd: directory.url)
  }

  @Test(arguments: ["three", "two/cluster.yaml", "empty"])
  func `equal answers give one line and the total`(path: String) throws {
    let run = try compare(change: "true", path: path)
    #expect(run.status == 0)
    #expect(run.stdout.split(separator: "\n").count == 2)
    #expect(run.stdout.contains(/\n1 unchanged; CPU time \d+\.\d\dx/))
    #expect(run.stdout.contains("(exit status: 2, clusters: 0)") == (path == "empty"))
  }

  @Test func `a changed status, verdict, tolerance and finding are listed`() throws {
    let run = try compare(change: "cd ../two")
    #expect(run.status == 1)
    for line in [
      "exit status of check: 0 -> 1", "- cluster shop: ", "+ cluster shop: not highly available",
      "etcd-member tolerance of shop: 1 of 3 -> 0 of 2 [", "voters of shop: 3 -> 2 [etcd]",
      "+ finding cluster.yaml:4: error[etcd-two-members]",
    ] {
      #expect(run.stdout.contains("\n  \(line)"), "\(run.stdout)")
    }
  }

  @Test func `a lost fix is listed with its patch, and no file changes`() throws {
    // The wrapper would crash if the old binary's command had written the file.
    let run = try compare(
      change: "grep -q 'a, b]' cluster.yaml || kill -KILL $$; cd ../three", path: "two")
    #expect(run.status == 1)
    for line in [
      "- command: haplan improve --write", "- patch of cluster.yaml: +spec: ",
      "- after the fix: etcd and the API servers survive",
    ] {
      #expect(run.stdout.contains("\n  \(line)"), "\(run.stdout)")
    }
  }

  @Test func `a result that only what-if changes is listed`() throws {
    let run = try compare(change: #"[ "$1" != what-if ] || cd ../two"#)
    #expect(run.status == 1)
    #expect(
      run.stdout.contains(/\n  what-if of shop: up -> down .*\[api-server:a \+ api-server:b\]/),
      "\(run)")
  }

  @Test func `a changed Next step is listed`() throws {
    let run = try compare(change: "cd ../balanced")
    #expect(run.stdout.contains(/\n  - next step of shop: .*loadBalancers/), "\(run.stdout)")
  }

  @Test func `a changed failover time is listed`() throws {
    let run = try compare(change: "cd ../slow")
    #expect(run.status == 1)
    #expect(run.stdout.contains("latestSeconds of shop: 23.8 -> 33.8 [schedulerTakeover]"))
  }

  @Test func `another reason for printing no report is a change`() throws {
    let run = try compare(change: "echo 'exclude: [' >.haplan.yaml", path: "empty")
    #expect(run.status == 1)
    #expect(run.stdout.contains(/\+ problem .*\.haplan\.yaml/))
  }

  @Test func `a lost cluster is listed with its findings`() throws {
    let run = try compare(change: "cd ../empty", path: "two")
    #expect(run.status == 1)
    for line in ["exit status of check: 1 -> 2", "- cluster shop: ", "- finding cluster.yaml:4"] {
      #expect(run.stdout.contains("\n  \(line)"), "\(run.stdout)")
    }
  }

  @Test(arguments: ["kill -KILL $$", "echo text", "exit 0"])
  func `a crash or a missing report is an error`(change: String) throws {
    let run = try compare(change: change)
    #expect(run.status == 2)
    #expect(run.stdout.hasPrefix("three: not compared: "))
  }

  @Test func `a path that does not exist is rejected`() throws {
    let run = try compare(change: "true", path: "four")
    #expect(run.status == 2)
    #expect(run.stderr.contains("four does not exist"))
  }
}
