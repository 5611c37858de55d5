internal import Syntax

/// A command, unit or service that makes its host a control-plane node of kubeadm, k3s or RKE2.
enum ControlPlaneCommand {
  /// It starts a new cluster.
  case initializes
  case joins

  private static let initializing = ["kubeadm init", "--cluster-init"]
  private static let joining = [
    "--control-plane", "k3s server", "-s - server", "rke2-server",
  ]
  /// The words of a script that also serves workers, or that takes a node out.
  private static let others = ["agent", "kubeadm reset", "uninstall", "stop"]

  init?(text: String) {
    guard !Self.others.contains(where: text.hasSubstring) else { return nil }

    // A phase, such as `upload-certs`, also runs on the nodes that have joined.
    if Self.initializing.contains(where: text.hasSubstring), !text.hasSubstring("init phase") {
      self = .initializes
    } else if Self.joining.contains(where: text.hasSubstring) || Self.installsK3sServer(text) {
      self = .joins
    } else {
      return nil
    }
  }

  /// Returns whether k3s's install script gets `server` and its flags, as arguments or in `INSTALL_K3S_EXEC`.
  private static func installsK3sServer(_ text: String) -> Bool {
    let runsInstaller = ["get.k3s.io", "INSTALL_K3S", "install.sh"].contains(
      where: text.hasSubstring)
    return runsInstaller && [" ", "\"", "'"].contains { text.hasSubstring($0 + "server --") }
  }

  /// Reads the arguments of an Ansible module that runs a command or starts a service. k3s's installer may get
  /// its command from the task's environment.
  init?(module: Substring, arguments: DataNode, environment: DataNode?) {
    guard ["shell", "command", "service", "systemd", "systemd_service"].contains(module) else {
      return nil
    }
    let values = [arguments, environment].compactMap(\.self).flatMap(\.entries).map(\.value.text)
    self.init(text: ([arguments.text] + values).joined(separator: " "))
  }
}
