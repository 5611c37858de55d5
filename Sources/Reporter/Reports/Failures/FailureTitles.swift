package import ClusterModel
package import FaultTolerance
internal import OutputSupport
internal import Syntax

/// Names the losses in a `FailureList`. Machines that the input only counts are named by their role.
extension FailureList {
  /// The most names in a title.
  private static let maxNames = 7

  /// The most characters that the names in a title can have in total before their role replaces them.
  private static let maxNameLength = 48

  /// The cluster whose failures the table lists.
  package var cluster: Cluster { assessment.cluster }

  /// Returns a phrase with a capital first letter, unless it starts with one of the user's names.
  func capitalized(_ phrase: String) -> String {
    let word = String(phrase.prefix { $0 != " " && $0 != "," })
    let isName =
      assessment.classes.contains { assessment.event(of: Element($0, word)) != nil }
      || cluster.stated.workerNames.contains(word) || cluster.nodes.contains { $0.name == word }
    return isName ? phrase : phrase.sentenceCased
  }

  /// Returns a failure as it reads in the middle of a sentence.
  package func phrase(for failure: ReviewedFailure) -> String {
    switch failure {
    case .nothing: return "the current state"
    case .restart: return "a restart of all machines"
    case .link(let one, let other): return "the link between \(one.name) and \(other.name)"
    case .each(let elements): return phrase(forOneOf: elements)
    case .pair(let firsts, let seconds): return phrase(forPairOf: firsts, seconds)
    case .any(let count, let kind):
      return Self.phrase(count, of: assessment.elements(ofKind: kind).count, Words.noun(of: kind))
    case .other(let type, let named):
      let noun = Words.noun(of: type)
      return named.isEmpty
        ? Self.phrase(1, of: assessment.elements(of: type).count, noun) : "any other \(noun)"
    case .together(let failures):
      let counts = failures.map { Words.counted($0.count, Words.noun(of: $0.failureClass)) }
      return "any \(counts.joined(separator: " plus "))"
    }
  }

  /// Returns a phrase without "both", "either" or "the only", and the failure that it means in another
  /// version of the cluster. Returns `nil` if the usual phrase is true for both versions.
  func generalizing(_ failure: ReviewedFailure, to other: FailureList)
    -> (phrase: String, failure: ReviewedFailure)?
  {
    if phrase(for: failure) == other.phrase(for: failure) { return nil }

    switch failure {
    case .any(let count, let kind):
      return ("any \(Words.counted(count, Words.noun(of: kind)))", failure)
    case .other(let type, than: []):
      return ("any 1 \(Words.noun(of: type))", failure)
    case .each(let elements) where elements[0].failureClass == .machine:
      var parts: [String] = []
      var meant: [Element] = []
      for group in elements.grouped(by: { machines.kinds[$0] }) {
        guard let noun = collectiveNoun(for: group) else {
          parts += names(of: group)
          meant += group
          continue
        }
        parts.append("any 1 \(noun)")
        meant += other.assessment.elements(of: .machine).filter {
          other.machines.kinds[$0] == machines.kinds[group[0]]
        }
      }
      return (Words.listed(parts, "or"), meant.isEmpty ? failure : .each(meant))
    default: return nil
    }
  }

  /// Returns the machines of a failure domain: `cp1, cp2, lb1`, or `2 control-plane nodes`.
  func contents(of domain: Element) -> String? {
    guard let all = machines.contents[domain] else { return nil }
    let named = areShort(all) ? all.filter { !machines.unnamed.contains($0) } : []
    return (named.map(\.name) + counts(of: all.filter { !named.contains($0) }))
      .joined(separator: ", ")
  }

  /// Returns the number of machines in each role, such as `2 control-plane nodes`.
  func counts(of elements: [Element]) -> [String] {
    let nouns = elements.map { machines.kinds[$0].map(Words.noun(of:)) ?? "other machine" }
    return nouns.uniqued.map { noun in Words.counted(nouns.count { $0 == noun }, noun) }
  }

  /// Returns a phrase for simultaneous failures, such as `zone a plus 1 etcd host`.
  func phrase(forLossOf elements: [Element]) -> String {
    let all = elements.map { $0.failureClass == .node ? Element(.machine, $0.name) : $0 }
    let named = all.filter { !machines.unnamed.contains($0) }.map { cluster.loss(of: [$0]) }
    return (named + counts(of: all.filter(machines.unnamed.contains))).joined(separator: " plus ")
  }

