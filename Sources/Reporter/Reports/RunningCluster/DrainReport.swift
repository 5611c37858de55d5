package import ClusterModel
package import FaultTolerance
package import OutputSupport
internal import Syntax

/// The answer of `can-drain`, with the evidence behind it.
package struct DrainReport {
  /// The question, with the machines as the user named them.
  private let query: DrainQuery
  private let verdict: DrainVerdict
  /// `nil` if no cluster was evaluated.
  private let decision: DrainDecision?

  /// Creates the report of an evaluated cluster.
  package init(_ query: DrainQuery, _ decision: DrainDecision) {
    self.query = query
    self.decision = decision
    verdict = decision.verdict
  }

  /// Creates a report for a question that could not be put to a cluster.
  package init(_ query: DrainQuery, _ verdict: DrainVerdict) {
    self.query = query
    self.verdict = verdict
    decision = nil
  }

  /// The answer in one word.
  package var status: DrainVerdict.Answer { verdict.answer }
  /// The check that ruled out a yes.
  package var reason: DrainCheck? { decision?.reason ?? verdict.check }
  /// The things that a yes does not cover.
  package var unchecked: [DrainDecision.Unchecked] { decision?.unchecked ?? [] }
  /// Whether asking again later could give another answer.
  package var isTransient: Bool { decision?.isTransient ?? (reason != .unknownMachine) }
  /// The observations that must precede a final answer; `nil` if this answer is final.
  package var watch: LiveQuery.Plan? { decision?.watch }

  /// The answer in one sentence.
  package var message: String { words.sentence }

  private var words: DrainWords {
    DrainWords(
      verdict: verdict, machines: decision?.query.machines ?? query.machines,
      assessment: decision?.assessment)
  }

  /// The evaluated cluster, if the answer rests on its control plane.
  private var controlPlane: Assessment? {
    switch verdict {
    case .yes(.some), .no, .leavesLess: decision?.assessment
    default: nil
    }
  }

  /// The evidence for each remaining component that a yes counts on.
  private var evidence: [String] {
    guard status == .yes, let decision, let cluster = controlPlane?.cluster else { return [] }
    let holders = cluster.balancers.filter(cluster.isSeenWithVIP).map(\.machineName).uniqued
    let balancers = [
      ("routes to", decision.reached), ("running on", decision.runningBalancers),
      ("VIP is on", holders),
    ].filter { !$1.isEmpty }.map { "\($0) \(Words.listed($1))" }
    return cluster.components(without: decision.query.machines).evidenceLines
      + (balancers.isEmpty ? [] : ["load balancer: \(balancers.joined(separator: "; "))"])
  }

  private var skipped: [DrainCheck] { DrainCheck.allCases.filter(query.skipped.contains) }

  private var assumed: [String] { controlPlane?.caveats().assumed.map(\.text) ?? [] }

  /// The missing facts that could change a yes. The load balancer has a check of its own.
  private var unknown: [String] {
    guard status == .yes, let cluster = decision?.assessment.cluster else { return [] }
    return controlPlane?.caveats(withClientAccess: false).unknown.map(\.text)
      ?? cluster.missingFacts(on: .webhook).map(\.message).uniqued
  }

  private var notes: [String] {
    guard let cluster = decision?.assessment.cluster, status != .unknown else { return [] }
    let maintenance = status == .yes && controlPlane != nil ? cluster.maintenanceClauses : []
    let cutOff = decision.flatMap { ClientWords.note($0.assessment, draining: $0.query.machines) }
    return maintenance + [cutOff].compactMap(\.self)
  }

  private var dumpAssumption: String? {
    status == .unknown ? nil : decision?.assessment.cluster.dumpAssumption?.text
  }

  /// Everything that qualifies the answer, as JSON lists it.
  private var limits: [String] {
    var lines = skipped.map { "skipped: \($0.rawValue) (--skip)" }
    lines += unchecked.map { "not checked: \($0.text)" }
    lines += assumed.map { "assumed: \($0)" } + unknown.map { "unknown: \($0)" }
    return lines + notes + (dumpAssumption.map { ["assumed that \($0)"] } ?? [])
  }

  /// Returns the answer, the machines and the limits of the answer. Unless it `wrapsAnswer`, a script finds
  /// the whole reason on the first line.
  package func text(on terminal: Terminal, wrapsAnswer: Bool) -> [UInt8] {
    let words = words
    var wide = terminal
    if !wrapsAnswer { wide.width = .max }

    var screen = Screen(on: terminal)
    screen.add(wide.labeled(words.answer, words.color, words.reason, indent: 2))
    if let cluster = decision?.assessment.cluster, status != .yes || controlPlane != nil {
      screen.add(MachineHealthTable(of: cluster).lines(on: terminal))
    }

    var lines = [LabeledLine]("Now", words.otherFaults)
    lines += .init("Evidence", evidence)
    lines += .init("Skipped", skipped.map { "\($0.rawValue) (--skip)" })
    lines += .init("Assumed", assumed + [dumpAssumption])
    lines += .init("Unknown", unknown)
    lines += .init("Not checked", unchecked.map(\.text))
    lines += .init("Note", notes)
    screen.add(labeled: lines + .init("Next", [words.nextStep]))
    return screen.bytes
  }

  /// The JSON form, which `schema can-drain-report` describes.
  package static var form: JSONForm<DrainReport> {
    let codes = DrainCheck.allCases.map(\.rawValue)
    let unchecked = JSONForm<DrainDecision.Unchecked>.object("Something that was not checked.") {
      $0.key("code", .choice(codes), "The check that it belongs to.") { $0.check.rawValue }
      $0.key("message", .text, "The thing and the cause.") { $0.text }
    }
    return .report("The output of haplan can-drain -o json.") {
      $0.key("machines", .texts, "The machines to drain.") { $0.query.machines }
      $0.key("answer", .word, "Whether it is safe to take them down now.") { $0.status }
      $0.key("reason", .choice(["safe"] + codes), "The check that decided, or safe for a yes.") {
        $0.reason?.rawValue ?? "safe"
      }
      $0.key("message", .text, "The answer as a sentence, with its reason.") { $0.message }
      $0.key("evidence", .texts, "The evidence that a yes rests on.") { $0.evidence }
      $0.key("unchecked", .list(of: unchecked), "The things that a yes does not cover.") {
        $0.unchecked
      }
      $0.key("skipped", .list(of: .choice(codes)), "The checks that --skip overrode.") {
        $0.skipped.map(\.rawValue)
      }
      $0.key("assumed", .texts, "The assumptions that the answer depends on.") { $0.assumed }
      $0.key("unknown", .texts, "The missing facts that could change a yes.") { $0.unknown }
      $0.key("notes", .texts, "All limits of the answer, such as its age.") { $0.limits }
    }
  }
}
