import ClusterModel
import Syntax

/// A controller manager or scheduler that elects a leader, and is not known not to.
final class JudgedElector {
  let election: LeaderElection
  /// The view keeps its electors.
  private unowned let view: ClusterView

  init(_ election: LeaderElection, in view: ClusterView) {
    self.election = election
    self.view = view
  }

  var invocation: Invocation { election.invocation }

  /// The same for all rules, so that one of them can stand in for others.
  var subject: String { Self.subject(of: invocation) }

  static func subject(of invocation: Invocation) -> String {
    [invocation.component.program, invocation.machine].compactMap { $0 }.joined(separator: " on ")
  }

  /// A finding on these durations, told at the first that somebody wrote: what a tool sets by itself is
  /// no business of whoever uses it.
  func violation(_ timings: [LeaderElection.Timing], _ message: String) -> Violation? {
    guard let span = place(timings) else { return nil }
    var violation = Violation(message, of: title(timings), at: span)
    violation.related = timings.compactMap { timing in
      guard let place = election.duration(timing).span, place != span else { return nil }
      return .init(describe(timing), at: place)
    }
    violation.subject = subject
    return violation
  }

  /// Another duration as the fix of a finding, where a flag can say it.
  func mend(
    _ violation: inout Violation, _ timing: LeaderElection.Timing, to nanoseconds: Int64?,
    safety: Fix.Safety
  ) {
    guard let nanoseconds, let change = change(timing, to: nanoseconds) else { return }
    let setting = settingName(of: timing)
    violation.mend(
      "\(timing == .lease ? "raise" : "set") \(setting) to \(GoDuration.format(nanoseconds))",
      safety: safety, [change])
  }

  /// Returns the flag for a duration, or its field if the value comes from a scheduler config file.
  func settingName(of timing: LeaderElection.Timing) -> String {
    let set = ([timing] + LeaderElection.Timing.allCases).compactMap { invocation.flag($0.flag) }
      .first?.flagSet
    guard let set, view.cluster.flagSets[set].style == .configurationFields else {
      return "--\(timing.flag)"
    }
    return switch timing {
    case .lease: "leaseDuration"
    case .renewDeadline: "renewDeadline"
    case .retryPeriod: "retryPeriod"
    }
  }

  /// The durations of all others of its program, where those agree.
  var fixLikeOthers: Fix? {
    view.likeOthers(
      invocation,
      LeaderElection.Timing.allCases.map { ($0.flag, GoDuration.format($0.standard)) })
  }

  /// The program, and its machine where one of these durations is stated for that machine alone:
  /// what machines share is told once.
  func title(_ timings: [LeaderElection.Timing]) -> String {
    let component = invocation.component
    let titles = timings.compactMap { timing in
      invocation.flag(timing.flag).map { view.title(ofFlagSet: $0.flagSet) }
    }
    return titles.first { $0 != component.program } ?? component.program
  }

  /// The first of these durations that somebody wrote.
  func place(_ timings: [LeaderElection.Timing]) -> Span? {
    timings.lazy.filter { [self] in view.isWritten($0.flag, in: invocation) }
      .compactMap { [election] in election.duration($0).span }.first
  }

  /// "renew deadline 10s", and that nobody wrote it where that is so.
  func describe(_ timing: LeaderElection.Timing) -> String {
    guard let value = election.duration(timing).value else { return timing.title }
    let text = "\(timing.title) \(GoDuration.format(value))"
    return election.duration(timing).isStated ? text : text + " (default)"
  }

  /// Sets a duration where it is stated, else beside the first of the others that is.
  func change(_ timing: LeaderElection.Timing, to nanoseconds: Int64) -> Change? {
    invocation.setting(
      timing.flag, to: GoDuration.format(nanoseconds),
      beside: LeaderElection.Timing.allCases.map(\.flag))
  }

  /// The same, also in kubeadm's file where that says what its manifest does: it writes that anew.
  func changes(_ timing: LeaderElection.Timing, to nanoseconds: Int64) -> [Change] {
    guard let change = change(timing, to: nanoseconds),
      case .setFlag(let top, _, let value) = change
    else { return [] }
    let sets = view.cluster.flagSets
    let all = [timing] + LeaderElection.Timing.allCases
    let stated = all.first { sets[top].flag($0.flag) != nil }
    let sources = invocation.layers.filter { layer in
      layer != top && sets[layer].format == .kubeadm
        && stated.map { sets[layer].flag($0.flag)?.text == sets[top].flag($0.flag)?.text } ?? false
    }
    return [change] + sources.map { .setFlag(flagSet: $0, name: timing.flag, value: value) }
  }
}
