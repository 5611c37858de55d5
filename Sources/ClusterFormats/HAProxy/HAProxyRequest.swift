internal import ClusterModel
internal import Syntax

/// What `option httpchk` and the `http-check` lines beside it ask for. From 2.2 on they are one
/// sequence: a section that has one of them takes none of its defaults (src/tcpcheck.c,
/// `proxy_parse_httpcheck_opt` and `proxy_parse_httpcheck`).
struct HAProxyRequest {
  /// `http-check connect`, `send`, `expect` and what else is a step.
  private(set) var rules: [HAProxyConfig.Line] = []
  /// The option, which is a first `send` by itself.
  private var option: HAProxyConfig.Line?
  /// Whether a header tells who asks.
  private(set) var namesCaller = false

  /// Steps that are looked at; every server is checked by all of them.
  static let mostSteps = 100

  /// Settings beside the sequence.
  private static let settings: Set<String> = ["disable-on-404", "send-state"]

  mutating func read(_ section: HAProxyConfig.Section) {
    let steps = section.lines.filter { line in
      line.keyword == "http-check" && !Self.settings.contains(line.arguments.first?.text ?? "")
    }
    let own = section.lines.last { $0.begins("option", "httpchk") || $0.begins("type", "httpchk") }
    guard own != nil || !steps.isEmpty else { return }
    rules = Array(steps.prefix(Self.mostSteps))
    option = own
    namesCaller = (rules + [own].compactMap(\.self)).contains { line in
      line.words.contains { $0.text.lowercased().contains("authorization") }
    }
  }

  private var send: HAProxyConfig.Line? { rules.first { $0.begins("http-check", "send") } }

  /// Whether anything is asked at all; else the check waits until its time is up.
  var isSent: Bool { option != nil || send != nil }

  /// The path of `http-check send`, else of `option httpchk`, else `/`.
  var path: Fact<String> {
    if let word = send?.words.word(behind: "uri") { return .stated(word.text, word.located.span) }
    if send?.words.contains(where: { $0.text == "uri-lf" }) == true {
      return .unknown("uri-lf is evaluated at run time")
    }
    let words = option?.words.dropFirst(2) ?? []
    let uri = words.count == 1 ? words.first : words.dropFirst().first
    return uri.map { .stated($0.text, $0.located.span) } ?? .defaulted("/")
  }

  /// `OPTIONS` where nobody says it, also beside a path alone.
  var method: Fact<String> {
    if let word = send?.words.word(behind: "meth") { return .stated(word.text, word.located.span) }
    let words = option?.words.dropFirst(2) ?? []
    guard words.count > 1, let word = words.first else { return .defaulted("OPTIONS") }
    return .stated(word.text, word.located.span)
  }
}

extension [ConfigWord] {
  /// The word that stands behind the first of this name.
  func word(behind name: String) -> ConfigWord? {
    zip(self, dropFirst()).first { $0.0.text == name }?.1
  }
}

/// `http-check expect` rules: `[!] status 200,403`, `string ok` and the like, all of which an answer
/// must meet (`parse_tcpcheck_expect` in haproxy src/tcpcheck.c).
enum HAProxyExpect {
  /// Options before the match; each takes a value.
  static let valued: Set<String> = [
    "min-recv", "comment", "ok-status", "error-status", "tout-status", "on-success", "on-error",
    "status-code",
  ]

  /// `path` is what is asked for, where it is known.
  static func expectation(of rules: [HAProxyConfig.Line], path: String? = nil) -> Expectation {
    let all = rules.filter { $0.begins("http-check", "expect") }.map { expectation(of: $0, path) }
    guard var expectation = all.first else { return .success }
    for other in all.dropFirst() {
      expectation.statuses = expectation.statuses.flatMap { one in
        other.statuses.compactMap { $0.overlaps(one) ? $0.clamped(to: one) : nil }
      }
      expectation.asksMore = expectation.asksMore || other.asksMore
    }
    return expectation
  }

  /// Whose whole answer is `ok` (apiserver pkg/server/healthz).
  private static let short = ["/readyz", "/livez", "/healthz"]

  private static func expectation(of line: HAProxyConfig.Line, _ path: String?) -> Expectation {
    var words = line.words.dropFirst(2).map(\.text)[...]
    while let word = words.first, valued.contains(word) { words = words.dropFirst(2) }
    var isInverse = false
    while let word = words.first, word.hasPrefix("!") {
      isInverse.toggle()
      words = word == "!" ? words.dropFirst() : [String(word.dropFirst())] + words.dropFirst()
    }
    guard words.count == 2, let match = words.first, let pattern = words.last else {
      return .unknown
    }
    switch match {
    case "status":
      guard let ranges = Expectation.statuses(pattern) else { return .unknown }
      return Expectation(statuses: isInverse ? complement(of: ranges) : ranges)
    // No other answer than a ready server's consists of it; the refusal of plain HTTP has no such word.
    case "string" where pattern == "ok" && !isInverse: return Expectation(statuses: [200...200])
    case "string" where pattern == "ok" && path.map(short.contains) == true:
      return Expectation(statuses: [400...599], asksMore: true)
    // The refusals have longer texts.
    case "string" where !isInverse && path.map(short.contains) == true && !"ok".contains(pattern):
      return Expectation(statuses: [400...599], asksMore: true)
    default: return .unknown
    }
  }

  private static func complement(of ranges: [ClosedRange<Int>]) -> [ClosedRange<Int>] {
    (100...999).filter { status in !ranges.contains { $0.contains(status) } }.map { $0...$0 }
  }
}
