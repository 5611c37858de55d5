internal import ClusterModel

/// Terraform config whose machines another file describes better. It still gives their number and their
/// placement, if that file does not.
struct Provisioner: Sendable {
  let document: Document
  /// Whether no second cluster nearby could be the one that it creates.
  let hasOneCluster: Bool

  var hasPlacement: Bool { document.part.nodes.contains { !$0.domains.isEmpty } }

  /// The placement that the config states in a form that haplan does not evaluate.
  var unreadPlacement: [MissingFact] {
    hasOneCluster ? document.part.missingFacts.filter(\.isAboutDomains) : []
  }
}

extension Document {
  /// The number of control-plane machines that Terraform creates for this document's cluster.
  var provisionedCount: Int? {
    guard provisioners.count == 1, provisioners[0].document.part.nodesStatedAt != nil else {
      return nil
    }
    return provisioners[0].document.part.nodes.count
  }
}
