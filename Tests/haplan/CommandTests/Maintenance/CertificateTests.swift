import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Certificate dates from reports, specs and dumps, and their effect on the cluster.
@Suite struct CertificateTests {
  private static let nodes = Specs.spec(
    named: "prod", "controlPlane: {nodes: [cp-1, cp-2, cp-3]}", "etcd: stacked")

  private static func kubeadm(_ date: String, admin: String = "Jan 01, 2099") -> String {
    """
    CERTIFICATE   EXPIRES                  RESIDUAL TIME   CERTIFICATE AUTHORITY   EXTERNALLY MANAGED
    admin.conf    \(admin) 08:15 UTC   364d            ca                      no
    apiserver     \(date) 08:15 UTC   364d            ca                      no
    etcd-peer     \(date) 08:15 UTC   364d            etcd-ca                 no
    !MISSING! super-admin.conf

    """
  }

  private func cluster(_ reports: [String: String]) throws -> TemporaryDirectory {
    let directory = try TemporaryDirectory()
    try directory.write("cluster.yaml", Self.nodes)
    for (name, text) in reports { try directory.write(name, text) }
    return directory
  }

  private func run(_ words: String, in directory: TemporaryDirectory) throws -> Haplan.Result {
    try Haplan.run(
      words.split(separator: " ").map(String.init) + ["."], env: ["COLUMNS": "400"],
      cwd: directory.url
    )
  }

  @Test(.slow, arguments: ["NODE/certs.txt", "reports/NODE-certs.txt", "NODE.txt"])
  func `quorum is lost on the day of the second expiry`(_ layout: String) throws {
    let dates = ["cp-1": "Mar 09, 2031", "cp-2": "Mar 04, 2031", "cp-3": "Mar 06, 2031"]
    let directory = try cluster(
      Dictionary(
        uniqueKeysWithValues: dates.map { (layout.replacing("NODE", with: $0), Self.kubeadm($1)) }))
    let table = try run("table -v --as-of 2030-01-01", in: directory).stdout
    #expect(table.contains("first expiry on 2031-03-04 (apiserver on cp-2)"))
    #expect(table.contains("controllers on 2031-03-06"))
    // Only the findings depend on the date, and the recorded facts leave those out.
    let later = try run("table -v --as-of 2031-03-03", in: directory).stdout
    let facts = [table, later].map { $0.firstMatch(of: /(?s)facts v1 \w+(.*)/)?.1 }
    #expect(facts[0] != nil && facts[0] == facts[1])
    #expect(try !run("check --as-of 2031-02-03", in: directory).stdout.contains("certificate"))
    let soon = try run("check --as-of 2031-02-04", in: directory)
    #expect(soon.status == 0 && soon.stdout.contains("warning[certificate-expiring]"))
    let first = try run("check --as-of 2031-03-05", in: directory)
    #expect(first.stdout.contains("error[certificate-expired]: certificates on cp-2 expired on"))
    #expect(!first.stdout.contains("prod: down"))
    #expect(try run("check --as-of 2031-03-06", in: directory).stdout.contains("prod: down"))
  }

  @Test func `an expired admin conf stops nothing`() throws {
    let directory = try cluster([
      "cp-1/certs.txt": Self.kubeadm("Jan 01, 2099", admin: "Jan 01, 2020")
    ]
    )
    let result = try run("check", in: directory)
    #expect(result.status == 0 && !result.stdout.contains("certificate-"))
  }

  @Test func `a k3s report separates certificates from their CAs`() throws {
    let report = """
      FILENAME               SUBJECT            USAGES       EXPIRES                  RESIDUAL TIME   STATUS
      --------               -------            ------       -------                  -------------   ------
      client-scheduler.crt   system:scheduler   ClientAuth   May 15, 2020 22:03 UTC   1 year          OK
      client-scheduler.crt   k3s-client-ca@17   CertSign     May 13, 2099 22:03 UTC   10 years        OK

      """
    let output = try run("check", in: cluster(["cp-2/certs.txt": report])).stdout
    #expect(output.contains("certificate scheduler on cp-2 expired on 2020-05-15"))
    #expect(output.contains("restart k3s or RKE2"))
  }

