import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// The content of diagrams, and their validity for Mermaid, Graphviz and SVG renderers.
@Suite struct DiagramTests {
  /// A cluster that uses every kind of diagram element.
  static let mixed = """
    apiVersion: haplan.dev/v1alpha1
    kind: Cluster
    metadata: {name: "mixed <&> \\"one\\""}
    spec:
      controlPlane:
        endpoint: k8s.mixed.internal:6443
        nodes:
          - {name: m1, address: 10.9.0.1, domains: {zone: a, rack: r1}}
          - {name: m2, address: 10.9.0.2, domains: {zone: b}}
          - {name: m3, address: 10.9.0.3, domains: {zone: c}}
          - {name: m4, address: 10.9.0.4}
        apiServer: {flags: {etcd-servers: "https://10.9.0.1:2379,https://10.9.0.2:2379"}}
      etcd:
        topology: stacked
        members:
          - {name: e1, clientURL: "https://10.9.0.1:2379", node: m1}
          - {name: e2, clientURL: "https://10.9.0.2:2379", node: m2}
          - {name: e3, clientURL: "https://10.9.0.3:2379", node: m3}
          - {name: e4, clientURL: "https://10.9.0.4:2379", node: m4, learner: true}
      loadBalancers:
        - {name: l1, kind: haproxy, vip: 10.9.0.7, domains: {zone: a}, \
    backends: ["10.9.0.1:6443", "10.9.0.9:6443"]}
        - {name: l2, kind: keepalived, node: m2, vip: 10.9.0.7}

    """

  private func diagram(_ format: String, of text: String = mixed) throws -> String {
    let result = try Haplan.run(["diagram", "-o", format, "-"], text: text)
    #expect(result.status == 0 && result.stderr.isEmpty)
    return result.stdout
  }

  @Test func `a diagram has domains, machines and arrows`() throws {
    let lines = try diagram("mermaid").split(separator: "\n").map {
      $0.trimmingCharacters(in: .whitespaces)
    }
    #expect(
      lines[1].hasPrefix(#"title: "mixed \x3c\x26\x3e \x22one\x22: "#) && lines[4] == "flowchart LR"
    )
    #expect(!lines.contains { $0.contains("zone unknown") })
    for line in [
      #"clients(["clients and kubelets<br>via k8s.mixed.internal:6443"])"#,
      #"subgraph domain1["zone a"]"#,
      #"machine1["m1<br>API server<br>etcd member e1"]"#,
      #"machine2["m2<br>keepalived<br>API server<br>etcd member e2"]"#,
      #"machine4["m4<br>API server<br>learner"]"#, #"balancer5{{"l1, haproxy"}}"#,
      "clients --> balancer5", "class notes note",
    ] { #expect(lines.contains(line), "\(line)") }
    let notes = lines.first { $0.hasPrefix("notes[") }
    #expect(notes?.contains("l1 does not connect to m2, m3 and m4.<br>") == true)
    let arrows = lines.filter { $0.hasPrefix("balancer5 -->") }
    #expect(arrows == ["balancer5 --> machine1"])
  }

  @Test func `API servers point to the external members that they list`() throws {
    let members = (1...3).map { "{name: db\($0), address: 10.0.0.\($0)}" }.joined(separator: ", ")
    let spec = Specs.spec(
      named: "c",
      "controlPlane: {count: 2, apiServer: {flags: {etcd-servers: 'https://10.0.0.2:2379'}}}",
      "etcd: {topology: external, members: [\(members)]}")
    let text = try diagram("mermaid", of: spec)
    #expect(text.contains("machine4[(\"db2<br>") && !text.contains("subgraph"))
    #expect(
      text.matches(of: /machine\d --> \w+/).map(\.output) == [
        "machine1 --> machine4", "machine2 --> machine4",
      ])
    #expect(try diagram("svg", of: spec).contains(">If db2 is lost<"))
  }

