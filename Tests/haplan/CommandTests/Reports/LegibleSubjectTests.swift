import CommandTestSupport
import Foundation
import Testing

/// A finding shows the values that it is about, in every notation.
@Suite struct LegibleSubjectTests {
  private static let cluster = "masters: 3\netcd: {mode: external, members: [db1, db2, db3]}\n"
  private static let urls = ["https://db1.corp.internal:2379", "https://db2.corp.internal:2379"]

  @Test(arguments: [
    "apiserver:\n  etcd_servers:\n    - \(urls[0])\n    - \(urls[1])\n",
    "apiserver:\n  etcd_servers:\n    - \"\(urls[0])\"\n    - \"\(urls[1])\"\n",
    "apiserver_etcd_endpoints: [\(urls[0]), \(urls[1])]\n",
    "apiserver_etcd_endpoints: \(urls[0]), \(urls[1])\n",
    "scheduler: --leader-elect-lease-duration 1m30s --leader-elect-renew-deadline 120000ms\n",
    "scheduler: {lease: 1m30s, renew_deadline: 120000ms}\n",
  ])
  func `parsed values are not masked`(settings: String) throws {
    let output = try Haplan.run(["check", "-"], text: Self.cluster + settings).stdout
    #expect(output.contains("\nfix: ") && !output.contains("**"), "\(output)")
  }

  @Test func `unknown values beside them stay masked`() throws {
    let line =
      "apiserver: {etcd_servers: [\(Self.urls[0])], hook: https://k7q2x.example.net:8443, "
      + "motto: the client is ready}\n"
    let output = try Haplan.run(["check", "-"], text: Self.cluster + line).stdout
    #expect(output.contains(Self.urls[0]) && output.contains("hook: …"), "\(output)")
    #expect(!output.contains("k7q2x") && !output.contains("client is"), "\(output)")
  }

  @Test(arguments: ["CrashLoopBackOff", "ImagePullBackOff", "Error"])
  func `a failing pod shows its status, and the API is not blamed`(status: String) throws {
    var pods = "NAME READY STATUS RESTARTS AGE\n"
    for program in ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"] {
      let state = program == "kube-controller-manager" ? "0/1 \(status)" : "1/1 Running"
      pods += ["a", "b", "c"].map { "\(program)-\($0) \(state) 3 2d\n" }.joined()
    }
    let output = try Haplan.run(["check", "-"], text: pods.replacing(" ", with: "   ")).stdout
    #expect(output.contains(status), "\(output)")
    #expect(output.contains("on a, b or c: no controller manager is running"), "\(output)")
  }
}
