import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Evidence about certificates, etcd's space and physical hosts, in the forms in which it is found.
@Suite struct EvidenceTests {
  private static let spec = Specs.spec(
    named: "prod", "controlPlane: {nodes: [a, b, c]}", "etcd: stacked")

  private func check(_ files: [String: String], _ words: String = "check .") throws -> String {
    let directory = try TemporaryDirectory()
    for (name, text) in files { try directory.write(name, text) }
    let result = try StandIns().run(words.split(separator: " ").map(String.init), in: directory)
    return result.stdout + result.stderr
  }

  /// Returns a list of three control-plane nodes and further objects.
  private static func dump(
    _ others: [String] = [], labels: [String] = ["", "", ""], condition: String = ""
  ) -> [String: String] {
    let nodes = zip(["a", "b", "c"], labels).map { name, label in
      """
      {kind: Node, metadata: {name: \(name), labels: {node-role.kubernetes.io/control-plane: "", \
      node-role.kubernetes.io/etcd: "true", \(label)}}, status: {conditions: [{type: Ready, status: "True"}, \
      \(name == "b" ? condition : "")]}}
      """
    }
    return [
      "dump.yaml": "apiVersion: v1\nkind: List\nitems:\n"
        + (nodes + others).map { "- \($0)\n" }.joined()
    ]
  }

  /// The forms are those of k3s pkg/cli/cert/cert.go, and of its releases of 2024 and early 2025.
  @Test(arguments: [
    "ERRO[0000] client-scheduler.crt: certificate system:kube-scheduler (ClientAuth) expired at 2021-07-08T01:02:03Z",
    #"time="2099-01-01T00:00:00Z" level=error msg="/var/lib/rancher/rke2/server/tls/client-scheduler.crt: "#
      + #"certificate CN=system:kube-scheduler expired at 2021-07-08T01:02:03Z""#,
    "CERTIFICATE  SUBJECT  STATUS  EXPIRES\nclient-scheduler.crt  CN=x  EXPIRED  2021-07-08T01:02:03Z",
    #"{"Certificates":[{"Filename":"client-scheduler.crt","Subject":"x","ExpiryTime":"2021-07-07T23:30:00-02:00"}]}"#,
    "certificates:\n- filename: client-scheduler.crt\n  subject: x\n  expirytime: 2021-07-08T01:02:03Z",
    "CERTIFICATE EXPIRES RESIDUAL TIME\nscheduler.conf Jul 08, 2021 01:02 UTC <invalid> ca no"
      .replacing(" ", with: "\u{A0}"),
  ])
  func `every form of a certificate report is read`(_ report: String) throws {
    let text = try check(["cluster.yaml": Self.spec, "b/certs.txt": report + "\n"])
    #expect(text.contains("certificate scheduler on b expired on 2021-07-08"), "\(text)")
  }

  /// k3s has separate client and server CAs (pkg/util/services/services.go), and a custom CA is a chain in one file
  /// (contrib/util/generate-custom-ca-certs.sh).
  @Test(arguments: [
    ("client-scheduler.crt", "k3s-client-ca@1", false),
    ("serving-kube-apiserver.crt", "corp-root", false),
    ("client-scheduler.crt", "k3s-server-ca@1", true),
  ])
  func `only a CA with the same subject renews another`(
    file: String, subject: String, isRenewed: Bool
  ) throws {
    let report = """
      serving-kube-apiserver.crt: certificate k3s-server-ca@1 (CertSign) expired at 2021-07-08T00:00:00Z
      \(file): certificate \(subject) (CertSign) is ok, expires at 2098-01-01T00:00:00Z

      """
    let text = try check(["cluster.yaml": Self.spec, "a/certs.txt": report])
    #expect(text.contains("certificate ca on a expired") != isRenewed, "\(text)")
  }

