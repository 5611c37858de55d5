import ClusterModel
import ClusterStateFormats
import PipelineTestSupport
import TestSupport
import Testing

/// Runs the `--ssh` script on single files.
@Suite struct HostScriptTests {
  private func report(_ files: [(path: String, text: String)]) throws -> HostReport {
    let host = try TestRepository(files)
    return try #require(HostReport.all(in: HostScriptRunner.run(on: host.path, named: "h")).first)
  }

  private static let manifest = "etc/kubernetes/manifests/pod.yaml"
  private static let config = "etc/rancher/k3s/config.yaml"
  private static let unit = "etc/systemd/system/k3s.service"
  private static let haproxy = "etc/haproxy/haproxy.cfg"
  private static let nginx = "etc/nginx/nginx.conf"

  /// Each text has its secrets between `⟦` and `⟧`. Everything else must arrive unchanged.
  @Test(
    arguments: [
      (config, #"{"token": "⟦a\"b⟧", "agent-token":"⟦c⟧", "node-ip": ["10.0.0.1"]}"#),
      (config, "token: ⟦true story, told⟧\nvpn-auth: '⟦name=x,joinKey=y⟧'\ncluster-init: true"),
      (config, "token: >-\r\n  ⟦abc⟧\r\nagent-token:\r\n  ⟦def⟧\r\nserver: https://a:6443"),
      (config, "datastore-endpoint: mysql://⟦k3s:a/b@c⟧@tcp(db:3306)/k3s"),
      (unit, "ExecStart=k3s server \\\n\t'-t' \\\n#\n\t'⟦a b⟧' \\\n\t'--tls-san' \\\n\t'api'"),
      (unit, #"Environment="K3S_TOKEN=⟦a b⟧" ETCDCTL_USER=⟦root:x⟧ X=1"#),
      (unit, "ExecStart=k3s server --token ⟦abc⟧ --etcd-arg=initial-cluster-token=prod -t ⟦x⟧"),
      (manifest, "kind: Pod\nenv: [{name: VAULT_TOKEN, value: ⟦x⟧}, {name: address, value: a}]"),
      (
        manifest,
        "kind: Pod\n- value: ⟦x⟧\n  name: A_TOKEN\n- name: port\n  value: b\n- name: TOKEN"
      ),
      (
        manifest, #"{"kind":"Pod","env":[{"name":"TOKEN","value":"⟦x⟧"}],"args":["--token","⟦y⟧"]}"#
      ),
      (manifest, "kind: Pod\n- name: token\n- name: b\n  secret:\n    secretName: c"),
      (manifest, "kind: Pod\n- --feature-gates=SomeToken=true,B=false\n- --password=⟦a b⟧"),
      (haproxy, #"option httpchk GET / HTTP/1.1\r\nAuthorization:\ Bearer\ ⟦abc⟧"#),
      (haproxy, #"http-check send hdr Authorization "⟦Basic YTpi⟧" hdr Host api"#),
      (haproxy, "stats auth ⟦admin:x⟧\nacl is_token path_beg /a\nserver secret 10.0.0.1:6443"),
      ("etc/keepalived/keepalived.conf", #"script "/usr/bin/curl -u ⟦a:b⟧ -sf https://localhost""#),
      (nginx, "http { server { listen 6443; proxy_set_header X-Token ⟦$a⟧; location /token {} } }"),
    ].sampled(every: 5))
  func `masking replaces only the characters of a secret`(path: String, marked: String) throws {
    let sent = try report([(path, marked.filter { !"⟦⟧".contains($0) })]).files.first?.bytes
    let expected = marked.replacing(/⟦[^⟧]*⟧/, with: "MASKED").replacing("\r\n", with: "\n")
    #expect(String(decoding: sent ?? [], as: UTF8.self) == expected)
  }

  @Test func `comments, token files and unrelated sites stay on the host`() throws {
    let files = try report([
      (Self.config, "# old: hunter2\nnode-ip: 10.0.0.1 # hunter2\n"),
      ("etc/kubernetes/manifests/tokens.csv", "hunter2,admin\n"),
      (Self.nginx, "http { include sites/*; }\nstream { include /opt/lb/api; }\n"),
      ("etc/nginx/sites/shop", "server { listen 443; set $key hunter2; }\n"),
      ("opt/lb/api", "server { listen 6443; proxy_pass 10.0.0.1:6443; }\n"),
    ]).files
    #expect(files.map(\.path) == ["/" + Self.config, "/" + Self.nginx, "/opt/lb/api"])
    #expect(!files.contains { String(decoding: $0.bytes, as: UTF8.self).contains("hunter2") })
  }

  /// proc(5): `stat` starts with the ID, the name and the state, and `fib_trie` marks local addresses.
  @Test func `a process counts only in the host's network namespace, and a zombie does not`() throws
  {
    let state = try report([
      ("proc/1/stat", "1 (systemd) S 0"), ("proc/self/ns/net", ""),
      ("proc/7/stat", "7 (nginx) S 1"), ("proc/7/ns/net", ""), ("proc/8/stat", "8 (haproxy) Z 1"),
      (
        "proc/net/fib_trie",
        "  |-- 10.0.0.9\n     /32 host LOCAL\n  |-- 10.0.0.255\n     /32 link\n"
      ),
      ("proc/net/if_inet6", "fd000000000000000000000000000009 02 40 00 80 eth0\n"),
    ]).state
    #expect(state.isRunning == [.haproxy: false, .keepalived: false])
    #expect(state.addresses == ["10.0.0.9", "fd00::9"])
  }
}
