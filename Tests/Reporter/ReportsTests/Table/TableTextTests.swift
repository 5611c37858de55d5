import ClusterModel
import FaultTolerance
import Syntax
import Testing

@testable import OutputSupport
@testable import Reports

@Suite struct TableTextTests {
  private func report(_ clusters: Cluster...) -> TableReport {
    TableReport(clusters: clusters.map { Assessment($0) }, files: [])
  }

  private func rendered(_ clusters: Cluster..., on terminal: Terminal = Terminal()) -> String {
    let entries = clusters.map { Assessment($0) }
    return String(
      decoding: TableText.render(TableReport(clusters: entries, files: []), on: terminal),
      as: UTF8.self)
  }

  private static let two = SampleCluster.stacked(
    name: "two", zones: ["a", "a", "日本"], balancers: ["a", "a"])

  /// Every width shows the same words, and none is split.
  @Test(arguments: [56, 64, 80, 100, 120, 200]) func `every width shows the same words`(
    _ width: Int
  ) {
    func words(_ text: String) -> [Substring] {
      text.split { $0 == "\n" || $0 == " " }
    }
    let text = rendered(Self.two, on: Terminal(width: width))
    for line in text.split(separator: "\n") {
      #expect(DisplayWidth.of(String(line)) <= width, "\(line)")
    }
    #expect(words(text).sorted() == words(rendered(Self.two)).sorted())
  }

  @Test func `a narrow terminal gets a line for each cell of a wide table`() {
    for line in rendered(Self.two, on: Terminal(width: 44)).split(separator: "\n") {
      #expect(DisplayWidth.of(String(line)) <= 44, "\(line)")
    }

    var detailed = report(Self.two)
    detailed.isDetailed = true
    let output = TableText.render(detailed, on: Terminal(width: 44))
    let lines = String(decoding: output, as: UTF8.self).split(separator: "\n")
    let place = lines.firstIndex(of: "  any 2 control-plane nodes")
    #expect(place.map { lines[$0 + 1] } == "    API writes: down")
  }

  @Test func `single points of failure are marked`() {
    let marked = rendered(Self.two).split(separator: "\n").filter { $0.hasPrefix("x") }
    #expect(
      marked.map { $0.split(separator: " ").joined(separator: " ") } == [
        "x two: survives the loss of any 1 machine, but not of zone a",
        "x Zone a down: no quorum, and both load balancers are there",
      ])
  }

  /// Results align with their heading, even after a name with wide characters.
  @Test func `columns are aligned`() {
    let lines = rendered(Self.two).split(separator: "\n").map { Array($0.unicodeScalars) }
    func column(_ word: String) -> Int? {
      let word = Array(word.unicodeScalars)
      return lines.firstResult { line in
        let start = line.indices.first { line[$0...].starts(with: word) }
        return start.map { line[..<$0].reduce(0) { $0 + DisplayWidth.of($1) } }
      }
    }
    #expect(column("RESULT") != nil)
    #expect(
      ["down: no", "API unreachable"].allSatisfy { column($0) == column("RESULT") })
  }

  @Test func `several clusters begin with their verdicts`() {
    let text = rendered(
      SampleCluster.stacked(name: "one", zones: [nil, nil, nil]),
      SampleCluster.stacked(name: "alone", zones: [nil]))
    #expect(
      text.hasPrefix(
        "x alone: not highly available: master-1 is a single point of failure\n"
          + "? one: etcd and the API servers survive the loss of any 1 machine\n\n? one: etcd"))
    #expect(text.hasSubstring("\n\nx alone: not highly available"))
  }

  /// The `x` mark is not colored, so that `grep ^x` finds it.
  @Test func `color is used only when requested`() {
    #expect(!rendered(Self.two).utf8.contains(0x1B))
    let text = rendered(Self.two, on: Terminal(theme: .ansi))
    #expect(
      text.hasSubstring("\u{1B}[1;31mdown: no quorum, and both load balancers are there\u{1B}[0m"))
    #expect(text.hasSubstring("\nx Zone a"))
  }

  @Test func `an ASCII terminal gets ASCII symbols`() {
    let cluster = SampleCluster.stacked(zones: ["a", "b", nil], balancers: ["a", "b"])
    let text = rendered(cluster, on: Terminal(isASCII: true))
    #expect(text.utf8.allSatisfy { $0 < 0x80 })
    #expect(text.hasSubstring("13-24 s"))
  }

  @Test func twoDigitsOfAvailability() {
    let cluster = SampleCluster.stacked(zones: [nil, nil, nil], balancers: [nil]) { part in
      part.stated.failureRates = FailureRates(
        classes: ["load-balancer": .init(unavailability: 1.0194e-4, repairHours: nil)],
        elements: [:])
    }
    // 0.00010194 × 525,960 = 53.6 minutes.
    #expect(
      rendered(cluster, on: Terminal(width: 200)).hasSubstring(
        "99.989% available, down about 54 minutes a year"
      ))
  }

  @Test func `control characters in names are escaped`() {
    let text = rendered(SampleCluster.stacked(name: "x\u{1B}[2J\n", zones: ["\u{9B}\u{202E}"]))
    #expect(text.hasPrefix("x x\\u{1b}[2J\\u{a}: not highly"))
    #expect(text.hasSubstring("Zone \\u{9b}\\u{202e}"))
  }

  // MARK: CSV

  private func csv(_ cluster: Cluster) -> [String] {
    String(decoding: TableCSV.render(report(cluster)), as: UTF8.self)
      .split(separator: "\r\n").map(String.init)
  }

  @Test func rowForEachServiceAndClass() {
    let lines = csv(SampleCluster.stacked(zones: ["a", "b", "c"]))
    #expect(
      lines.first
        == "cluster,service,status,class,total,guaranteed,bestCase,weakestCut,cuts,upperBound")
    // Nodes, members, API servers, controller managers, schedulers, machines and zones.
    #expect(lines.count == 1 + 6 * 7)
    #expect(
      lines[1] == #"prod,etcd-quorum,works,node,3,1,1,"node:master-1 node:master-2",3,false"#)
  }

  @Test func `CSV fields are quoted`() {
    #expect(
      csv(SampleCluster.stacked(name: "a,\"b\"", zones: [nil]))[1].hasPrefix(#""a,""b""",etcd"#))
    #expect(csv(SampleCluster.stacked(name: "=1+1", zones: [nil]))[1].hasPrefix(#""'=1+1","#))
    #expect(
      csv(SampleCluster.stacked(name: "a\r\nb", zones: [nil]))[1].hasPrefix(#"a\u{d}\u{a}b,"#))
  }

  @Test func `a combining mark does not prevent CSV quoting`() {
    let name = "a,\u{301}\"\u{301}"
    #expect(
      csv(SampleCluster.stacked(name: name, zones: [nil]))[1].utf8
        .starts(with: "\"a,\u{301}\"\"\u{301}\",etcd".utf8))
  }

  @Test func `unknown figures are empty CSV cells`() {
    for line in csv(SampleCluster.lone()).dropFirst() {
      let cells = line.split(separator: ",", omittingEmptySubsequences: false)
      #expect(cells.count == 10 && cells[2] == "unknown")
      #expect(cells[5...].allSatisfy { $0.isEmpty })
    }
  }
}
