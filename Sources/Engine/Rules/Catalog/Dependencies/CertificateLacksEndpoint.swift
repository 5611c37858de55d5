import ClusterModel

struct CertificateLacksEndpoint: Rule {
  private static let allServersGrade = Grade.refused.only("no API server has the name")

  static let about = RuleMetadata(
    name: "certificate-lacks-endpoint", category: .pki, grades: [.mistake, allServersGrade],
    summary: "An API server's serving certificate is not valid for the control-plane endpoint.",
    rationale: """
      Clients that reach this API server through the endpoint reject its certificate. Health checks \
      usually skip verification, so the load balancer keeps routing to it. The address in a kubeconfig \
      counts too, unless the file sets tls-server-name.
      """,
    remedy: "Reissue the serving certificate with the endpoint among its alternative names.",
    sources: ["kubernetes.io, PKI certificates and requirements", "Go crypto/x509 VerifyHostname"],
    outages: [.otherMachine],
    examples: [
      .bad(
        exampleUnit("⟦/etc/pki/api.crt⟧"), file: "m1/kube-apiserver.service",
        beside: beside("k8s.example")
      ),
      .good(
        exampleUnit("/etc/pki/api.crt"), file: "m1/kube-apiserver.service",
        beside: beside("api.example")),
    ])

  private static func exampleUnit(_ path: String) -> String {
    "[Service]\nExecStart=/usr/bin/kube-apiserver --etcd-servers=http://127.0.0.1:2379 "
      + "--tls-private-key-file=/etc/pki/api.key --tls-cert-file=\(path)\n"
  }

  private static func beside(_ host: String) -> [String: String] {
    [
      "cluster.yaml": ExampleCluster.spec(
        "controlPlane: {endpoint: \"\(host):6443\", nodes: [m1, m2, m3]}", "etcd: stacked"),
      "m1/api.crt": """
      -----BEGIN CERTIFICATE-----
      MIH5MIGsoAMCAQICFCicVJi0T6b/chgjMHcHB62QZfBNMAUGAytlcDAOMQwwCgYD
      VQQDDANhcGkwIBcNMjYxMjI1MjEwNjU1WhgPMjEwMDExMjcyMTA2NTVaMA4xDDAK
      BgNVBAMMA2FwaTAqMAUGAytlcAMhAKcqxElXTjYKf1MkVdJqVOtaD4hB4vx8ALBd
      I0AsAq9IoxowGDAWBgNVHREEDzANggthcGkuZXhhbXBsZTAFBgMrZXADQQAXlbeg
      DI9knsFnh4Y8jmEVA+Ovy1btIO4A8rFxC+KTZztwa8bsRjh+gYjGHfb/Fh0shk8q
      mYR9ZIP01Zc7nNEA
      -----END CERTIFICATE-----

      """,
    ]
  }

  func violations(in view: ClusterView) -> [Violation] {
    view.cluster.verifiedHosts.compactMap { violation(for: $0, in: view.cluster) }
  }

  private func violation(for host: String, in cluster: Cluster) -> Violation? {
    let lacking = cluster.certificates(lacking: host)
    guard let first = lacking.first else { return nil }

    let address =
      host == cluster.endpointHost ? "the endpoint \(host)" : "the kubeconfig address \(host)"
    let machines = lacking.compactMap(\.machine).joined(separator: ", ")
    var violation = Violation(
      "the serving certificate on \(machines) is not valid for \(address), so clients "
        + "reject it", at: first.span)
    violation.related = lacking.dropFirst().map { .init("also missing here", at: $0.span) }
    if let names = first.names, !names.isEmpty {
      violation.notes = ["it is valid for \(names.prefix(12).joined(separator: ", "))"]
    }
    violation.help = "reissue the certificate with the name \(host), and restart kube-apiserver"
    if host == cluster.clientHost, cluster.isEndpointUncertified {
      violation.grade = Self.allServersGrade
    }
    return violation
  }
}
