internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// The differences between a table's recorded facts and the current ones, such as `zone: 1 → 0`.
struct FactChanges {
  /// Identifies one figure of a service, or of the cluster if `service` is `nil`.
  private struct Key: Hashable {
    let subject: String
    let service: Service?
  }

  private struct Change: Hashable {
    let subject: String
    let text: String
  }

  let texts: [String]
  /// Whether a recorded fact no longer holds, as opposed to new facts having been added.
  let isStale: Bool

  /// Compares two lists of `TableFacts` lines. `showsAllTimings` is true for JSON reports; Markdown and
  /// HTML tables record timings that they do not display.
  init(from old: [String], to new: [String], showsAllTimings: Bool) {
    let (before, after) = (Self.figures(old), Self.figures(new))
    let known = Dictionary(before, uniquingKeysWith: { first, _ in first })
    let now = Dictionary(after, uniquingKeysWith: { first, _ in first })
    let found = (before + after).compactMap { key, _ in
      Self.text(key.subject, known[key], now[key]).map {
        (change: Change(subject: key.subject, text: $0), service: key.service)
      }
    }
    let stated = Set(before.map(\.0.service))
    isStale = (before + after).contains { key, _ in
      if key.service == nil, let timing = Timing(rawValue: key.subject) {
        let isShown = showsAllTimings || ReviewFacts.shownTimings.contains(timing)
        return isShown && !Self.range(known[key], contains: now[key])
      }
      // A table makes no claim about a service that was added in a later release.
      return stated.contains(key.service) && Self.isContradicted(key, known[key], now[key])
    }
    let order = found.map(\.change).uniqued
    let services = Dictionary(grouping: found, by: \.change)
    // Omit a changed single point of failure if the tolerance for its type already shows the
    // change.
    let classes = Set(order.map(\.subject))
    texts = order.filter { change in
      guard change.subject.hasPrefix(Self.stoppedByPrefix) else { return true }
      let name = change.subject.dropFirst(Self.stoppedByPrefix.count).prefix { $0 != ":" }
      return !classes.contains(String(name))
    }.map { change in
      let own = (services[change] ?? []).compactMap(\.service).uniqued.filter {
        $0 != .controlPlane
      }
      let isAll = own.isEmpty || own.count == Service.allCases.count - 1
      return change.text + (isAll ? "" : " (\(own.map(\.spoken).joined(separator: ", ")))")
    }
  }

  private static let stoppedByPrefix = "stopped by "
  private static let unknownPrefix = "unknown "

  private static func figures(_ lines: [String]) -> [(Key, String)] {
    lines.dropFirst().flatMap { line -> [(Key, String)] in
      let words = line.split(separator: " ").map { String($0) }
      guard let first = words.first else { return [] }
      if let service = Service(rawValue: first) {
        let parts = line.split(separator: ",").dropFirst().map { String($0.drop { $0 == " " }) }
        return [(Key(subject: "", service: service), words.dropFirst().first.map(plain) ?? "")]
          + parts.map { part in
            if part.hasPrefix(stoppedByPrefix) { return (Key(subject: part, service: service), "") }
            let subject = String(part.prefix { $0 != " " })
            return (
              Key(subject: subject, service: service), String(part.dropFirst(subject.count + 1))
            )
          }
      }
      if line.hasPrefix(unknownPrefix) { return [(Key(subject: line, service: nil), "")] }
      if line.hasPrefix(TableFacts.requirement), let status = words.last {
        return [(Key(subject: words.dropLast().joined(separator: " "), service: nil), status)]
      }
      if first == "etcd" {
        let pairs = stride(from: 2, to: words.count - 1, by: 2).map { index in
          (Key(subject: "etcd \(words[index])", service: nil), words[index + 1])
        }
        return [(Key(subject: "etcd", service: nil), words.count > 1 ? words[1] : "")] + pairs
      }
      return [(Key(subject: first, service: nil), words.dropFirst().joined(separator: " "))]
    }
  }

  /// Returns whether an old statement is contradicted. Learning something that a table omitted or
  /// called unknown contradicts nothing, unless it turns out to be an outage.
  private static func isContradicted(_ key: Key, _ old: String?, _ new: String?) -> Bool {
    guard old != new, !key.subject.hasPrefix(unknownPrefix) else { return false }
    // Omission is a claim: a service lists all it depends on, and all requirements are listed.
    guard let old else {
      return key.service != nil || key.subject.hasPrefix(TableFacts.requirement)
    }
    if old == "unknown" { return new == "down" || new?.hasPrefix("0 of ") == true }
    return new.map { old != "at most \($0)" } != false
  }

  /// Returns whether a stated range of seconds, such as `13.0 to 23.8`, covers the current one.
  private static func range(_ old: String?, contains new: String?) -> Bool {
    guard let old else { return true }
    let bounds = [old, new ?? ""].flatMap { $0.split(separator: " to ").compactMap { Double($0) } }
    return bounds.count == 4 && bounds[0] <= bounds[2] && bounds[3] <= bounds[1]
  }

  private static func plain(_ word: String) -> String { String(word.filter { $0 != "," }) }

  /// Returns a description of the change, or `nil` if there is none.
  private static func text(_ subject: String, _ old: String?, _ new: String?) -> String? {
    guard old != new else { return nil }
    if subject.hasPrefix(unknownPrefix) {
      return (new == nil ? "now known: " : "now unknown: ") + subject.dropFirst(unknownPrefix.count)
    }
    if subject.hasPrefix(stoppedByPrefix) { return (new == nil ? "no longer " : "now ") + subject }
    if old == nil, Timing(rawValue: subject) != nil { return "now known: \(subject) \(new ?? "")" }
    if subject.hasPrefix(TableFacts.requirement) {
      return "\(subject): \(old ?? "not listed") → \(new ?? "removed")"
    }
    // A component type that cannot cause an outage has no recorded figure.
    var (before, after) = (old ?? "any", new ?? "any")
    if let total = before.rangeOfSubstring(" of "),
      before[total.lowerBound...]
        == after.suffix(
          before.distance(from: total.lowerBound, to: before.endIndex))
    {
      let rest = before[total.lowerBound...].count
      (before, after) = (String(before.dropLast(rest)), String(after.dropLast(rest)))
    }
    return "\(subject.isEmpty ? "" : "\(subject): ")\(before) → \(after)"
  }
}
