/// The processes and addresses that `--ssh` observed on one machine.
public struct HostState: Hashable, Sendable {
  /// Whether each load balancer program is running, by the format of its config. A program has no
  /// entry if the machine could not tell.
  public var isRunning: [FormatName: Bool] = [:]
  /// The machine's IP addresses, including any VIP that it holds, in the form of `HostName.key`.
  public var addresses: Set<String> = []

  public init() {}
}
