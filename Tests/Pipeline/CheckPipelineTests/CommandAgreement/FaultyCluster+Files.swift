extension FaultyCluster {
  /// The cluster's config files, keyed by path.
  var files: [String: String] {
    var files = ["plant/cluster.yaml": spec]
    for balancer in balancers {
      let directory = "plant/\(balancer.machine.name)"
      files["\(directory)/haproxy.cfg"] = proxy(balancer)
      if knowsKeepalived { files["\(directory)/keepalived.conf"] = Self.keepalived(balancer) }
    }
    if hasGhost { files["plant/members.txt"] = members }
    return files
  }

  private var spec: String {
    var lines = [
      "apiVersion: haplan.dev/v1alpha1", "kind: Cluster", "metadata: {name: plant}", "spec:",
      "  kubernetesVersion: v1.34.1", "  controlPlane:",
    ]
    if let endpoint { lines.append("    endpoint: \(masters[endpoint].address):6443") }
    for setting in settings where setting.program != "etcd" && setting.master == nil {
      lines.append("    \(setting.program): {flags: \(Self.flow(setting))}")
    }
    lines.append("    nodes:")
    for (index, master) in masters.enumerated() {
      lines += ["      - name: \(master.name)", "        address: \(master.address)"]
      if let zone = master.zone { lines.append("        domains: {zone: \(zone)}") }
      var own: [String: String] = [:]
      for setting in settings where setting.master == index {
        own[setting.program] = String(Self.flow(setting).dropFirst().dropLast())
      }
      let urls = lists[index].map { "https://\(host(of: voters[$0]).address):2379" }
      let servers = "etcd-servers: \"\(urls.joined(separator: ","))\""
      own["apiServer"] = [own["apiServer"], servers].compactMap(\.self).joined(separator: ", ")
      for (program, flags) in own.sorted(by: { $0.key < $1.key }) {
        lines.append("        \(program): {flags: {\(flags)}}")
      }
    }
    lines += ["  etcd:", "    topology: \(stores.isEmpty ? "stacked" : "external")"]
    for setting in settings where setting.program == "etcd" {
      lines.append("    flags: \(Self.flow(setting))")
    }
    lines.append("    members:")
    for voter in voters {
      let host = host(of: voter)
      lines += [
        "      - name: \(voter.name)", "        clientURL: https://\(host.address):2379",
        "        peerURL: https://\(host.address):2380",
      ]
      if stores.isEmpty { lines.append("        node: \(host.name)") }
      if !stores.isEmpty, let zone = host.zone { lines.append("        domains: {zone: \(zone)}") }
      if voter.isLearner { lines.append("        learner: true") }
    }
    if !balancers.isEmpty, knowsBalancers {
      lines.append("  loadBalancers:")
      for balancer in balancers {
        let zone = balancer.machine.zone.map { ", domains: {zone: \($0)}" } ?? ""
        lines.append(
          "    - {name: \(balancer.machine.name), kind: haproxy, vip: \(Self.address)\(zone)}")
      }
    }
    return lines.joined(separator: "\n") + "\n"
  }

  private static func flow(_ setting: Setting) -> String {
    "{" + setting.flags.map { "\($0.name): \"\($0.value)\"" }.joined(separator: ", ") + "}"
  }

  func host(of voter: Voter) -> Machine {
    stores.isEmpty ? masters[voter.machine] : stores[voter.machine]
  }

  private func proxy(_ balancer: Balancer) -> String {
    let request =
      switch balancer.check {
      case .connection: ""
      case .readyz, .plainRequest: "  option httpchk GET /readyz\n"
      case .head: "  option httpchk HEAD /readyz\n"
      case .root: "  option httpchk GET /\n"
      }
    let isTLS = balancer.check != .connection && balancer.check != .plainRequest
    let servers = balancer.backends.map { index in
      "  server \(masters[index].name) \(masters[index].address):6443 check inter 2s"
        + (isTLS ? " check-ssl verify none" : "")
    }
    return """
      defaults
        mode tcp
        timeout connect 5s
        timeout client 4h
        timeout server 4h

      listen kube-api
        bind *:6443
      \(request)\(servers.joined(separator: "\n"))

      """
  }

  private static func keepalived(_ balancer: Balancer) -> String {
    var script = ""
    var track = ""
    if case .proxy(let cost) = balancer.watch {
      let weight = cost == 0 ? "" : "  weight -\(cost)\n"
      script =
        "vrrp_script proxy {\n  script \"/usr/bin/pgrep haproxy\"\n  interval 2\n\(weight)}\n\n"
      track = "  track_script {\n    proxy\n  }\n"
    }
    return script + """
      vrrp_instance api {
        interface eth0
        virtual_router_id 51
        priority \(balancer.priority)
        virtual_ipaddress {
          \(address)
        }
      \(track)}

      """
  }

  /// The output of `etcdctl member list`.
  private var members: String {
    let known = voters.enumerated().map { index, voter in
      let address = host(of: voter).address
      return "8e9e05c5216469\(index)a, started, \(voter.name), https://\(address):2380, "
        + "https://\(address):2379, \(voter.isLearner)"
    }
    return (known + ["91bc3c398fb3c146, unstarted, , https://10.0.9.9:2380, , false"])
      .joined(separator: "\n") + "\n"
  }
}
