import Foundation
import TestSupport
import Testing

/// An error in a paste leads to the next command.
@Suite struct KnownErrorTests {
  private static let nodes =
    "$ kubectl get nodes\n" + ManagingToolLawTests.readyNodes("v1.33.1+k3s1")
  private static let unavailable =
    "$ kubectl get pods\nError from server (ServiceUnavailable): try again\n"

  private func words(_ command: String, _ paste: String) throws -> String {
    try ManagingToolLawTests.run([command, "paste.txt"], ["paste.txt": paste]).words
  }

  @Test(arguments: [
    (unavailable, "the API server cannot serve", "--ssh"),
    (
      "$ journalctl -n 1\nk3s[7]: join failed: etcdserver: unhealthy cluster\n",
      "etcd's members cannot change", "member list"
    ),
    (
      "$ journalctl -n 1\nk3s[7]: leaderelection lost\n", "a component has lost its lease",
      "endpoint status"
    ),
  ])
  func `the meaning leads the answer`(error: String, meaning: String, next: String) throws {
    for command in ["check", "status"] {
      let text = try words(command, Self.nodes + error)
      #expect(
        text.contains("paste: \(meaning)") && text.contains(next)
          && !text.contains("everything is up"), "\(text)")
    }
    let drain = try ManagingToolLawTests.run(
      ["can-drain", "n1", "paste.txt"], ["paste.txt": Self.nodes + error])
    #expect(!drain.words.hasPrefix("yes"), "\(drain.words)")
    #expect(try words("improve", Self.nodes + error).contains("First run `"))
    let alone = try words("check", error)
    #expect(
      alone.contains("this error means that \(meaning)") && !alone.contains("start from these"))
  }

  @Test(arguments: ["README.md", "docs/outage.txt"])
  func `a scan does not take an error from documentation`(path: String) throws {
    let text = try ManagingToolLawTests.run(
      ["check", "."], [path: "```\n\(Self.nodes)\(Self.unavailable)```\n"]
    ).words
    #expect(!text.contains("cannot serve"), "\(text)")
  }

  @Test(arguments: [
    unavailable + nodes, nodes + "$ journalctl | grep 'leaderelection lost'\n",
    nodes
      + "$ kubectl top nodes\nError from server (ServiceUnavailable): get nodes.metrics.k8s.io\n",
  ])
  func `an error that is over, or about something else, is no finding`(paste: String) throws {
    #expect(try words("check", paste).contains("passed: no findings"))
  }
}
