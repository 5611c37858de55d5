internal import CheckPipeline
internal import ClusterModel
internal import FaultTolerance
internal import OutputSupport
internal import Reports
internal import Syntax

/// The differences between a table's recorded facts and the current ones, as far as the table shows them.
struct FactChanges {
  private typealias Key = RecordedFigures.Key

  /// The changes to the parts of the cluster, in the words of `diff`. They only explain the other changes.
  let causes: [String]

  private let keys: [Key]
  private let oldValues: [Key: String]
  private let newValues: [Key: String]
  private let layout: TableLayout
  private let shown: ShownFacts

  /// Compares two lists of `TableFacts` lines, of which `old` has the given layout.
  init(from old: [String], in layout: TableLayout, to new: [String], shown: ShownFacts) {
    let (before, after) = (RecordedFigures(old), RecordedFigures(new))
    let oldFigures = Self.shownValues(of: before, shown)
    let newFigures = Self.shownValues(of: after, shown)

    self.layout = layout
    self.shown = shown
    causes = before.parts.flatMap { after.parts?.changes(since: $0) } ?? []
    oldValues = Dictionary(oldFigures) { first, _ in first }
    newValues = Dictionary(newFigures) { first, _ in first }
    keys = (oldFigures + newFigures).map(\.0).uniqued.filter { [oldValues, newValues] key in
      // A side without replica counts has tolerances instead, or did not record them.
      let isOnBothSides = oldValues[key] != nil && newValues[key] != nil
      return key.figure != .replicas || layout.recordsCertainPoints && isOnBothSides
    }
  }

  /// Returns the values that the table shows, at its precision.
  private static func shownValues(of figures: RecordedFigures, _ shown: ShownFacts) -> [(
    Key, String
  )] {
    figures.values.compactMap { key, value in
      switch key.figure {
      case .times: Timing(rawValue: key.item).map(shown.shows) == false ? nil : (key, value)
      case .availability(let service): shown.availability(value, of: service).map { (key, $0) }
      default: (key, value)
      }
    }
  }

  // MARK: Staleness

  /// Whether a recorded fact no longer holds, as opposed to new facts having been added.
  var isStale: Bool { keys.contains { oldValues[$0] != newValues[$0] && isContradicted($0) } }

  /// Returns whether a value that has changed contradicts the table. Learning something that a table omitted or
  /// called unknown contradicts nothing, unless it turns out to be an outage.
  private func isContradicted(_ key: Key) -> Bool {
    let (old, new) = (oldValue(of: key), newValues[key])

    // A table makes no claim about a service that was added in a later release.
    if let service = key.figure.service, oldValues[Key(figure: .status(service))] == nil {
      return false
    }

    switch key.figure {
    case .parts, .outages, .missingFacts: return false
    case .times: return old != nil && !isWithinStatedRange(key)
    case .etcd: return old != nil && old != "unknown"
    // More replicas may only mean that more of their files were found.
    case .replicas: return new.flatMap { Int($0) } ?? 0 < old.flatMap { Int($0) } ?? 0
    case .requirements: return true
    case .singlePoints(let service) where old == nil && staysUnknown(service):
      // A supplied fact may reveal an old single point of failure.
      return layout.recordsCertainPoints && !isAnyFactSupplied
    // Omission is a claim, because a service lists all that it depends on.
    case .singlePoints, .availability: return true
    case .status, .tolerance:
      // "0 of 3" means that no failure is tolerated.
      if old == "unknown" { return new == "down" || new?.hasPrefix("0 of ") == true }
      let confirmsUpperBound = new.map { old == "at most \($0)" } ?? false
      return !confirmsUpperBound
    }
  }

  /// Returns a recorded value. A service whose status is unknown has unknown tolerances, which are not recorded.
  private func oldValue(of key: Key) -> String? {
    guard case .tolerance(let service) = key.figure, oldValues[key] == nil else {
      return oldValues[key]
    }
    return oldValues[Key(figure: .status(service))] == "unknown" ? "unknown" : nil
  }

