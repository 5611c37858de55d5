public import Syntax

/// A group of machines that a tool provisions and replaces: a kOps InstanceGroup, a Cluster API
/// control plane or MachineDeployment, or an OpenShift machine pool.
public struct MachineGroup: Sendable {
  /// The role of the machines.
  public enum Role: Sendable, Hashable {
    case controlPlane
    /// Only API servers, without etcd or controllers.
    case apiServers
    case workers
  }

  public let name: Located<String>
  public let role: Role
  /// The format that read the group.
  public let format: FormatName
  /// The object kind, such as `InstanceGroup` or `KubeadmControlPlane`.
  public let kind: String
  /// The number of machines, if it is fixed.
  public var size: Located<Int>?
  /// The minimum size of a scaling group. `maximumSize` is the maximum.
  public var minimumSize: Located<Int>?
  public var maximumSize: Located<Int>?
  /// The number of machines beyond `size` that a rollout may create.
  public var maxSurge: Located<String>?
  /// The known failure domains in which machines may start.
  public var places: [FailureDomain] = []
  /// The names, such as kOps subnets, that another document must resolve to failure domains
  /// (`ClusterFragment.domainsByName`).
  public var unresolved: [Located<String>] = []
  public var span: Span

  public init(
    name: Located<String>, role: Role, format: FormatName, kind: String, span: Span
  ) {
    self.name = name
    self.role = role
    self.format = format
    self.kind = kind
    self.span = span
  }

  /// Returns the failure domain at a level in which all machines start, or `nil` if there are
  /// several or one is unknown.
  public func place(at level: String) -> FailureDomain? {
    let places = places.filter { $0.level == level }
    guard unresolved.isEmpty, let first = places.first,
      places.allSatisfy({ $0.names == first.names })
    else { return nil }
    return first
  }
}
