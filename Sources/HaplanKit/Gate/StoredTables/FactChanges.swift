internal import ClusterModel
internal import FaultTolerance
internal import Rendering
internal import Reporting
internal import Syntax

/// The differences between a table's recorded facts and the current ones, as far as the table shows them.
struct FactChanges {
  /// Identifies one figure of a service, or of the cluster if `service` is `nil`.
  private struct Key: Hashable {
    let subject: String
    let service: Service?

    var timing: Timing? { service == nil ? Timing(rawValue: subject) : nil }
    var isTime: Bool { timing != nil || subject + " " == TableFacts.crashFailover }
  }

  private typealias Figure = (key: Key, value: String)

  private struct Change: Hashable {
    let subject: String
    let text: String
  }

  let texts: [String]
  /// Whether a recorded fact no longer holds, as opposed to new facts having been added.
  let isStale: Bool

  /// Compares two lists of `TableFacts` lines, of which `old` has the given layout.
  init(from old: [String], in layout: TableLayout, to new: [String], shown: ShownFacts) {
    let (oldFigures, newFigures) = Self.withSharedReplicaCounts(
      old: Self.figures(old, shown), new: Self.figures(new, shown), in: layout)
    let oldValues = Dictionary(oldFigures, uniquingKeysWith: { first, _ in first })
    let newValues = Dictionary(newFigures, uniquingKeysWith: { first, _ in first })
    let keys = (oldFigures + newFigures).map(\.key)

    let recordedServices = Set(oldFigures.map(\.key.service))
    let isFactSupplied = oldValues.keys.contains {
      $0.subject.hasPrefix(Self.unknownPrefix) && newValues[$0] == nil
    }
    isStale = keys.contains { key in
      if key.isTime {
        // A table that stated no range cannot be wrong about it.
        guard let stated = oldValues[key] else { return false }
        let ranges = [stated, newValues[key] ?? ""].compactMap { shown.range($0, of: key.timing) }
        return ranges.count < 2 || ranges[1].clamped(to: ranges[0]) != ranges[1]
      }
      // A table makes no claim about a service that was added in a later release.
      guard recordedServices.contains(key.service) else { return false }

      // While a status stays unknown, a supplied fact may reveal an old single point of failure.
      let status = Key(subject: "", service: key.service)
      let staysUnknown = oldValues[status] == "unknown" && newValues[status] == "unknown"
      if staysUnknown, key.subject.hasPrefix(Self.stoppedByPrefix), oldValues[key] == nil {
        return layout.recordsCertainPoints && !isFactSupplied
      }
      return Self.isContradicted(key, old: oldValues[key], new: newValues[key])
    }

    var changes: [(change: Change, service: Service?)] = []
    for key in keys {
      guard let text = Self.text(for: key, old: oldValues[key], new: newValues[key], shown) else {
        continue
      }
      changes.append((Change(subject: key.subject, text: text), key.service))
    }
    texts = Self.lines(for: changes)
  }

  /// Drops the replica counts that only one side has, because the other has tolerances instead, or did not
  /// record them.
  private static func withSharedReplicaCounts(old: [Figure], new: [Figure], in layout: TableLayout)
    -> (old: [Figure], new: [Figure])
  {
    let shared = Set(old.map(\.key)).intersection(new.map(\.key))
    func isCompared(_ figure: Figure) -> Bool {
      guard figure.key.subject.hasPrefix(TableFacts.replicas) else { return true }
      return layout.recordsCertainPoints && shared.contains(figure.key)
    }
    return (old.filter(isCompared), new.filter(isCompared))
  }

  /// Returns one line for each distinct change. It names the services if only some are affected.
  private static func lines(for changes: [(change: Change, service: Service?)]) -> [String] {
    let changedSubjects = Set(changes.map(\.change.subject))
    return changes.grouped(by: \.change).compactMap { group -> String? in
      let change = group[0].change
      // Omit `stopped by zone:a` if the tolerance for `zone` already shows the change.
      if change.subject.hasPrefix(stoppedByPrefix) {
        let type = change.subject.dropFirst(stoppedByPrefix.count).prefix { $0 != ":" }
        if changedSubjects.contains(String(type)) { return nil }
      }

      // `.controlPlane` only combines the other services, so it is neither named nor counted.
      let services = group.compactMap(\.service).uniqued.filter { $0 != .controlPlane }
      let affectsAll = services.isEmpty || services.count == Service.allCases.count - 1
      if affectsAll { return change.text }
      return "\(change.text) (\(services.map(\.spoken).joined(separator: ", ")))"
    }
  }

  private static let stoppedByPrefix = "stopped by "
  private static let unknownPrefix = "unknown "
  private static let unavailability = "unavailability"

  /// Parses the lines after the first, which only names the cluster, and keeps the figures that are shown.
  private static func figures(_ lines: [String], _ shown: ShownFacts) -> [Figure] {
    lines.dropFirst().flatMap { figures(inLine: $0) }.compactMap { key, value in
      if let timing = key.timing, !shown.shows(timing) { return nil }
      guard key.subject == unavailability else { return (key, value) }
      return shown.availability(value, of: key.service).map { (key, $0) }
    }
  }

