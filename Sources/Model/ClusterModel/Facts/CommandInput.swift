/// The arguments with which another haplan command reads the same input as this run.
public struct CommandInput: Hashable, Sendable {
  /// The files and directories, including `live:`.
  public var paths: [String]
  /// The options that decide how the input is read, such as `--control-planes 3`.
  public var flags: [String] = []
  /// Whether the paths form one cluster.
  public var merges = false
  /// The `--ssh` destinations, by host name.
  public var destinations: [String: String] = [:]
  /// Whether the run read the output of `--from-command`. The commands are not repeated, because they may
  /// contain credentials.
  public var hasCommands = false

  public init(paths: [String]) { self.paths = paths }

  /// The arguments, unquoted.
  public var arguments: [String] {
    let hosts = destinations.values.sorted().joined(separator: ",")
    return flags + (merges ? ["--merge"] : [])
      + paths.map { $0.hasPrefix("-") && $0 != "-" ? "./" + $0 : $0 }
      + (hosts.isEmpty ? [] : ["--ssh", hosts])
      + (hasCommands ? ["--from-command", "COMMAND"] : [])
  }
}

extension Cluster {
  /// The arguments that give another command this cluster, and no other.
  public var commandInput: CommandInput { stated.site?.input ?? CommandInput(paths: ["INPUT"]) }
}
