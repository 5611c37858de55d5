internal import ClusterModel
internal import Syntax

extension [Document] {
  /// The documents, without the load balancers of a table of machines if any config has them, which would
  /// count them twice. A scanned page is too weak a source for them.
  var withServerTablesSettled: [Document] {
    map { document in
      guard document.part.stated.serverTable != nil else { return document }

      let isTrusted = document.root == nil || !document.isPage
      let hasConfig = contains {
        $0.part.anchor != document.part.anchor && !$0.part.balancers.isEmpty
      }
      guard !isTrusted || hasConfig else { return document }
      return document.changed { ($0.balancers, $0.stated.balancersStatedAt) = ([], nil) }
    }
  }
}
