package import ClusterModel

extension Cluster {
  /// The same cluster, in which the managed load balancers can fail. The model assumes that they stay up
  /// unless they have a failure rate, so they get a rate of zero, which changes no availability.
  package var withFallibleManagedBalancers: Cluster {
    let type = FailureClass.loadBalancer.name
    var rates = stated.failureRates?.elements ?? [:]
    for balancer in balancers where balancer.spansItsDomains && balancer.kind != .nodeLocal {
      rates[type, default: [:]][balancer.name] =
        stated.failureRates?.failing(of: type, balancer.name)
        ?? .init(unavailability: 0, repairHours: nil)
    }

    var stated = stated
    stated.failureRates = FailureRates(
      classes: stated.failureRates?.classes ?? [:], elements: rates)
    return with(stated: stated)
  }
}
