package import ClusterModel
internal import FormatSupport
package import Syntax

/// Recognizes the pods of another cluster's control plane, as Kamaji, HyperShift and k0smotron run them.
package enum HostedControlPlane {
  /// Returns whether a pod is an ordinary workload. The cluster's own control plane cannot be one, because such pods
  /// need a working control plane to start. Self-hosted ones are in kube-system, or use the host network.
  static func isWorkload(_ pod: DataNode) -> Bool {
    let metadata = pod["metadata"]
    let owners = metadata?["ownerReferences"]?.children ?? []
    return owners.contains { ["ReplicaSet", "StatefulSet"].contains($0["kind"]?.text) }
      && metadata?["namespace"]?.text != "kube-system"
      && pod["spec"]?["hostNetwork"]?.bool() != true
  }

  /// Returns a missing fact that names the namespaces in which workloads run an API server, if there are any.
  package static func missingFact(in objects: [DataNode]) -> MissingFact? {
    let namespaces = objects.filter { isWorkload($0) && runsAPIServer($0) }
      .compactMap { $0["metadata"]?.located("namespace") }.uniqued(by: \.value)
    guard let first = namespaces.first else { return nil }
    let subject =
      namespaces.count == 1
      ? "the hosted control plane in namespace \(first.value)"
      : "\(namespaces.count) hosted control planes, such as the one in namespace \(first.value)"
    var fact = MissingFact(
      about: "cluster", topic: .hostedControlPlane, message: "not checked: \(subject)",
      span: first.span)
    fact.subject = subject
    return fact
  }

  private static func runsAPIServer(_ pod: DataNode) -> Bool {
    (pod["spec"]?["containers"]?.children ?? []).contains { container in
      let image = PathName.base(container["image"]?.text ?? "").prefix { $0 != ":" && $0 != "@" }
      return container["name"]?.text == Component.apiServer.program
        || ["kube-apiserver", "k0s", "k3s"].contains(image)
    }
  }
}
