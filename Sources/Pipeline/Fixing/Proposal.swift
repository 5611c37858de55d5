internal import Rules
internal import Syntax

/// Edits that are applied together or not at all.
struct Proposal {
  enum Purpose {
    /// A fix or a suppression comment for these findings.
    case findings([Finding], Finding.FixEdits)
    case topology(TopologyEdit)
  }

  /// Identifies a proposal across rounds. It has no location, because edits move locations.
  struct Identity: Hashable {
    let path: String
    var finding: FindingIdentity?
    let words: [String]
    var isTopology = false
  }

  private(set) var purpose: Purpose
  let identity: Identity

  init(resolving findings: [Finding], by fix: Finding.FixEdits, in path: String) {
    purpose = .findings(findings, fix)
    let first = findings[0]
    identity = Identity(
      path: path, finding: first.identity, words: [first.cluster ?? "", fix.title])
  }

  init(_ edit: TopologyEdit, in path: String) {
    purpose = .topology(edit)
    identity = Identity(
      path: path,
      words: [edit.change.cluster, "\(edit.test.rawValue) \(edit.isRewritten) \(edit.isOverride)"]
        + edit.change.steps,
      isTopology: true)
  }

  /// Returns the proposal with another fix for its findings.
  func with(_ fix: Finding.FixEdits) -> Proposal {
    var proposal = self
    proposal.purpose = .findings(findings, fix)
    return proposal
  }

  var edits: [TextEdit] {
    switch purpose {
    case .findings(_, let fix): fix.edits
    case .topology(let edit): edit.edits
    }
  }

  /// Whether the edits make one item of a finding's checklist.
  var isPrerequisite: Bool {
    if case .findings(_, let fix) = purpose { fix.origin?.isPrerequisite == true } else { false }
  }

  var findings: [Finding] { if case .findings(let findings, _) = purpose { findings } else { [] } }

  /// The name of the cluster that needs the edits; `nil` for a finding about a file.
  var cluster: String? { topology?.change.cluster ?? findings.first?.cluster }

  var topology: TopologyEdit? { if case .topology(let edit) = purpose { edit } else { nil } }
}
