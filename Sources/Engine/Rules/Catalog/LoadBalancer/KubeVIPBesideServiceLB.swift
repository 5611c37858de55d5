import ClusterModel
import Syntax

struct KubeVIPBesideServiceLB: Rule {
  static let about = RuleMetadata(
    name: "kube-vip-beside-servicelb", category: .loadBalancer, grades: [.alwaysWarning],
    summary: "kube-vip and the ServiceLB of k3s both manage LoadBalancer Services.",
    rationale: """
      ServiceLB writes the nodes' own addresses into the status of each LoadBalancer Service. kube-vip's \
      leader announces the addresses in that status, and so takes the traffic for the other servers, \
      including that of etcd and the API.
      """,
    remedy: "Add servicelb to `disable` on every server, or remove svc_enable from kube-vip.",
    sources: [
      "kube-vip pkg/instance/instance.go: FetchServiceAddresses",
      "k3s pkg/cloudprovider/servicelb.go",
    ],
    examples: [
      .bad(
        manifest(svcEnable: "⟦true⟧"), file: "m1/kube-vip.yaml", beside: ["m1/config.yaml": server]),
      .good(
        manifest(svcEnable: "true"), file: "m1/kube-vip.yaml",
        beside: ["m1/config.yaml": server + "disable: [servicelb]\n"]),
    ])

  private static let server = "cluster-init: true\ntls-san: [10.0.0.9]\n"

  private static func manifest(svcEnable value: String) -> String {
    let mode = "        - {name: vip_arp,"
    return ExampleAddresses.kubeVIP().replacing(
      mode, with: "        - {name: svc_enable, value: \"\(value)\"}\n\(mode)")
  }

  func violations(in view: ClusterView) -> [Violation] {
    guard let setting = view.cluster.balancers.firstResult(\.kubeVIP?.servicesSetting),
      view.cluster.managingTool != .rke2,
      let server = view.marks.first(where: { $0.kind == .serverSetting(.serviceLB(isOn: true)) })
    else { return [] }

    var violation = Violation(
      "kube-vip manages Services while k3s runs servicelb, so its leader can take the other nodes' addresses",
      at: setting)
    violation.related = [.init("this server does not disable servicelb", at: server.span)]
    violation.help = "add servicelb to `disable` on every server, or turn off Services in kube-vip"
    return [violation]
  }
}
