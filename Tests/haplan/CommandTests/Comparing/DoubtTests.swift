import CommandTestSupport
import Foundation
import Testing

/// A typo is an error, and a doubt leaves a requirement unproven only if it could change the result.
@Suite struct DoubtTests {
  /// Returns the errors and warnings of a cluster with a requirement, as `severity rule`.
  private func findings(_ text: String, surviving failure: String = "1 machine") throws -> Set<
    String
  > {
    let spec = "\(text)\nrequirements: {survive: [\(failure)]}\n"
    let found = try Haplan.run(["check", "-o", "json", "-"], text: spec).findings()
    return Set(
      found.map { "\($0["severity"] ?? "") \($0["rule"] ?? "")" }.filter { !$0.hasPrefix("note") })
  }

  private static let unproven = "error requirement-unproven"

  private func spec(flag: String, release: String) -> String {
    "kubernetesVersion: v\(release).1\netcd: stacked\ncontrolPlane:\n  count: 3\n  apiServer: {flags: {\(flag)}}"
  }

  @Test(
    arguments: [
      "etcd-prefx: /a", "authorization-mode: Nod", "node-monitor-period: 5s",
      "feature-gates: WatchLst=true", "runtime-config: aps/v1=true",
    ], ["1.34", "1.35", "1.37"])
  func `a typo stops the component on every covered release`(flag: String, release: String) throws {
    #expect(try findings(spec(flag: flag, release: release)).contains("error requirement-unmet"))
  }

  @Test func `a name that may be new proves nothing until it is suppressed`() throws {
    let text = spec(flag: "quantum-admission: 'true'", release: "1.36")
    #expect(try findings(text) == ["warning flag-unknown", Self.unproven])
    #expect(try findings(text + "  # haplan: ignore[flag-unknown] new in this release").isEmpty)
  }

  private func nodes(in names: [String], type: String = "zone") -> String {
    let nodes = names.enumerated().map {
      "{name: m\($0), address: 10.2.0.\($0 + 1), domains: {\(type): \($1)}}"
    }
    return "controlPlane: {nodes: [\(nodes.joined(separator: ", "))]}\netcd: stacked"
  }

  @Test func `look-alike zones count only if merging them could matter`() throws {
    let three = nodes(in: ["west", "east", "West"])
    let five = nodes(in: ["west", "east", "West", "north", "south"])
    #expect(try findings(three, surviving: "1 zone").contains(Self.unproven))
    #expect(try findings(three) == ["warning failure-domain-lookalike"])
    #expect(try findings(five, surviving: "1 zone") == ["warning failure-domain-lookalike"])
  }

  @Test func `a duplicate address proves nothing`() throws {
    let text = nodes(in: ["a", "b", "c"]).replacing("10.2.0.3", with: "10.2.0.2")
    #expect(try findings(text).contains(Self.unproven))
  }

  @Test(arguments: [
    ("masters: 3\nzones: [a, b, c]", true), ("masters: [m1, m2, m3]\nzones: [a, b, c]", false),
    (
      "masters: [m1, m2, m3]\nmaster_ips: [10.2.0.1, 10.2.0.2, 10.2.0.3]\nmaster_zones: [a, b, c]",
      true
    ),
    (
      "masters: 3\nzones: [a, b, c]\nlb: {type: nlb, backends: [10.2.0.1, 10.2.0.2, 10.2.0.3]}",
      true
    ),
  ])
  func `only a guess that matters leaves a zone unproven`(text: String, isProven: Bool) throws {
    let found = try findings(text + "\netcd: stacked", surviving: "1 zone")
    #expect(found == (isProven ? [] : [Self.unproven]))
  }

  @Test func `one region is sound unless a requirement names it`() throws {
    let text = nodes(in: ["eu", "eu", "eu"], type: "region")
    #expect(try Haplan.run(["check", "--fail-on", "warning", "-"], text: text).status == 0)
    #expect(try Haplan.run(["improve", "--diff", "-"], text: text).stdout.isEmpty)
    #expect(try findings(text, surviving: "1 region") == ["error requirement-unmet"])
  }
}
