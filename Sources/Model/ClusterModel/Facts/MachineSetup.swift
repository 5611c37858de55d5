/// The settings of one machine that a repair has to keep.
public struct MachineSetup: Sendable, Hashable {
  /// The settings in a node's own InitConfiguration or JoinConfiguration.
  public struct Registration: Sendable, Hashable {
    public let criSocket: String?
    /// The directory of kubeadm's patches.
    public let patches: String?
    /// The kubelet's extra flags, by name.
    public let kubeletFlags: [String: String]

    public init(criSocket: String?, patches: String?, kubeletFlags: [String: String]) {
      self.criSocket = criSocket
      self.patches = patches
      self.kubeletFlags = kubeletFlags
    }
  }

  /// The data directory of etcd or the distribution, as a path on the host.
  public var dataDirectory: String?
  /// The flags that the distribution's reset or install command needs. None has a secret.
  public var flags: [String]
  public var registration: Registration?
  /// The host path of each volume of the control plane's pods, by its path in the container.
  public var hostPaths: [String: String] = [:]
  /// The address that ssh connects to, if it is not the one that the cluster uses.
  public var sshHost: String?

  /// The key for a file's own machine in a fragment, and for every machine in a cluster.
  public static let unnamed = ""

  public init(dataDirectory: String? = nil, flags: [String] = []) {
    self.dataDirectory = dataDirectory
    self.flags = flags
  }

  /// Fills in the settings that only another description of the machine has.
  public mutating func merge(_ other: MachineSetup) {
    dataDirectory = dataDirectory ?? other.dataDirectory
    flags += other.flags.filter { !flags.contains($0) }
    registration = registration ?? other.registration
    hostPaths.merge(other.hostPaths) { own, _ in own }
    sshHost = sshHost ?? other.sshHost
  }
}

extension StatedFacts {
  /// The setup of a fragment's own machine, or of every machine if the fragment describes a cluster.
  public var ownSetup: MachineSetup {
    get { setups[MachineSetup.unnamed] ?? MachineSetup() }
    set { setups[MachineSetup.unnamed] = newValue }
  }
}
