import CommandTestSupport
import TestSupport
import Testing

/// An API server that is missing from the `kubernetes` endpoints is out of service, and no more.
@Suite struct UnlistedAPIServerTests {
  private func paste(listing endpoints: [Int], etcdAnswers: Bool) throws -> TemporaryDirectory {
    var lines = [
      "$ kubectl get nodes -o wide",
      "NAME   STATUS   ROLES           AGE   VERSION   INTERNAL-IP   EXTERNAL-IP",
    ]
    lines += (1...3).map {
      "cp\($0)    Ready    control-plane   12d   v1.33.2   10.7.0.\($0)      <none>"
    }
    lines += [
      "$ kubectl get endpoints kubernetes", "NAME         ENDPOINTS                     AGE",
      "kubernetes   \(endpoints.map { "10.7.0.\($0):6443" }.joined(separator: ","))   12d",
      "$ etcdctl member list",
    ]
    lines += (1...3).map {
      "a\($0)b2c3d4e5f60718, started, cp\($0), https://10.7.0.\($0):2380, https://10.7.0.\($0):2379, false"
    }
    if etcdAnswers {
      lines.append("$ etcdctl endpoint health --cluster")
      lines += (1...3).map {
        "https://10.7.0.\($0):2379 is healthy: successfully committed proposal: took = 4ms"
      }
    }
    return try TemporaryDirectory(files: ["paste.txt": lines.joined(separator: "\n") + "\n"])
  }

  @Test(arguments: [true, false])
  func `two missing endpoints are no lost quorum`(etcdAnswers: Bool) throws {
    let files = try paste(listing: [1], etcdAnswers: etcdAnswers)
    for command in ["status", "check", "migrate"] {
      let result = try files.haplan("\(command) paste.txt")
      #expect(
        !(result.stdout + result.stderr).contains(/no quorum|lost (its )?quorum|--recover/),
        "\(result)")
    }
    #expect(try files.haplan("status paste.txt").stdout.contains("out of service"))
  }

  @Test(arguments: [true, false])
  func `a drain needs an answer from the member beside a missing endpoint`(etcdAnswers: Bool) throws
  {
    let result = try paste(listing: [1, 2], etcdAnswers: etcdAnswers).haplan(
      "can-drain cp1 paste.txt")
    #expect((result.status == 0) == etcdAnswers, "\(result)")
  }
}
