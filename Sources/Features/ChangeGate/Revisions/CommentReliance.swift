internal import ClusterModel
internal import Reports
internal import Rules
internal import Syntax

/// The clusters whose losses each added comment accepts. One comment may accept only one cluster's.
struct CommentReliance {
  private var clusters: [String: Set<String>] = [:]
  /// The places of the comments with each wording.
  private var places: [String: Set<String>] = [:]

  init(of entries: [DiffReport.Entry], _ hunks: [DecidingChanges.Hunk], in diff: RevisionDiff) {
    for entry in entries
    where entry.facts.contains(where: \.isAccepted) || !entry.suppressed.isEmpty {
      guard let pair = diff.pairs.pairs.first(where: { $0.name == entry.name }), pair.before != nil
      else { continue }

      let suppressed = Set((diff.head.suppressed[pair.after?.name] ?? []).map(\.wording))
      let comments = Acceptance(base: diff.base, pair.before, head: diff.head, pair.after)
        .newComments
      add(
        comments.filter { $0.isAboutRegression || suppressed.contains($0.wording) }, for: entry.name
      )
    }
    // A comment beside the changed line comes first.
    for hunk in hunks {
      add(
        Array(hunk.comments.filter { $0.covers(hunk.owner, shared: []) }.prefix(1)),
        for: hunk.owner.text)
    }
  }

  private mutating func add(_ comments: [Acceptance.Comment], for cluster: String) {
    for comment in comments where comment.cluster == nil {
      clusters[comment.wording, default: []].insert(cluster)
      places[comment.wording, default: []].insert(
        "\(comment.path):\(comment.suppression.span.start)")
    }
  }

  /// The wordings on which more clusters rely than there are comments.
  var sharedWordings: Set<String> {
    Set(clusters.keys.filter { clusters[$0, default: []].count > places[$0, default: []].count })
  }
}
