/// The node on which a `kubeadm init` or `kubeadm join --control-plane` command runs, as far as the command shows it.
public struct KubeadmCommandFact: Sendable {
  public let isInit: Bool
  /// The node's name and addresses. It is empty if the command could run on any node.
  public let hosts: [String]

  public init(isInit: Bool, hosts: [String]) {
    self.isInit = isInit
    self.hosts = hosts
  }
}
