import Fixing
import Rules
import Testing

/// An edit changes only what it says, and whatever it makes up is marked.
@Suite struct SideEffectTests {
  private static let twoZones = """
    masters:
      - {name: m1, zone: south}
      - {name: m2, zone: north}
      - {name: m3, zone: &dc north}
    etcd: stacked

    """

  @Test func `a move that would take a worker along is left to the user, and the fixes are not`()
    throws
  {
    let text =
      Self.twoZones + "workers: [{name: w1, zone: *dc}]\nscheduler: {leader_elect: false}\n"
    let file = TypedFile(text)
    #expect(file.improved.text == text.replacing("false", with: "true"))
    let unwritten = try #require(file.improvement.unwritten.first)
    #expect(unwritten.obstacle.text.contains("`workers.zone` at cluster.yaml:6:28"))
    #expect(unwritten.lines == ["- {name: m3, zone: zone-3}  # replace: zone-3 with a real zone"])
  }

  @Test(arguments: [
    ("controllerManager: {lease: *short}", true), ("backup: {timeout: *short}", false),
    ("controllerManager: *flags", true), ("descheduler: {<<: *flags}", false),
    ("controllerManager: {<<: *flags, lease: 20s}", true),
  ])
  func `an alias follows its anchor only if it has the same fault`(alias: String, isFixed: Bool) {
    let text = "masters: 3\netcd: stacked\nscheduler: &flags {lease: &short 5s}\n\(alias)\n"
    #expect(TypedFile(text).fixed.text == (isFixed ? text.replacing("5s", with: "15s") : text))
  }

  @Test func `a placeholder is reported until its value changes or its comment goes`() {
    let text = TypedFile(Self.twoZones).improved.text
    func rules(_ text: String) -> [String] {
      TypedFile(text).findings.filter { $0.severity > .note }.map(\.rule)
    }
    #expect(rules(text) == ["placeholder-left"])
    #expect(rules(text.replacing("zone-3}", with: "west}")) == [])
    #expect(rules(text.replacing(/#.*/, with: "")) == [])
  }

  @Test func `in JSON, the value itself is the placeholder`() {
    let masters = ["a", "a", "b"].enumerated().map { #"{"name": "m\#($0)", "zone": "\#($1)"}"# }
    let text = #"{"etcd": "stacked", "masters": [\#(masters.joined(separator: ", "))]}"#
    let file = TypedFile(text, path: "cluster.json").improved
    #expect(
      file.text == text.replacing(#""m1", "zone": "a""#, with: #""m1", "zone": "replace-this-c""#))
    #expect(file.findings.filter { $0.severity > .note }.map(\.rule) == ["placeholder-left"])
  }

  @Test func `two clusters in one file get different new names`() {
    let text =
      "clusters:\n  a: {masters: [n1, n2], etcd: stacked}\n  b: {masters: [n3, n4], etcd: stacked}\n"
    #expect(
      TypedFile(text).improved.text
        == """
        clusters:
          a: {masters: [n1, n2, n5], etcd: stacked}  # replace: n5 with a real host
          b: {masters: [n3, n4, n6], etcd: stacked}  # replace: n6 with a real host

        """)
  }

  @Test func `a host that has to leave etcd stays in the inventory`() {
    let head = "[kube_control_plane]\nm[1:3]\n[etcd]\nm[1:3]\n"
    let file = TypedFile(
      head + "w1 ip=10.0.0.9 motd='a b'\n[kube_node]\nw1  # big\n", path: "hosts.ini")
    #expect(file.improvement.changes.isEmpty && file.improvement.unwritten.count == 1)
  }

  @Test func `a new host joins only the groups of its role`() {
    let text =
      "[kube_control_plane]\nm1\nm2\n[etcd:children]\nkube_control_plane\n[nfs]\nm1\nm2\n[kube_node]\nw1\n"
    #expect(
      TypedFile(text, path: "hosts.ini").improved.text
        == text.replacing("m2\n[etcd", with: "m2\nm3  # replace: m3 with a real host\n[etcd"))
  }
}
