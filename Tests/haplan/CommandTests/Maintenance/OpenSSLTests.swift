import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Compares haplan's reading of generated certificates with `openssl x509`.
@Suite(.requires("openssl")) struct OpenSSLTests {
  private static let names = "DNS:api.example,DNS:*.k8s.example,IP:10.0.0.9,IP:fd00::9"

  @discardableResult
  private func openssl(_ words: String, in directory: TemporaryDirectory) throws -> String {
    try Haplan.shell("set -f; openssl \(words)", ["sh"], cwd: directory.url).stdout
  }

  /// Returns a cluster whose node m1 serves a new certificate.
  private func cluster(
    key: String = "ed25519", days: Int = 400, endpoint: String = "api.example"
  ) throws -> TemporaryDirectory {
    let directory = try TemporaryDirectory()
    try directory.write(
      "cluster.yaml",
      Specs.spec(
        named: "prod", "controlPlane: {endpoint: \"\(endpoint):6443\", nodes: [m1, m2, m3]}",
        "etcd: stacked"))
    try directory.write(
      "m1/kube-apiserver.service",
      MachineFiles.unit(
        "kube-apiserver", "--etcd-servers=https://127.0.0.1:2379 --tls-cert-file=/pki/api.crt"))
    try openssl(
      "req -x509 -newkey \(key) -nodes -keyout m1/api.key -out m1/api.crt -subj /CN=other.example "
        + "-days \(days) -addext subjectAltName=\(Self.names)", in: directory)
    return directory
  }

  private func run(_ command: String, in directory: TemporaryDirectory) throws -> String {
    let words = command.components(separatedBy: " ") + ["."]
    let result = try Haplan.run(words, env: ["COLUMNS": "400"], cwd: directory.url)
    return result.stdout + result.stderr
  }

  private func expiry(in directory: TemporaryDirectory) throws -> String {
    let line = try openssl("x509 -in m1/api.crt -noout -enddate", in: directory)
    let formatter = DateFormatter()
    (formatter.locale, formatter.timeZone) = (Locale(identifier: "en_US_POSIX"), .gmt)
    formatter.dateFormat = "'notAfter='MMM d HH:mm:ss yyyy 'GMT'"
    let text = line.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    return String(try #require(formatter.date(from: text)).ISO8601Format().prefix(10))
  }

  /// Dates from 2050 on have a different encoding.
  @Test(
    .slow,
    arguments: ["ed25519", "rsa:2048", "ec -pkeyopt ec_paramgen_curve:P-256"],
    [1, 365, 3650, 20_000, 36_500])
  func `expiry dates agree`(key: String, days: Int) throws {
    let directory = try cluster(key: key, days: days)
    #expect(
      try run("table -v", in: directory).contains("first expiry on \(expiry(in: directory)) "))
  }

  @Test(arguments: [
    "api.example", "API.example", "a.k8s.example", "a.b.k8s.example", "k8s.example",
    "other.example", "10.0.0.9", "10.0.0.90", "fd00:0::9", "fd00::90",
  ])
  func `names agree`(_ host: String) throws {
    let directory = try cluster(endpoint: host.contains(":") ? "[\(host)]" : host)
    let option = host.hasSuffix("example") ? "-checkhost" : "-checkip"
    let verdict = try openssl("x509 -in m1/api.crt -noout \(option) \(host)", in: directory)
    try #require(verdict.contains("match"))
    #expect(
      try run("check", in: directory).contains("certificate-lacks-endpoint")
        == verdict.contains("NOT")
    )
  }

  @Test func `a kubeconfig's certificate is read and its key is not shown`() throws {
    let directory = try cluster(days: 2)
    let (certificate, key) = try (directory.read("m1/api.crt"), directory.read("m1/api.key"))
    let secret = Data(key.utf8).base64EncodedString()
    try directory.write(
      "m2/kube-scheduler.service",
      MachineFiles.unit("kube-scheduler", "--kubeconfig=/etc/kubernetes/scheduler.conf"))
    try directory.write(
      "m2/scheduler.conf",
      """
      kind: Config
      users:
      - user:
          client-certificate-data: \(Data(certificate.utf8).base64EncodedString())
          client-key-data: \(secret)

      """)
    let output = try run("check", in: directory)
    #expect(try output.contains("certificates on m1 and m2 expire on \(expiry(in: directory))"))
    #expect(!output.contains(secret.suffix(60)))
  }

  @Test func `a truncated certificate is a located error`() throws {
    let directory = try cluster()
    var lines = try directory.read("m1/api.crt").split(separator: "\n")
    lines.remove(at: 3)
    try directory.write("m1/api.crt", lines.joined(separator: "\n"))
    let output = try run("check", in: directory)
    #expect(
      output.contains("m1/api.crt is malformed") && output.contains("kube-apiserver.service:5"))
  }
}
