/// The flags of the reconciler that maintains the endpoints of the `kubernetes` Service.
enum APIServerCount {
  static let countFlag = "apiserver-count"
  static let reconcilerFlag = "endpoint-reconciler-type"
  static let masterCount = "master-count"
  /// The defaults in cmd/kube-apiserver/app/options/options.go `NewServerRunOptions`. The
  /// reconciler has defaulted to `lease` since 1.11, and the count has always defaulted to 1.
  static let defaultReconciler = "lease"
  static let defaultCount: Int64 = 1

  /// Returns the subject that the rules on these flags share, so that one can supersede another.
  static func subject(flagSet: Int) -> String {
    FlagKind.subject(flagSet: flagSet, name: countFlag)
  }
}
