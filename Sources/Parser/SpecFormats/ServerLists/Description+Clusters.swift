internal import FormatSupport
internal import Syntax

extension Description {
  /// The clusters or environments that the rows of the control-plane nodes name, if there are several.
  var clusterNames: [Located<String>] {
    let nodes = lists.filter { $0.role == .nodes }.flatMap(\.machines).filter {
      $0.outOfService == nil
    }
    let names = nodes.compactMap(\.cluster).uniqued(by: \.value.inLowercase)
    return names.count > 1 ? names : []
  }

  /// One description for each of `clusterNames`, or else this one. They share the etcd members and the load
  /// balancers that name none of them.
  var separatedByCluster: [Description] {
    let all = clusterNames
    guard !all.isEmpty else { return [self] }
    let known = Set(all.map(\.value.inLowercase))
    return all.prefix(DescriptionFinder.maxClusters).map { name in
      var own = self
      own.clusterName = name
      own.names = [name]
      own.inert += names.map(\.span)
      func isOwn(_ machine: MachineRow) -> Bool {
        machine.cluster.map(\.value.inLowercase).map {
          $0 == name.value.inLowercase || !known.contains($0)
        } ?? true
      }
      own.namedWorkers.removeAll { !isOwn($0) }
      for (index, list) in lists.enumerated() {
        own.lists[index].machines = list.machines.filter(isOwn)
        for case .item(_, let key, let item) in list.machines.filter({ !isOwn($0) }).flatMap(
          \.origins)
        {
          own.inert.append(key?.span.union(item.span) ?? item.span)
        }
        for machine in list.machines
        where list.role == .nodes && machine.cluster == nil && machine.outOfService == nil {
          own.problems.report(
            "this control-plane node names no cluster, but the others do", machine.span)
        }
      }
      own.lists.removeAll(where: \.machines.isEmpty)
      return own
    }
  }
}
