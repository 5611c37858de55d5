import ClusterModel
import FormatSupport
import FormatTestSupport
import Syntax
import Testing

/// nginx configs that the tests read, edit, and validate with nginx.
enum NginxFixtures {
  static let stream = """
    worker_processes 1;

    events { worker_connections 1024; }

    stream {
        proxy_timeout 10m;
        upstream kube_apiserver {
            least_conn;
            server 10.240.0.10:6443 max_fails=3 fail_timeout=30s;  # rack a
            server 10.240.0.11:6443 max_fails=3 fail_timeout=30s weight=5;
            server 10.240.0.12:6443 backup;
        }
        upstream ingress { server 10.240.0.20:443; }
        server {
            listen 6443;
            listen [::]:6443;
            proxy_connect_timeout 1s;
            proxy_pass kube_apiserver;
        }
        server { listen 443; proxy_pass ingress; }
    }

    """

  static let oneLine = """
    events {}
    stream {
    \tupstream api { server 10.240.0.10:6443; server 10.240.0.11:6443 max_fails=0; }
    \tserver { listen 127.0.0.1:6443; proxy_pass api; proxy_connect_timeout 90s; }
    }

    """.replacing("\n", with: "\r\n")

  static let http = """
    events {}
    http {
      upstream k8s { server 10.240.0.10:6443; server 10.240.0.11:6443 down; }
      server {
        listen 8080;
        location / { proxy_pass https://k8s; proxy_connect_timeout 2s; }
      }
    }

    """
}

@Suite struct NginxReadingTests {
  private func balancers(_ text: String) -> [LoadBalancerFact] {
    Rendering(text, path: "nginx.conf").result.parts.flatMap(\.balancers)
  }

