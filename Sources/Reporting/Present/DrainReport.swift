/// The answer of `can-drain`, with the evidence behind it.
package struct DrainReport {
  /// The machines as the user named them.
  var machines: [String] = []
  package var status: DrainRequest.Status
  /// The answer in one sentence.
  package var message: String
  /// The evidence for each remaining component that a yes counts on.
  var evidence: [String] = []
  /// The limits of the answer.
  var notes: [String] = []
  /// Whether asking again later could give another answer.
  package var isTransient = false
  /// The hosts whose leases must be seen to renew before this answer is final.
  package var leasesToWatch: [String] = []

  init(_ status: DrainRequest.Status, _ message: String) {
    self.status = status
    self.message = message
    isTransient = status == .no
  }

  /// Returns a "cannot tell" answer.
  static func unknown(_ reason: String, isTransient: Bool = false) -> DrainReport {
    var report = DrainReport(.unknown, "cannot tell: \(reason)")
    report.isTransient = isTransient
    return report
  }

  /// The answer on the first line, followed by indented evidence and notes.
  package var text: [UInt8] {
    let lines = [message] + evidence.map { "  \($0)" } + notes.map { "  note: \($0)" }
    return Array(lines.map { Visible.text($0) + "\n" }.joined().utf8)
  }

  /// The JSON form, which `schema can-drain-report` describes.
  package static var form: JSONForm<DrainReport> {
    .report("The output of haplan can-drain -o json.") {
      $0.key("machines", .texts, "The machines to drain.") { $0.machines }
      $0.key("answer", .word, "Whether it is safe to take them down now.") { $0.status }
      $0.key("message", .text, "The answer as a sentence, with its reason.") { $0.message }
      $0.key("evidence", .texts, "The evidence that a yes rests on.") { $0.evidence }
      $0.key("notes", .texts, "The limits of the answer, such as its age.") { $0.notes }
    }
  }
}
