public import Syntax

/// The facts that an entry of `clusters` in `.haplan.yaml` states about its cluster.
public struct Declaration: Sendable {
  public let name: Located<String>
  /// The number of control-plane nodes, and their zones.
  public var machines: Located<AssumedMachines>?
  /// The address that clients connect to.
  public var endpoint: Located<String>?
  /// The complete list of load balancers.
  public var balancers: Located<[LoadBalancerFact]>?
  /// The deciding flags that the components run with, whatever the files say.
  public var flags: [FlagSet] = []
  /// The datastore of k3s or RKE2, which is `etcd` if it is embedded.
  public var datastore: Located<String>?
  /// Whether the entry says `control-planes: found`, which confirms the count in the files.
  public var confirmsCount = false
  /// A `load-balancers` entry without a count, which confirms those in the files and may give their VIP.
  public var confirmedBalancers: Located<String?>?
  /// The numbers that the files give, whatever is declared, so that `diff` can compare them.
  public var nodesInFiles: Int?
  public var balancersInFiles = 0
  /// Whether the entry names the inventory group of the control-plane nodes.
  public var namesGroup = false
  /// Whether etcd is assumed to be stacked, because no file says where it runs.
  public var assumesStackedEtcd = false

  public init(name: Located<String>) { self.name = name }

  /// Whether the entry gives or confirms the control-plane nodes.
  public var coversNodes: Bool { machines != nil || namesGroup || confirmsCount }

  /// Whether the entry lists or confirms the load balancers.
  public var coversBalancers: Bool { balancers != nil || confirmedBalancers != nil }
}