  @Test(arguments: [
    ("diagram --output-file d.svg", "pass -o svg"),
    ("diagram --output-file d.png", "-o accepts only"),
    ("table --output-file t.HTML", "pass -o html"),
    ("check --output-file c.xml", "-o junit or -o checkstyle"),
    ("diagram -odot --output-file d.svg", nil), ("table --output-file t.md", nil),
    ("check --output-file json", nil),
  ])
  func `a file extension that names another format gets a warning`(command: String, advice: String?)
    throws
  {
    let directory = try TemporaryDirectory()
    let words = command.split(separator: " ").map(String.init) + ["-"]
    let notices = try Haplan.run(words, text: Specs.twoMembers, cwd: directory.url).stderr
    #expect(
      advice.map { notices.contains($0) } ?? !notices.contains("default format"), "\(notices)")
    #expect(try !directory.read(words[words.count - 2]).isEmpty)
  }

  /// A single point of failure is marked by text as well as by color.
  @Test func `a domain that is a single point of failure is marked`() throws {
    let spec = Specs.spec(named: "c", "controlPlane: {zones: {a: 2, b: 1}}", "etcd: stacked")
    let text = try diagram("mermaid", of: spec)
    // Mermaid wraps the title of a box and draws over its second line.
    #expect(text.contains("subgraph domain1[\"zone a\"]"))
    #expect(text.contains("class domain1 fatal\n"))
    #expect(text.contains("the loss of any 1 machine, but not of zone a\"\n"))
    #expect(try diagram("dot", of: spec).contains("<TABLE COLOR=\"#b92d12\""))
  }

  /// Only syntax that GitHub has long supported is allowed, with every label quoted.
  @Test(.slow, arguments: Example.all.sliced)
  func `Mermaid output uses a small subset of the language`(_ example: Example) throws {
    let text = try Haplan.run(["diagram", example.path]).stdout
    let label = #""([^"`<>\\]|<br>)*""#
    let patterns = [
      "---", #"config: \{flowchart: \{rankSpacing: \d+\}\}"#, #"title: "[^"`<>]*""#, "flowchart LR",
      "direction LR",
      #"subgraph [a-z0-9]+\[\#(label)\]"#, "end",
      #"[a-z0-9]+(\[\#(label)\]|\(\[\#(label)\]\)|\[\(\#(label)\)\]|\{\{\#(label)\}\})"#,
      #"[a-z0-9]+\[\[\#(label)\]\]"#, #"[a-z0-9]+ (-->|~~~) [a-z0-9]+"#,
      #"class [a-z0-9,]+ (fatal|learner|note)"#,
      #"classDef [a-z]+ [a-z0-9:#, -]+"#,
    ]
    let grammar = try Regex("^ *(\(patterns.joined(separator: "|")))$")
    for line in text.split(separator: "\n") {
      #expect(line.wholeMatch(of: grammar) != nil, "\(example.path): \(line)")
    }
    let opened = text.components(separatedBy: "subgraph ").count
    let closed = text.split(separator: "\n").count { $0.drop { $0 == " " } == "end" }
    #expect(opened - 1 == closed)
  }

  @Test(.slow, .requires("dot")) func `Graphviz renders the DOT output`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("mixed.yaml", Self.mixed)
    let inputs =
      Example.all.sliced.map { Haplan.root.appendingPathComponent($0.path).path } + ["mixed.yaml"]
    for input in inputs {
      let dot = try Haplan.run(["diagram", "-o", "dot", input], cwd: directory.url).stdout
      let file = try directory.write("graph.dot", dot).path
      let drawn = try Haplan.shell("exec dot -Tplain \"$1\"", ["sh", file])
      #expect(drawn.status == 0 && drawn.stderr.isEmpty, "\(input): \(drawn.stderr)")
      let edges = drawn.stdout.split(separator: "\n").count { $0.hasPrefix("edge ") }
      #expect(edges == dot.components(separatedBy: " -> ").count - 1, "\(input)")
    }
    let all = try Haplan.run(["diagram", "-o", "dot"] + inputs, cwd: directory.url)
    let file = try directory.write("all.dot", all.stdout).path
    #expect(try Haplan.shell("exec dot -Tplain \"$1\"", ["sh", file]).status == 0)
  }

  @Test func `the SVG is valid, self-contained and describes faults in text`() throws {
    let directory = try TemporaryDirectory()
    for format in [["svg"], ["svg", "--narrow"]] {
      let text = try Haplan.run(["diagram", "-o"] + format + ["-"], text: Self.mixed).stdout
      for word in [
        "m1", "learner", "k8s.mixed.internal:6443", "quorum 2; 1 learner", "haproxy",
        "l1 does not connect to m2, m3 and m4.",
        "l1 lists 10.9.0.9:6443, which matches no API server.",
        "m1, m2, m3 and m4 do not connect to e3.",
      ] where format.count == 1 || word.count < 30 {
        #expect(text.contains(">\(word)<"), "\(format): \(word)")
      }
      #expect(text.contains("<title>mixed &lt;&amp;&gt; &quot;one&quot;: "))
      #expect(!text.contains("href") && !text.contains("<script") && !text.contains("url("))
      let file = try directory.write("picture.svg", text).path
      let parsed = try Haplan.shell(
        "exec python3 -c 'import sys, xml.dom.minidom; xml.dom.minidom.parse(sys.argv[1])' \"$1\"",
        ["sh", file])
      #expect(parsed.status == 0, "\(parsed.stderr)")
    }
  }

  struct Area {
    let x, y, right, bottom: Double
    let kind: String

    init(_ numbers: [Substring], _ kind: Substring) {
      let numbers = numbers.map { Double($0) ?? -1 }
      (x, y) = (numbers[0], numbers[1])
      (right, bottom) = (numbers[0] + numbers[2], numbers[1] + numbers[3])
      self.kind = String(kind)
    }

    func isApart(from other: Area) -> Bool {
      right <= other.x || other.right <= x || bottom <= other.y || other.bottom <= y
    }
  }

  /// At any cluster size, cards and domains do not overlap and the diagram has page width.
  @Test(arguments: [(1, 1), (3, 1), (5, 3), (12, 2)], [false, true])
  func `nothing overlaps`(_ size: (zones: Int, each: Int), _ isNarrow: Bool) throws {
    let list = (0..<size.zones).map { "z\($0): \(size.each)" }.joined(separator: ", ")
    let spec = Specs.spec(
      named: "c", "controlPlane: {zones: {\(list)}, etcdEndpoints: all}", "etcd: stacked",
      "loadBalancers: {zones: {z0: 2}}")
    let words = ["diagram", "-o", "svg", "-"] + (isNarrow ? ["--narrow"] : [])
    let svg = try Haplan.run(words, text: spec).stdout
    let pattern =
      /<rect x="([0-9.-]+)" y="([0-9.-]+)" width="([0-9.]+)" height="([0-9.]+)"(?: rx="[0-9.]+")? class="hp-(\w+)"/
    let areas = svg.matches(of: pattern).map { Area([$0.1, $0.2, $0.3, $0.4], $0.5) }
    let width = isNarrow ? 390.0 : 830
    #expect(svg.contains("viewBox=\"0 0 \(Int(width)) "))
    for kinds in [["card", "dead"], ["band", "fatal", "open"]] {
      let some = areas.filter { kinds.contains($0.kind) }
      for (index, one) in some.enumerated() {
        #expect(one.x >= 0 && one.y >= 0 && one.right <= width)
        for other in some[(index + 1)...] {
          let isApart = one.isApart(from: other)
          #expect(isApart, "\(one) \(other)")
        }
      }
    }
    // One card per control-plane node, plus two load balancers and the VIP.
    #expect(areas.count { $0.kind == "card" || $0.kind == "dead" } == size.zones * size.each + 3)
    #expect(areas.count { ["band", "fatal"].contains($0.kind) } == size.zones)
  }
}
