internal import ClusterModel
internal import Syntax

extension [Document] {
  /// The documents, with what a table of machines may add to the others. Its load balancers yield to those
  /// of any config, which would be counted twice. Without an etcd role, etcd is assumed to be stacked,
  /// unless another file may know better. A scanned page is too weak a source for either.
  var withServerTablesSettled: [Document] {
    map { document in
      guard document.part.stated.serverTable != nil else { return document }
      let others = filter { $0.part.anchor != document.part.anchor }
      let isTrusted = document.root == nil || !document.isPage
      return document.changed { part in
        if !isTrusted || others.contains(where: { !$0.part.balancers.isEmpty }) {
          part.balancers = []
          part.stated.balancersStatedAt = nil
        }
        if !isTrusted || !others.isEmpty && !others.areLoadBalancers {
          part.stated.assumesStackedEtcd = false
        }
        guard part.stated.assumesStackedEtcd else { return }
        part.topology = Located(.stacked, part.anchor)
        part.memberList = .onEachNode
        part.stated.guesses.append(Located(.noEtcdRole, part.anchor))
      }
    }
  }
}
