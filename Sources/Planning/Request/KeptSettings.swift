internal import ClusterModel
internal import HaplanKit
internal import Syntax

/// The flags of an existing cluster that do not depend on its topology. A plan keeps them.
struct KeptSettings: Sendable {
  private(set) var flags = ComponentFlags()

  private static let topologyFlags = ["etcd-servers", "apiserver-count"]

  init() {}

  init(_ cluster: Cluster) {
    func kept(_ flags: ComponentFlags.List) -> ComponentFlags.List {
      flags.filter { $0.value != ComponentFlags.unknown && !Self.topologyFlags.contains($0.key) }
        // Only a single node can do without leader election.
        .map { ($0, $0 == LeaderElection.electFlag ? "true" : $1) }
    }
    flags = ComponentFlags(cluster)
    flags.shared = flags.shared.mapValues { kept($0).filter { !ComponentFlags.isOwnAddress($0) } }
    flags.own = flags.own.mapValues { $0.mapValues(kept) }
  }

  /// The names of the flags that are set on any machine.
  var flagNames: [String] { flags.all.map(\.key).uniqued }

  /// Sets flags of the controller manager and the scheduler.
  mutating func setElectionFlags(_ new: [(String, String)]) {
    for component in Component.allCases where component.electsLeader {
      flags.shared[component, default: []].removeAll { new.map(\.0).contains($0.key) }
      flags.shared[component, default: []] += new.map { (key: $0, value: $1) }
    }
  }

  /// Returns `defaults` with the values that the cluster sets for a component on all machines.
  func overriding(_ defaults: [(String, String)], of component: Component) -> [(String, String)] {
    defaults.map { name, value in
      (name, flags.shared[component]?.first { $0.key == name }?.value ?? value)
    }
  }
}
