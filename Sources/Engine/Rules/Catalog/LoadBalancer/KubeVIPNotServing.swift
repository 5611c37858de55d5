import ClusterModel
import FaultTolerance
import Syntax

struct KubeVIPNotServing: Rule {
  private static let outageGrade = Grade.refused.only("if the control plane is down as a result")

  static let about = RuleMetadata(
    name: "kube-vip-not-serving", category: .loadBalancer, grades: [.alwaysWarning, outageGrade],
    summary: "kube-vip never holds the control-plane VIP.",
    rationale: """
      kube-vip holds the control-plane VIP only if cp_enable is true, and exits at startup if it has no \
      mode in which to announce the VIP. It also exits if vip_address has no vip_subnet (since 0.9), or \
      if several modes are on (since 1.2.2), so a new image can break an old manifest. Clients that use \
      the VIP cannot reach the API.
      """,
    remedy: """
      Set cp_enable and one of vip_arp, bgp_enable, vip_routingtable and vip_wireguard to "true", and \
      put the VIP in `address`.
      """,
    sources: [
      "kube-vip cmd/kube-vip.go: kubeVipManager",
      "kube-vip pkg/vip/address.go: NewConfig",
    ],
    outages: [.otherMachine],
    examples: [
      .bad(
        ExampleAddresses.kubeVIP().replacing("name: address", with: "name: ⟦address⟧")
          .replacing("        - {name: cp_enable, value: \"true\"}\n", with: ""),
        file: "kube-vip.yaml"),
      .bad(
        ExampleAddresses.kubeVIP().replacing(
          "arp, value: \"true\"", with: "arp, value: \"⟦false⟧\""),
        file: "kube-vip.yaml"),
      .bad(
        ExampleAddresses.kubeVIP().replacing("name: address", with: "name: ⟦vip_address⟧"),
        file: "kube-vip.yaml"),
      .good(ExampleAddresses.kubeVIP(), file: "kube-vip.yaml"),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    let faults = view.cluster.balancers.compactMap(\.kubeVIP?.fault).uniqued(by: \.span)
    return faults.grouped(by: \.cause).map { faults in
      let (message, help) = Self.described(faults[0].cause)
      var violation = Violation(message, at: faults[0].span)
      violation.related = faults.dropFirst().map { .init("also here", at: $0.span) }
      violation.help = help
      if faults[0].isCertain, view.assessment.status(of: .controlPlane) == .down {
        violation.grade = Self.outageGrade
      }
      return violation
    }
  }

  private static func described(_ cause: KubeVIPFact.Fault.Cause) -> (message: String, help: String)
  {
    switch cause {
    case .controlPlaneOff:
      (
        "kube-vip does not serve this VIP because cp_enable is not set",
        "add cp_enable with the value \"true\" to `env`"
      )
    case .noMode:
      (
        "kube-vip has no mode in which to announce the VIP, so it exits at startup",
        "set vip_arp to \"true\", or bgp_enable if the nodes have BGP peers"
      )
    case .noModeFlag:
      (
        "the generated kube-vip manifest has no mode in which to announce the VIP, so kube-vip exits "
          + "at startup",
        "add --arp, or --bgp if the nodes have BGP peers"
      )
    case .severalModes(let variables):
      (
        "kube-vip 1.2.2 and later accept only one mode, so kube-vip exits at startup",
        "enable only one of \(Words.listed(variables))"
      )
    case .noSubnet:
      (
        "kube-vip 0.9 and later require vip_subnet with vip_address, so kube-vip exits at startup",
        "rename vip_address to address, or set vip_subnet"
      )
    }
  }
}
