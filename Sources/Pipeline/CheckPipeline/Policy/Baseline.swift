internal import OutputSupport
package import ProjectConfig
internal import Reports
internal import Rules
internal import SpecFormats
package import Syntax
internal import SystemCalls

/// A file of known findings that do not fail a check, each with an optional owner and expiry date.
package struct Baseline: Sendable, Equatable {
  /// One baselined finding.
  package struct Entry: Sendable, Hashable {
    let rule: String
    let path: String
    package let message: String
    let fingerprint: String
    var cluster: String?
    /// The risk that the entry covers. An entry without one covers any risk of its finding.
    var subject: String?
    var owner: String?
    var expires: String?
    var reason: String?

    /// Everything that the entry says about its finding.
    package var wording: String {
      [fingerprint, message, expires ?? "", reason ?? ""].joined(separator: " ")
    }
  }

  /// The maximum size of a baseline file, for both reading and writing.
  package static let maxBytes = SyntaxLimits.fileBytes

  /// The shape of a baseline file.
  package static let shape = Shape.object(
    "Known findings that do not fail a check.",
    [
      .init("formatVersion", .choice(["1"]), isRequired: true, "The version of this format."),
      .init("accepted", .list(of: entry, atMost: .max), isRequired: true, "The findings."),
    ])

  private static let entry = Shape.object(
    "A baselined finding.",
    [
      .init("rule", .text(example: "etcd-two-members"), isRequired: true, "The rule name."),
      .init("path", .text(example: "cluster.yaml"), isRequired: true, "The file path."),
      .init("message", .text(example: ""), isRequired: true, "The message of the finding."),
      .init("fingerprint", .text(example: ""), isRequired: true, "The ID of the finding."),
      .init("cluster", .nullable(.text(example: "prod")), "The cluster of the finding."),
      .init(
        "subject", .nullable(.text(example: "1 zone a")), "The only risk that the entry covers."),
      .init("owner", .nullable(.text(example: "team-x")), "The responsible person or team."),
      .init("expires", .nullable(.text(example: "2027-01-31")), "The last day the entry applies."),
      .init("reason", .nullable(.text(example: "")), "Why the finding is not fixed yet."),
    ])

  package var entries: [Entry] = []
  /// The contents of the file that the baseline was read from, or `nil` for a new baseline.
  package private(set) var text: [UInt8]?

  package init() {}

  // MARK: Reading

  /// Reads a baseline file. If `bytes` is given, as for an older commit, the disk is not read.
  package static func read(_ path: String, bytes: [UInt8]? = nil) throws(ConfigurationFinder.Fault)
    -> Baseline
  {
    let bytes = if let bytes { bytes } else { try contents(of: path) }
    let file = SourceFile(id: FileID(0), path: path, bytes: bytes)
    let items = try validatedRoot(of: file)["accepted"].map { Array($0.items) } ?? []

    let dateProblems = items.compactMap(expiryProblem)
    guard dateProblems.isEmpty else { throw .init(file: file, problems: dateProblems) }

    var baseline = Baseline()
    baseline.entries = items.map(readEntry)
    baseline.text = bytes
    return baseline
  }

  /// Returns the entries of both baselines.
  package func adding(_ other: Baseline) -> Baseline {
    var all = self
    all.entries += other.entries
    return all
  }

  private static func contents(of path: String) throws(ConfigurationFinder.Fault) -> [UInt8] {
    do throws(System.Failure) {
      return try System.read(path, limit: maxBytes)
    } catch {
      let file = SourceFile(id: FileID(0), path: path, bytes: [])
      throw .init(file: file, problems: [InputProblem(error.message, nil)])
    }
  }

  /// Parses a file, and throws unless it has the `shape` of a baseline.
  private static func validatedRoot(of file: SourceFile) throws(ConfigurationFinder.Fault)
    -> DataNode
  {
    let parsed = YAMLParser.parse(file)
    guard parsed.problems.isEmpty else { throw .init(file: file, problems: parsed.problems) }
    guard let root = parsed.documents.first?.root else {
      throw .init(file: file, problems: [InputProblem("the file is empty", nil)])
    }

    // `name` is the key of the checked node, and the root has no key.
    let problems = ShapeCheck.problems(of: root, shape: shape, name: "")
    guard problems.isEmpty else { throw .init(file: file, problems: problems) }
    return root
  }

  private static func expiryProblem(in item: DataNode) -> InputProblem? {
    guard let expires = item["expires"], !expires.isNull else { return nil }
    if CalendarDay(expires.text) != nil { return nil }
    return InputProblem("`\(expires.text)` is not a date such as 2027-01-31", expires.span)
  }

  /// Converts an item that has passed the shape check, so its required keys are present.
  private static func readEntry(_ item: DataNode) -> Entry {
    func text(_ key: String) -> String? {
      item[key].flatMap { $0.isNull ? nil : $0.text }
    }
    return Entry(
      rule: text("rule") ?? "", path: text("path") ?? "", message: text("message") ?? "",
      fingerprint: text("fingerprint") ?? "", cluster: text("cluster"), subject: text("subject"),
      owner: text("owner"),
      expires: text("expires"), reason: text("reason"))
  }

  // MARK: Applying

  /// Moves the baselined findings of a report to `suppressed`, and returns the notices to print.
  /// `isChecked` returns whether the run would have reported the finding of an entry.
  func apply(to report: inout CheckReport, isChecked: (Entry) -> Bool) -> [String] {
    let today = CalendarDay(daysSince1970: System.daysSince1970)
    let matches = matches(report)
    var notices: [String] = []
    var fresh: [Finding] = []
    for (finding, match) in zip(report.findings, matches) {
      guard let entry = match.entry, entry.subject.map(finding.risk.isIncluded) ?? true else {
        fresh.append(finding)
        continue
      }
      if let day = entry.expires.flatMap({ CalendarDay($0) }), today > day {
        let owner = entry.owner.map { ", owner \($0)" } ?? ""
        notices.append(
          "\(report.files.place(finding.span)): the baseline entry for \(finding.rule) expired "
            + "on \(day)\(owner)")
        fresh.append(finding)
      } else {
        var suppressed = SuppressedFinding(
          finding, isInSource: false, reason: entry.reason ?? "", wording: entry.wording)
        suppressed.expiry = entry.expires.flatMap { CalendarDay($0) }
        report.suppressed.append(suppressed)
      }
    }
    report.findings = fresh
    let met = Set(matches.compactMap { $0.entry?.fingerprint })
    let unmatched = entries.filter { !met.contains($0.fingerprint) }
    let idle = Set(unmatched.filter(isChecked).map(\.fingerprint)).count
    if idle > 0 {
      notices.append(
        "\(idle) baseline \(idle == 1 ? "entry no longer matches" : "entries no longer match") "
          + "a finding; run --write-baseline to remove \(idle == 1 ? "it" : "them")")
    }
    return notices
  }

  /// Returns the fingerprint and the baseline entry of each finding. An entry may also match by a
  /// fingerprint that includes the message.
  func matches(_ report: CheckReport) -> [(print: String, entry: Entry?)] {
    let root = Repository.root
    var prints = Fingerprints(report.files, root: root)
    var formerPrints = Fingerprints(report.files, root: root, hashesSecrets: true)
    let known = Dictionary(entries.map { ($0.fingerprint, $0) }, uniquingKeysWith: { $1 })
    var matches = report.findings.map { finding in
      let print = prints.fingerprint(of: finding)
      let entry = known[formerPrints.fingerprint(of: finding)] ?? known[print]
      return (print: print, entry: entry?.rule == finding.rule ? entry : nil)
    }
    let met = Set(matches.compactMap { $0.entry?.fingerprint })
    var idle = Dictionary(grouping: entries.filter { !met.contains($0.fingerprint) }) {
      [$0.rule, $0.path]
    }
    let formerNames = Dictionary(report.clusters.map { ($0.name, $0.formerName) }) { $1 }
    let copies = Dictionary(
      entries.map { ([$0.rule, $0.path, $0.message], 1) }, uniquingKeysWith: +)
    for (index, finding) in report.findings.enumerated() where matches[index].entry == nil {
      let path = report.files.file(finding.span.file)?.path ?? ""
      let own = [finding.rule, root.relative(path) ?? path]
      let place = idle[own]?.firstIndex { entry in
        let duplicates = copies[[entry.rule, entry.path, entry.message]] ?? 1
        return [prints, formerPrints].contains {
          $0.isLegacy(
            entry.fingerprint, of: finding, message: entry.message, duplicates: duplicates,
            formerName: finding.cluster.flatMap { formerNames[$0] ?? nil })
        }
      }
      if let place { matches[index].entry = idle[own]?.remove(at: place) }
    }
    return matches
  }

  // MARK: Writing

  /// Returns the baseline as JSON, with null fields for the user to fill in.
  package func write() -> [UInt8] {
    func text(_ text: String?) -> JSONValue { text.map(JSONValue.text) ?? .null }
    let accepted = entries.map { entry -> JSONValue in
      [
        "rule": .text(entry.rule), "path": .text(entry.path), "message": .text(entry.message),
        "fingerprint": .text(entry.fingerprint), "cluster": text(entry.cluster),
        "subject": text(entry.subject), "owner": text(entry.owner),
        "expires": text(entry.expires), "reason": text(entry.reason),
      ]
    }
    return JSONValue.object([("formatVersion", "1"), ("accepted", .list(accepted))]).render()
  }
}