  private func isWithinStatedRange(_ key: Key) -> Bool {
    guard let stated = range(oldValues[key], of: key), let current = range(newValues[key], of: key)
    else {
      return false
    }
    return current.clamped(to: stated) == current
  }

  private func range(_ recorded: String?, of key: Key) -> ClosedRange<Double>? {
    recorded.flatMap { shown.range($0, of: Timing(rawValue: key.item)) }
  }

  private func staysUnknown(_ service: Service) -> Bool {
    let status = Key(figure: .status(service))
    return oldValues[status] == "unknown" && newValues[status] == "unknown"
  }

  private var isAnyFactSupplied: Bool {
    oldValues.keys.contains { $0.figure == .missingFacts && newValues[$0] == nil }
  }

  // MARK: Words

  /// One line for each distinct change. It names the services if only some are affected.
  var texts: [String] {
    let changes = keys.compactMap { key in text(for: key).map { (key: key, text: $0) } }
    let changedClasses = Set(changes.filter { $0.key.isTolerance }.map(\.key.item))

    return changes.grouped(by: \.text).compactMap { group -> String? in
      let (key, text) = group[0]
      // Omit `stopped by zone:a` if the tolerance for `zone` already shows the change.
      if case .singlePoints = key.figure, changedClasses.contains(key.classOfElement.name) {
        return nil
      }

      // `.controlPlane` only combines the other services, so it is neither named nor counted.
      let services = group.compactMap(\.key.figure.service).uniqued.filter { $0 != .controlPlane }
      let affectsAll = services.isEmpty || services.count == Service.allCases.count - 1
      return affectsAll ? text : "\(text) (\(services.map(\.spoken).joined(separator: ", ")))"
    }
  }

  /// Returns a description such as `zones that can be lost: 1 → 0`, or `nil` if the table would read the same.
  private func text(for key: Key) -> String? {
    let (old, new) = (oldValue(of: key), newValues[key])
    guard old != new else { return nil }

    func change(absent: String) -> String {
      Self.transition(
        from: old.map(ShownFacts.value) ?? absent, to: new.map(ShownFacts.value) ?? absent)
    }

    switch key.figure {
    case .parts, .outages: return nil
    case .etcd:
      return
        "etcd \(key.item == "voters" ? "voting members" : key.item): \(change(absent: "unknown"))"
    case .status: return "status: \(change(absent: "unknown"))"
    case .tolerance:
      let type = FailureClass(key.item)
      let absent =
        new == nil ? shown.unrecordedTolerance(of: type) : ShownFacts.omittedTolerance(of: type)
      return "\(Words.plural(of: type)) that can be lost: \(change(absent: absent))"
    case .singlePoints:
      let name = key.item.drop { $0 != ":" }.dropFirst()
      return "\(Words.noun(of: key.classOfElement)) \(name) is \(new == nil ? "no longer" : "now") "
        + "a single point of failure"
    case .availability: return "availability: \(change(absent: "unknown"))"
    case .replicas: return "\(Words.plural(of: FailureClass(key.item))): \(change(absent: "none"))"
    case .times:
      let times = [old, new].map { range($0, of: key).map(ShownFacts.text) ?? "unknown" }
      let title = ShownFacts.title(of: Timing(rawValue: key.item))
      return times[0] == times[1] ? nil : "\(title): \(times[0]) → \(times[1])"
    case .missingFacts: return shown.text(ofMissingFact: key.item, isSupplied: new == nil)
    case .requirements: return "\(shown.requirement(key.item)): \(change(absent: "not listed"))"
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

extension RecordedFigures.Key {
  fileprivate var isTolerance: Bool { if case .tolerance = figure { true } else { false } }

  /// The class of a single point of failure, whose item reads `zone:a`.
  fileprivate var classOfElement: FailureClass { FailureClass(String(item.prefix { $0 != ":" })) }
}
