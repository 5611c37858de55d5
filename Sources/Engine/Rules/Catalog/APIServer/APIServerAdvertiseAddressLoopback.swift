import ClusterModel
import Syntax

struct APIServerAdvertiseAddressLoopback: Rule {
  static let about = RuleMetadata(
    name: "apiserver-advertise-address-loopback", category: .apiServer,
    grades: [Grade(lab: .warning, standard: .error, prod: .error)],
    summary: "An API server advertises a loopback address.",
    rationale: """
      The advertised address becomes an endpoint of the kubernetes Service, and endpoints cannot be \
      loopback addresses. The API server is never listed, so pods cannot reach it through the Service.
      """,
    remedy: "Set --advertise-address to the node's own address, or remove the flag.",
    sources: [
      "kubernetes pkg/apis/core/validation ValidateEndpointIP: may not be in the loopback range",
      "kubernetes/kubernetes#138102",
    ],
    examples: [
      .bad(ExampleText.apiServer(count: 1, "advertise-address: ⟦127.0.0.1⟧")),
      .good(
        ExampleCluster.spec(
          "profile: lab",
          "controlPlane: {count: 1, apiServer: {flags: {advertise-address: 10.0.0.1}}}",
          "etcd: stacked")),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.invocations(of: .apiServer).compactMap { invocation in
      guard let (flag, set) = invocation.flag("advertise-address"), let text = flag.text,
        IPAddress.parse(text)?.isLoopback == true
      else { return nil }
      var violation = Violation(
        "\(text) is a loopback address, so the kubernetes Service never lists this API server",
        of: view.title(ofFlagSet: set), at: flag.valueSpan)
      violation.help = "set --advertise-address to the node's own address"
      return violation
    }
  }
}
