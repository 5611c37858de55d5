import ClusterModel
import OutputSupport
import OutputTestSupport
import Rules
import Syntax
import Testing

@testable import Reports

@Suite struct CheckTextTests {
  @Test func `a finding has a message and a labeled snippet`() {
    let input = file("lease: 10s\nrenew: 10s\n", path: "prod/cluster.yaml")
    let lease = place("10s", in: input)
    let found = ReportsTests.finding(
      "lease-not-greater-than-renew", at: lease, "lease 10s is not greater than renew deadline 10s",
      label: "must be more than 10s", notes: ["client-go refuses it"],
      help: "raise the lease to 15s",
      related: [.init("renew deadline", at: place("10s", in: input, nth: 2))],
      fixes: [
        .init(title: "raise the lease to 15s", safety: .unsafe, edits: [TextEdit(lease, "15s")])
      ])
    let report = report(
      [input], findings: [found], clusters: [SampleCluster.stacked(zones: [nil, nil, nil])])
    #expect(
      text(report) == """
        error[lease-not-greater-than-renew]: lease 10s is not greater than renew
          deadline 10s
          --> prod/cluster.yaml:1:8
          |
        1 | lease: 10s
          |        ^^^ must be more than 10s
        2 | renew: 10s
          |        --- renew deadline
          = note: client-go refuses it
        fix: raise the lease to 15s (unsafe)

        ? prod: etcd and the API servers survive the loss of any 1 machine
            Next  to check the load balancer's redundancy too, add
                  `loadBalancers: {count: N, vip: IP}` to the spec under `spec`

        failed: 1 error in 1 file

        """)
  }

  @Test func `input problems are shown like findings`() {
    let input = file("a: 1\na: 2\n")
    let first = InputProblem.Note("the first", place("a", in: input))
    let report = report(
      [input],
      problems: [
        .init(path: "gone.yaml", problem: InputProblem("cannot be read", nil)),
        .init(
          path: "a.yaml",
          problem: InputProblem("`a` twice", place("a", in: input, nth: 2), related: [first])),
      ])
    #expect(
      text(report) == """
        error[input-problem]: `a` twice
          --> a.yaml:2:1
          |
        1 | a: 1
          | - the first
        2 | a: 2
          | ^

        error[input-problem]: cannot be read
          --> gone.yaml

        could not check: 2 problems in 1 file

        """)
  }

  @Test(arguments: [
    ([], "passed: no findings in 1 file"),
    ([Severity.error, .warning, .warning], "failed: 1 error, 2 warnings in 1 file"),
    ([.warning], "passed: 1 warning in 1 file"),
    ([.note], "passed: 1 note in 1 file"),
  ])
  func `the last line counts the findings by severity`(_ severities: [Severity], _ expected: String)
  {
    let input = file("a: 1\n")
    let found = severities.map { ReportsTests.finding("r", $0, at: input.span) }
    #expect(text(report([input], findings: found)).hasSuffix(expected + "\n"))
  }

  /// The worst cluster comes first, and healthy clusters with the same summary share a line.
  @Test func `the worst cluster comes first, and equal healthy clusters share a line`() {
    func cluster(_ name: String, _ zones: [String?]) -> Cluster {
      SampleCluster.stacked(name: name, zones: zones, balancers: [zones[0], zones[2]])
    }
    let sound = (1...9).map { cluster("s\($0)", ["a", "b", "c"]) }
    let others = [cluster("open", ["a", nil, "c"]), cluster("lost", ["a", "a", "b"])]
    #expect(
      text(report([file("a\n")], clusters: sound + others)) == """
        x lost: survives the loss of any 1 machine, but not of zone a
            Next  move master-2 to a third zone

        ? open: survives the loss of any 1 machine
            Unknown  zone tolerance (master-2 has no zone)
            Next     in the spec, list master-2 with a zone, as in
                     `{name: master-2, domains: {zone: ZONE}}`

          each of 9 clusters (-v): survives the loss of any 1 machine or any 1 zone

        passed: no findings in 1 file

        """)
  }

  @Test func `quiet output has only findings`() {
    let cluster = SampleCluster.stacked(zones: [nil, nil, nil])
    #expect(text(report([file("a\n")], clusters: [cluster]), isQuiet: true) == "")
  }

  @Test func `color is used only when requested`() {
    let input = file("a: 1\n")
    let report = report(
      [input], findings: [ReportsTests.finding(at: input.span, notes: ["n"], help: "h")])
    #expect(!text(report).utf8.contains(0x1B))
    let coloured = text(report, theme: .ansi)
    var isPlain = true
    var plain = ""
    for character in coloured {
      if character == "\u{1B}" { isPlain = false }
      if isPlain { plain.append(character) }
      if character == "m", !isPlain { isPlain = true }
    }
    #expect(plain == text(report))
    #expect(coloured.hasSubstring("\u{1B}[1;31merror[a-rule]\u{1B}[0m"))
  }

  /// Control characters in the input never reach the output.
  @Test func `control characters in the input are escaped`() {
    let evil = "\u{1B}]0;x\u{7}\u{9B}2J\r\u{202E}\u{0}"
    let input = file("\(evil): \(evil)\n", path: "\(evil).yaml")
    let cluster = SampleCluster.stacked(name: evil, zones: [nil])
    let found = ReportsTests.finding(
      at: input.span, evil, label: evil, notes: [evil], help: evil,
      related: [.init(evil, at: input.span)],
      fixes: [.init(title: evil, safety: .safe, edits: [TextEdit(Span(FileID(0), 0, 2), evil)])])
    let report = report(
      [input], findings: [found],
      problems: [.init(path: evil, problem: InputProblem(evil, nil))], clusters: [cluster],
      skipped: [(path: evil, reason: evil)])
    for bytes in [
      Array(text(report).utf8), CheckConcise.render(report),
      CheckJSON.form(report.files).render(report),
    ] {
      let harmful = String(decoding: bytes, as: UTF8.self).unicodeScalars.filter {
        $0 != "\n" && ($0.properties.generalCategory == .control || $0 == "\u{202E}")
      }
      #expect(harmful.isEmpty)
    }
  }

  @Test func `the concise format has one line per finding or problem`() {
    let input = file("é: 10s\n")
    let report = report(
      [input],
      findings: [
        ReportsTests.finding("some-rule", .warning, at: place("10s", in: input), "is short")
      ],
      problems: [
        .init(path: "gone.yaml", problem: InputProblem("cannot be read", nil)),
        .init(path: "a.yaml", problem: InputProblem("odd", place(":", in: input))),
      ])
    #expect(
      String(decoding: CheckConcise.render(report), as: UTF8.self) == """
        a.yaml:1:2: error[input-problem] odd
        gone.yaml: error[input-problem] cannot be read
        a.yaml:1:4: warning[some-rule] is short

        """)
  }
}
