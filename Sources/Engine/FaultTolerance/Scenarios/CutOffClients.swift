package import ClusterModel
internal import Syntax

extension Assessment {
  /// Returns the clients that can no longer reach an API server after the elements fail, although
  /// one is still serving. Clients that use the endpoint are omitted, because the status of API
  /// writes is theirs.
  package func clientsCutOff(afterFailing elements: [Element]) -> [APIClient] {
    let clients = cluster.clients
    guard !clients.isEmpty else { return [] }
    let before = ScenarioState(model, failed: [])
    let after = ScenarioState(model, failed: events(of: elements))
    guard !after.serving.isEmpty, after.hasQuorum(of: 0) else { return [] }
    let roles = AddressRoles(cluster)
    return clients.filter { client in
      guard client.kind != .joiningServer, !cluster.usesEndpoint(client) else { return false }
      let routes = cluster.routes(of: client, roles: roles)
      return routes.contains(where: before.mayConnect) && !routes.contains(where: after.mayConnect)
    }.uniqued(by: \.name)
  }
}

extension ScenarioState {
  /// Returns whether a route reaches a serving API server, or may do so through unknown machines.
  fileprivate func mayConnect(_ route: ClientRoute) -> Bool {
    switch route {
    case .local, .unknown: true
    case .apiServer(let server): serving.contains(server)
    case .shared where cluster.stated.balancersStatedAt == nil: true
    case .balancerMachine(let balancers), .shared(let balancers):
      firstWorkingRoute(through: .balancers(balancers)) != nil
    }
  }
}