  /// Returns a phrase for all of these machines together: `lb1 and lb2`, or `both load balancers`.
  func phrase(forAllOf elements: [Element]) -> String {
    guard let noun = role(ofExactly: elements), elements.count > 1 else {
      return Words.listed(names(of: elements))
    }
    return Self.phrase(elements.count, of: elements.count, noun)
  }

  private func phrase(forOneOf elements: [Element]) -> String {
    let hosts = elements.compactMap { machines.hosts[$0] }.uniqued
    if !hosts.isEmpty {
      let processes = Words.listed(elements.map(process).uniqued, "or")
      // A mix of generated and real names says less than the role.
      let noun =
        hosts.count > 2 && hosts.contains(where: machines.unnamed.contains)
        ? role(ofExactly: hosts) : nil
      return "a crash of \(processes) on \(noun.map { "any \($0)" } ?? phrase(forOneOf: hosts))"
    }
    if elements.count == 1, let title = cluster.title(of: elements[0]) { return title }
    guard elements[0].failureClass == .machine else {
      return Words.named(Words.noun(of: elements[0].failureClass), names(of: elements))
    }

    let parts = elements.map { machines.kinds[$0] }.uniqued.flatMap { kind -> [String] in
      let own = elements.filter { machines.kinds[$0] == kind }
      guard let noun = collectiveNoun(for: own) else { return names(of: own) }
      return [own.count > 2 ? "any \(noun)" : Self.phrase(1, of: own.count, noun)]
    }
    return Words.listed(parts, "or")
  }

  private func phrase(forPairOf firsts: [Element], _ seconds: [Element]) -> String {
    guard firsts == seconds else {
      let overlaps = firsts.contains { first in seconds.contains { machines.contains(first, $0) } }
      return phrase(forOneOf: firsts) + (firsts.count + seconds.count > 2 ? ", plus " : " plus ")
        + phrase(forOneOf: seconds) + (overlaps ? " outside it" : "")
    }

    if let noun = collectiveNoun(for: firsts) { return Self.phrase(2, of: firsts.count, noun) }
    if firsts.count == 2 { return phrase(forPairOf: [firsts[0]], [firsts[1]]) }
    let type = firsts[0].failureClass
    let names = Words.listed(names(of: firsts.map { machines.hosts[$0] ?? $0 }))
    if machines.hosts[firsts[0]] != nil {
      return "a crash of \(process(firsts[0])) on any 2 of \(names)"
    }
    return "any 2 of \(type == .machine ? "" : Words.plural(of: type) + " ")\(names)"
  }

  /// Returns the noun that replaces the names of these machines, if those are generated or too many.
  private func collectiveNoun(for elements: [Element]) -> String? {
    let hasUsefulNames = areShort(elements) && !elements.allSatisfy(machines.unnamed.contains)
    return hasUsefulNames ? nil : role(ofExactly: elements)
  }

  private func areShort(_ elements: [Element]) -> Bool {
    elements.count <= Self.maxNames && elements.map(\.name).joined().count <= Self.maxNameLength
  }

  /// Returns the noun for a role, if these are all the machines that have it.
  private func role(ofExactly elements: [Element]) -> String? {
    guard let kind = elements.first.flatMap({ machines.kinds[$0] }),
      Set(machines.kinds.filter { $0.value == kind }.keys) == Set(elements)
    else { return nil }
    return Words.noun(of: kind)
  }

  private func names(of elements: [Element]) -> [String] {
    let names = elements.map { cluster.title(of: $0) ?? $0.name }
    guard names.count > Self.maxNames else { return names }
    return names.prefix(Self.maxNames - 1) + ["\(names.count - Self.maxNames + 1) others"]
  }

  private func process(_ element: Element) -> String {
    element.failureClass == .etcdMember ? "etcd" : "the \(Words.noun(of: element.failureClass))"
  }

  /// Returns a phrase such as `any 2 zones`, `either zone` or `both zones`.
  static func phrase(_ count: Int, of total: Int, _ noun: String) -> String {
    switch (count, total) {
    case (1, 1): "the only \(noun)"
    case (1, 2): "either \(noun)"
    case (2, 2): "both \(Words.plural(noun))"
    case (total, _): "all \(Words.counted(count, noun))"
    default: "any \(Words.counted(count, noun))"
    }
  }
}
