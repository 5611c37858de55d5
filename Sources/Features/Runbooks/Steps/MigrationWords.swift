internal import Syntax

/// Phrases that several steps share.
enum MigrationWords {
  /// Describes how many voting members must stay up after a step.
  static func quorumPhrase(_ figures: MigrationReport.Figures) -> String {
    switch figures.voters {
    case 1: "afterward, the only voting member must stay up"
    case 2: "afterward, both voting members must stay up, so keep this state short"
    default:
      "afterward, \(figures.quorum) of \(figures.voters) voting members must stay up"
    }
  }

  /// Returns a phrase such as `3 voting members and 1 learner`.
  static func members(voters: Int, learners: Int) -> String {
    Words.counted(voters, "voting member")
      + (learners == 0 ? "" : " and \(Words.counted(learners, "learner"))")
  }

  /// Returns the condition that ends a membership change.
  static func listed(_ figures: MigrationReport.Figures) -> String {
    "etcd lists \(Words.counted(figures.voters, "voting member"))"
  }
}
