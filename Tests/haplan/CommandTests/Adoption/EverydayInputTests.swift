import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Snippets from guides, existing pipelines and generated files work without repair.
@Suite struct EverydayInputTests {
  private let directory: TemporaryDirectory

  init() throws { directory = try TemporaryDirectory() }

  private func run(_ command: String) throws -> String {
    let words = command.split(separator: " ").map(String.init)
    return try Haplan.run(words, env: ["COLUMNS": "400"], cwd: directory.url).stdout
  }

  @Test func `words in brackets stand for omitted flags, except in a unit`() throws {
    let command = "kube-scheduler --leader-elect=true [more flags here]\n"
    try directory.write("notes.txt", command)
    try directory.write("kube-scheduler.service", "[Service]\nExecStart=/usr/bin/" + command)
    #expect(try !run("check notes.txt").contains("argument-refused"))
    #expect(try run("check kube-scheduler.service").contains("argument-refused"))
  }

  @Test func `one node's lease timings stand for all nodes, as an assumption`() throws {
    try directory.write("notes.txt", "kube-scheduler --leader-elect-lease-duration=30s\n")
    let table = try run("table notes.txt --control-planes 3")
    #expect(table.contains("28–39 s for the scheduler"), "\(table)")
    #expect(table.contains("the nodes without config of their own use notes.txt"))
  }

  @Test(arguments: [
    ("stages: [build, verify]\n", "build"), ("stages:\n- .pre\n- build\n- lint\n", "lint"),
    ("job: {script: [make]}\n", "test"), ("stages: [\n", "test"),
  ])
  func `the GitLab job uses a stage that exists`(pipeline: String, stage: String) throws {
    try directory.write(".gitlab-ci.yml", pipeline)
    #expect(try run("init --ci gitlab --print").contains("\n  stage: \(stage)\n"))
  }

  @Test func `the GitLab job leaves the choice of rules to the user`() throws {
    let alone = try run("init --ci gitlab --print")
    try directory.write(".gitlab-ci.yml", "unit: {script: [make], only: [merge_requests]}\n")
    #expect(try run("init --ci gitlab --print") == alone)
    #expect(
      alone.contains("\n  # rules: [{if: $CI_MERGE_REQUEST_IID}") && !alone.contains("\n  rules:"))
  }

  @Test func `kubespray's eviction variable sets the toleration`() throws {
    try directory.write(
      "hosts.ini", "[kube_control_plane]\na\nb\nc\n[etcd]\na\nb\nc\n[kube_node]\nw\n")
    try directory.write(
      "group_vars/all.yml", "kube_apiserver_pod_eviction_unreachable_timeout_seconds: 45\n")
    #expect(try run("what-if . --fail a").contains("--default-unreachable-toleration-seconds=45"))
  }

  @Test func `a plan for one zone has no unused suppression`() throws {
    _ = try run("plan --zones a --survive node=1 --emit talos --output-dir out")
    #expect(
      try directory.read("out/cluster.yaml").contains("ignore-file[single-point-of-failure(zone "))
    #expect(try !run("check out").contains("unused-suppression"))
    #expect(try run("check --profile prod out").contains("1 suppressed"))
  }
}
