import CommandTestSupport
import TestSupport
import Testing

/// The behavior of a command without its usual flags, and with flags that do not apply.
@Suite struct DefaultTests {
  private func words(_ text: String) -> String {
    text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  @Test(arguments: [("x,y,z", "any 1 machine or any 1 zone;"), ("x,y", "any 1 machine;")])
  func `plan assumes a goal, and says so`(zones: String, goal: String) throws {
    let plan = try Haplan.run(["plan", "--zones", zones, "-o", "text"])
    #expect(plan.status == 0 && plan.stdout.ranges(of: "  control plane, etcd\n").count == 3)
    #expect(
      words(plan.stdout).contains("Assumed the cluster must survive the loss of \(goal)"))
  }

  @Test func `plan --from uses servers without a zone if none has one`() throws {
    let directory = try TemporaryDirectory()
    func list(_ count: Int) -> String {
      (1...count).map { "- {name: s\($0), ip: 10.2.0.\($0)}\n" }.joined()
    }
    try directory.write("old.yaml", "etcd: stacked\ncontrol_plane:\n" + list(3))
    try directory.write("servers.yaml", "servers:\n" + list(5))
    let plan = try Haplan.run(
      ["plan", "servers.yaml", "--from", "old.yaml", "--survive", "2 nodes", "-o", "yaml"],
      cwd: directory.url)
    #expect(plan.status == 0 && plan.stdout.contains("name: s5"), "\(plan.stderr)")
  }

  @Test func `what-if shows every single failure`() throws {
    let result = try Haplan.run(["what-if", "examples/bad/two-zones"])
    #expect(
      result.stdout
        == (try Haplan.run(["what-if", "--all-single", "examples/bad/two-zones"])).stdout)
    #expect(
      result.stdout.contains("\nx Zone a (")
        && result.stdout.contains("\n  Zone b (master-3) "))
  }

  @Test(arguments: [
    ("plan --zones 3 --dead m1 --tool kubeadm", "--dead and --tool are ignored without --from"),
    (
      "plan --zones 3 --control-planes 5", "--control-planes is ignored without an existing cluster"
    ),
    (
      "check --control-planes 5 examples/good/stacked-3",
      "because the input gives the number of nodes"
    ),
    ("table --context prod examples/good/stacked-3", "--context is ignored without `live:`"),
    (
      "table --service scheduling examples/good/stacked-3",
      "--service is ignored without -o openpsa"
    ),
    (
      "improve --stdin-filename a examples/good/stacked-3",
      "--stdin-filename is ignored without `-`"
    ),
  ])
  func `a flag without effect gets a warning`(command: String, warning: String) throws {
    let result = try Haplan.run(command.split(separator: " ").map(String.init))
    #expect(result.status == 0 && result.stderr.contains(warning), "\(result.stderr)")
  }
}
