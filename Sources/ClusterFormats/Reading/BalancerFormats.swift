internal import ClusterModel
internal import Syntax

extension FormatInput {
  /// Whether the file may be a program's own configuration: neither Kubernetes objects nor JSON. What
  /// the formats of such files ask first, since it is known already.
  var mayBeConfiguration: Bool { !outline.hasObjects && !looksLikeJSON }
}

extension ReadResult {
  /// As many of a file's balancers as are read; the first that is one too many is a problem.
  mutating func limited<Balancer>(_ all: [Balancer], place: (Balancer) -> Span) -> [Balancer] {
    let most = ClusterSchema.mostOfAnything
    if all.count > most {
      problems.report("more than \(most) load balancers; the rest were skipped", place(all[most]))
    }
    return Array(all.prefix(most))
  }
}

extension ConfigWord {
  /// What a program takes the word for; unknown where it is nothing of the kind.
  func fact<Value>(_ parse: (String) -> Value?) -> Fact<Value> {
    parse(text).map { .stated($0, located.span) } ?? .unknown("`\(text)` is not a valid value")
  }

  /// `name=value`, where it is that.
  var assignment: (name: String, value: Located<String>)? {
    guard let equals = text.firstIndex(of: "=") else { return nil }
    let value = String(text[text.index(after: equals)...])
    let end = Int(located.span.end)
    return (String(text[..<equals]), Located(value, Span(span.file, end - value.utf8.count, end)))
  }
}

extension Expectation {
  /// `200,300-399`.
  static func statuses(_ text: String) -> [ClosedRange<Int>]? {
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

extension ClusterPart {
  /// Takes back what was read of checks and times where their program refuses a line: what that leaves
  /// unsaid is no further mistake. A line that is one backend's is about that one alone.
  mutating func forgetSettings(refusedAt places: [Span]) {
    for place in places {
      // A target without an upstream is an entry by itself.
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

  /// Marks its balancers as none that start, where their program refuses the file for what stands there.
  mutating func refuseConfiguration(at fault: Span?) {
    guard let fault else { return }
    for index in balancers.indices { balancers[index].mismatch = Located(.refused, fault) }
  }
}

extension BalancerFact {
  /// The balancers of one file's pools; those after the first are told by their pools' names.
  static func ofOneFile(_ pools: [(fact: BalancerFact, name: String)]) -> [BalancerFact] {
    pools.enumerated().map { index, pool in
      var fact = pool.fact
      if index > 0 { fact.section = pool.name }
      return fact
    }
  }

  /// Whether it accepts connections from its own machine alone: each worker's own way in.
  var isNodeLocal: Bool {
    !listens.isEmpty
      && listens.allSatisfy { listen in
        guard let host = HostPort.parse(listen.value)?.host else { return false }
        return host == "localhost" || host == "::1" || host.hasPrefix("127.")
      }
  }
}
