internal import ClusterModel
internal import Syntax

extension [Document] {
  /// The documents, with stacked etcd assumed for a spec that gives its nodes but has no `etcd` key.
  /// Any other kind of file about the control plane may know better, so then etcd is left to that file.
  var withOmittedEtcdAssumed: [Document] {
    guard let index = firstIndex(where: \.omitsEtcd), let nodes = self[index].part.nodesStatedAt
    else { return self }

    let others = filter { !$0.omitsEtcd }
    guard others.isEmpty || others.areLoadBalancers else { return self }

    var documents = self
    documents[index] = self[index].changed { part in
      part.topology = Located(.stacked, nodes)
      part.etcdAnchor = nodes
      part.memberList = .onEachNode
      part.stated.assumesStackedEtcd = true
      part.stated.guesses.append(Located(.noEtcdKey, nodes))
    }
    return documents
  }
}

extension Document {
  /// Whether the document is a spec with nodes that says nothing about etcd, not even `etcd: unknown`.
  fileprivate var omitsEtcd: Bool {
    guard !locatesEtcd, part.format == .haplan, part.stated.serverTable == nil else { return false }
    return part.etcdAnchor == nil && !part.nodes.isEmpty
  }
}
