internal import Syntax

/// Generates the load balancer configurations.
extension EmittedCluster {
  private func artifact(_ balancer: Machine, _ path: String, _ lines: [String]) -> Artifact {
    Artifact(on: balancer, path, ["# \(balancer.name), \(place(of: balancer))"] + lines)
  }

  // MARK: haproxy

  /// The HAProxy configs. They probe `/readyz` over TLS, which fails when an API server loses etcd
  /// or is shutting down.
  var haproxy: [Artifact] {
    let api = StandardPort.apiServer
    let servers = controlPlaneNodes.map { node in
      "    server \(node.name) \(node.address.host):\(api)"
        + EmittedAddress.mark(node.address)
    }
    let check =
      "inter \(RecommendedTimings.checkSeconds)s fall \(RecommendedTimings.checkFailures) "
      + "rise \(RecommendedTimings.checkSuccesses)"
    return balancers.map { balancer in
      artifact(
        balancer, "haproxy.cfg",
        [
          "global", "    log /dev/log local0", "    user haproxy", "    group haproxy", "",
          "defaults", "    mode tcp", "    log global", "    option tcplog",
          "    option dontlognull", "    timeout connect 2s",
          "    timeout client \(RecommendedTimings.idleHours)h",
          "    timeout server \(RecommendedTimings.idleHours)h", "",
          "listen kube-apiserver", "    bind :\(endpointPort)", "    balance leastconn",
          "    option httpchk GET /readyz", "    http-check expect status 200",
          "    timeout check \(RecommendedTimings.checkTimeoutSeconds)s",
          "    # If the cluster CA is on this machine, use: verify required ca-file /etc/haproxy/ca.crt",
          "    default-server check check-ssl verify none \(check) on-marked-down shutdown-sessions",
        ] + servers)
    }
  }

  // MARK: nginx

  /// The nginx configs. nginx has no active health checks, so it counts failed connections.
  var nginx: [Artifact] {
    let api = StandardPort.apiServer
    let servers = controlPlaneNodes.map { node in
      "        server \(node.address.host):\(api) "
        + "max_fails=\(RecommendedTimings.checkFailures) fail_timeout=10s;"
        + EmittedAddress.mark(node.address)
    }
    return balancers.map { balancer in
      artifact(
        balancer, "nginx.conf",
        [
          "include /etc/nginx/modules-enabled/*.conf;", "worker_processes auto;", "",
          "events {", "    worker_connections 4096;", "}", "", "stream {",
          "    upstream kube-apiserver {", "        least_conn;",
        ] + servers + [
          "    }", "    server {", "        listen \(endpointPort);",
          "        proxy_pass kube-apiserver;",
          "        proxy_connect_timeout \(RecommendedTimings.checkTimeoutSeconds)s;",
          "        proxy_timeout \(RecommendedTimings.idleHours)h;", "    }", "}",
        ])
    }
  }

  // MARK: keepalived

  private static let keepalivedNote = [
    "# VRRP can move the VIP only within one network. If each zone has its own network, move the",
    "# VIP through your provider's API or announce it with BGP.",
  ]

  /// The keepalived configs. The first healthy load balancer holds the VIP, and releases it as soon
  /// as requests through its proxy fail.
  var keepalived: [Artifact] {
    guard let shared = virtualIP else { return [] }
    return balancers.enumerated().map { index, balancer in
      let peers = balancers.filter { $0 != balancer }
      var lines = peers.isEmpty ? [] : Self.keepalivedNote
      lines += ["global_defs {", "    router_id \(balancer.name)", "    script_user root"]
      lines += ["    enable_script_security", "}", "", "vrrp_script apiserver {"]
      lines += [
        "    script \"/usr/bin/curl -s -k -f -m \(RecommendedTimings.scriptSeconds) -o /dev/null "
          + "https://127.0.0.1:\(endpointPort)/readyz\"",
        "    interval \(RecommendedTimings.scriptSeconds)",
        "    fall \(RecommendedTimings.checkFailures)",
        "    rise \(RecommendedTimings.checkSuccesses)", "}", "",
      ]
      lines += ["vrrp_instance kubernetes {", "    state BACKUP"]
      lines += ["    interface eth0  # replace: interface of \(balancer.name)"]
      lines += ["    virtual_router_id 51", "    priority \(max(1, 150 - index))"]
      lines += ["    advert_int 1"]
      if !peers.isEmpty {
        lines.append(
          "    unicast_src_ip \(balancer.address.text)" + EmittedAddress.mark(balancer.address))
        lines.append("    unicast_peer {")
        lines += peers.map { "        \($0.address.text)" + EmittedAddress.mark($0.address) }
        lines.append("    }")
      }
      lines += ["    virtual_ipaddress {", "        \(shared.text)" + EmittedAddress.mark(shared)]
      lines += ["    }", "    track_script {", "        apiserver", "    }", "}"]
      return artifact(balancer, "keepalived.conf", lines)
    }
  }
}
