package import ClusterModel
package import Syntax

extension FormatInput {
  /// Whether the file is neither Kubernetes objects nor JSON. Load balancer formats check this
  /// first, because it is already computed.
  package var mayBeConfiguration: Bool { !outline.hasObjects && !looksLikeJSON }
}

extension ReadResult {
  /// Truncates a file's load balancers to the limit, and reports the first one beyond it.
  package mutating func limited<Balancer>(_ all: [Balancer], place: (Balancer) -> Span)
    -> [Balancer]
  {
    let most = MachineLimit.most
    if all.count > most {
      problems.report("more than \(most) load balancers; the rest were skipped", place(all[most]))
    }
    return Array(all.prefix(most))
  }
}

extension ConfigWord {
  /// Parses the word into a stated fact, or an unknown one if parsing fails.
  package func fact<Value>(_ parse: (String) -> Value?) -> Fact<Value> {
    parse(text).map { .stated($0, located.span) } ?? .unknown("`\(text)` is not a valid value")
  }

  /// The parts of a `name=value` word, or `nil` for any other word.
  package var assignment: (name: String, value: Located<String>)? {
    guard let equals = text.firstIndex(of: "=") else { return nil }
    let value = String(text[text.index(after: equals)...])
    let end = Int(located.span.end)
    return (String(text[..<equals]), Located(value, Span(span.file, end - value.utf8.count, end)))
  }
}

extension Expectation {
  /// Parses a list of HTTP status ranges such as `200,300-399`.
  package static func statuses(_ text: String) -> [ClosedRange<Int>]? {
    var ranges: [ClosedRange<Int>] = []
    for part in text.split(separator: ",") {
      let ends = part.split(separator: "-", omittingEmptySubsequences: false).map { Int($0) }
      guard ends.count <= 2, let low = ends.first ?? nil, let high = ends.last ?? nil, low <= high
      else { return nil }
      ranges.append(low...high)
    }
    return ranges.isEmpty ? nil : ranges
  }
}

extension ClusterFragment {
  /// Discards health check and timeout settings if the load balancer rejects a line, so that one
  /// mistake causes no follow-up findings. A rejected backend line affects only that backend.
  package mutating func discardSettings(refusedAt places: [Span]) {
    for place in places {
      // A direct `proxy_pass` target is its own entry, and does not count as a backend line.
      func isOwn(_ backend: BackendFact) -> Bool {
        backend.entry != place && backend.entry.range.overlaps(place.range)
      }
      let isOfBackends = balancers.contains { $0.backends?.value.contains(where: isOwn) == true }
      for index in balancers.indices {
        if !isOfBackends {
          (balancers[index].check, balancers[index].endsTLS) = (nil, nil)
          (balancers[index].mismatch, balancers[index].idleTimeout) = (nil, nil)
        }
        balancers[index].backends = balancers[index].backends?.map { backends in
          backends.map { backend in
            var backend = backend
            if !isOfBackends || isOwn(backend) { backend.check = nil }
            return backend
          }
        }
      }
    }
  }

  /// Records the ports of a proxy, from the addresses of all its TCP listeners. One that does not end
  /// in a port, such as a range or a variable, leaves them unknown.
  package mutating func setListenPorts(from addresses: [String]) {
    let ports = addresses.compactMap { $0.split(separator: ":").last.flatMap { Int($0) } }
    guard !ports.isEmpty, ports.count == addresses.count else { return }
    for index in balancers.indices { balancers[index].listenPorts = Set(ports) }
  }

  /// Marks the load balancers as failing to start because of the error at `fault`.
  package mutating func markConfigurationRejected(at fault: Span?) {
    guard let fault else { return }
    for index in balancers.indices { balancers[index].mismatch = Located(.refused, fault) }
  }
}

extension LoadBalancerFact {
  /// Returns the load balancers of one file, with all but the first labeled by pool name.
  package static func ofOneFile(_ pools: [(fact: LoadBalancerFact, name: String)])
    -> [LoadBalancerFact]
  {
    pools.enumerated().map { index, pool in
      var fact = pool.fact
      if index > 0 { fact.section = pool.name }
      return fact
    }
  }

  /// Whether the load balancer listens only on loopback addresses, as a per-node proxy does.
  package var isNodeLocal: Bool {
    !listenAddresses.isEmpty
      && listenAddresses.allSatisfy { listen in
        guard let host = HostPort.parse(listen.value)?.host else { return false }
        return host == "localhost" || host == "::1" || host.hasPrefix("127.")
      }
  }
}
