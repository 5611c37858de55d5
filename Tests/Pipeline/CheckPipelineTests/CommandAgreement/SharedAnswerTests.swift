import ClusterModel
import FaultTolerance
import Reports
import Testing

/// Clusters of one shape share answers, and clusters that only look alike do not.
@Suite struct SharedAnswerTests {
  private func kubeadm(_ number: Int, endpoint: String? = nil, _ rest: String = "") throws
    -> Assessment
  {
    let text = """
      apiVersion: kubeadm.k8s.io/v1beta3
      kind: InitConfiguration
      nodeRegistration: {name: node\(number)}
      localAPIEndpoint: {advertiseAddress: 10.0.\(number).10}
      ---
      apiVersion: kubeadm.k8s.io/v1beta3
      kind: ClusterConfiguration
      controlPlaneEndpoint: \(endpoint ?? "api\(number).internal"):6443
      \(rest)

      """
    return Assessment(try #require(try LawCase("c\(number)", [("kubeadm.yaml", text)]).cluster))
  }

  private func external(_ hosts: String...) -> String {
    "etcd: {external: {endpoints: [\(hosts.map { "'http://\($0):2379'" }.joined(separator: ", "))]}}"
  }

  @Test func `a shared typical tolerance is that of the cluster's own topology`() throws {
    let clusters = [
      try kubeadm(1), try kubeadm(2), try kubeadm(3, external("10.1.0.1", "10.1.0.2", "10.1.0.3")),
      try kubeadm(4, external("10.2.0.1", "10.2.0.2", "10.2.0.3")),
    ]
    for assessment in clusters {
      let own = assessment.supposed?.tolerance(of: .controlPlane, against: .machine)
      #expect(assessment.typicalTolerance?.machines == 1 && own?.figures?.guaranteed == 1)
    }
  }

  @Test func `a cluster with a single point of failure gets no shared tolerance`() throws {
    #expect(try kubeadm(1).typicalTolerance != nil)
    let clusters = [
      try kubeadm(5, endpoint: "10.0.5.10"), try kubeadm(6, endpoint: "master-2"),
      try kubeadm(7, external("10.1.0.1", "10.1.0.2")),
      try kubeadm(8, "scheduler: {extraArgs: {master: 'https://10.0.8.10:6443'}}"),
    ]
    for assessment in clusters { #expect(assessment.typicalTolerance == nil) }
  }
}
