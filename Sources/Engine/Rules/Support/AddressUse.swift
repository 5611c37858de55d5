import ClusterModel
import Syntax

extension AddressRole {
  /// Describes an address that belongs to a load balancer, with the location that declares it.
  /// Returns `nil` for any other role.
  func balancerOwner(in cluster: Cluster) -> (noun: String, related: Violation.Related)? {
    switch self {
    case .shared(let span):
      let isManaged = cluster.balancers.contains {
        !$0.kind.isSelfHosted && $0.address?.span == span
      }
      let noun = isManaged ? "load balancer address" : "VIP"
      return (noun, .init("the \(noun)", at: span))
    case .balancerMachine(let index):
      let balancer = cluster.balancers[index]
      let place = balancer.address?.span ?? balancer.span
      return ("load balancer address", .init("address of \(balancer.name)", at: place))
    case .loopback, .node, .unknown: return nil
    }
  }
}

/// Example inputs for the address rules.
enum ExampleAddresses {
  /// Returns a spec of three stacked nodes behind kube-vip at 10.0.0.9. `first` configures node m1.
  static func behindVIP(first: String = "address: 10.0.0.1", etcd: [String] = ["etcd: stacked"])
    -> String
  {
    ExampleCluster.spec(
      [
        "controlPlane:", "  endpoint: 10.0.0.9:6443", "  nodes:", "    - {name: m1, \(first)}",
        "    - {name: m2, address: 10.0.0.2}", "    - {name: m3, address: 10.0.0.3}",
      ] + etcd + ["loadBalancers: [{name: kube-vip, kind: kube-vip, vip: 10.0.0.9}]"])
  }

  /// Returns a kube-vip static pod for the VIP 10.0.0.9.
  static func kubeVIP(
    image: String = "ghcr.io/kube-vip/kube-vip:v1.2.3", alias: String = "127.0.0.1",
    kubeconfig: String = "/etc/kubernetes/admin.conf"
  ) -> String {
    """
    apiVersion: v1
    kind: Pod
    metadata: {name: kube-vip, namespace: kube-system}
    spec:
      hostNetwork: true
      hostAliases: [{hostnames: [kubernetes], ip: \(alias)}]
      containers:
        - name: kube-vip
          image: \(image)
          args: [manager]
          env:
            - {name: address, value: 10.0.0.9}
            - {name: cp_enable, value: "true"}
            - {name: vip_arp, value: "true"}
            - {name: vip_leaderelection, value: "true"}
          volumeMounts: [{name: kubeconfig, mountPath: /etc/kubernetes/admin.conf}]
      volumes: [{name: kubeconfig, hostPath: {path: \(kubeconfig)}}]

    """
  }
}
