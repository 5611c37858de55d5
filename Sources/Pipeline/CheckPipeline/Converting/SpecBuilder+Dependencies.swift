internal import ClusterModel
internal import Syntax

extension SpecBuilder {
  /// The value of `webhooks`.
  var webhooks: JSONValue {
    .list(
      cluster.stated.webhooks.map { webhook in
        var map = SpecMap()
        map.add("name", webhook.name)
        map.addEvenIfEmpty("blocks", .texts(webhook.blocks.map(\.rawValue)))
        if let replicas = webhook.replicas {
          map.addEvenIfEmpty("nodes", .list(replicas.map(replica)))
        }
        if !webhook.failsClosed {
          map.add("failurePolicy", "Ignore")
          map.add("timeoutSeconds", .number("\(webhook.timeoutSeconds)"))
          if webhook.isMutating { map.add("mutating", .boolean(true)) }
        }
        return map.value
      })
  }

  /// The value of `dependencies`.
  var dependencies: JSONValue {
    .list(
      cluster.dependencies.filter { $0.kind == .external }.map { dependency in
        var map = SpecMap()
        map.add("name", dependency.name)
        map.addEvenIfEmpty("neededBy", .texts(dependency.dependents.map(\.name)))
        map.add("nodes", .list(dependency.replicas.map(replica)))
        map.add("recovery", dependency.recovery)
        return map.value
      })
  }

  private func replica(_ replica: Dependency.Replica) -> JSONValue {
    if let machine = replica.machine, replica.domains.isEmpty { return .text(machine) }
    var map = SpecMap()
    map.add("name", replica.machine)
    map.add("domains", domains(replica.domains))
    return map.value
  }
}