  /// etcd verifies peers with `--peer-trusted-ca-file` alone (etcd.io, Transport security model).
  @Test(.requires("openssl"), arguments: [("issuing", false), ("root", true)])
  func `every link of the peer CA counts, also in a shared directory`(
    subject: String, isRenewed: Bool
  ) throws {
    let flags = "--trusted-ca-file=/tls/clients.pem --peer-trusted-ca-file=/tls/peers.pem"
    let root = try HostTrees.certificate(days: 4000, subject: "root")
    let text = try check([
      "a/etcd.service": MachineFiles.etcd("a", "10.0.0.1", flags), "pki/clients.pem": root,
      "pki/peers.pem": HostTrees.certificate(days: 9, subject: subject) + root,
    ])
    #expect(text.contains("certificate etcd-ca on a expires") != isRenewed, "\(text)")
  }

  /// etcdctl 3.6 prints a quota column for any server (etcdctl/ctlv3/command/printer.go), but 3.5 sends no quota.
  @Test(arguments: [("3.5.19", "95% of its 1 GiB"), ("3.6.0", "")])
  func `a quota of 0 is the default only in etcd 3_6`(version: String, finding: String) throws {
    let text = try check([
      "a/etcd.service": MachineFiles.etcd("a", "10.0.0.1", "--quota-backend-bytes=1073741824"),
      "status.json":
        #"[{"Endpoint":"https://10.0.0.1:2379","Status":{"header":{"member_id":7},"leader":7,"#
        + #""version":"\#(version)","dbSize":1030000000,"dbSizeQuota":0}}]"#,
    ])
    #expect(finding.isEmpty ? !text.contains("etcd-quota-near") : text.contains(finding), "\(text)")
  }

  /// The interval is `etcdClusters[].manager.backupInterval` (kOps, "etcd backups interval" in the cluster spec).
  @Test(arguments: [("6h0m0s", false), ("20m", true)])
  func `kOps takes backups at its stated interval`(interval: String, isMet: Bool) throws {
    let cluster = """
      apiVersion: kops.k8s.io/v1alpha2
      kind: Cluster
      metadata: {name: k.example}
      spec:
        etcdClusters:
        - {name: main, manager: {backupInterval: \(interval)}, etcdMembers: [{name: a, instanceGroup: a}]}

      """
    let text = try check([
      "cluster.yaml": cluster, ".haplan.yaml": "requirements: {dataLoss: 30m}\n",
    ])
    #expect(text.contains("etcd backups are up to 6h apart") != isMet, "\(text)")
    #expect(text.contains("requirement-unmet") != isMet, "\(text)")
  }

  @Test func `talosctl's alarm table is read`() throws {
    let table = "NODE       MEMBER             ALARM\n10.0.0.2   1f2e3d4c5b6a7988   CORRUPT\n"
    #expect(try check(["cluster.yaml": Self.spec, "alarms.txt": table]).contains("alarm CORRUPT"))
  }

  /// The events are those of k3s pkg/certmonitor/certmonitor.go.
  @Test(arguments: [("09", true), ("11", false)])
  func `an expiry event counts until the node reports a renewal`(okHour: String, counts: Bool)
    throws
  {
    func event(_ reason: String, _ hour: String, _ message: String) -> String {
      "{kind: Event, reason: \(reason), involvedObject: {name: b}, lastTimestamp: '2031-05-01T\(hour):00:00Z', "
        + "message: '\(message)'}"
    }
    let warning =
      "restart k3s: kubelet/client-kubelet.crt: certificate CN=b,O=system:nodes expired at 2001-01-01T00:00:00Z, "
      + "etcd/peer-server-client.crt: certificate CN=etcd-peer will expire within 120 days at 2031-05-09T00:00:00Z"
    let events = [
      event("CertificateExpirationWarning", "10", warning),
      event("CertificateExpirationOK", okHour, ""),
    ]
    let text = try check(Self.dump(events), "check . --as-of 2031-05-01")
    #expect(text.contains("certificate etcd-peer on b expires on 2031-05-09") == counts, "\(text)")
  }

  @Test(.requires("openssl")) func `the published CA applies to every node`() throws {
    let pem = try HostTrees.certificate(days: 100).replacing("\n", with: "\\n")
    let map =
      "{kind: ConfigMap, metadata: {name: kube-root-ca.crt, namespace: kube-system}, data: {ca.crt: \"\(pem)\"}}"
    let text = try check(Self.dump([map]))
    #expect(text.contains("certificates on a, b and c expire on"), "\(text)")
    #expect(text.contains("Not checked  certificates"), "\(text)")
  }

