import ClusterModel
import FaultTolerance
import Reporting
import Rules
import TestSupport
import Testing

/// The findings on etcd's bootstrap flags agree with the verdict.
@Suite struct MemberStartupTests {
  private static func list(_ numbers: [Int]) -> String {
    numbers.map { "m\($0)=http://10.7.0.\($0):2380" }.joined(separator: ",")
  }

  private static let memberList = (1...3).map {
    "a\($0)a\($0)a\($0)a\($0)a\($0)a\($0)a\($0)a\($0), started, m\($0), http://10.7.0.\($0):2380, "
      + "http://10.7.0.\($0):2379, false\n"
  }

  /// Returns three members, after `change` has edited the flags of each.
  private func read(
    hasMemberList: Bool = false, change: (_ number: Int, _ flags: inout [String: String]) -> Void
  ) throws -> LawCase {
    var files = (1...3).map { number in
      var flags = [
        "name": "m\(number)", "initial-cluster": Self.list([1, 2, 3]),
        "initial-cluster-state": "new",
        "initial-advertise-peer-urls": "http://10.7.0.\(number):2380",
        "listen-peer-urls": "http://0.0.0.0:2380", "listen-client-urls": "http://0.0.0.0:2379",
        "advertise-client-urls": "http://10.7.0.\(number):2379",
      ]
      change(number, &flags)
      let arguments = flags.map { " --\($0)=\($1)" }.sorted().joined()
      return (path: "m\(number)/etcd.service", text: "[Service]\nExecStart=/bin/etcd\(arguments)\n")
    }
    if hasMemberList { files.append(("members.txt", Self.memberList.joined())) }
    return try LawCase("members", files)
  }

  /// Returns how many members etcd can still lose, or `nil` if it has no quorum.
  private func tolerance(of item: LawCase) throws -> Int? {
    try Assessment(#require(item.cluster)).tolerance(of: .etcdQuorum, against: .etcdMember)?
      .tolerance.proven
  }

  private func severities(in item: LawCase) -> [Severity] {
    item.check.findings.filter { $0.category == .quorum }.map(\.severity)
  }

  private static let faults = [
    ("name", "other"), ("initial-advertise-peer-urls", "http://10.7.0.77:2380"),
    ("initial-cluster-state", "fresh"), ("discovery-srv", "shop.test"),
  ]

  @Test(arguments: faults)
  func `a member that will not start counts as down`(flag: String, value: String) throws {
    let item = try read { number, flags in if number == 3 { flags[flag] = value } }
    #expect(severities(in: item) == [.error])
    #expect(try tolerance(of: item) == 0)
  }

  @Test func `etcd has no quorum if no member starts`() throws {
    let item = try read { number, flags in flags["name"] = "etcd\(number)" }
    #expect(try Assessment(#require(item.cluster)).status(of: .etcdQuorum) == .down)
  }

  @Test func `a member that has started ignores its list`() throws {
    let item = try read(hasMemberList: true) { number, flags in
      if number == 3 { flags["initial-cluster"] = Self.list([1, 2]) }
    }
    #expect(severities(in: item) == [.warning])
    #expect(try tolerance(of: item) == 1)
  }

  @Test(arguments: [("new", false, 1), ("existing", false, 0), ("new", true, 0)])
  func `members must join a first member that lists only itself`(
    state: String, hasMemberList: Bool, warnings: Int
  ) throws {
    let item = try read(hasMemberList: hasMemberList) { number, flags in
      if number == 1 {
        flags["initial-cluster"] = Self.list([1])
      } else {
        flags["initial-cluster-state"] = state
      }
    }
    #expect(severities(in: item) == Array(repeating: .warning, count: warnings))
  }
}
