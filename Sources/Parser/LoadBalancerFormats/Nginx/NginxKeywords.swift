internal import FormatSupport
internal import Syntax

/// Finds directives and parameters that nginx does not recognize. Any one of them stops nginx from
/// starting.
enum NginxKeywords {
  private static let directives = Keywords(
    "nginx",
    usual: """
      server listen upstream proxy_pass proxy_timeout proxy_connect_timeout proxy_next_upstream \
      least_conn location server_name
      """,
    further: """
      fastcgi_connect_timeout fastcgi_next_upstream grpc_connect_timeout grpc_next_upstream \
      limit_conn proxy_cache_lock_timeout proxy_next_upstream_timeout proxy_next_upstream_tries \
      proxy_port proxy_read_timeout proxy_send_timeout scgi_connect_timeout scgi_next_upstream \
      uwsgi_connect_timeout uwsgi_next_upstream stream \
      preread_timeout proxy_protocol_timeout proxy_ssl
      """, instead: ["connect_timeout": "proxy_connect_timeout", "least_connections": "least_conn"])
  /// The HAProxy keywords that are often copied into nginx configurations.
  private static let haproxyKeywords: Set<String> = [
    "balance", "option", "bind", "backend", "frontend", "default_backend", "default-server",
    "timeout", "roundrobin", "round_robin",
  ]
  /// The `upstream` directives of nginx, NGINX Plus and common third-party modules.
  private static let upstreamKeywords = Keywords(
    "nginx", usual: "server least_conn hash random zone keepalive",
    further: """
      ip_hash keepalive_requests keepalive_time keepalive_timeout least_time ntlm queue resolver \
      resolver_timeout state sticky sticky_cookie_insert include check check_http_send \
      check_http_expect_alive check_keepalive_requests check_shm_size fair jvm_route upsync \
      upsync_lb upsync_dump_path session_sticky dynamic_resolve consistent_hash \
      balancer_by_lua_block balancer_by_lua_file
      """, isExhaustive: true)
  private static let serverKeywords = Keywords(
    "nginx",
    usual: """
      max_fails fail_timeout weight backup down max_conns slow_start resolve service route drain
      """)

  private static let mainKeywords = Keywords(
    "nginx",
    usual: "events stream http worker_processes worker_rlimit_nofile user error_log load_module",
    further: "env pid mail upstream server worker_rlimit_core worker_priority",
    instead: ["worker_connections": "events { worker_connections …; }"])
  private static let eventsKeywords = Keywords(
    "nginx", usual: "worker_connections multi_accept use accept_mutex",
    further: "accept_mutex_delay debug_connection worker_aio_requests")

  /// Returns the problems in the given top-level blocks.
  static func problems(of blocks: [BlockConfig.Directive]) -> [InputProblem] {
    var found: [InputProblem] = []
    let isWhole = blocks.contains { ["stream", "http"].contains($0.name) }
    let isHTTP = blocks.contains { !$0.all("location").isEmpty }
    if isWhole {
      found += blocks.compactMap(ofMainBlock).prefix(SyntaxLimits.problems)
      found += [missingEventsProblem(blocks)].compactMap(\.self)
    }
    for block in blocks {
      let around = isWhole ? block.children ?? [] : blocks
      let place = NginxValues.Context(
        isHTTP: isWhole ? block.name != "stream" : isHTTP,
        upstreams: around.filter(\.isUpstream).compactMap(\.argument?.text),
        formats: around.filter { $0.name == "log_format" }.compactMap(\.argument?.text),
        isWhole: isWhole
          && !around.contains { $0.name == "include" || $0.isUpstream && $0.argument == nil })
      collect([block], in: "", place, into: &found)
    }
    return found
  }

  /// Reports a main configuration, detected by its process settings, that has no `events` block.
  private static func missingEventsProblem(_ blocks: [BlockConfig.Directive]) -> InputProblem? {
    let own = ["worker_processes", "user", "pid", "load_module", "worker_rlimit_nofile"]
    let isMeant = blocks.contains { block in
      ["events", "include"].contains(block.name) || block.words.contains { $0.text == "events" }
        || mainKeywords.correction(of: block.name) == "events"
    }
    guard !isMeant, let place = blocks.first(where: { own.contains($0.name) }) else {
      return nil
    }
    return InputProblem("nginx will not start without an `events { }` block", place.nameSpan)
  }

  private static func ofMainBlock(_ directive: BlockConfig.Directive) -> InputProblem? {
    if let problem = NginxValues.missingSemicolonProblem(directive) { return problem }
    if directive.name == "events" {
      return directive.children?.firstResult {
        NginxValues.missingSemicolonProblem($0) ?? eventsKeywords.problem($0.words[0])
      }
    }
    if directive.name == "error_log" { return NginxValues.level(of: directive) }
    if directive.name == "worker_processes" {
      return ValueConstraint("a number or auto") { $0 == "auto" || Int($0) != nil }
        .problem(of: "nginx", directive.words[0], directive.argument)
    }
    return directive.words.first.flatMap { mainKeywords.problem($0) }
  }

  private static func collect(
    _ list: [BlockConfig.Directive], in parent: String, _ place: NginxValues.Context,
    into found: inout [InputProblem]
  ) {
    for directive in list where found.count < SyntaxLimits.problems {
      let misspelt =
        misspelt(directive)
        ?? (parent == "upstream" ? parameterProblem(of: directive) : nil)
      if let problem = misspelt ?? NginxValues.problem(directive, in: parent, place)
        ?? (parent == "upstream" ? upstreamKeywords.problem(directive.words[0]) : nil)
      {
        found.append(problem)
      }
      // Skip blocks such as `map` and `types`, whose lines start with user-defined words.
      let isOwn = ["stream", "http", "server", "upstream", "location"].contains(directive.name)
      if isOwn, let children = directive.children {
        collect(children, in: directive.name, place, into: &found)
      }
    }
  }

  /// Returns the problem with a directive's name, if any.
  static func misspelt(_ directive: BlockConfig.Directive) -> InputProblem? {
    guard let word = directive.words.first else { return nil }
    if word.text.first?.isNumber == true, word.text.hasSubstring(":") {
      return InputProblem("missing `server` before `\(word.text.prefix(60))`", word.span)
    }
    return haproxyKeywords.contains(word.text)
      ? InputProblem(
        "nginx does not recognize `\(word.text)`, which is an HAProxy keyword", word.span)
      : directives.problem(word)
  }

  /// Reports an unknown `server` parameter, or a parameter written as a separate directive.
  private static func parameterProblem(of server: BlockConfig.Directive) -> InputProblem? {
    guard server.name == "server" else {
      return serverKeywords.has(server.name)
        ? InputProblem(
          "nginx allows `\(server.name)` only on a `server` line, such as `server m1:6443 "
            + "\(server.words.map(\.text).joined(separator: "="));`", server.nameSpan) : nil
    }
    return server.arguments.dropFirst().firstResult { word in
      serverKeywords.problem(word, word.text.split(separator: "=").first.map(String.init))
    }
  }
}
