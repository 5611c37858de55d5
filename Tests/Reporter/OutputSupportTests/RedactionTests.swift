import OutputTestSupport
import Rules
import Syntax
import TestSupport
import Testing

@testable import OutputSupport

@Suite struct RedactionTests {
  private static func masked(_ text: String) -> String {
    String(decoding: FileTexts.Secrets(Array(text.utf8)).masked, as: UTF8.self)
  }

  /// Each secret is enclosed in `⟦` and `⟧`.
  @Test(arguments: [
    "token: ⟦abc⟧ # shared", "agent-token: \"⟦a\\\"b⟧\"", "token: '⟦it''s⟧'",
    "token: \"⟦open⟧\nx: 1",
    "token:⟦abc⟧", "token ⟦abc⟧", "token: &t !!str ⟦abc⟧", "password: ⟦two wörds⟧\r\nuser: a",
    "token: |\n  ⟦abc⟧\n  ⟦d: e⟧\nnext: 1", "token:\n  ⟦abc⟧\nnext: 1",
    "- {name: m1, password: ⟦a,b⟧, port: 22}", #"{"token":"⟦abc⟧","x":1}"#,
    #""{\"password\":\"⟦abc⟧\"}""#, "certificateKey: ⟦9f3c⟧", "client-key-data: ⟦LS0t⟧",
    "key: ⟦LS0tLS1CRUdJTiBFRDI1NTE5⟧", "aescbcEncryptionSecret: ⟦/K7a/b+c=⟧",
    "curl -sfL x | K3S_TOKEN=⟦abc⟧ sh -s - server", "export DB_PASSWORD='⟦a b⟧'",
    "Environment=\"ETCD_PASSWORD=⟦a b⟧\"", "K3S_TOKEN_PROD=⟦a1b2c3d4e5f6g7⟧", "${TOKEN:-⟦abc⟧}",
    "kubeadm join --token ⟦abc⟧ --certificate-key \\\n  ⟦def⟧ --v 2", "k3s server -t ⟦abc⟧",
    "- --token\n- ⟦abc⟧\n", #"["--token", "⟦abc⟧"]"#, "- name: K3S_TOKEN\n  value: ⟦abc⟧",
    "{name: discovery-password, value: ⟦abc⟧}", "m1 ansible_ssh_pass=⟦abc⟧ zone=a",
    "hcloud_token = \"⟦abc⟧\"", "variable \"token\" {\n  type = string\n  default = \"⟦abc⟧\"\n}",
    "authentication { auth_type PASS auth_pass ⟦1111⟧ }", "stats auth admin:⟦abc⟧",
    "user admin insecure-password ⟦abc⟧", "hdr Authorization \"Bearer ⟦abc⟧\"",
    "curl -u root:⟦abc⟧ x", "etcdctl --user=root:⟦abc⟧", "mysql://k3s:⟦p@ss/w⟧@tcp(db:3306)/k3s",
    "https://a:2379,https://u:⟦abc⟧@b:2379", "join with ⟦abcdef.0123456789abcdef⟧.",
    "echo ⟦K10abc123::server:def⟧ > f",
    "-----BEGIN EC PRIVATE KEY-----\n  ⟦MHcC⟧\n  ⟦AQ==⟧\n-----END EC PRIVATE KEY-----",
    "-----BEGIN PRIVATE KEY-----\n⟦MHcC⟧\nnext: 1",
  ])
  func `a secret is masked byte for byte`(_ marked: String) {
    let parts = marked.split(omittingEmptySubsequences: false) { "⟦⟧".contains($0) }
    let expected = parts.enumerated().map { index, part in
      index.isMultiple(of: 2) ? String(part) : String(repeating: "*", count: part.utf8.count)
    }
    #expect(Self.masked(parts.joined()) == expected.joined())
  }

  @Test(arguments: [
    "--token-auth-file=/etc/tokens.csv", "--service-account-key-file sa.key", "token-file: t",
    "--kubelet-client-key=/etc/kubernetes/pki/client", "ETCDCTL_KEY=${DIR}/etcd-key",
    "--etcd-keyfile=k", "- key: node-role.kubernetes.io/control-plane\n  effect: NoSchedule",
    "topologyKey: topology.kubernetes.io/zone", "secretName: etcd-certs", "sshKeyName: ops",
    "secret:\n  secretName: a", "secret: {secretName: a}", "--enable-bootstrap-token-auth=true",
    "--feature-gates=ServiceAccountToken=true,NodeSwap=false", "secrets-encryption: true",
    "--service-account-max-token-expiration=24h", "--initial-cluster-token=etcd-cluster-1",
    "--discovery-token-ca-cert-hash sha256:0123456789abcdef0123456789abcdef",
    "K3S_TOKEN=$TOKEN", "K3S_TOKEN=$(cat f) sh", "token: \"{{ k3s_token }}\"", "token: <token>",
    "token = var.token", "proxy_pass kube_apiserver;", "auth_type PASS", "ssh://git@host/repo",
    "https://host:443/a@v1", "https://vault-token:8200", "master.internalservers1.lan",
    "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----", "docker build -t img .",
    "kubeadm token create --print-join-command", "bootstrapTokens:\n- ttl: 24h",
  ])
  func `an ordinary value is not masked`(_ text: String) {
    #expect(Self.masked(text) == text)
  }

  @Test func `no truncated or shuffled text breaks the scanner`() {
    let pieces = [
      "token", "--key", "=", ":", " ", "\n", "\"", "'", "\\", "{", "|", "&", "://", "@", "name: ",
      "value", "K10", "::", " -t ", "Bearer ", "-----BEGIN PRIVATE KEY", "${", ":-", ".", "é",
    ]
    var random = SeededRandom(35)
    for _ in 0..<3000 {
      let text = (0..<7).map { _ in random.pick(pieces) }.joined()
      let masked = FileTexts.Secrets(Array(text.utf8)).masked
      #expect(LineMap(masked).lineStarts == LineMap(Array(text.utf8)).lineStarts, "\(text)")
    }
  }

  @Test func `a known value is masked without its name, also escaped or truncated`() {
    let redactor = Redactor([file("token: 'Ab3&long\"Secret99'\npassword: kubernetes\n")])
    let text = #"Ab3&long\"Secret99 `Ab3&long"Secr` kubernetes"#
    #expect(
      String(decoding: redactor.document(Array(text.utf8)), as: UTF8.self)
        == "**** `****` kubernetes")
  }

  @Test func `a published edit leaves the secret in the file`() {
    let input = file("url: http://u:hunter2@a\n")
    let files = FileTexts([input])
    func published(_ text: String) -> [String] {
      let edit = TextEdit(place("http://u:hunter2@a", in: input), text)
      return files.publishedEdits(of: .init(title: "", safety: .safe, edits: [edit]))
        .map { "\(input.text($0.span)) \($0.replacement)" }
    }
    #expect(published("https://u:hunter2@a") == ["http://u: https://u:"])
    #expect(published("https://u:hunter2@a,https://u:hunter2@b").isEmpty)
  }
}
