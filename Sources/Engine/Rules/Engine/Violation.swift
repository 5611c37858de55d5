package import ClusterModel
import FaultTolerance
package import Syntax

/// A problem that a rule found. The engine adds the rule's name, category and severity.
package struct Violation: Sendable {
  /// A secondary location and its label.
  package struct Related: Hashable, Sendable {
    package let message: String
    package let span: Span

    package init(_ message: String, at span: Span) {
      self.message = message
      self.span = span
    }
  }

  /// The fault and its consequence, as one sentence without a period.
  package internal(set) var message: String
  /// The component that the message starts with, such as "kube-apiserver on m1".
  var componentTitle: String?
  /// The machine or load balancer that has the fault, if the message names one.
  var machine: String?
  /// The flag with the wrong value, for rules that check several flags.
  var flag: String?
  /// The value or the setting that the fault is about. Set it if the rule can find different faults in one place
  /// or one list, or if machines write the same fault differently.
  var item: String?
  /// The location of the fault.
  package internal(set) var span: Span
  /// A short label shown under the underlined source range.
  package var label: String?
  package var related: [Related] = []
  /// The lines that cause the problem, if there are others than `span`. CI annotates them.
  var causes: [Span] = []
  /// Whether the rule only suspects the fault, which grades it as a warning at most.
  var isUnconfirmed = false
  /// Whether the fault is a name or a value that no known release has, and that a newer one may add.
  var isUnknownName = false
  /// Whether that name is almost a known one, or another component's flag. Releases hardly ever add those.
  var isTypo = false
  /// The way in which the cluster may be weaker than its model, if the violation suggests that.
  var doubt: Doubt?
  /// The kind of fact that would resolve the violation. The help is then the step that provides it.
  var need: Need?

  /// Additional details, such as a calculation or the visible symptoms.
  package var notes: [String] = []
  /// An imperative that says how to fix the problem.
  package var help: String?
  /// The message for several violations together. Set it only if each `related` location has the fault too.
  var groupMessage: String?
  /// The help as a list, if it has several changes to settings.
  var checklist: Checklist?
  /// The changes that `help` joins, if it is the verified advice.
  var helpSteps: [String] = []
  /// Whether the remedy is a change of topology. The verified advice then replaces `help`.
  var concernsTopology = false
  package var fixes: [Fix] = []
  /// See `Finding.listsMembersInSpec`.
  var listsMembersInSpec = false
  /// The reason why its fix is unsafe, if that is not the rule's `fixRisk`.
  var fixRisk: String?
  /// The grade of this violation, or `nil` for the rule's default grade.
  package var grade: Grade?
  /// Whether the value is a default that the user did not write, which limits it to a note.
  package var concernsDefaultValue = false
  /// The evidence for the count that the violation depends on. With `.seen`, there may be more.
  package var basis = Basis.stated {
    didSet { dependsOnNodeCount = true }
  }
  /// Whether the finding could disappear if the cluster had other control-plane nodes.
  package var dependsOnNodeCount = false
  /// Whether the finding could disappear if etcd had other members, or ran on other machines.
  var dependsOnMembers = false
  /// The thing at fault, such as "etcd" or a machine. A rule supersedes another only for the same
  /// subject.
  package var subject: String = ""
  /// Additional subjects for which this violation supersedes other rules.
  package var additionalSubjects: [String] = []
  /// The subject that users see, and the extent of the fault.
  var risk = Risk()
  /// The components whose timings are at fault.
  var timedComponents: [Component] = []
  /// A key for the underlying mistake. A rule's violations with the same key are merged into one.
  package var cause: String?
  /// The invocations that this problem stops from starting. It requires `stopsComponent`.
  package var failingInvocations: [Invocation] = []

  package init(
    _ message: String, of componentTitle: String? = nil, on machine: String? = nil, at span: Span
  ) {
    self.machine = machine
    self.message = componentTitle.map { "\($0): \(message)" } ?? message
    self.componentTitle = componentTitle
    self.span = span
  }

  /// Whether all components that should fail to start are running, which means that the command
  /// line was truncated rather than wrong.
  var isContradictedByLiveState: Bool {
    !failingInvocations.isEmpty && failingInvocations.allSatisfy(\.isRunning)
  }

  /// Returns the violation as a warning about the next restart, if every component that it would
  /// stop was seen running.
  func deferredToRestart(ifRunningIn presence: Presence) -> Violation {
    guard let first = failingInvocations.first, failingInvocations.allSatisfy(presence.isRunning)
    else { return self }
    var warning = self
    warning.isUnconfirmed = true
    warning.notes.append(
      "\(first.component.program) is running now, so check this before its next restart")
    return warning
  }

  /// The first fix. Setting it replaces all fixes.
  var fix: Fix? {
    get { fixes.first }
    set { fixes = newValue.map { [$0] } ?? [] }
  }

  /// Sets the fix, and uses its title as the help if there is none yet.
  mutating func setFix(_ title: String, safety: Fix.Safety, _ changes: [Change]) {
    help = help ?? title
    fixes = [Fix(title, safety: safety, changes)]
  }

  /// Sets the fix and replaces the help with its title. Does nothing if `fix` is `nil`.
  mutating func setFix(by fix: Fix?) {
    guard let fix else { return }
    (help, fixes) = (fix.title, [fix])
  }

  /// Merges in another occurrence of the same mistake, including its fix.
  mutating func merge(_ other: Violation) {
    if other.span != span {
      related.append(Related("also here", at: other.span))
      risk.add(other.risk)
    }
    related += other.related.filter { !related.contains($0) }
    additionalSubjects += [other.subject] + other.additionalSubjects
    failingInvocations += other.failingInvocations.filter { new in
      !failingInvocations.contains { $0 === new }
    }
    let all = fixes + other.fixes
    guard let fix = all.first else { return }
    let title = all.allSatisfy { $0.title == fix.title } ? fix.title : help ?? fix.title
    fixes = [Fix(title, safety: fix.safety, all.flatMap(\.changes).uniqued)]
  }

  /// Returns this violation merged with one for another list item, or `nil` if their fixes
  /// conflict.
  func with(_ other: Violation) -> Violation? {
    guard fixes.count == other.fixes.count else { return nil }
    if let fix = fixes.first, let further = other.fixes.first {
      let changes = fix.changes + further.changes
      let places = changes.compactMap { change -> Span? in
        if case .replaceText(let span, _) = change { span } else { nil }
      }.sorted()
      // Edits that overlap, such as two that remove the same comma, must be applied separately.
      guard fixes.count == 1, fix.safety == further.safety, places.count == changes.count,
        zip(places, places.dropFirst()).allSatisfy({ $0.end <= $1.start })
      else { return nil }
    }
    var whole = self
    whole.merge(other)
    return whole
  }
}
