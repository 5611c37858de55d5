/// A sound cluster of five nodes in a repository, which a test can weaken or put into a context.
struct GateCluster {
  typealias Node = (name: String, address: String, zone: String)

  var name = "kubernetes"
  var network = "10.4.0"
  var size = 5
  var hasBalancers = true
  var hasZones = true
  var lease = "15s"
  /// The keys of `.haplan.yaml`.
  var policy = ["profile": "standard", "requirements": "{survive: [1 machine]}"]
  var etcdUnitLine = ""
  var etcdArgument = ""
  /// The output of a command, from before any loss.
  var savedOutput: String?
  /// The size of a second cluster with the same name and host names. The first then moves into a directory.
  var namesakeSize: Int?

  var vip: String { "\(network).100" }

  var nodes: [Node] {
    (0..<size).map { ("node\($0 + 1)", "\(network).\($0 + 11)", ["a", "b", "c"][$0 % 3]) }
  }
}

/// The ways in which a repository can describe a `GateCluster`.
enum GateLayout: CaseIterable {
  case spec, kubespray, talhelper, units

  func files(of cluster: GateCluster) -> GateRow.Files {
    var files = config(of: cluster)
    if let output = cluster.savedOutput {
      files[output.hasPrefix("---") ? "state.yaml" : "state.txt"] = output
    }

    if let size = cluster.namesakeSize {
      let other = config(of: GateCluster(network: "10.9.0", size: size))
      files = Dictionary(
        uniqueKeysWithValues: files.map { ("prod/\($0)", $1) } + other.map { ("dev/\($0)", $1) })
    }
    return files + .policy(cluster.policy.map { "\($0): \($1)" }.sorted().joined(separator: "\n"))
  }

  private func config(of cluster: GateCluster) -> GateRow.Files {
    switch self {
    case .spec: Self.spec(cluster)
    case .kubespray: Self.kubespray(cluster)
    case .talhelper: Self.talhelper(cluster)
    case .units: Self.units(cluster) + Self.proxies(cluster)
    }
  }

  private static func spec(_ cluster: GateCluster) -> GateRow.Files {
    let nodes = cluster.nodes.map {
      "{name: \($0.name), address: \($0.address)\(cluster.hasZones ? ", domains: {zone: \($0.zone)}" : "")}"
    }
    let text = """
      name: \(cluster.name)
      controlPlane:
        endpoint: \(cluster.vip):6443
        nodes: [\(nodes.joined(separator: ", "))]
        scheduler: {flags: {leader-elect-lease-duration: \(cluster.lease)}}
      etcd: stacked
      \(cluster.hasBalancers ? "loadBalancers: {\(cluster.hasZones ? "zones: {a: 1, b: 1}" : "count: 2"), vip: \(cluster.vip)}" : "")

      """
    return ["cluster.yaml": text]
  }

  private static func kubespray(_ cluster: GateCluster) -> GateRow.Files {
    let kubeVIP = """
      kube_vip_enabled: true
      kube_vip_controlplane_enabled: true
      kube_vip_arp_enabled: true
      kube_vip_address: \(cluster.vip)
      """
    let variables = """
      cluster_name: \(cluster.name)
      kube_version: 1.35.1
      kube_scheduler_leader_elect_lease_duration: \(cluster.lease)
      loadbalancer_apiserver_localhost: false
      loadbalancer_apiserver: {address: \(cluster.vip), port: 6443}
      \(cluster.hasBalancers ? kubeVIP : "")

      """
    let hosts = cluster.nodes.map {
      "\($0.name) ansible_host=\($0.address)\(cluster.hasZones ? " zone=\($0.zone)" : "")"
    }
    return .inventory(hosts) + ["group_vars/all.yml": variables]
  }

  private static func talhelper(_ cluster: GateCluster) -> GateRow.Files {
    let nodes = cluster.nodes.map { node in
      let zone = cluster.hasZones ? ", nodeLabels: {topology.kubernetes.io/zone: \(node.zone)}" : ""
      let vip =
        cluster.hasBalancers
        ? ", networkInterfaces: [{interface: eth0, vip: {ip: \(cluster.vip)}}]" : ""
      return
        "  - {hostname: \(node.name), ipAddress: \(node.address), controlPlane: true\(zone)\(vip)}"
    }
    let text = """
      clusterName: \(cluster.name)
      endpoint: https://\(cluster.vip):6443
      nodes:
      \(nodes.joined(separator: "\n"))
      controlPlane:
        patches:
          - "cluster: {scheduler: {extraArgs: {leader-elect-lease-duration: \(cluster.lease)}}}"

      """
    return ["talconfig.yaml": text]
  }

  private static func units(_ cluster: GateCluster) -> GateRow.Files {
    let peers = cluster.nodes.map { "\($0.name)=http://\($0.address):2380" }.joined(separator: ",")
    var files = GateRow.Files()
    for node in cluster.nodes {
      let arguments = [
        "etcd": "--name=\(node.name) --initial-cluster=\(peers) "
          + "--initial-advertise-peer-urls=http://\(node.address):2380 \(cluster.etcdArgument)",
        "kube-apiserver":
          "--advertise-address=\(node.address) --etcd-servers=http://127.0.0.1:2379",
        "kube-controller-manager": "--leader-elect=true",
        "kube-scheduler": "--leader-elect-lease-duration=\(cluster.lease)",
      ]
      for (program, flags) in arguments {
        let extra = program == "etcd" ? cluster.etcdUnitLine : ""
        files["nodes/\(node.name)/\(program).service"] =
          "[Service]\n\(extra)\nExecStart=/bin/\(program) \(flags)\nRestart=always\n"
      }
    }
    return files
  }

  private static func proxies(_ cluster: GateCluster) -> GateRow.Files {
    guard cluster.hasBalancers else { return [:] }

    let servers = cluster.nodes.map {
      "  server \($0.name) \($0.address):6443 check check-ssl verify none\n"
    }
    let haproxy =
      "defaults\n  mode tcp\n  timeout connect 5s\n  timeout client 1h\n  timeout server 1h\n"
      + "listen api\n  bind *:6443\n  option httpchk GET /readyz\n" + servers.joined()
    return (1...2).reduce(GateRow.Files()) { files, number in
      let keepalived = """
        vrrp_script proxy {
          script "/usr/bin/killall -0 haproxy"
        }
        vrrp_instance api {
          interface eth0
          virtual_router_id 51
          priority \(100 + number)
          virtual_ipaddress {
            \(cluster.vip)
          }
          track_script {
            proxy
          }
        }

        """
      return files + [
        "lb/lb\(number)/haproxy.cfg": haproxy, "lb/lb\(number)/keepalived.conf": keepalived,
      ]
    }
  }
}
