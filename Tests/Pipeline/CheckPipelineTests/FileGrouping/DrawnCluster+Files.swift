/// Writes a drawn cluster in its layout.
extension DrawnCluster {
  typealias File = (path: String, text: String)

  var files: [File] {
    switch layout {
    case .spec: [("cluster.yaml", spec(withEtcd: true))]
    case .directories, .flat: componentFiles + balancerFiles
    case .inventory: [("inventory/prod/hosts.ini", inventory)] + componentFiles + balancerFiles
    case .specAndKubeadm: [("cluster.yaml", spec(withEtcd: false)), ("kubeadm.yaml", kubeadm)]
    case .joinFiles:
      [("kubeadm/init.yaml", kubeadm)] + nodes.dropFirst().map(joinFile) + balancerFiles
    }
  }

  /// Returns the name under which the files know a machine.
  func name(_ machine: Machine) -> String { nameForm.host(of: machine) }

  private var port: Int { balancers.contains(where: nodes.contains) ? 8443 : 6443 }
  private var endpoint: String { "\(Self.vip):\(port)" }
  private var backendAddresses: [String] { backends.map { "\(backendForm.host(of: $0)):6443" } }

  private var etcdURLs: [String] {
    let hosts = placement == .stacked ? ["127.0.0.1"] : etcdServers.map(etcdForm.host)
    return hosts.map { "https://\($0):2379" }
  }

  private func path(_ machine: Machine, _ stem: String, _ ending: String) -> String {
    layout == .flat ? "\(stem)-\(machine.short).\(ending)" : "\(name(machine))/\(stem).\(ending)"
  }

  private func spec(withEtcd: Bool) -> String {
    func items(_ machines: [Machine]) -> String {
      machines.map { "    - {name: \(name($0)), address: \($0.address)}\n" }.joined()
    }

    var text = "name: shop\ncontrolPlane:\n  endpoint: \(endpoint)\n  nodes:\n\(items(nodes))"
    if withEtcd, placement != .stacked {
      let labeled = members.enumerated().map { "    - {name: e\($0), address: \($1.address)}\n" }
      text += "  apiServer: {flags: {etcd-servers: \"\(etcdURLs.joined(separator: ","))\"}}\n"
      text += "etcd:\n  topology: external\n  members:\n"
      text += placement == .external ? items(members) : labeled.joined()
    } else if withEtcd {
      text += "etcd: stacked\n"
    }

    let listed = backendAddresses.map { "\"\($0)\"" }.joined(separator: ", ")
    return text + "loadBalancers:\n"
      + balancers.enumerated().map {
        "  - {name: ha\($0), address: \($1.address), kind: haproxy, vip: \(Self.vip), backends: [\(listed)]}\n"
      }.joined()
  }

  private var inventory: String {
    [("masters", nodes), ("etcd", members), ("loadbalancers", balancers)].map { group, machines in
      let hosts = machines.map {
        name($0) + (etcdForm == .short ? "" : " ansible_host=\($0.address)")
      }
      return "[\(group)]\n\(hosts.joined(separator: "\n"))\n"
    }.joined()
  }

  private var kubeadm: String {
    let urls = etcdURLs.map { "\"\($0)\"" }.joined(separator: ", ")
    let external =
      "etcd:\n  external:\n    endpoints: [\(urls)]\n    caFile: /a\n    certFile: /b\n    keyFile: /c\n"
    return """
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: InitConfiguration
      nodeRegistration: {name: \(name(nodes[0]))}
      localAPIEndpoint: {advertiseAddress: \(nodes[0].address)}
      ---
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: ClusterConfiguration
      controlPlaneEndpoint: \(endpoint)
      \(placement == .stacked ? "" : external)
      """
  }

  private func joinFile(_ node: Machine) -> File {
    let text = """
      apiVersion: kubeadm.k8s.io/v1beta4
      kind: JoinConfiguration
      nodeRegistration: {name: \(name(node))}
      controlPlane: {localAPIEndpoint: {advertiseAddress: \(node.address)}}
      discovery:
        bootstrapToken: {apiServerEndpoint: "\(endpoint)", token: abcdef.0123456789abcdef, unsafeSkipCAVerification: true}

      """
    return ("kubeadm/join-\(node.short).yaml", text)
  }

  private var componentFiles: [File] {
    func unit(_ program: String, on machine: Machine, _ flags: String = "") -> File {
      (path(machine, program, "service"), "[Service]\nExecStart=/usr/bin/\(program) \(flags)\n")
    }

    let servers = nodes.flatMap { node -> [File] in
      let flags =
        "--advertise-address=\(node.address) --etcd-servers=\(etcdURLs.joined(separator: ","))"
      return [
        unit("kube-apiserver", on: node, flags), unit("kube-controller-manager", on: node),
        unit("kube-scheduler", on: node),
      ]
    }
    let peers = members.map { "\($0.short)=https://\($0.address):2380" }.joined(separator: ",")
    return servers
      + members.map { member in
        unit(
          "etcd", on: member,
          "--name=\(member.short) --initial-cluster=\(peers) "
            + "--initial-advertise-peer-urls=https://\(member.address):2380 "
            + "--listen-client-urls=https://127.0.0.1:2379,https://\(member.address):2379 "
            + "--advertise-client-urls=https://\(member.address):2379")
      }
  }

  private var balancerFiles: [File] {
    let servers = zip(backends, backendAddresses).map { "  server \($0.short) \($1) check\n" }
    return balancers.enumerated().flatMap { number, machine -> [File] in
      let peer = balancers[1 - number]
      let keepalived = """
        vrrp_script proxy {
          script "/usr/bin/killall -0 haproxy"
        }
        vrrp_instance api {
          interface eth0
          virtual_router_id 7
          priority \(100 - number)
          unicast_src_ip \(machine.address)
          unicast_peer {
            \(peer.address)
          }
          virtual_ipaddress {
            \(Self.vip)
          }
          track_script {
            proxy
          }
        }

        """
      return [
        (
          path(machine, "haproxy", "cfg"),
          "listen api\n  mode tcp\n  bind *:\(port)\n\(servers.joined())"
        ),
        (path(machine, "keepalived", "conf"), keepalived),
      ]
    }
  }
}
