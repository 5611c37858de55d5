internal import ClusterModel
internal import FaultTolerance
package import OutputSupport
internal import Syntax

/// The JSON report of `improve`.
package enum ImproveJSON {
  /// Returns the encoder and schema (`schema improve-report`). `files` resolves source locations.
  package static func form(_ files: FileTexts) -> JSONForm<ImproveReport> {
    .report("The output of haplan improve -o json.") {
      $0.key("clusters", .list(of: cluster(files)), "The clusters.") {
        zip($0.clusters, ImproveOutlook.all(in: $0).outlooks).map { entry, outlook in
          var entry = entry
          entry.afterFix = outlook.outlooks.afterFix
          return entry
        }
      }
      $0.key("edits", .list(of: edit), "The changes that fixCommand makes.") { $0.preview.edits }
      $0.optional("fixCommand", .text, "The command that makes the changes.") {
        $0.preview.command?.text
      }
    }
  }

  private static var edit: JSONForm<FixText.Edit> {
    .object("A change to a file.") {
      $0.key("path", .text, "The file path.") { Visible.text($0.path) }
      $0.key("line", .count, "The line in the edited file.") { $0.line }
      $0.key("message", .text, "The change as an instruction.") { $0.imperative }
    }
  }

  private static func cluster(_ files: FileTexts) -> JSONForm<ImproveReport.Entry> {
    .object("A cluster and the fewest changes that meet its requirements.") {
      $0.key("name", .text, "The cluster name.") { $0.assessment.cluster.name }
      $0.key("verdict", .text, "The current summary headline.") { $0.assessment.verdict }
      $0.key("summary", Summary.form) { $0.assessment.summary }
      $0.key("requirements", .requirementResults, "The stated requirements, before any change.") {
        RequirementResult.all(of: $0.assessment)
      }
      $0.key("asked", .texts, "The requirements that are not met yet.") { $0.asked }
      $0.key("promised", .boolean, "Whether the requirements come from the cluster's own config.") {
        $0.change?.improvement.goals.isRequirement ?? false
      }
      $0.key("feasible", .boolean, "Whether the requirements can be met; null if unknown.") {
        if case .unknown = $0.answer { nil } else { $0.isFeasible }
      }
      $0.key("optimal", .boolean, "Whether the number of changes is proven minimal.") {
        $0.change?.improvement.isProvenMinimal ?? $0.isFeasible
      }
      $0.key("reason", .text, "The reason why no changes are proposed.") {
        switch $0.answer {
        case .impossible(let reason), .unknown(let reason): reason
        case .kept, .change: nil
        }
      }
      $0.key("startsFirst", .boolean, "Whether components that fail to start must be fixed first.")
      {
        $0.assessment.onceStarted != nil
      }
      $0.key("changes", .list(of: change(files)), "The changes to make; empty if none are needed.")
      {
        Self.changes($0, \.best)
      }
      $0.key("implied", .texts, "The updates to existing lists that the changes imply.") {
        entry -> [String] in
        entry.change.map { ImprovementWording($0.improvement, $0.option).impliedSteps } ?? []
      }
      $0.key("losses", .texts, "The figures that the changes make worse.") { $0.lossPhrases }
      $0.key("then", .text, "The summary headline after the changes.") {
        $0.change.map { Assessment($0.option.cluster).verdict }
      }
      $0.optional("afterFix", .text, "The headline after the fix.") { $0.afterFix }
      $0.key("summaryAfter", Summary.form, "The summary after the changes.") {
        $0.change.map { Assessment($0.option.cluster).designSummary }
      }
      $0.key(
        "next", .list(of: change(files)),
        "The best alternative set of changes; null if there is none."
      ) {
        guard case .change(_, _, let next?) = $0.answer else { return nil }
        return Self.changes($0) { _ in next }
      }
    }
  }

  private typealias Change = (text: String, change: TopologyChange, level: String?)

  private static func changes(
    _ entry: ImproveReport.Entry, _ option: (Improvement) -> Improvement.Option?
  ) -> [Change] {
    guard let (improvement, _) = entry.change, let option = option(improvement) else { return [] }
    return ImprovementWording(improvement, option).steps
  }

  private static func change(_ files: FileTexts) -> JSONForm<Change> {
    .object("A change.") {
      $0.key("action", .choice(TopologyChange.actions), "The type of change.") { $0.change.action }
      $0.key("message", .text, "The change as an instruction.") { $0.text }
      $0.key("kind", .word, "The role of the machine; null if a setting changes.") {
        $0.change.machine?.kind
      }
      $0.key("name", .text, "The name of the machine or etcd member.") { $0.change.name }
      $0.key("level", .text, "The failure-domain type, such as zone.") { $0.level }
      $0.key("from", .text, "The current failure domain.") { $0.change.source }
      $0.key("to", .text, "The target failure domain.") { $0.change.target?.name }
      $0.key("newDomain", .boolean, "Whether the target failure domain is new.") {
        $0.change.target?.isNew ?? false
      }
      $0.key("location", .location(in: files), "The location to edit.") {
        $0.change.machine?.span
      }
    }
  }
}

extension TopologyChange {
  fileprivate static let actions = [
    "start-programs", "house-members", "add-members", "complete-backends", "mend-balancers",
    "hold-on-each-master", "list-members", "ask-own-servers", "share-endpoint", "lease-locally",
    "announce-by-bgp",
    "promote-members", "add-control-plane",
    "forget-member", "place", "move", "add", "remove",
  ]

  fileprivate var name: String? {
    if case .forget(let member) = self { member } else { machine?.name }
  }

  fileprivate var source: String? {
    switch self {
    case .move(_, let from, _): from
    case .remove(_, let from): from
    default: nil
    }
  }
}
