import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Encodings, timestamps and ignore patterns give the right answer, or an error at their line.
@Suite struct SavedTextTests {
  private func check(_ name: String, _ text: String, as encoding: String.Encoding) throws
    -> Haplan.Result
  {
    let directory = try TemporaryDirectory()
    try directory.write(name, try #require(text.data(using: encoding)))
    return try directory.haplan("check -o concise \(name)")
  }

  private static let sheet =
    "name,role,zone\r\na,control-plane etcd,Bonn\r\nb,control-plane etcd,Köln\r\nc,control-plane etcd,Ulm\r\n"
  private static let hosts =
    "[kube_control_plane]\na zone=Bonn\nb zone=Kiel\nc zone=Ulm\n[etcd]\na\nb\nc\n"

  @Test(arguments: [String.Encoding.utf8, .utf16, .utf32])
  func `Unicode is read`(encoding: String.Encoding) throws {
    #expect(try check("a.csv", Self.sheet, as: encoding).status == 0)
  }

  @Test(arguments: [
    ("a.csv", sheet, "a.csv:3:", "save as CSV UTF-8"),
    ("hosts.ini", hosts.replacing("Kiel", with: "Köln"), "hosts.ini:3:", "save it as UTF-8"),
    ("c.yaml", "name: a\rcontrolPlane: {count: 3}\r", "c.yaml:1:", "CR alone"),
  ])
  func `another encoding is refused at its line`(
    name: String, text: String, place: String, remedy: String
  ) throws {
    let result = try check(name, text, as: .isoLatin1)
    #expect(
      result.status == 2 && result.stdout.contains(place) && result.stdout.contains(remedy),
      "\(result)")
  }

  @Test(arguments: [
    ("a.csv", "name,site\r\na,Bonn\r\nb,Köln\r\nc,Ulm\r\n", "a.csv:3:"),
    (
      "a.yaml", "apiVersion: haplan.dev/v1alpha1\nkind: PlanRequest\nspec:\n  zones: [Köln, Ulm]\n",
      "a.yaml:4:"
    ),
  ])
  func `plan refuses another encoding too`(name: String, text: String, place: String) throws {
    let directory = try TemporaryDirectory()
    try directory.write(name, try #require(text.data(using: .isoLatin1)))

    let result = try directory.haplan("plan \(name)")
    #expect(result.status == 2 && result.stdout.isEmpty, "\(result)")
    #expect(result.stderr.contains(place) && result.stderr.contains("is not UTF-8"), "\(result)")
  }

  @Test(arguments: [
    ("lab/hosts.ini", hosts), ("lab/hosts.ini", "[all]\na\nb\nc\n" + hosts),
    ("lab/kind.yaml", "kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\n"),
    (
      "prod/haproxy.cfg",
      "frontend api\n  bind *:6443\n  default_backend api\nbackend api\n  server a a:6443 check\n"
    ),
  ])
  func `a scan does not pass over a file whose lines end in CR alone`(path: String, text: String)
    throws
  {
    let directory = try TemporaryDirectory()
    try directory.write("prod/hosts.ini", Self.hosts)
    try directory.write(path, ("# Managed by Ansible\n" + text).replacing("\n", with: "\r"))
    let result = try directory.haplan("check -o concise .")
    #expect(result.status == 2 && result.stdout.contains("\(path):1:1"), "\(result)")
    #expect(result.stdout.contains("CR alone"), "\(result)")
  }

  @Test func `a report in another encoding is not taken for a blank form`() throws {
    let report = """
      CERTIFICATE   EXPIRES                  RESIDUAL TIME   CERTIFICATE AUTHORITY   EXTERNALLY MANAGED
      apiserver     Jun 12, 2024 14:02 UTC   <invalid>       ca                      no
      jürgen@a:~$
      """
    let directory = try TemporaryDirectory()
    try directory.write("hosts.ini", Self.hosts)
    try directory.write("a/check-expiration.txt", try #require(report.data(using: .isoLatin1)))
    let result = try directory.haplan("check -o concise .")
    #expect(result.status == 2 && result.stdout.contains("check-expiration.txt:3:"), "\(result)")
  }

  @Test func `a stray byte in a comment is harmless`() throws {
    #expect(try check("hosts.ini", "# für Köln\n" + Self.hosts, as: .isoLatin1).status == 0)
  }

  @Test(arguments: [
    ("2099-02-28T10:00:00.5+01:00", true), ("2099-02-31T10:00:00Z", false),
    ("2099-13-01T10:00:00Z", false),
    ("2099-01-01T27:00:00Z", false),
  ])
  func `an invalid timestamp is refused`(time: String, isValid: Bool) throws {
    let report =
      "apiVersion: output.kubeadm.k8s.io/v1alpha3\nkind: CertificateExpirationInfo\ncertificates:\n- name: apiserver\n  expirationDate: \"\(time)\"\n"
    #expect(try check("c.yaml", report, as: .utf8).stdout.contains("c.yaml:5:") == !isValid)
  }

  @Test(
    .requires("git"),
    arguments: [
      "\u{FEFF}lab1/", "lab[[:digit:]]", "lab[![:digit:]]", "[[:upper:]]*", "lab[^2-9]/", "l\\ab1",
      "**/lab?/*.yaml", "lab[]1]", "*\n!*/\n!lab2/*",
    ])
  func `ignore patterns agree with Git`(pattern: String) throws {
    let names = ["lab1", "lab2", "labs", "Lab3"]
    let directory = try TemporaryDirectory(files: [".gitignore": pattern + "\n"])
    for name in names {
      try directory.write(
        "\(name)/c.yaml", "{name: \(name), controlPlane: {count: 3}, etcd: stacked}")
    }

    let ignored = try Haplan.shell(
      "git init -q && git check-ignore */c.yaml", [], cwd: directory.url
    ).stdout
    let checked = try directory.haplan("check -o json .").stdout
    #expect(
      names.filter { checked.contains("\"name\": \"\($0)\"") }
        == names.filter { !ignored.contains($0) })
  }

  @Test(.requires("python3")) func `the page's policy allows exactly its script`() throws {
    let script = """
      "$0" report examples/good/three-zones | python3 -c '
      import base64, hashlib, re, sys
      page = sys.stdin.read()
      code = re.search("<script>(.*)</script>", page, re.S)[1]
      print(re.search("sha256-([A-Za-z0-9+/=]+)", page)[1], base64.b64encode(hashlib.sha256(code.encode()).digest()).decode())'
      """
    let hashes = try Haplan.shell(script, [Haplan.binary.path]).stdout.split(
      whereSeparator: \.isWhitespace)
    #expect(
      hashes.count == 2 && hashes[0] == hashes[1], "update the hash in ReportHTML.swift: \(hashes)")
  }
}
