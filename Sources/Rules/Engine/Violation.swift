package import ClusterModel
package import Syntax

/// What a rule found. The engine stamps the rule's name, category and severity on it.
package struct Violation: Sendable {
  /// A second place, with what is to be seen there.
  package struct Related: Hashable, Sendable {
    package let message: String
    package let span: Span

    package init(_ message: String, at span: Span) {
      self.message = message
      self.span = span
    }
  }

  /// What is wrong, with numbers and names, and what breaks; one sentence, no full stop.
  package internal(set) var message: String
  /// Of whom it says that: a program, on one of several machines. The message begins with it.
  var speaker: String?
  /// The flag whose value is wrong, where a rule looks at several.
  var flag: String?
  package let span: Span
  /// A few words under the underlined place.
  package var label: String?
  package var related: [Related] = []
  /// Further sentences: the arithmetic, what users notice.
  package var notes: [String] = []
  /// What to do.
  package var help: String?
  package var fixes: [Fix] = []
  /// `nil`: the rule's first grade.
  package var grade: Grade?
  /// Nobody wrote the value it is about: never louder than a note.
  package var isAboutDefault = false
  /// On what the number rests that it is about: where that is only what was seen, there may be more.
  package var basis = Basis.stated {
    didSet { restsOnCount = true }
  }
  /// Whether the finding could disappear if the cluster had more control-plane nodes.
  package var restsOnCount = false
  /// What it is about, for rules that stand in for others: "etcd", an override's name, a machine.
  package var subject: String = ""
  /// What else it is about, where it speaks of several at once.
  package var furtherSubjects: [String] = []
  /// What several violations of its rule have in common that are one mistake, told at the first.
  package var cause: String?
  /// Command lines with which their programs end at start-up for this reason; only rules of
  /// `StartUp.rules` say so.
  package var stops: [Invocation] = []

  package init(_ message: String, of speaker: String? = nil, at span: Span) {
    self.message = speaker.map { "\($0): \(message)" } ?? message
    self.speaker = speaker
    self.span = span
  }

  /// Whether programs run that would end for this reason: what looks wrong is a line that was cut off.
  var isDisproved: Bool { !stops.isEmpty && stops.allSatisfy(\.isRunning) }

  /// Its only fix, where there is no more than one.
  var fix: Fix? {
    get { fixes.first }
    set { fixes = newValue.map { [$0] } ?? [] }
  }

  /// Gives it one fix, whose title is what to do where nothing else says that.
  mutating func mend(_ title: String, safety: Fix.Safety, _ changes: [Change]) {
    help = help ?? title
    fixes = [Fix(title, safety: safety, changes)]
  }

  /// Gives it one fix that says what to do, where there is one.
  mutating func mend(by fix: Fix?) {
    guard let fix else { return }
    (help, fixes) = (fix.title, [fix])
  }

  /// Takes in the same mistake at another place, and what mends it there.
  mutating func take(_ other: Violation, _ label: String) {
    if other.span != span { related.append(Related(label, at: other.span)) }
    related += other.related
    furtherSubjects += [other.subject] + other.furtherSubjects
    stops += other.stops.filter { new in !stops.contains { $0 === new } }
    let all = fixes + other.fixes
    guard let fix = all.first else { return }
    let title = all.allSatisfy { $0.title == fix.title } ? fix.title : help ?? fix.title
    fixes = [Fix(title, safety: fix.safety, all.flatMap(\.changes).uniqued)]
  }

  /// This one and the same of a further item; `nil` where one fix does not mend both.
  func with(_ other: Violation) -> Violation? {
    guard fixes.count == other.fixes.count else { return nil }
    if let fix = fixes.first, let further = other.fixes.first {
      let changes = fix.changes + further.changes
      let places = changes.compactMap { change -> Span? in
        if case .replaceText(let span, _) = change { span } else { nil }
      }.sorted()
      // Two that take the same comma are mended one after the other.
      guard fixes.count == 1, fix.safety == further.safety, places.count == changes.count,
        zip(places, places.dropFirst()).allSatisfy({ $0.end <= $1.start })
      else { return nil }
    }
    var whole = self
    whole.take(other, "also here")
    return whole
  }
}
