/// How a cluster's inputs were given, which decides where the user can state further facts.
public struct ClusterSite: Sendable, Hashable {
  /// A cluster's entry under `clusters` in `.haplan.yaml`, which may not exist yet.
  public struct Entry: Sendable, Hashable {
    /// The part of the entry that the config file has already.
    public enum Existing: Sendable { case nothing, file, section, entry }

    /// The path of the config file.
    public let config: String
    public let existing: Existing
    public let name: String
    /// The cluster's files and directories, relative to the config file.
    public let paths: [String]
    /// The other clusters in the same inventory, which must be declared along with this one.
    public var others: [Neighbor] = []

    public init(config: String, existing: Existing, name: String, paths: [String]) {
      (self.config, self.existing, self.name, self.paths) = (config, existing, name, paths)
    }
  }

  /// A cluster that shares an inventory with another one.
  public struct Neighbor: Sendable, Hashable {
    public let name: String
    /// The groups of its control-plane nodes.
    public let groups: [String]

    public init(name: String, groups: [String]) { (self.name, self.groups) = (name, groups) }
  }

  /// A line outside the cluster's config that may define the holder of the API's address.
  public struct Holder: Sendable, Hashable {
    public let address: String
    /// The file and the line, as `path:line`.
    public let place: String

    public init(address: String, place: String) { (self.address, self.place) = (address, place) }
  }

  /// The place for further facts.
  public enum Home: Sendable, Hashable {
    /// The cluster's own spec or description.
    case spec(path: String)
    case entry(Entry)
    /// A spec that is passed with `--merge`, because the inputs have no paths or are merged already.
    case mergedSpec
    /// There is none, because the cluster's files describe other clusters too.
    case shared
  }

  public let home: Home
  /// Whether a directory scan found any of the cluster's files.
  public let isScanned: Bool
  /// Whether the run collected files from hosts.
  public let hasHosts: Bool

  /// The arguments that give another command this cluster.
  public var input = CommandInput(paths: [])
  /// The reason why `live:` could not be read, if it is a known error.
  public var queryError: KnownError?
  /// The likely holder of the API's address, if no load balancer is known.
  public var holder: Holder?

  public init(home: Home, isScanned: Bool, hasHosts: Bool) {
    (self.home, self.isScanned, self.hasHosts) = (home, isScanned, hasHosts)
  }

  /// The entry that the cluster has or could have.
  public var entry: Entry? { if case .entry(let entry) = home { entry } else { nil } }
}
