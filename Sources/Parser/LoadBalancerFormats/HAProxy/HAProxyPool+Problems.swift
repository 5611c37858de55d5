internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// The lines that HAProxy rejects or ignores.
extension HAProxyPool {
  /// The problem if a backend without a frontend has a `bind` line, which HAProxy ignores.
  var ignoredBindProblem: InputProblem? {
    guard section.keyword == "backend", sections.count == 1 else { return nil }
    return section.lines.first { $0.keyword == "bind" }.map {
      InputProblem(
        "HAProxy ignores `bind` in a backend, so clients cannot connect; did you mean `listen`?",
        $0.span)
    }
  }

  /// Returns the references to undefined backends, resolvers and ACLs, which stop HAProxy from
  /// starting.
  static func undefinedReferenceProblems(in config: HAProxyConfig) -> [InputProblem] {
    func names(_ keywords: String...) -> [String] {
      config.sections.filter { keywords.contains($0.keyword) }.map(\.name)
    }
    let lines = config.sections.filter(\.isCoreSection).flatMap(\.lines)
    let targets = lines.filter { ["default_backend", "use_backend"].contains($0.keyword) }
      .compactMap(\.arguments.first)
    let resolvers = lines.filter { $0.keyword.hasSubstring("server") }
      .compactMap { $0.words.word(behind: "resolvers") }.uniqued(by: \.text)
    return missing(targets, "backend", among: names("backend", "listen"))
      + missing(resolvers, "resolvers section", among: names("resolvers") + ["default"])
      + config.sections.filter(\.isCoreSection).flatMap(HAProxyConditions.problems)
  }

  private static func missing(
    _ words: [ConfigWord], _ what: String, among names: [String]
  ) -> [InputProblem] {
    let known = Set(names)
    return words.filter {
      !known.contains($0.text) && !ValueConstraint.containsPlaceholder($0.text)
    }
    .prefix(SyntaxLimits.problems).map { word in
      let meant = Spelling.nearest(to: word.text, among: names)
      return InputProblem(
        "HAProxy rejects the undefined \(what) `\(word.text.prefix(60))`"
          + Spelling.hint(meant), word.span)
    }
  }

  /// Returns the server problems that stop HAProxy from starting: a duplicate name, a health check
  /// without a port, or TLS without a CA. `isWhole` is true if no other file can add settings, and
  /// `places` are the spans that are already reported.
  func serverProblems(
    isWhole: Bool, isVerifying: Bool, besides places: [Span]
  ) -> [InputProblem] {
    var names: Set<String> = []
    let found = servers.compactMap { server -> InputProblem? in
      let label = server.label
      if !names.insert(label.value).inserted, !label.value.hasSubstring(PlaceholderWords.unknown) {
        return InputProblem(
          "HAProxy rejects the duplicate server name \(label.value)", label.span)
      }
      let isRefused = places.contains { $0.range.overlaps(server.line.span.range) }
      guard isWhole, !isRefused else { return nil }
      let options = server.options
      if let address = server.address, address.port == nil, options.isChecked,
        !options.isTracking, settings.healthCheck(of: server).port == nil,
        !ValueConstraint.containsPlaceholder(server.addressWord.text)
      {
        return InputProblem(
          "HAProxy has no port for this health check; add one, such as `\(address.host):6443`",
          address.span)
      }
      guard isVerifying,
        options.isTLS || options.isChecked && (options.checkTLS == true || settings.checksByTLS),
        [nil, "required"].contains(options.values["verify"]?.text),
        options.values["ca-file"] == nil
      else { return nil }
      let word = server.line.words.last { ["ssl", "check-ssl"].contains($0.text) }
      return InputProblem(
        "HAProxy requires a CA to verify this server's certificate; add `verify none` or "
          + "`ca-file FILE`", word?.span ?? server.line.span)
    }
    return Array(found.uniqued(by: \.message).prefix(SyntaxLimits.problems))
  }
}
