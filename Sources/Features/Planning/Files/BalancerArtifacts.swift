internal import Syntax

/// Generates the load balancer configurations.
extension EmittedCluster {
  private func artifact(_ balancer: Machine, _ path: String, _ lines: [String]) -> Artifact {
    Artifact(on: balancer, path, ["# \(title(of: balancer))"] + lines)
  }

  /// The ports to forward. On an RKE2 server, the VIP reaches that server's own registration port.
  private var services: [(name: String, port: Int, backendPort: Int)] {
    [("kube-apiserver", endpointPort, StandardPort.apiServer)]
      + (installer == .rke2 && !isOnNodes
        ? [("rke2-supervisor", StandardPort.rke2Supervisor, StandardPort.rke2Supervisor)] : [])
  }

  private var listensOnIPv6: Bool {
    (certificateNames + balancers.map(\.address)).contains(where: \.isIPv6)
  }

  private var canReadHealth: Bool { installer?.embedsEtcd != true }

  // MARK: haproxy

  /// The HAProxy configs. They probe `/readyz` over TLS, which fails when an API server loses etcd
  /// or is shutting down. `leastconn` would send every new connection to a node that has just restarted.
  var haproxy: [Artifact] {
    let check =
      "inter \(RecommendedTimings.checkSeconds)s fall \(RecommendedTimings.checkFailures) "
      + "rise \(RecommendedTimings.checkSuccesses)"
    var lines = [
      "global", "    log /dev/log local0", "    user haproxy", "    group haproxy", "",
      "defaults", "    mode tcp", "    log global", "    option tcplog",
      "    option dontlognull", "    timeout connect 2s",
      "    timeout client \(RecommendedTimings.idleHours)h",
      "    timeout server \(RecommendedTimings.idleHours)h",
    ]
    for service in services {
      lines += ["", "listen \(service.name)", "    bind :\(service.port)"]
      if listensOnIPv6 { lines.append("    bind [::]:\(service.port) v6only") }
      lines.append("    balance roundrobin")
      if canReadHealth {
        lines += ["    option httpchk GET /readyz", "    http-check expect status 200"]
      }
      lines += [
        "    timeout check \(RecommendedTimings.checkTimeoutSeconds)s",
        "    # If the cluster CA is on this machine, use: verify required ca-file /etc/haproxy/ca.crt",
        "    default-server check check-ssl verify none \(check) on-marked-down shutdown-sessions",
      ]
      lines += controlPlaneNodes.map {
        "    server \($0.name) \($0.address.host):\(service.backendPort)"
          + EmittedAddress.mark($0.address)
      }
    }
    return balancers.map { artifact($0, "haproxy.cfg", lines) }
  }

  // MARK: nginx

  /// The nginx configs. nginx has no active health checks, so it counts failed connections.
  var nginx: [Artifact] {
    var lines = [
      "# Debian and RHEL load the stream module from different directories.",
      "include /etc/nginx/modules-enabled/*.conf;", "include /usr/share/nginx/modules/*.conf;",
      "worker_processes auto;", "worker_rlimit_nofile 8192;", "",
      "events {", "    worker_connections 4096;", "}", "", "stream {",
    ]
    for service in services {
      lines.append("    upstream \(service.name) {")
      lines += controlPlaneNodes.map {
        "        server \($0.address.host):\(service.backendPort) "
          + "max_fails=\(RecommendedTimings.checkFailures) fail_timeout=10s;"
          + EmittedAddress.mark($0.address)
      }
      lines += ["    }", "    server {", "        listen \(service.port);"]
      if listensOnIPv6 { lines.append("        listen [::]:\(service.port);") }
      lines += [
        "        proxy_pass \(service.name);",
        "        proxy_connect_timeout \(RecommendedTimings.checkTimeoutSeconds)s;",
        "        proxy_timeout \(RecommendedTimings.idleHours)h;", "    }",
      ]
    }
    return balancers.map { artifact($0, "nginx.conf", lines + ["}"]) }
  }

  // MARK: keepalived

  private static let keepalivedNote = [
    "# VRRP can move the VIP only within one network. If each zone has its own network, move the",
    "# VIP through your provider's API or announce it with BGP.",
  ]

  /// The checks that a machine must pass to hold the VIP, each with curl's last arguments.
  private var probes: [(name: String, target: String)] {
    let proxy = "https://127.0.0.1:\(endpointPort)/"
    if canReadHealth { return [("apiserver", "-f \(proxy)readyz")] }
    // Without credentials, any response shows only that the proxy reaches a server.
    guard hasServerCredentials else { return [("apiserver", proxy)] }
    // k3s and RKE2 answer before they have joined, and a joining server would then ask itself.
    let admin = "/var/lib/rancher/\(installerName)/server/tls/client-admin"
    let own = "https://127.0.0.1:\(StandardPort.apiServer)/readyz"
    return [("apiserver", "-f --cert \(admin).crt --key \(admin).key \(own)")]
      + (endpointPort == StandardPort.apiServer ? [] : [("proxy", proxy)])
  }

  /// Whether the load balancers run on k3s or RKE2 servers, which have a client certificate.
  var hasServerCredentials: Bool { isOnNodes && (installer == .k3s || installer == .rke2) }

  /// The keepalived configs. The first healthy load balancer holds the VIP, and releases it as soon
  /// as a check fails.
  var keepalived: [Artifact] {
    guard let shared = virtualIP else { return [] }
    return balancers.enumerated().map { index, balancer in
      let peers = balancers.filter { $0 != balancer }
      var lines = peers.isEmpty ? [] : Self.keepalivedNote
      lines += ["global_defs {", "    router_id \(balancer.name)", "    script_user root"]
      lines += ["    enable_script_security", "}", ""]
      for probe in probes {
        lines += [
          "vrrp_script \(probe.name) {",
          "    script \"/usr/bin/curl -s -k -m \(RecommendedTimings.scriptSeconds) -o /dev/null \(probe.target)\"",
          "    interval \(RecommendedTimings.scriptSeconds)",
          "    fall \(RecommendedTimings.checkFailures)",
          "    rise \(RecommendedTimings.checkSuccesses)", "}", "",
        ]
      }
      lines += ["vrrp_instance kubernetes {", "    state BACKUP"]
      lines += [
        "    interface \(MarkedPlaceholder.interface)  # replace: interface of \(balancer.name)"
      ]
      lines += ["    virtual_router_id 51", "    priority \(max(1, 150 - index))"]
      lines += ["    advert_int 1"] + (hasServerCredentials ? ["    nopreempt"] : [])
      // Unicast peers must have the VIP's address family.
      if !peers.isEmpty, balancers.allSatisfy({ $0.address.isIPv6 == shared.isIPv6 }) {
        lines.append(
          "    unicast_src_ip \(balancer.address.text)" + EmittedAddress.mark(balancer.address))
        lines.append("    unicast_peer {")
        lines += peers.map { "        \($0.address.text)" + EmittedAddress.mark($0.address) }
        lines.append("    }")
      }
      lines += ["    virtual_ipaddress {", "        \(shared.text)" + EmittedAddress.mark(shared)]
      lines +=
        ["    }", "    track_script {"] + probes.map { "        \($0.name)" } + ["    }", "}"]
      return artifact(balancer, "keepalived.conf", lines)
    }
  }
}
