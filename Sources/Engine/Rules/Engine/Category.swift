/// The topic of a rule. The catalog is grouped by category.
package enum Category: String, CaseIterable, Hashable, Sendable {
  case quorum
  case etcdEndpoints = "etcd-endpoints"
  case etcdTiming = "etcd-timing"
  case leaderElection = "leader-election"
  case apiServer = "api-server"
  case pki
  case loadBalancer = "load-balancer"
  case failureDomain = "failure-domain"
  case recovery, version, backup, maintenance, requirements, drift, input, suppression

  /// Whether findings in this category concern a file rather than a cluster.
  package var isAboutFiles: Bool { self == .input || self == .suppression }
}
