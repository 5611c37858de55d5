import CommandTestSupport
import TestSupport
import Testing

/// `--fix` deletes or renames only what a component is certain to reject.
@Suite struct HarmlessFixTests {
  private static func kubeadm(_ version: String, _ flags: [String]) -> String {
    let lines = flags.map { flag in
      let name = flag.prefix { $0 != "=" }
      return "    - {name: \(name), value: \"\(flag.dropFirst(name.count + 1))\"}\n"
    }
    return """
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      kubernetesVersion: v\(version).0
      controlPlaneEndpoint: api.lan:6443
      apiServer:
        extraArgs:

      """ + lines.joined()
  }

  /// Returns whether `check` reports an error, and whether `--fix` changes the file.
  private static func outcome(_ name: String, _ text: String) throws -> [Bool] {
    let directory = try TemporaryDirectory()
    try directory.write(name, text)
    let status = try Haplan.run(["check", name], cwd: directory.url).status
    _ = try Haplan.run(["check", "--fix", name], cwd: directory.url)
    #expect(status < 2)
    return [status == 1, try directory.read(name) != text]
  }

  private static let locked = "feature-gates=SidecarContainers=false"

  @Test(
    .slow,
    arguments: [
      ("1.33", ["feature-gates=kube:WatchList=true, kube: ImageVolume = true"], [false, false]),
      ("1.33", ["feature-gates=kube:WatchList=true,ImageVolume=true"], [true, false]),
      ("1.33", ["feature-gates=other:WatchList=true"], [true, false]),
      ("1.30", ["feature-gates=kube:WatchList=true"], [true, false]),
      ("1.33", ["feature-gates=kube:EphemeralContainers=true"], [true, true]),
      ("1.33", ["feature-gates=SidecarContainers = true"], [false, false]),
      ("1.33", [locked], [true, false]),
      ("1.33", [locked, "emulated-version=kube=1.32"], [false, false]),
      ("1.33", [locked, "emulated-version=1.33"], [true, false]),
      ("1.33", [locked, "emulated-version=${VERSION}"], [false, false]),
      ("1.45", ["feature-gates=AddedAfterThisRelease=true"], [false, false]),
      ("1.45", ["node-monitor-period=5s"], [false, false]),
    ])
  func `feature gates and flags are fixed only if certainly invalid`(
    _ version: String, _ flags: [String], _ expected: [Bool]
  ) throws {
    #expect(try Self.outcome("kubeadm.yaml", Self.kubeadm(version, flags)) == expected)
  }

  @Test(arguments: ["-", "+"])
  func `k3s adds to a default`(_ sign: String) throws {
    let text = "cluster-init: true\nkube-apiserver-arg:\n  - api-audiences\(sign)=a\n"
    #expect(try Self.outcome("config.yaml", text) == [false, false])
  }

  @Test(arguments: [
    ("[other options]", false), ("[--v=2] [a b c] --profiling=false", false),
    ("--secure-port=[the port]", false), ("--secure-port [port]", false),
    ("[other options] stray", true), ("---profiling=false", true),
  ])
  func `brackets in a guide are a placeholder`(_ words: String, _ isRejected: Bool) throws {
    let directory = try TemporaryDirectory()
    try directory.write("setup.md", "```\nkube-scheduler --leader-elect=true --v=2 \(words)\n```\n")
    let findings = try Haplan.run(["check", "-o", "json", "setup.md"], cwd: directory.url)
      .findings()
    let errors = findings.filter { $0["severity"] as? String == "error" }
    #expect(errors.map { $0["rule"] as? String } == (isRejected ? ["argument-refused"] : []))
  }
}