  /// Parses one line. Its first word determines its form.
  private static func figures(inLine line: String) -> [Figure] {
    func figure(_ subject: String, value: String) -> Figure {
      (Key(subject: subject, service: nil), value)
    }

    let words = line.split(separator: " ").map { String($0) }
    guard let firstWord = words.first else { return [] }
    let secondWord = words.dropFirst().first ?? ""

    // control-plane works, machine 1 of 3, stopped by zone:a
    if let service = Service(rawValue: firstWord) {
      let status: Figure = (Key(subject: "", service: service), secondWord.filter { $0 != "," })
      let clauses = line.split(separator: ",").dropFirst()
      return [status] + clauses.map { serviceFigure(in: $0, of: service) }
    }

    if line.hasPrefix(unknownPrefix) { return [figure(line, value: "")] }

    // requirement control-plane/zone=1 met
    // replicas api-server 3
    if [TableFacts.requirement, TableFacts.replicas].contains(where: line.hasPrefix),
      let value = words.last
    {
      return [figure(words.dropLast().joined(separator: " "), value: value)]
    }

    // etcd stacked members 3 voters 3 quorum 2
    if firstWord == "etcd" {
      let counts = stride(from: 2, to: words.count - 1, by: 2).map { index in
        figure("etcd \(words[index])", value: words[index + 1])
      }
      return [figure("etcd", value: secondWord)] + counts
    }

    // etcdElection 1.0 to 2.0
    return [figure(firstWord, value: words.dropFirst().joined(separator: " "))]
  }

  /// Parses a clause such as `machine 1 of 3`, or `stopped by zone:a`, which has no value.
  private static func serviceFigure(in clause: Substring, of service: Service) -> Figure {
    let text = String(clause.drop { $0 == " " })
    if text.hasPrefix(stoppedByPrefix) { return (Key(subject: text, service: service), "") }

    let subject = String(text.prefix { $0 != " " })
    return (Key(subject: subject, service: service), String(text.dropFirst(subject.count + 1)))
  }

  /// Returns whether an old statement is contradicted. Learning something that a table omitted or
  /// called unknown contradicts nothing, unless it turns out to be an outage.
  private static func isContradicted(_ key: Key, old: String?, new: String?) -> Bool {
    guard old != new, !key.subject.hasPrefix(unknownPrefix) else { return false }
    // Omission is a claim: a service lists all it depends on, and all requirements are listed.
    guard let old else {
      return key.service != nil || key.subject.hasPrefix(TableFacts.requirement)
    }
    // "0 of 3" means that no failure is tolerated.
    if old == "unknown" { return new == "down" || new?.hasPrefix("0 of ") == true }
    guard let new else { return true }
    // More replicas may only mean that more of their files were found.
    if key.subject.hasPrefix(TableFacts.replicas) { return Int(new) ?? 0 < Int(old) ?? 0 }

    let confirmsUpperBound = old == "at most \(new)"
    return !confirmsUpperBound
  }

  /// Returns a description such as `zones that can be lost: 1 → 0`, or `nil` if the table would read the same.
  /// A `nil` value means that the fact is absent. An empty subject is the status of a service.
  private static func text(for key: Key, old: String?, new: String?, _ shown: ShownFacts) -> String?
  {
    guard old != new else { return nil }
    let subject = key.subject
    func rest(after prefix: String) -> String? {
      subject.hasPrefix(prefix) ? String(subject.dropFirst(prefix.count)) : nil
    }
    func change(absent: String) -> String {
      transition(from: old.map(ShownFacts.value) ?? absent, to: new.map(ShownFacts.value) ?? absent)
    }

    if key.isTime {
      let times = [old, new].map { recorded in
        recorded.flatMap { shown.range($0, of: key.timing) }.map(ShownFacts.text) ?? "unknown"
      }
      let title = ShownFacts.title(of: key.timing)
      return times[0] == times[1] ? nil : "\(title): \(times[0]) → \(times[1])"
    }
    if let fact = rest(after: unknownPrefix) {
      return (new == nil ? "now known: " : "now unknown: ") + ShownFacts.noun(ofUnknown: fact)
    }
    if let label = rest(after: stoppedByPrefix) {
      let type = FailureClass(String(label.prefix { $0 != ":" }))
      let name = label.drop { $0 != ":" }.dropFirst()
      return
        "\(Words.noun(of: type)) \(name) is \(new == nil ? "no longer" : "now") a single point of failure"
    }
    if let id = rest(after: TableFacts.requirement) {
      return "\(shown.requirement(id)): \(change(absent: "not listed"))"
    }
    if let type = rest(after: TableFacts.replicas) {
      return "\(Words.plural(of: FailureClass(type))): \(change(absent: "none"))"
    }

    switch subject {
    case "": return "status: \(change(absent: "unknown"))"
    case unavailability: return "availability: \(change(absent: "unknown"))"
    case "etcd": return "etcd topology: \(change(absent: "unknown"))"
    case "etcd voters": return "etcd voting members: \(change(absent: "unknown"))"
    case _ where key.service == nil: return "\(subject): \(change(absent: "unknown"))"
    // A component type that cannot cause an outage has no recorded figure.
    default:
      let type = FailureClass(subject)
      let absent = if case .domain = type { "not stated" } else { "any" }
      return "\(Words.plural(of: type)) that can be lost: \(change(absent: absent))"
    }
  }

  /// Joins two figures with an arrow, and omits an unchanged total: `1 of 3` and `0 of 3` give `1 → 0`.
  private static func transition(from old: String, to new: String) -> String {
    if let separator = old.rangeOfSubstring(" of ") {
      let total = old[separator.lowerBound...]
      if total == new.suffix(total.count) {
        return "\(old.dropLast(total.count)) → \(new.dropLast(total.count))"
      }
    }
    return "\(old) → \(new)"
  }
}
