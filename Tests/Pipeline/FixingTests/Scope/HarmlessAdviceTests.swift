import Reports
import Rules
import Syntax
import Testing

/// Advice that would break a working cluster, or that a release has made unnecessary, is not given.
@Suite struct HarmlessAdviceTests {
  private func help(forServers configs: [String]) throws -> [String?] {
    let files = configs.enumerated().map { index, config in
      (
        "n\(index + 1)/etc/rancher/k3s/config.yaml",
        "\(config)tls-san: [api.test]\nnode-ip: 10.3.0.\(index + 1)\n"
      )
    }
    let findings = try FixSandbox().check(Dictionary(uniqueKeysWithValues: files)).findings
    return findings.filter { $0.rule == "servers-join-nobody" }.map(\.help)
  }

  @Test func `only one k3s server is told to start the cluster`() throws {
    let joins = "server: https://10.3.0.1:6443\n"
    #expect(
      try help(forServers: ["cluster-init: true\n", joins, ""])
        == ["start n3 with `--server https://10.3.0.1:6443` and the cluster's token"])
    #expect(
      try help(forServers: ["", joins, joins]).map { $0?.hasPrefix("start n1 with cluster-init") }
        == [true])
    #expect(
      try Set(help(forServers: ["", joins, ""]))
        == ["start only the first server with cluster-init, and join the others to it"])
  }

  @Test(arguments: [
    ("ETCD_DATA_DR", "", "ETCD_DATA_DIR"), ("ETCD_DATA_DR", "${ETCD_DATA_DR}", nil),
    ("ETCD_DATA_DR", "$ETCD_DATA_DR", nil), ("ETCD_DATA_DR", "${ETCD_DATA_DRIVE}", "ETCD_DATA_DIR"),
    ("ETCD_NAM", "", "ETCD_NAME"), ("ETCD_PORT", "", nil), ("ETCD_CERTS", "", nil),
    ("ETCD_VER", "", nil),
  ])
  func `a variable is renamed only if it is a typo`(name: String, use: String, meant: String?)
    throws
  {
    let unit = """
      [Service]
      Environment=\(name)=a ETCD_DATA_DRIVE=b
      ExecStart=/usr/bin/etcd --wal-dir /srv/\(use)

      """
    let findings = try FixSandbox().check(["etcd.service": unit]).findings.filter {
      $0.rule == "flag-unknown"
    }
    #expect(findings.first?.fixes.first?.edits.first?.replacement == meant)
  }

  @Test(
    arguments: [
      ("1.28.9", nil), ("1.29.0", .warning), ("1.32", .warning), ("1.33.11", .warning),
      ("1.33.12", nil),
      ("1.34.7", .warning), ("1.34.8", nil), ("1.35.4", .warning), ("1.35.5", nil),
      ("1.36.0", .warning),
      ("1.36.1", nil), ("1.35", .note), ("1.37", nil), ("1.38.0", nil),
    ] as [(String, Severity?)])
  func `admin.conf is reported until kubeadm's fix`(version: String, severity: Severity?) throws {
    let script = """
      #!/bin/sh
      cat > /etc/kubernetes/manifests/kube-vip.yaml <<EOF
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-vip}
      spec:
        containers:
          - name: kube-vip
            image: ghcr.io/kube-vip/kube-vip:v0.9.1
            args: [manager]
            env:
              - {name: address, value: 10.3.0.9}
              - {name: cp_enable, value: "true"}
              - {name: vip_arp, value: "true"}
              - {name: vip_leaderelection, value: "true"}
            volumeMounts: [{name: config, mountPath: /etc/kubernetes/admin.conf}]
        volumes: [{name: config, hostPath: {path: /etc/kubernetes/admin.conf}}]
      EOF
      kubeadm init --kubernetes-version v\(version) --control-plane-endpoint 10.3.0.9:6443

      """
    let findings = try FixSandbox().check(["init.sh": script]).findings
    #expect(findings.first { $0.rule == "kube-vip-admin-conf-at-init" }?.severity == severity)
  }
}
