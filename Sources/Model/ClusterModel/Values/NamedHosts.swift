/// A lookup from host names and addresses to the names of their machines.
public struct NamedHosts: Sendable {
  /// The hosts with the names of their machines, in the order in which they were added.
  public private(set) var entries: [(host: String, name: String)] = []
  private var table = HostTable()

  public init() {}

  /// Gives a machine more hosts, except for those that another machine already has.
  public mutating func add(_ hosts: [String], of name: String) {
    for host in hosts where table.add(host, at: entries.count) == nil {
      entries.append((host, name))
    }
  }

  /// Returns the name of the machine with this name or address.
  public subscript(host: String) -> String? { table[host].map { entries[$0].name } }
}
