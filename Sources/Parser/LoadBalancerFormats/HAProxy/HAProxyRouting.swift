internal import ClusterModel
internal import Syntax

/// Evaluates the `use_backend` conditions of a frontend that passes TLS through in TCP mode.
struct HAProxyRouting {
  /// The result of a condition. `fails` has the sample fetch that gets no data.
  private enum Match {
    case always, possibly
    case fails(Located<RouteFault>)

    var fault: Located<RouteFault>? { if case .fails(let fault) = self { fault } else { nil } }

    var negated: Match {
      switch self {
      case .fails(let fault) where fault.value.isCertain: .always
      case .always, .possibly, .fails: .possibly
      }
    }
  }

  private let section: HAProxyConfig.Section
  /// The sample fetch of each line of each named ACL.
  private var acls: [String: [ConfigWord]] = [:]
  private let waitsForHello: Bool

  /// Creates the evaluator. `defaultsHaveTCPRequestRules` is true if a `defaults` section has `tcp-request` rules.
  init(_ section: HAProxyConfig.Section, defaultsHaveTCPRequestRules: Bool) {
    self.section = section
    for line in section.lines where line.keyword == "acl" && line.words.count > 2 {
      acls[line.words[1].text, default: []].append(line.words[2])
    }
    // The delay takes effect only while a content rule is waiting for data.
    waitsForHello =
      defaultsHaveTCPRequestRules
      || section.lines.contains { $0.begins("tcp-request", "inspect-delay") }
        && section.lines.contains { $0.begins("tcp-request", "content") }
  }

  /// Returns the fault for each backend that none of its `use_backend` rules can reach.
  var faults: [String: Located<RouteFault>] {
    let named = acls.mapValues { Self.any($0.map(match)) }
    let rules = section.lines.filter { $0.keyword == "use_backend" && $0.words.count > 1 }
    return Dictionary(grouping: rules) { $0.words[1].text }.compactMapValues { lines in
      Self.any(lines.map { match(condition: $0.words.dropFirst(2), named) }).fault
    }
  }

  /// Evaluates `if A B || C`, where adjacent terms are joined by AND.
  private func match(condition words: ArraySlice<ConfigWord>, _ named: [String: Match]) -> Match {
    guard let keyword = words.first?.text, ["if", "unless"].contains(keyword) else {
      return .always
    }
    var rest = words.dropFirst()
    var alternatives: [[Match]] = [[]]
    var isNegated = false
    while let word = rest.popFirst() {
      let name = String(word.text.drop { $0 == "!" })
      if (word.text.count - name.count) % 2 == 1 { isNegated.toggle() }
      if name.isEmpty { continue }
      if ["||", "or"].contains(name) {
        alternatives.append([])
        continue
      }
      var term = named[name] ?? .possibly
      if name == "{" {
        term = rest.first.map(match) ?? .possibly
        rest = rest.drop { $0.text != "}" }.dropFirst()
      }
      alternatives[alternatives.count - 1].append(isNegated ? term.negated : term)
      isNegated = false
    }
    let result = Self.any(alternatives.map(Self.all))
    return keyword == "if" ? result : result.negated
  }

  private static func any(_ matches: [Match]) -> Match {
    if matches.contains(where: { if case .always = $0 { true } else { false } }) { return .always }
    let faults = matches.compactMap(\.fault)
    guard let first = faults.first, faults.count == matches.count else { return .possibly }
    return .fails(faults.first { !$0.value.isCertain } ?? first)
  }

  private static func all(_ matches: [Match]) -> Match {
    let faults = matches.compactMap(\.fault)
    return (faults.first(where: \.value.isCertain) ?? faults.first).map { .fails($0) } ?? .possibly
  }

  /// Sample fetches that need a parsed HTTP request (configuration manual 7.3.6), without suffixes such as `_beg`.
  private static let httpFetches: Set<Substring> = [
    "hdr", "req.hdr", "req.fhdr", "path", "pathq", "url", "urlp", "base", "method", "query", "cook",
    "req.cook",
  ]
  private static let clientHelloFetches: Set<Substring> = [
    "req.ssl_sni", "req_ssl_sni", "req.ssl_hello_type", "req_ssl_hello_type", "req.ssl_alpn",
  ]

  private func match(_ fetch: ConfigWord) -> Match {
    let name = fetch.text.prefix { $0 != "(" && $0 != "," }
    // A missing header can still be counted.
    if Self.httpFetches.contains(name.prefix { $0 != "_" }), !name.hasSuffix("_cnt") {
      return .fails(Located(.needsHTTP, fetch.span))
    }
    if name.hasPrefix("ssl_fc_sni") { return .fails(Located(.needsTermination, fetch.span)) }
    guard Self.clientHelloFetches.contains(name) else { return .possibly }
    if !waitsForHello { return .fails(Located(.needsDelay, fetch.span)) }
    return name.hasSuffix("ssl_sni") ? .fails(Located(.needsName, fetch.span)) : .possibly
  }
}
