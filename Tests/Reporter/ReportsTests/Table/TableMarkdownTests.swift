import ClusterModel
import FaultTolerance
import Syntax
import Testing

@testable import Reports

@Suite struct TableMarkdownTests {
  private func rendered(_ cluster: Cluster) -> String {
    var report = TableReport(clusters: [Assessment(cluster)], files: [])
    report.isDetailed = true
    return String(decoding: TableMarkdown.render(report), as: UTF8.self)
  }

  /// Returns the cells of the row with this title.
  private func row(_ title: String, _ text: String) -> [String]? {
    for line in text.split(separator: "\n") where line.hasPrefix("| \(title) |") {
      return line.split(separator: "|").map { $0.trimmingBlanks }.filter { !$0.isEmpty }
    }
    return nil
  }

  /// Two nodes and both load balancers are in zone a, and one node is in b. Computed by hand.
  @Test func `a cluster in two zones does not survive the larger one`() {
    let text = rendered(SampleCluster.stacked(zones: ["a", "a", "b"], balancers: ["a", "a"]))
    #expect(
      text.hasPrefix(
        "<!-- haplan table v23 --><!-- Generated down to the facts comment. Do not edit. -->\n## prod: control plane fault tolerance\n\n"
          + "**Survives the loss of any 1 machine, but not of zone a.**\n")
    )
    let stops = ["down", "down", "down"]
    let expected = [
      ["*Single points of failure*"],
      [
        "**zone a**: loses 2 control-plane nodes and 2 load balancers; 1 of 3 etcd members left, and quorum is 2; both load balancers are there"
      ]
        + stops.map { "**\($0)**" },
      ["*Survived*"],
      [
        "zone b: loses 1 control-plane node; can still lose 1 more load balancer",
        "up", "up¹", "up",
      ],
      ["master-1, master-2 or master-3", "up", "up¹", "up"],
      ["lb-1 or lb-2", "up²", "up", "up"],
      ["*Multiple failures not survived*"],
      ["any 2 control-plane nodes"] + stops, ["both load balancers", "down", "up", "down³"],
      ["etcd (stacked)", "3", "2", "1"],
      ["API servers", "3", "1", "2"],
      ["Zone a", "**down**: no quorum, and both load balancers are there"],
      ["Zone b", "up"], ["Any 1 machine", "up"],
      ["Both load balancers", "API unreachable"],
    ]
    for cells in expected { #expect(row(cells[0], text) == cells) }
    #expect(text.hasSubstring("\n| Failure | API writes | Scheduling | Node heartbeats |\n"))
    #expect(text.hasSubstring("\n| Component | Instances | Needed | Can lose |\n"))
    #expect(
      text.hasSubstring("¹ A standby controller manager or scheduler takes over after 13–24 s"))
    #expect(text.hasSubstring("\n³ Kubelets cannot reach the API"))
  }

  /// Five members are spread 2-2-1 and three nodes 1-1-1. Computed by hand.
  @Test func `external etcd in three zones is described`() {
    let text = rendered(
      SampleCluster.external(members: ["a", "a", "b", "b", "c"], masters: ["a", "b", "c"]))
    #expect(text.hasSubstring("API servers: each lists all 5 etcd members"))
    #expect(text.hasSubstring("dead etcd member for up to 40 s"))
    let works = ["up", "up¹", "up"]
    let stops = ["down", "down", "down"]
    let expected = [
      ["any 2 machines"] + works, ["any 3 etcd hosts"] + stops,
      ["all 3 control-plane nodes"] + stops,
      [
        "zone a or b: loses 1 control-plane node and 2 etcd hosts; can still lose 1 more control-plane node"
      ] + works,
      [
        "zone c: loses 1 control-plane node and 1 etcd host; can still lose 1 more etcd host or "
          + "1 more control-plane node"
      ] + works,
      ["any 2 zones"] + stops,
      ["etcd (external)", "5", "3", "2"],
      ["API servers", "3", "1", "2"],
      ["Any 2 control-plane nodes or etcd hosts", "up"], ["Any 1 zone", "up"],
      ["Any 3 etcd hosts", "down: no quorum"],
    ]
    for cells in expected { #expect(row(cells[0], text) == cells) }
    #expect(!text.hasSubstring("*Single points of failure*"))
  }

  /// Machines get separate rows when only some of them are single points of failure.
  @Test func `single points of failure get their own rows`() {
    let text = rendered(
      SampleCluster.external(members: [nil, nil, nil], masters: [nil], balancers: [nil]))
    #expect(
      row("**master-1**: no API server is left", text)?[1...]
        == ["**down**", "**down**", "**down**"])
    #expect(row("any etcd host", text)?[1] == "up")
    #expect(row("any 2 etcd hosts", text)?[1] == "down")
    #expect(
      row("**lb-1**: no load balancer is left", text)?[1...] == ["**down**", "up", "**down¹**"])
  }

  @Test func `each member count shows its quorum and tolerance`() {
    let expected = [
      "1 | **0**", "2 | **0**", "2 | 1", "3 | 1", "3 | 2", "4 | 2", "4 | 3", "5 | 3", "5 | 4",
    ]
    for (index, facts) in expected.enumerated() {
      let members = [String?](repeating: nil, count: index + 1)
      let cluster = SampleCluster.external(members: members, masters: [nil])
      #expect(rendered(cluster).hasSubstring("\n| etcd (external) | \(index + 1) | \(facts) |"))
    }
  }

  @Test func `upper bounds are marked`() {
    let text = rendered(SampleCluster.stacked(zones: ["a", "b", nil], balancers: ["a", "b"]))
    #expect(text.hasSubstring("| unknown: up unless master-3 is there too |"))
    #expect(
      text.hasSubstring("any 1 machine.** Unknown: zone tolerance (master-3 has no zone)")
    )
  }

  /// The assumed topology is stated above the tables, and the recorded facts stay unknown.
  @Test func `a partial view is evaluated with a typical topology`() throws {
    let text = rendered(SampleCluster.lone())
    #expect(text.hasSubstring("etcd: member count unknown (at least 1)"))
    #expect(!text.hasSubstring("**Next:**"))
    let ground = try #require(
      text.rangeOfSubstring("The figures below assume 3 control-plane nodes."))
    #expect(!text[..<ground.lowerBound].hasSubstring("|"))
    #expect(row("etcd (stacked)", text)?[1...3] == ["3", "2", "1"])
    #expect(text.hasSubstring("\ncontrol-plane unknown\n"))
  }

  /// A zone holds two of five members; with it and one more, three are gone.
  @Test func `a requirement can combine component types`() {
    let span = SampleCluster.span
    let cluster = SampleCluster.external(
      members: ["a", "a", "b", "b", "c"], masters: ["a", "b", "c"]
    ) { part in
      part.stated.requirements = Requirements(
        survive: [
          .init(
            failures: [.init(className: "zone", count: 1), .init(className: "node", count: 1)],
            service: .controlPlane, span: span)
        ], duringMaintenance: nil, unavailability: nil, controllerTakeover: nil)
    }
    let title = "any 1 zone plus 1 node"
    #expect(
      row(title, rendered(cluster)) == [title] + repeatElement("down in some cases", count: 3))
  }

  /// A `|` and a combining mark form one character, but the `|` would still end the cell.
  @Test func `a combining mark does not prevent escaping`() {
    let text = rendered(SampleCluster.stacked(zones: ["a|\u{301}", "b", "c"]))
    #expect(
      text.hasSubstring(
        "| zone a\\|\u{301}, b or c: loses 1 control-plane node; no redundancy left |"))
  }

  @Test func `markup in names is escaped`() {
    let name = "a|b`c`<b>*x*\n# h [l](u) & ~y~ _z_"
    let text = rendered(SampleCluster.stacked(name: name, zones: ["</i>|", "b", "c"]))
    #expect(
      text.hasPrefix(
        "<!-- haplan table v23 --><!-- Generated down to the facts comment. Do not edit. -->\n"
          + ##"## a\|b\`c\`\<b\>\*x\*\\u\{a\}\# h \[l\](u) \& \~y\~ \_z\_: control plane"##))
    #expect(
      text.hasSubstring(
        #"| zone \</i\>\|, b or c: loses 1 control-plane node; no redundancy left |"#))
  }
}

extension Substring {
  fileprivate var trimmingBlanks: String {
    var text = self
    while text.first == " " { text.removeFirst() }
    while text.last == " " { text.removeLast() }
    return String(text)
  }
}
