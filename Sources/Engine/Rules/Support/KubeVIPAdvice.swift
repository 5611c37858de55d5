import ClusterModel
import Syntax

extension LoadBalancer {
  /// The settings with which kube-vip announces its BGP route only while it can renew a lease through the
  /// local API server. Unlike its health check, this needs neither a CA nor anonymous access.
  var electionAdvice: String {
    guard format != .ansibleInventory else { return "set kube_vip_leader_election_enabled to true" }

    let election = "set vip_leaderelection to \"true\""
    let port = directPort ?? StandardPort.apiServer
    return switch kubeVIP?.leaseServer?.value {
    case let server? where server.isLocal: election
    case .service:
      "\(election), KUBERNETES_SERVICE_HOST to the node's own address (fieldRef status.hostIP), and "
        + "KUBERNETES_SERVICE_PORT to \(port)"
    default: "point kube-vip at the API server on its own node, then \(election)"
    }
  }
}
