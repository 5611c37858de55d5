import ClusterModel
import Syntax

/// The known value of a flag on one replica of a component.
struct ReplicaFlag {
  /// The replica's machine.
  let name: String
  let text: String
  /// The location of the value, or `nil` for a default.
  let span: Span?
  let flag: String
  private let flagSet: Int?

  /// Fails if the value is unknown.
  init?(name: String, invocation: Invocation, flag: String, fact: Fact<String>) {
    guard let text = fact.value else { return nil }
    self.name = name
    self.text = text
    span = fact.span
    self.flag = flag
    flagSet = invocation.flag(flag)?.flagSet
  }

  /// Returns a change that replaces the value, or `nil` if the flag is not set.
  func change(to value: String) -> Change? {
    flagSet.map { .setFlag(flagSet: $0, name: flag, value: value) }
  }
}

extension Invocation {
  /// Returns a change that sets a flag in place, or adds it next to the first of `others` that is set.
  func setting(_ name: String, to value: String, beside others: [String]) -> Change? {
    ([name] + others).firstResult { self.flag($0)?.flagSet }
      .map { .setFlag(flagSet: $0, name: name, value: value) }
  }
}

extension ClusterView {
  /// Returns a fix that copies these flags from the other replicas. If they all start and agree, a
  /// value that fails on one machine is most likely a typo.
  func fixMatchingReplicas(
    _ invocation: Invocation, _ flags: [(name: String, standard: String)]
  ) -> Fix? {
    let others = cluster.invocations(of: invocation.component).filter { $0 !== invocation }
    guard !others.isEmpty, others.allSatisfy(cluster.starts) else { return nil }

    var settings: [String] = []
    var changes: [Change] = []
    for (name, standard) in flags {
      let otherValues = Set(others.map { $0.text(name, default: standard).value })
      guard otherValues.count == 1, let sharedValue = otherValues.first, let text = sharedValue
      else { return nil }
      if invocation.text(name, default: standard).value == text { continue }

      guard let change = invocation.setting(name, to: text, beside: flags.map(\.name)) else {
        return nil
      }
      settings.append("--\(name)=\(text)")
      changes.append(change)
    }
    guard !changes.isEmpty else { return nil }

    return Fix(
      "set \(settings.joined(separator: " and ")) to match the other replicas", safety: .safe,
      changes)
  }
}

extension Array where Element: Hashable {
  /// The most frequent element. Ties go to the first.
  var mostFrequent: Element? {
    var counts: [Element: Int] = [:]
    for element in self { counts[element, default: 0] += 1 }
    return self.max { counts[$0, default: 0] < counts[$1, default: 0] }
  }

  /// The element that makes up more than half of the array, if any.
  var majority: Element? {
    guard let candidate = mostFrequent else { return nil }

    let occurrences = count { $0 == candidate }
    return 2 * occurrences > count ? candidate : nil
  }
}

/// A flag whose value differs between the replicas of a component.
struct ReplicaDrift {
  private let replicas: [ReplicaFlag]
  /// The first replica with the most common value.
  let usual: ReplicaFlag
  /// The first replica with a different value, preferring explicit values to defaults.
  let other: ReplicaFlag
  /// The location of `other`, or of the first explicit value if `other` uses the default.
  let span: Span

  /// Fails if all known values agree or none is explicit. A tie for the most common value goes to
  /// `standard`, or else to the first.
  init?(_ known: [ReplicaFlag?], preferring standard: String? = nil) {
    let replicas = known.compactMap(\.self)
    guard replicas.contains(where: { $0.text != replicas[0].text }) else { return nil }

    let counts = Dictionary(grouping: replicas, by: \.text).mapValues(\.count)
    func weight(_ replica: ReplicaFlag) -> (count: Int, tieBreaker: Int) {
      (counts[replica.text, default: 0], replica.text == standard ? 1 : 0)
    }
    guard let highestWeight = replicas.map(weight).max(by: <),
      let usual = replicas.first(where: { weight($0) == highestWeight })
    else { return nil }

    let others = replicas.filter { $0.text != usual.text }
    guard let other = others.first(where: { $0.span != nil }) ?? others.first,
      let span = other.span ?? replicas.firstResult(\.span)
    else { return nil }
    self.replicas = replicas
    self.usual = usual
    self.other = other
    self.span = span
  }

  /// Returns the other explicit values as related locations.
  func related(_ message: (String) -> String) -> [Violation.Related] {
    replicas.uniqued(by: \.span).compactMap { replica in
      guard let valueSpan = replica.span, valueSpan != span else { return nil }
      return Violation.Related("\(message(replica.text)) on \(replica.name)", at: valueSpan)
    }
  }

  /// Returns a fix that sets `value` on all replicas, or `nil` if a differing one uses the default.
  func fix(to value: String) -> Fix? {
    let others = replicas.filter { $0.text != value }
    let changes = others.compactMap { $0.change(to: value) }
    guard let flag = others.first?.flag, changes.count == others.count else { return nil }
    return Fix("set --\(flag)=\(value) on all replicas", safety: .unsafe, changes.uniqued)
  }
}
