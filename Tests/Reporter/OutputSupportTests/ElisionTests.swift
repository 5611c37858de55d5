import Syntax
import TestSupport
import Testing

@testable import OutputSupport

@Suite struct ElisionTests {
  private static func elided(
    _ line: String, path: String = "lb.cfg", subject: String? = nil, fault: String? = nil
  ) -> String {
    let bytes = Array(line.utf8)
    var context = Elision.Context(path: path)
    context.names = [Array("m1".utf8)[...]]
    context.subjects = [subject].compactMap { $0.flatMap { bytes.firstRange(of: $0.utf8) } }
    context.faults = [fault].compactMap { $0.flatMap { bytes.firstRange(of: $0.utf8) } }
    return String(decoding: Elision.apply(to: bytes, context), as: UTF8.self)
  }

  /// Each hidden value is enclosed in `⟦` and `⟧`.
  @Test(arguments: [
    "- {value: ⟦s3⟧, name: x}", "- {name: leader-elect, value: true}", "pin: ⟦4711⟧",
    "- {name: election-timeout, value: 5000}", "phrase: ⟦two wörds, yes⟧", "x: '⟦$a⟧'", "x: ⟦<a⟧",
    #"{"a":{"b":"⟦c:d⟧","zone":"z"}}"#, "password: {name: ⟦a⟧}", "x: [⟦ab⟧, ⟦cd⟧]",
    "x: \"⟦a: b⟧\"", "x: \"⟦unclosed, name: b⟧", "  ⟦QUJD==⟧", "- ⟦QUJDRA=⟧", "x = \"⟦a b⟧\"",
    "m1 ansible_host=10.0.0.1 x=⟦a=b⟧ zone=a", "m1,10.0.0.1,master,⟦root⟧,⟦1234⟧",
    "Environment=A_B=⟦u:p⟧ ETCD_ELECTION_TIMEOUT=100", "K_ARGS=\"--v=2 --x=⟦y⟧\"",
    "sealos run --masters 10.0.0.1,10.0.0.2 -p ⟦pw⟧", "k3s server -t=⟦pw⟧ ⟦-pSecret⟧",
    "--initial-cluster=a=https://a:2380,b=https://b:2380,c=⟦d⟧", "--x ⟦y⟧ --name z \\",
    "endpoint: https://u:⟦p/w⟧@h/a?⟦sig=1⟧", "name: a ⟦bc⟧", "--etcd-arg=x=⟦y⟧",
    "proxy_set_header ⟦X-Key⟧ ⟦abc⟧; listen 6443;", "stat ⟦auth⟧ ⟦admin:pw⟧",
    "server old db.lan:6443 check inter 2s fall 3", "[any_group:children]",
    "ExecStart=/opt/etcd $ETCD_OPTS", "zone: c # replace: zone",
  ])
  func `only known values are printed`(_ marked: String) {
    let parts = marked.split(omittingEmptySubsequences: false) { "⟦⟧".contains($0) }
    let expected = parts.enumerated().map { index, part in
      index.isMultiple(of: 2) ? String(part) : String(repeating: "*", count: part.utf8.count)
    }
    #expect(Self.elided(parts.joined()) == expected.joined())
  }

  @Test func `a subject is printed only if it is a single value`() {
    #expect(Self.elided("x: ab", subject: "ab") == "x: ab")
    #expect(Self.elided("x: u:p@h", subject: "u:p@h") == "x: u:*@h")
    #expect(Self.elided("--x=ab", subject: "--x=ab") == "--x=**")
    #expect(Self.elided("ab,cd", subject: "ab,cd") == "**,**")
  }

  @Test func `nothing after a syntax error is understood`() {
    #expect(Self.elided("{zone: ab @, name: cd}", fault: "@") == "{zone: ab @, name: **}")
    #expect(Self.elided("x: abc", fault: "abc") == "x: ***")
  }

  @Test func `a comment is dropped, and unknown words in haplan's own are hidden`() {
    #expect(Self.elided("zone: a # was hunter2") == "zone: a ")
    #expect(Self.elided("priority 100 # rack a") == "priority 100 ")
    #expect(!Self.elided("zone: a # haplan: ignore[x] hunter2").contains("hunter2"))
  }

  @Test func `the flag whose value is the subject is readable under any key`() {
    let line = "launch: pw --leader-elect=false"
    #expect(
      Self.elided(line, path: "c.yaml", subject: "false") == "launch: ***--leader-elect=false")
  }

  @Test func `no shuffled line breaks the scanner or moves a caret`() {
    let pieces = [
      "name", "--x", "=", ":", " ", "\"", "'", "\\", "{", "}", "[", "]", "://", "@", "?", ",", "$",
      "args", "é", "{{", "server ", ": ",
    ]
    var random = SeededRandom(49)
    for _ in 0..<3000 {
      let text = (0..<8).map { _ in random.pick(pieces) }.joined()
      #expect(Self.elided(text).utf8.count == text.utf8.count, "\(text)")
    }
  }
}
