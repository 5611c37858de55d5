internal import ClusterModel
internal import Syntax

extension [Document] {
  /// Returns the documents with role-less Kubernetes nodes joined to the components that run on them.
  ///
  /// Labels do not show every control-plane machine: MicroK8s sets no roles, and member lists give
  /// addresses instead of node names.
  var joinedByNode: [Document] {
    guard contains(where: { !$0.part.workers.entries.isEmpty }) else { return self }
    let hasRoles = contains { !$0.part.nodes.isEmpty }
    let servers = Set(
      flatMap { document -> [String] in
        let stated = document.part.stated
        return stated.presence.leases.map(\.host)
          + stated.presence.sightings.filter { $0.failureClass == .apiServer }.map(\.name)
          + (hasRoles ? [] : stated.serving.map(\.value))
      }.compactMap(worker(at:)))
    return map { document in
      guard document.part.isLive else { return document }
      var joined = document.changed { part in
        part.replaceAddressesWithNames(worker(at:))
        part.promote(servers)
      }
      if joined.part.nodes.count > document.part.nodes.count {
        joined.missingFacts.removeAll { $0.topic == .hiddenControlPlane }
      }
      return joined
    }
  }

  /// Returns the name of the worker that has this name or address.
  func worker(at host: String) -> String? { firstResult { $0.part.workers[host] } }
}

extension ClusterFragment {
  /// Replaces machine addresses with the names of their nodes.
  fileprivate mutating func replaceAddressesWithNames(_ node: (String) -> String?) {
    for index in nodes.indices where IPAddress.parse(nodes[index].name) != nil {
      guard let name = node(nodes[index].name) else { continue }
      nodes[index].address = Located(nodes[index].name, nodes[index].span)
      nodes[index].name = name
    }
    for index in members.indices {
      guard let host = members[index].node, IPAddress.parse(host.value) != nil,
        let name = node(host.value)
      else { continue }
      members[index].node = host.map { _ in name }
      // OpenShift's arbiter runs a member and no API server.
      if !nodes.contains(where: { $0.name == name }) { topology = nil }
    }
  }

  /// Turns the workers that run an API server into control-plane nodes.
  fileprivate mutating func promote(_ servers: Set<String>) {
    for name in servers.intersection(stated.workerNames).sorted() {
      var fact = NodeFact(name: name, span: anchor)
      let addresses = workers.entries.filter { $0.name == name && $0.host != name }.map(\.host)
        .sorted()
        .map { Located($0, anchor) }
      fact.address = addresses.first
      fact.otherAddresses = Array(addresses.dropFirst())
      nodes.append(fact)
      stated.workerNames.remove(name)
      stated.workers = stated.workers.flatMap { $0.value > 1 ? $0.map { $0 - 1 } : nil }
    }
  }
}
