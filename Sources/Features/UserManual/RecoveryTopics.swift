internal import ClusterModel
internal import Runbooks

/// The `explain` pages on repairing a cluster.
extension Topics {
  static let recovery = Topics(
    name: "recovery", title: "repairing a broken control plane",
    text: """
      Without quorum, running pods keep running, but none is started or rescheduled.
      First try to bring the machines back. Returning members restore quorum with
      no other step and no loss. If that is impossible, these commands print the steps
      with your own names. haplan changes nothing itself.

        a node is gone for good    haplan migrate INPUT --dead NODE
        a member has no node       haplan migrate INPUT --dead MEMBER
        quorum is lost for good    haplan migrate INPUT --dead NODE,NODE --recover
        NOSPACE alarm              haplan migrate INPUT
        expired certificates       haplan migrate INPUT

      Remove a dead member before you add one. etcd rejects additions until then.

      A recovery restarts etcd from one member, and loses the writes that this member
      had not committed. A partitioned member looks exactly like a sole survivor, so
      recover only if you know that a majority is gone for good. An alarm, an expired
      certificate, a full disk or a changed address is no reason to recover. Save a
      snapshot first, stop the API servers and etcd everywhere, and move data aside
      instead of deleting it.

      Common errors, with the meaning and the next command:

      \(KnownError.all.map(entry).joined(separator: "\n"))

      Without any input, `haplan explain PAGE` shows an installer's steps:

      \(Explanation.indent(Explanation.wrap(ManagingTool.documented.map(\.page).joined(separator: ", "), width: 76)))
      """)

  private static func entry(_ error: KnownError) -> String {
    let lines = [error.meaning, "next: " + error.next()].flatMap {
      Explanation.wrap($0, width: 72).split(separator: "\n")
    }
    return (error.messages.map { "  " + $0 } + lines.map { "      " + $0 }).joined(separator: "\n")
  }

  /// Returns the page with an installer's procedures, which is not part of the manual.
  static func recovery(named name: String) -> Topics? {
    guard let tool = ManagingTool.documented.first(where: { $0.page == name }) else { return nil }
    let scripts = tool.exampleScripts
    let sections = scripts.map { "\($0.state.heading)\n\n\(MigrationText.text(of: $0))" }
    let runbook =
      tool.procedures[.deadMember] == nil
      ? ["To replace a dead node, run `haplan migrate INPUT --dead NODE`.\n"] : []
    let text =
      scripts.allSatisfy { $0.owner != nil }
      ? scripts.prefix(1).map(MigrationText.text).joined()
      : (["Read `haplan explain recovery` first.\n"] + runbook + sections).joined(separator: "\n")
    return Topics(
      name: name, title: "repairing \(tool.rawValue)", text: String(text.dropLast()))
  }
}

extension RepairProcedure.State {
  fileprivate var heading: String {
    switch self {
    case .deadMember: "A DEAD NODE"
    case .deadNode: "A DEAD NODE WITHOUT AN ETCD MEMBER"
    case .staleMember: "A MEMBER WITHOUT A NODE"
    case .lostQuorum: "LOST QUORUM"
    case .noSpace: "NOSPACE"
    case .expiredCertificates: "EXPIRED CERTIFICATES"
    }
  }
}