  @Test func `a running cluster says what was not checked, and a spec does not`() throws {
    let line =
      "Not checked  certificates, etcd database size (pass --ssh a,b,c)\n"
      + "                 the machines' config files, such as kubeconfigs\n"
      + "                 webhooks (run `haplan check live:`)\n"
    #expect(try check(Self.dump()).contains(line))
    #expect(try !check(["cluster.yaml": Self.spec]).contains("Not checked"))
  }

  @Test(arguments: [true, false])
  func `live reads etcd's size, or says that it was not checked`(isAllowed: Bool) throws {
    let node =
      #"{"kind":"Node","metadata":{"name":"a","labels":{"node-role.kubernetes.io/control-plane":""}}}"#
    let pod =
      #"{"kind":"Pod","metadata":{"name":"etcd-a"},"spec":{"nodeName":"a","containers":"#
      + #"[{"name":"etcd","command":["etcd","--name=a","--quota-backend-bytes=1073741824"]}]}}"#
    let sample = #"apiserver_storage_size_bytes{storage_cluster_id="etcd-0"} 9.2e+08"#
    let metrics = isAllowed ? "echo '\(sample)'" : "echo Forbidden >&2; exit 1"
    let standIns = try StandIns()
    try standIns.add(
      "kubectl",
      """
      case $* in
      */metrics*) \(metrics) ;;
      *'selector node-role.kubernetes.io/control-plane '*) echo '{"items":[\(node)]}' ;;
      *spec.nodeName=a*) echo '{"items":[\(pod)]}' ;;
      esac
      """)
    let result = try standIns.run(["check", "live:lab"], in: TemporaryDirectory())
    #expect(result.stdout.contains("at 85% of its 1 GiB quota") == isAllowed, "\(result.stdout)")
    #expect(
      result.stdout.contains("etcd database size (pass --ssh a)") != isAllowed, "\(result.stdout)")
    #expect(result.stderr.isEmpty, "\(result.stderr)")
  }

  @Test func `a hosted control plane is named and kept out`() throws {
    let pod = """
      {kind: Pod, metadata: {name: api-1, namespace: guest, ownerReferences: [{kind: ReplicaSet}]}, spec: \
      {nodeName: w, containers: [{name: kube-apiserver, command: [kube-apiserver, '--etcd-servers=http://e:2379']}]}}
      """
    let text = try check(Self.dump([pod]))
    #expect(text.contains("the hosted control plane in namespace guest"), "\(text)")
    #expect(text.contains("no findings"), "\(text)")
  }

  @Test(arguments: ["topology.scs.community/host-id", "example.org/host"])
  func `a node label is a failure domain`(_ label: String) throws {
    var files = Self.dump(labels: ["x", "y", "y"].map { "\(label): \($0)" })
    if label.hasPrefix("example") {
      #expect(try !check(files).contains("hypervisor"))
      files[".haplan.yaml"] = "domains: {hypervisor: \(label)}\n"
    }
    #expect(try check(files).contains("hypervisor y"))
  }

  @Test func `an inventory variable is a failure domain`() throws {
    let inventory =
      "[kube_control_plane]\na esx=x\nb esx=y\nc esx=y\n[etcd:children]\nkube_control_plane\n"
    #expect(
      try check(["hosts.ini": inventory, ".haplan.yaml": "domains: {rack: esx}\n"]).contains(
        "rack y"))
    #expect(
      try check(["hosts.ini": inventory, ".haplan.yaml": "domains: {node: esx}\n"]).contains(
        ".haplan.yaml:1:11"))
  }

  @Test func `pressure on a control-plane node is a finding`() throws {
    let text = try check(Self.dump(condition: "{type: MemoryPressure, status: 'True'}"))
    #expect(text.contains("warning[control-plane-node-pressure]: b is low on memory"), "\(text)")
  }
}
