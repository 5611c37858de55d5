import ClusterModel
import Syntax

/// A flag of one replica of a component, where its value is known.
struct FleetFlag {
  /// The replica's machine.
  let name: String
  let text: String
  /// Where it is stated; `nil` for a default.
  let span: Span?
  let flag: String
  private let flagSet: Int?

  /// `nil` where the value is not known.
  init?(name: String, invocation: Invocation, flag: String, fact: Fact<String>) {
    guard let text = fact.value else { return nil }
    self.name = name
    self.text = text
    span = fact.span
    self.flag = flag
    flagSet = invocation.flag(flag)?.flagSet
  }

  /// Writes another value where this one is stated.
  func change(to value: String) -> Change? {
    flagSet.map { .setFlag(flagSet: $0, name: flag, value: value) }
  }
}

extension Invocation {
  /// Sets a flag where it is stated, else beside the first of others that is.
  func setting(_ name: String, to value: String, beside others: [String]) -> Change? {
    ([name] + others).lazy.compactMap { self.flag($0)?.flagSet }.first
      .map { .setFlag(flagSet: $0, name: name, value: value) }
  }
}

extension ClusterView {
  /// What a program refuses on one machine is a slip there, where all others of its kind start and agree:
  /// gives it their values.
  func likeOthers(
    _ invocation: Invocation, _ flags: [(name: String, standard: String)]
  ) -> Fix? {
    let others = cluster.invocations(of: invocation.component).filter { $0 !== invocation }
    guard !others.isEmpty, others.allSatisfy(cluster.starts) else { return nil }
    var words: [String] = []
    var changes: [Change] = []
    for (name, standard) in flags {
      let texts = Set(others.map { $0.text(name, default: standard).value })
      guard texts.count == 1, let text = texts.first ?? nil else { return nil }
      if invocation.text(name, default: standard).value == text { continue }
      guard let change = invocation.setting(name, to: text, beside: flags.map(\.name)) else {
        return nil
      }
      words.append("--\(name)=\(text)")
      changes.append(change)
    }
    return changes.isEmpty
      ? nil
      : Fix(
        "set \(words.joined(separator: " and ")) to match the other replicas", safety: .safe,
        changes)
  }
}

extension Array where Element: Hashable {
  /// The element that stands there most often, the first of equals.
  var mostFrequent: Element? {
    var counts: [Element: Int] = [:]
    for element in self { counts[element, default: 0] += 1 }
    return self.max { counts[$0, default: 0] < counts[$1, default: 0] }
  }

  /// The element that more than half of them are.
  var majority: Element? {
    mostFrequent.flatMap { most in 2 * count { $0 == most } > count ? most : nil }
  }
}

/// One flag over all replicas of a component, where they do not agree.
struct Fleet {
  private let replicas: [FleetFlag]
  /// The first with the value that most have.
  let usual: FleetFlag
  /// The first with another value, one that is stated before a default.
  let other: FleetFlag
  /// The nearest stated place.
  let span: Span

  /// `nil` where all that are known agree, or nobody wrote a value. Of two values that as many
  /// replicas have, `standard` is the usual one, else the first.
  init?(_ known: [FleetFlag?], preferring standard: String? = nil) {
    let replicas = known.compactMap(\.self)
    let counts = Dictionary(grouping: replicas, by: \.text).mapValues(\.count)
    func weight(_ replica: FleetFlag) -> (Int, Int) {
      (counts[replica.text, default: 0], replica.text == standard ? 1 : 0)
    }
    guard let most = replicas.map(weight).max(by: <),
      let usual = replicas.first(where: { weight($0) == most })
    else { return nil }
    let others = replicas.filter { $0.text != usual.text }
    guard let other = others.first(where: { $0.span != nil }) ?? others.first,
      let span = other.span ?? replicas.lazy.compactMap(\.span).first
    else { return nil }
    self.replicas = replicas
    self.usual = usual
    self.other = other
    self.span = span
  }

  /// The other stated places.
  func related(_ message: (String) -> String) -> [Violation.Related] {
    var seen: Set<Span> = [span]
    return replicas.compactMap { replica in
      guard let place = replica.span, seen.insert(place).inserted else { return nil }
      return Violation.Related("\(message(replica.text)) on \(replica.name)", at: place)
    }
  }

  /// One value for all; `nil` where a replica that differs takes a default.
  func fix(to value: String, safety: Fix.Safety = .unsafe) -> Fix? {
    let others = replicas.filter { $0.text != value }
    let changes = others.compactMap { $0.change(to: value) }
    guard let flag = others.first?.flag, changes.count == others.count else { return nil }
    return Fix("set --\(flag)=\(value) on all replicas", safety: safety, changes.uniqued)
  }
}
