package import ClusterModel
internal import FormatSupport
package import Syntax

/// Reads the `requirements` and `assumptions` of a cluster spec or a plan request.
package struct RequirementsReader {
  package private(set) var problems: [InputProblem] = []

  private var hasRejectedRate = false

  package init() {}

  /// The shape of `requirements`, for other documents that have the same key.
  package static var requirementsShape: Shape { ClusterSchema.requirements }

  /// Reads `requirements`, or returns `nil` if it is not a mapping.
  package mutating func requirements(_ node: DataNode?) -> Requirements? {
    guard let node, node.kind == .mapping else { return nil }
    return Requirements(
      survive: survive(node["survive"]),
      duringMaintenance: readMaintenance(node["duringMaintenance"]),
      unavailability: availability(node["availability"]),
      controllerTakeover: readFailoverTime(node["controllerTakeover"]),
      certificatesValidFor: Self.seconds("certificatesValidFor", in: node, &problems),
      dataLoss: Self.seconds("dataLoss", in: node, &problems))
  }

  /// Returns whether every entry of `requirements` can be parsed.
  static func canRead(_ node: DataNode) -> Bool {
    var reader = RequirementsReader()
    _ = reader.requirements(node)
    return reader.problems.isEmpty
  }

  /// Reads the entries of `survive`.
  package mutating func survive(_ node: DataNode?) -> [Requirements.Survive] {
    (node?.children ?? []).compactMap { readSurvive($0) }
  }

  /// Reads `1 zone + 1 node` or `{zone: 1, node: 1, of: api-write}`.
  private mutating func readSurvive(_ node: DataNode) -> Requirements.Survive? {
    if node.kind == .scalar {
      guard let failures = Self.parseFailures(node.text) else {
        problems.report(
          "`\(node.text.prefix(60))` is not a valid requirement; use a form such as "
            + "`1 zone + 1 node`",
          node.span)
        return nil
      }
      return survive(failures, service: nil, node)
    }

    guard node.kind == .mapping else { return nil }
    let failures = readFailures(in: node)
    return survive(failures, service: node.located("of"), node)
  }

  /// Returns the requirement for a service, which is the whole control plane by default. Reports an
  /// unknown service.
  private mutating func survive(
    _ failures: [Requirements.Failures], service: Located<String>?, _ node: DataNode
  ) -> Requirements.Survive? {
    guard let service else {
      return Requirements.Survive(failures: failures, service: .controlPlane, span: node.span)
    }
    guard let knownService = Service(rawValue: service.value) else {
      let guess = Spelling.nearest(to: service.value, among: Service.allCases.map(\.rawValue))
      let hint = Spelling.hint(guess)
      problems.append(InputProblem("unknown service `\(service.value)`\(hint)", service.span))
      return nil
    }
    return Requirements.Survive(failures: failures, service: knownService, span: node.span)
  }

  /// Reads the counts in `{zone: 1, node: 1, of: api-write}`, and reports invalid ones.
  private mutating func readFailures(in mapping: DataNode) -> [Requirements.Failures] {
    var failures: [Requirements.Failures] = []
    for (key, value) in mapping.entries where key.text != "of" {
      guard let count = value.int(), (0...ClusterSchema.maxListCount).contains(count) else {
        problems.report(
          "\(key.text) must be an integer from 0 to \(ClusterSchema.maxListCount)", value.span)
        continue
      }
      failures.append(Requirements.Failures(className: key.text, count: count))
    }
    return failures
  }

  /// Parses `1 zone + 2 etcd members` or `any zone and one master`, allowing plurals. Returns `nil` for
  /// any other text.
  package static func parseFailures(_ text: String) -> [Requirements.Failures]? {
    var failures: [Requirements.Failures] = []
    let sum = text.hasSubstring(" and ") ? text.replacing(" and ", with: "+") : text
    for term in sum.fields(at: "+", keepsEmpty: true) {
      var words = term.fields(at: " ").map(String.init)
      // In `any 2 zones`, "any" is a filler. In `any zone`, it is the count.
      if words.count > 2, words[0] == "any", count(in: words[1]) != nil { words.removeFirst() }

      guard words.count > 1, let count = count(in: words[0]),
        (0...ClusterSchema.maxListCount).contains(count),
        let name = className(of: words.dropFirst(), count: count)
      else { return nil }
      failures.append(Requirements.Failures(className: name, count: count))
    }
    return failures.isEmpty ? nil : failures
  }

  private static func count(in word: String) -> Int? { Int(word) ?? countWords[word] }

  /// Returns the failure class for the words after a count: `zone` for `zones`, or `api-server` for
  /// `API servers`. Any single word is accepted, because users name their own failure-domain types.
  /// Several words must name a built-in class, or the result is `nil`.
  private static func className(of words: ArraySlice<String>, count: Int) -> String? {
    let name = words.joined(separator: "-")
    let singular = name.hasSuffix("s") ? String(name.dropLast()) : name
    if let known = informalClassNames[singular] { return known.name }
    // After a count of 1, a final `s` is part of the name, as in `1 chassis`.
    guard words.count > 1 else { return count == 1 ? name : singular }

    let lowercase = singular.inLowercase
    let types = FailureClass.names + [Requirements.Failures.controlPlaneNode]
    return types.contains(lowercase) ? lowercase : nil
  }

  private static let countWords = ["any": 1, "a": 1, "an": 1, "one": 1, "two": 2, "three": 3]

  /// Informal names for the component types.
  private static let informalClassNames: [String: FailureClass] = [
    "master": .node, "control-plane": .node, "member": .etcdMember, "voter": .etcdMember,
    "balancer": .loadBalancer, "loadbalancer": .loadBalancer, "apiserver": .apiServer,
    "voting-member": .etcdMember, "etcd-voting-member": .etcdMember,
  ]

  /// Reads `duringMaintenance: {node: 1}`: the failures to survive while a node is drained.
  private mutating func readMaintenance(_ node: DataNode?) -> Located<[Requirements.Failures]>? {
    guard let node, node.kind == .mapping else { return nil }
    return Located(readFailures(in: node), node.span)
  }

  /// Returns the maximum unavailability that `99.95%` or `{minutesPerYear: 260}` allows.
  package mutating func availability(_ node: DataNode?) -> Located<Double>? {
    guard let node else { return nil }
    if node.kind == .mapping {
      guard let minutes = node["minutesPerYear"] else { return nil }
      guard let value = Double(minutes.text), value >= 0, value <= Requirements.minutesPerYear
      else {
        problems.append(InputProblem("minutesPerYear must be a number of minutes", minutes.span))
        return nil
      }
      return Located(value / Requirements.minutesPerYear, minutes.span)
    }

    guard let value = Self.unavailability(ofPercentage: node.text) else {
      problems.report(
        "availability must be a percentage such as 99.95%, not `\(node.text.prefix(60))`",
        node.span)
      return nil
    }
    return Located(value, node.span)
  }

  /// Returns 1 − availability for a percentage such as `99.95%`. Subtracts in decimal, because
  /// subtracting nearly equal floating-point numbers loses precision.
  package static func unavailability(ofPercentage text: String) -> Double? {
    guard text.hasSuffix("%") else { return nil }
    let digits = text.dropLast().split(separator: ".", omittingEmptySubsequences: false)
    guard (1...2).contains(digits.count), let whole = digits.first, let integer = Int(whole),
      (0...100).contains(integer), whole.allSatisfy(\.isNumber)
    else { return nil }
    let fraction = digits.count == 2 ? String(digits[1]) : ""
    // The limit on digits keeps the integer arithmetic below from overflowing.
    guard fraction.utf8.count <= 15, fraction.utf8.allSatisfy(\.isDigit) else {
      return nil
    }

    // For 99.95%, the scale is 100, and the remainder is 5 hundredths of a percent.
    let scale = fraction.utf8.reduce(1) { scale, _ in scale * 10 }
    let remainder = (100 - integer) * scale - (Int(fraction) ?? 0)
    guard remainder >= 0 else { return nil }
    return Double(remainder) / Double(scale) / 100
  }

  /// Reads the value of `controllerTakeover` in nanoseconds.
  package mutating func readFailoverTime(_ node: DataNode?) -> Located<Int64>? {
    guard let node else { return nil }
    guard let value = Self.duration(node.text) else {
      problems.report(
        "controllerTakeover must be a duration such as 30s, not `\(node.text.prefix(60))`",
        node.span)
      return nil
    }
    return Located(value, node.span)
  }

  /// Parses a Go duration into nanoseconds, allowing a leading number of days: `180d`, `1d12h`.
  package static func duration(_ text: String) -> Int64? {
    guard let dayUnit = text.firstIndex(of: "d") else { return GoDuration.parse(text) }
    // The limit keeps the nanoseconds within `Int64`.
    guard let days = Double(text[..<dayUnit]), days >= 0, days < 100_000 else { return nil }

    let nanosecondsPerDay = 86_400_000_000_000.0
    let dayPart = Int64(days * nanosecondsPerDay)
    let rest = text[text.index(after: dayUnit)...]
    if rest.isEmpty { return dayPart }

    guard let timePart = GoDuration.parse(String(rest)), timePart >= 0 else { return nil }
    return Int64(exactly: Int128(dayPart) + Int128(timePart))
  }

  /// Reads the failure rate of each class, and of single elements under its `events`:
  /// `zone: {unavailability: 0.001, events: {a: {unavailability: 0.01}}}`. Returns `nil` if
  /// `assumptions` is not a mapping, or has an invalid rate.
  package mutating func failureRates(_ node: DataNode?) -> FailureRates? {
    guard let node, node.kind == .mapping else { return nil }

    var classes: [String: FailureRate] = [:]
    var elements: [String: [String: FailureRate]] = [:]
    for entry in node.entries where entry.value.kind == .mapping {
      let name = entry.key.text
      if let rate = readFailureRate(entry.value, name) { classes[name] = rate }

      guard let events = entry.value["events"], events.kind == .mapping else { continue }
      for event in events.entries where event.value.kind == .mapping {
        if let rate = readFailureRate(event.value, "\(name).\(event.key.text)") {
          elements[name, default: [:]][event.key.text] = rate
        }
      }
    }

    // If a rejected rate were just skipped, the other rates would overstate the availability.
    return hasRejectedRate ? nil : FailureRates(classes: classes, elements: elements)
  }

  /// Reads `{unavailability: 0.001}` or `{mtbf: 180d, mttr: 1h}`. An explicit unavailability takes
  /// precedence. Otherwise it is mttr / (mtbf + mttr), where mtbf is the mean uptime.
  private mutating func readFailureRate(
    _ node: DataNode, _ name: String
  ) -> FailureRate? {
    let repair = readHours("mttr", in: node, rateName: name)
    let uptime = readHours("mtbf", in: node, rateName: name)

    if let given = node["unavailability"] {
      // The schema check reports any other value.
      guard let value = Double(given.text), (0...1).contains(value) else {
        hasRejectedRate = true
        return nil
      }
      return FailureRate(unavailability: value, repairHours: repair)
    }

    guard let uptime, let repair, uptime + repair > 0 else {
      // A mapping with neither key is valid, because it may only have `events`.
      if node["mtbf"] != nil || node["mttr"] != nil {
        problems.report("\(name) needs both mtbf and mttr, or unavailability", node.span)
        hasRejectedRate = true
      }
      return nil
    }
    return FailureRate(unavailability: repair / (uptime + repair), repairHours: repair)
  }

  /// Returns the duration under a key in hours, and reports one that is malformed or negative.
  private mutating func readHours(_ key: String, in rate: DataNode, rateName: String) -> Double? {
    guard let value = rate[key] else { return nil }

    let nanoseconds = Self.duration(value.text)
    let isValid = nanoseconds.map { $0 >= 0 } ?? false
    if value.isNonEmptyScalar, !isValid {
      problems.report("\(rateName).\(key) must be a duration such as 180d or 1h", value.span)
      hasRejectedRate = true
    }

    let nanosecondsPerHour = 3_600_000_000_000.0
    return nanoseconds.map { Double($0) / nanosecondsPerHour }
  }
}