  @Test func `kubeadm's structured output is read`() throws {
    let report = """
      {"kind": "CertificateExpirationInfo", "apiVersion": "output.kubeadm.k8s.io/v1alpha3",
       "certificates": [{"name": "scheduler.conf", "expirationDate": null, "missing": true}],
       "certificateAuthorities": [{"name": "ca", "expirationDate": "2031-06-01T00:00:00Z"}]}
      """
    let output = try run("check --as-of 2030-07-01", in: cluster(["cp-1/certs.json": report]))
      .stdout
    #expect(output.contains("certificate ca on cp-1 expires on 2031-06-01"))
  }

  @Test func `an invalid date is a located error`() throws {
    let directory = try cluster(["cp-1/certs.txt": Self.kubeadm("Feb 30, 2031")])
    let result = try run("check -o concise", in: directory)
    #expect(result.status == 2 && (result.stdout + result.stderr).contains("cp-1/certs.txt:3:1"))
    #expect(
      try run("check --as-of tomorrow", in: directory).stderr.contains("--as-of must be a date"))
  }

  @Test(arguments: [("apiserver", "no: certificate apiserver"), ("client-scheduler.crt", "yes: ")])
  func `can-drain says no unless the restart renews the certificate`(
    name: String, answer: String
  ) throws {
    let pods = (1...3).flatMap { number in
      ["etcd", "kube-apiserver"].map { "\($0)-cp-\(number)   1/1   Running   0   9d\n" }
    }
    let directory = try cluster([
      "pods.txt": "NAME   READY   STATUS   RESTARTS   AGE\n" + pods.joined(),
      "cp-2/certs.txt": "NAME   EXPIRES   RESIDUAL TIME\n\(name)   Mar 04, 2031 08:15 UTC   9d\n",
    ])
    #expect(try run("can-drain cp-2 --as-of 2030-01-01", in: directory).stdout.hasPrefix("yes: "))
    #expect(try run("can-drain cp-2 --as-of 2031-03-04", in: directory).stdout.hasPrefix(answer))
  }

  @Test func `convert keeps the dates`() throws {
    let directory = try cluster(["cp-1/certs.txt": Self.kubeadm("Mar 04, 2031")])
    let converted = try TemporaryDirectory()
    try converted.write("cluster.yaml", run("convert", in: directory).stdout)
    #expect(try run("table -v", in: converted).stdout.contains("2031-03-04 (apiserver on cp-1)"))
  }

  @Test(arguments: [
    ("2031-01-01", "2031-06-01", ""), ("2031-04-15", "2031-06-01", "requirement-unmet"),
    ("2031-01-01", "", "requirement-unproven"),
  ])
  func `certificatesValidFor needs a date for every node`(
    day: String, third: String, rule: String
  ) throws {
    let directory = try TemporaryDirectory()
    let nodes = ["2031-06-01", "2031-06-01", third].enumerated().map { index, date in
      date.isEmpty ? "m\(index)" : "{name: m\(index), certificates: {apiserver: \(date)}}"
    }
    try directory.write(
      "cluster.yaml",
      Specs.spec(
        named: "prod", "controlPlane: {nodes: [\(nodes.joined(separator: ", "))]}", "etcd: stacked",
        "requirements: {certificatesValidFor: 60d}"))
    let rules = try run("check -o json --as-of \(day)", in: directory).findings()
      .compactMap { $0["rule"] as? String }.filter { $0.hasPrefix("requirement") }
    #expect(rules.joined() == rule)
  }

  @Test(arguments: [("v1.32.1", true), ("v1.33.1", false)])
  func `the loopback certificate ages with the dump`(version: String, isExpired: Bool) throws {
    let pod = """
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-apiserver-m1, namespace: kube-system}
      spec:
        nodeName: m1
        containers:
        - {name: kube-apiserver, command: [kube-apiserver, "--etcd-servers=https://127.0.0.1:2379"]}
      status:
        conditions: [{type: Ready, status: "True", lastTransitionTime: "2021-04-01T00:00:00Z"}]
        containerStatuses:
        - name: kube-apiserver
          image: registry.k8s.io/kube-apiserver:\(version)
          state: {running: {startedAt: "2020-03-04T00:00:00Z"}}

      """
    let output = try Haplan.run(["check", "-"], text: pod).stdout
    #expect(output.contains("certificate loopback on m1 expired on 2021-03-04") == isExpired)
    #expect(output.contains("certificate-") == isExpired)
  }
}
