internal import CheckPipeline
internal import ClusterModel
internal import Syntax

/// The flags of an existing cluster that do not depend on its topology. A plan keeps them.
struct KeptSettings: Sendable {
  private(set) var flags = ComponentFlags()

  init() {}

  init(_ cluster: Cluster) {
    func kept(_ flags: ComponentFlags.List) -> ComponentFlags.List {
      flags.filter { $0.value != ComponentFlags.unknown && $0.key != "etcd-servers" }
        // Only a single node can do without leader election.
        .map { ($0, $0 == LeaderElection.electFlag ? "true" : $1) }
    }
    flags = ComponentFlags(cluster)
    flags.shared = flags.shared.mapValues { kept($0).filter { !ComponentFlags.isOwnAddress($0) } }
    flags.own = flags.own.mapValues { $0.mapValues(kept) }
  }

  /// The names of the flags that are set on any machine.
  var flagNames: [String] { flags.all.map(\.key).uniqued }

  /// Adds the shared flags of other settings, which take precedence.
  mutating func add(_ other: KeptSettings) {
    flags.shared.merge(other.flags.shared) { own, new in
      own.filter { !new.map(\.key).contains($0.key) } + new
    }
  }

  /// The stated range of service addresses.
  var serviceRange: String? { range("service-cluster-ip-range", of: .apiServer) }
  /// The stated range of pod addresses.
  var podRange: String? { range("cluster-cidr", of: .controllerManager) }

  private func range(_ flag: String, of component: Component) -> String? {
    flags.shared[component]?.first {
      $0.key == flag && $0.value.split(separator: ",").allSatisfy { IPNetwork(String($0)) != nil }
    }?.value
  }

  /// Whether the heartbeat interval or the election timeout is set on any machine.
  var statesEtcdTimings: Bool {
    flagNames.contains(EtcdTiming.heartbeatFlag) || flagNames.contains(EtcdTiming.electionFlag)
  }

  /// Sets flags of a component on every machine.
  mutating func set(_ new: [(String, String)], of component: Component) {
    func others(_ list: ComponentFlags.List) -> ComponentFlags.List {
      list.filter { !new.map(\.0).contains($0.key) }
    }

    flags.own[component] = flags.own[component]?.mapValues(others)
    flags.shared[component] =
      others(flags.shared[component] ?? []) + new.map { (key: $0, value: $1) }
  }

  /// Returns `defaults` with the values that the cluster sets for a component on all machines.
  func overriding(_ defaults: [(String, String)], of component: Component) -> [(String, String)] {
    defaults.map { name, value in
      (name, flags.shared[component]?.first { $0.key == name }?.value ?? value)
    }
  }
}