  @Test func `stream upstreams are read`() throws {
    let read = Rendering(NginxFixtures.stream, path: "nginx.conf")
    let part = try #require(read.result.parts.first)
    #expect(read.result.parts.count == 1 && part.balancers.count == 1)
    let balancer = try #require(part.balancers.first)
    #expect(balancer.kind == .nginx)
    #expect(read.file.text(balancer.span) == "kube_apiserver")
    #expect(balancer.listenAddresses.map(\.value) == [":6443", "[::]:6443"])
    let backends = try #require(balancer.backends).value
    #expect(
      backends.map(\.text.value) == ["10.240.0.10:6443", "10.240.0.11:6443", "10.240.0.12:6443"])
    #expect(backends.map(\.isBackup) == [false, false, true])
    #expect(
      read.file.text(backends[0].entry) == "server 10.240.0.10:6443 max_fails=3 fail_timeout=30s;")
  }

  @Test func `nginx has no active health checks`() throws {
    let read = Rendering(NginxFixtures.stream, path: "nginx.conf")
    let backends = try #require(read.result.parts.first?.balancers.first?.backends).value
    let checks = backends.compactMap(\.check)
    #expect(checks.map(\.kind.value) == [.passive, .passive, .passive])
    #expect(checks.map(\.kind.isStated) == [true, true, false])
    #expect(checks.map(\.fall.value) == [3, 3, 1])
    #expect(checks[0].fall.span.map { read.file.text($0) } == "3")
    #expect(checks.map(\.detection) == [1000, 1000, 1000])
  }

  @Test func `one-line configs and CRLF are read`() throws {
    let balancer = try #require(balancers(NginxFixtures.oneLine).first)
    #expect(balancer.listenAddresses.map(\.value) == ["127.0.0.1:6443"])
    let backends = try #require(balancer.backends).value
    #expect(backends.map(\.check?.kind.value) == [.passive, HealthCheck.Kind.none])
    #expect(backends.first?.check?.interval.value == 90_000)
  }

  @Test func `HTTP upstreams are found through their proxy`() throws {
    let balancer = try #require(balancers(NginxFixtures.http).first)
    let backends = try #require(balancer.backends).value
    #expect(backends.map(\.text.value) == ["10.240.0.10:6443", "10.240.0.11:6443"])
    #expect(backends.map(\.isDisabled) == [false, true])
    #expect(backends.first?.check?.interval.value == 2000)
  }

  @Test func `a proxy target without an upstream block is read`() throws {
    let text = "stream { server { listen 6443; proxy_pass 10.240.0.10:6443; } }\n"
    let balancer = try #require(balancers(text).first)
    #expect(balancer.backends?.value.map(\.text.value) == ["10.240.0.10:6443"])
  }

  @Test func `health checks from other modules are read`() throws {
    let text = """
      stream {
        upstream api {
          server 10.0.0.1:6443;
          check interval=3000 rise=2 fall=5 timeout=1000 type=ssl_hello;
        }
        server { listen 6443; proxy_pass api; }
      }

      """
    let check = try #require(balancers(text).first?.backends?.value.first?.check)
    #expect(check.kind.value == .tls)
    #expect(check.detection == 20_000)
  }

  @Test func `an etcd upstream is read, but not as a load balancer for the API`() throws {
    let text =
      "stream { upstream etcd { server 10.0.0.1:2379; } server { listen 2379; proxy_pass etcd; } }"
    let part = try #require(Rendering(text, path: "nginx.conf").result.parts.first)
    #expect(part.balancers.isEmpty)
    #expect(part.stated.etcdProxies.flatMap(\.backends).map(\.value) == ["10.0.0.1:2379"])
  }

  static let foreign = [
    "http { upstream web { server 10.0.0.1:80; } server { listen 80; location / { proxy_pass http://web; } } }",
    "stream { upstream mc { server 10.0.0.1:22623; } server { listen 22623; proxy_pass mc; } }",
    "int main() { upstream(); server(\"10.0.0.1:6443\"); }",
  ]

  @Test(arguments: foreign)
  func `unrelated files are ignored`(_ text: String) {
    let read = Rendering(text, path: "nginx.conf")
    #expect(read.result.parts.isEmpty && !read.result.isRecognized, "\(read.lines)")
  }

  /// In ngx_stream_map_module, the variable resolves to one of the mapped values.
  @Test func `a map routes to each of its upstreams`() throws {
    let text = """
      stream {
        map $ssl_preread_server_name $target {
          api.a.internal  a;
          default         a;
          api.b.internal  b;
        }
        upstream a { server 10.1.0.1:6443; }
        upstream b { server 10.2.0.1:6443; }
        server { listen 7443; ssl_preread on; proxy_pass $target; }
      }

      """
    let read = Rendering(text, path: "nginx.conf")
    let balancers = read.result.parts.flatMap(\.balancers)
    #expect(
      balancers.map { $0.backends?.value.map(\.text.value) ?? [] } == [
        ["10.1.0.1:6443"], ["10.2.0.1:6443"],
      ])
    #expect(balancers.map { $0.listenAddresses.map(\.value) } == [[":7443"], [":7443"]])
    #expect(!read.lines.contains { $0.hasPrefix("mark") }, "\(read.lines)")
  }

  @Test func `workload upstreams are not the API`() {
    for name in ["kubernetes_https", "kubernetes-ingress", "kubernetes-dashboard"] {
      let text =
        "stream { upstream \(name) { server 10.0.0.11:443; }"
        + " server { listen 443; proxy_pass \(name); } }\n"
      #expect(Rendering(text, path: "nginx.conf").result.parts.isEmpty, "\(name)")
    }
  }

  /// Upstream names from common guides, on ports that other programs also use.
  @Test func `an API server upstream is recognized with any suffix`() {
    for name in ["kubernetes-apiserver-https", "kube_api_https", "kubernetes-api-http"] {
      let text =
        "stream { upstream \(name) { server 10.0.0.11:443; }"
        + " server { listen 443; proxy_pass \(name); } }\n"
      #expect(Rendering(text, path: "nginx.conf").result.parts.count == 1, "\(name)")
    }
  }

  @Test func `a template is detected`() throws {
    let text = """
      stream {
        upstream kube_apiserver {
          {% for host in groups['kube_control_plane'] -%}
          server {{ hostvars[host].ip }}:6443;
          {% endfor %}
        }
      }

      """
    let read = Rendering(text, path: "nginx.conf.j2")
    #expect(read.result.template != nil)
    #expect(read.result.parts.first?.balancers.first?.mayHaveMoreBackends == true)
  }

  static let broken = [
    "stream { upstream api { server 10.0.0.1:6443; ": "problem 1:1",
    "stream { upstream api { server 10.0.0.1:6443; } } }": "problem 1:51",
    "stream { upstream api { server '10.0.0.1:6443; } }": "problem 1:32",
  ]

  @Test(arguments: broken.keys.sorted())
  func `syntax errors have locations`(_ text: String) throws {
    let read = Rendering(text, path: "nginx.conf")
    let expected = try #require(Self.broken[text])
    #expect(read.lines.contains { $0.hasPrefix(expected) }, "\(read.lines)")
  }

  @Test func `deep or truncated input does not crash`() {
    let deep = String(repeating: "a { ", count: 5000) + "upstream server proxy_pass;"
    _ = Rendering(deep, path: "nginx.conf")
    let text = NginxFixtures.stream
    for length in stride(from: 0, to: text.utf8.count, by: 7) {
      _ = Rendering(String(decoding: text.utf8.prefix(length), as: UTF8.self), path: "nginx.conf")
    }
  }
}
