/// The route from kubelets to the API, if it differs from that of other clients.
public enum KubeletPath: Sendable, Hashable {
  /// Each kubelet fails over between all API servers.
  case everyServer
  /// Kubelets connect only to the control-plane node that they joined, given by name or address.
  case machine(String)
}
