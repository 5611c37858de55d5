internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// The health check request that `option httpchk` and `http-check` lines define. Since 2.2 they
/// form one ruleset, and a section that has either inherits neither from `defaults`
/// (src/tcpcheck.c, `proxy_parse_httpcheck_opt` and `proxy_parse_httpcheck`).
struct HAProxyRequest {
  /// The `http-check` steps, such as `connect`, `send` and `expect`.
  private(set) var rules: [HAProxyConfig.Line] = []
  /// The `option httpchk` line, which acts as an implicit first `send`.
  private var httpchkLine: HAProxyConfig.Line?
  /// Whether the request has an Authorization header.
  private(set) var hasAuthorizationHeader = false

  /// The maximum number of steps read. It bounds the cost, because each applies to every server.
  static let maxSteps = 100

  /// Returns the problem of a section that has more steps than are read.
  static func limitProblem(of section: HAProxyConfig.Section) -> InputProblem? {
    let steps = section.lines.filter { ["http-check", "tcp-check"].contains($0.keyword) }
    return steps.dropFirst(maxSteps).first.map {
      InputProblem("more than \(maxSteps) health check steps; the rest were skipped", $0.span)
    }
  }

  /// The `http-check` keywords that are settings rather than steps.
  private static let settingKeywords: Set<String> = ["disable-on-404", "send-state"]

  mutating func read(_ section: HAProxyConfig.Section) {
    let steps = section.lines.filter { line in
      line.keyword == "http-check"
        && !Self.settingKeywords.contains(line.arguments.first?.text ?? "")
    }
    let own = section.lines.last { $0.begins("option", "httpchk") || $0.begins("type", "httpchk") }
    guard own != nil || !steps.isEmpty else { return }
    rules = Array(steps.prefix(Self.maxSteps))
    httpchkLine = own
    hasAuthorizationHeader = (rules + [own].compactMap(\.self)).contains { line in
      line.words.contains { $0.text.inLowercase.hasSubstring("authorization") }
    }
  }

  private var send: HAProxyConfig.Line? { rules.first { $0.begins("http-check", "send") } }

  /// Whether `option httpchk` or `http-check send` defines a request. If not, the health check times out.
  var isDefined: Bool { httpchkLine != nil || send != nil }

  /// The path of `http-check send`, else of `option httpchk`, else `/`.
  var path: Fact<String> {
    if let word = send?.words.word(behind: "uri") { return .stated(word.text, word.located.span) }
    if send?.words.contains(where: { $0.text == "uri-lf" }) == true {
      return .unknown("uri-lf is evaluated at run time")
    }
    let words = httpchkLine?.words.dropFirst(2) ?? []
    let uri = words.count == 1 ? words.first : words.dropFirst().first
    return uri.map { .stated($0.text, $0.located.span) } ?? .defaulted("/")
  }

  /// The HTTP method. It defaults to `OPTIONS`, even if a path is given.
  var method: Fact<String> {
    if let word = send?.words.word(behind: "meth") { return .stated(word.text, word.located.span) }
    let words = httpchkLine?.words.dropFirst(2) ?? []
    guard words.count > 1, let word = words.first else { return .defaulted("OPTIONS") }
    return .stated(word.text, word.located.span)
  }
}

extension [ConfigWord] {
  /// Returns the word after the first occurrence of `name`.
  func word(behind name: String) -> ConfigWord? {
    zip(self, dropFirst()).first { $0.0.text == name }?.1
  }
}

/// Evaluates `http-check expect` rules, such as `[!] status 200,403` or `string ok`. A response
/// must match all of them (`parse_tcpcheck_expect` in src/tcpcheck.c).
enum HAProxyExpect {
  /// Options before the match; each takes a value.
  static let optionsWithValue: Set<String> = [
    "min-recv", "comment", "ok-status", "error-status", "tout-status", "on-success", "on-error",
    "status-code",
  ]

  /// Returns the responses that pass all rules. `path` is the probed path, if known.
  static func expectation(of rules: [HAProxyConfig.Line], path: String? = nil) -> Expectation {
    let all = rules.filter { $0.begins("http-check", "expect") }.map { expectation(of: $0, path) }
    guard var expectation = all.first else { return .success }
    for other in all.dropFirst() {
      expectation.statuses = expectation.statuses.flatMap { one in
        other.statuses.compactMap { $0.overlaps(one) ? $0.clamped(to: one) : nil }
      }
      expectation.matchesContent = expectation.matchesContent || other.matchesContent
    }
    return expectation
  }

  /// The paths whose healthy response body is exactly `ok` (apiserver pkg/server/healthz).
  private static let pathsRespondingOK = ["/readyz", "/livez", "/healthz"]

  private static func expectation(of line: HAProxyConfig.Line, _ path: String?) -> Expectation {
    var words = line.words.dropFirst(2).map(\.text)[...]
    while let word = words.first, optionsWithValue.contains(word) { words = words.dropFirst(2) }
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
    // Only a ready server responds with `ok`. The error for plain HTTP does not contain it.
    case "string" where pattern == "ok" && !isInverse: return Expectation(statuses: [200...200])
    case "string" where pattern == "ok" && path.map(pathsRespondingOK.contains) == true:
      return Expectation(statuses: [400...599], matchesContent: true)
    // Only an error response has a longer body that could match.
    case "string"
    where !isInverse && path.map(pathsRespondingOK.contains) == true && !"ok".hasSubstring(pattern):
      return Expectation(statuses: [400...599], matchesContent: true)
    default: return .unknown
    }
  }

  private static func complement(of ranges: [ClosedRange<Int>]) -> [ClosedRange<Int>] {
    (100...999).filter { status in !ranges.contains { $0.contains(status) } }.map { $0...$0 }
  }
}
