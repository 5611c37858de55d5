/// HAProxy and nginx configs for rule examples.
enum ExampleLoadBalancer {
  /// A spec of three stacked nodes to accompany a load balancer config.
  static let cluster = ExampleCluster.spec(
    "controlPlane:", "  nodes:", "    - {name: m1, address: 10.0.0.1}",
    "    - {name: m2, address: 10.0.0.2}", "    - {name: m3, address: 10.0.0.3}", "etcd: stacked")

  /// Returns an HAProxy config with these lines in its backend.
  static func haproxy(_ lines: String...) -> String {
    """
    defaults
      mode tcp
      timeout connect 5s
      timeout client 4h
      timeout server 4h

    frontend kube-apiserver
      bind *:6443
      default_backend masters

    backend masters
    \(lines.map { "  \($0)" }.joined(separator: "\n"))

    """
  }

  /// Returns an nginx config for two API servers, with these lines in its `server` block.
  static func nginx(_ lines: String...) -> String {
    """
    stream {
      upstream kube_apiserver {
        server 10.0.0.1:6443;
        server 10.0.0.2:6443;
      }
      server {
        listen 6443;
        proxy_pass kube_apiserver;
        proxy_timeout 4h;
    \(lines.map { "    \($0);" }.joined(separator: "\n"))
      }
    }

    """
  }

  /// Returns an HAProxy config whose `defaults` section is shared with a web backend.
  static func haproxyWithWebBackend(_ defaults: String, _ lines: String...) -> String {
    haproxy(lines.joined(separator: "\n  ")).replacing(
      "  mode tcp\n  timeout connect 5s\n",
      with: "  mode tcp\n  timeout connect 5s\n  \(defaults)\n") + """

        listen web
          bind :80
          server w1 10.0.0.9:80 check

        """
  }
}
