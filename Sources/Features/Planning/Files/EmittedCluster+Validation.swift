internal import ClusterModel
internal import Syntax

/// Finds the plans and tools whose files would not work together.
extension EmittedCluster {
  /// The ports that etcd and the Kubernetes components use on a control-plane node.
  private static let nodePorts = [2379, 2380, 2381, 6443, 6444, 9345, 10250, 10257, 10259]

  /// The reason why no working files can be generated, if there is one.
  var objection: String? {
    toolConflict ?? etcdObjection ?? balancerObjection ?? portObjection ?? addressConflict
  }

  private var toolConflict: String? {
    var chosen: [ArtifactTool.Kind: ArtifactTool] = [:]
    for tool in tools {
      if let other = chosen.updateValue(tool, forKey: tool.kind) {
        return
          "\(other.rawValue) and \(tool.rawValue) would both manage \(tool.kind.rawValue); choose one"
      }
    }
    guard tools.contains(.kubeVIP) else { return nil }
    if let proxy {
      return
        "kube-vip does not check \(proxy.rawValue); use kube-vip alone, or keepalived in its place"
    }
    return installer == .systemd
      ? "kube-vip needs a kubelet, which the systemd units lack; use keepalived" : nil
  }

  private var etcdObjection: String? {
    guard let installer, installer.embedsEtcd else { return nil }
    if !isStacked {
      return "--emit \(installer.rawValue) supports only stacked etcd; use kubeadm for this plan"
    }
    return policy == .all
      ? "\(installer.rawValue) points each API server at its local etcd member; pass --etcd-endpoints local"
      : nil
  }

  private var balancerObjection: String? {
    guard let tool = tools.first(where: { $0.kind != .controlPlane }) else { return nil }
    if balancers.isEmpty {
      let count = BalancerBound(request).recommendedCount
      return
        "the plan has no machine to run \(tool.rawValue) on; pass --vip to use the control-plane nodes"
        + (tool == .kubeVIP ? "" : ", or add machines with --load-balancers \(count)")
    }
    if isOnNodes {
      return installer == .talos
        ? "Talos nodes hold the VIP themselves; omit \(tool.rawValue)" : nil
    }
    return tool == .kubeVIP
      ? "kube-vip runs on the control-plane nodes, but the plan has load balancer machines; use haproxy,keepalived"
      : nil
  }

  private var portObjection: String? {
    guard isOnNodes else { return nil }
    func advice(_ port: Int) -> String {
      "pass --endpoint \(HostPort(host: endpointAddress.text, port: port).text)"
    }
    if let proxy, Self.nodePorts.contains(endpointPort) {
      return
        "\(proxy.rawValue) cannot listen on port \(endpointPort), which is in use on a control-plane node; "
        + advice(StandardPort.proxyOnNodes)
    }
    guard proxy == nil, endpointPort != StandardPort.apiServer, holdsVIP else { return nil }
    return "nothing would listen on port \(endpointPort) of the VIP; "
      + advice(StandardPort.apiServer)
      + (installer == .talos ? "" : ", or emit haproxy,keepalived")
  }

  private var addressConflict: String? {
    var owners: [String: Machine] = [:]
    for machine in machines where machine.address.placeholderNote == nil {
      guard let other = owners.updateValue(machine, forKey: machine.address.text) else { continue }
      return "\(other.name) and \(machine.name) have the same address"
        + (balancers.contains(machine) && !isOnNodes
          ? "; to run the load balancers on the nodes, give only a VIP, with no load balancer machines or count"
          : "")
    }
    guard holdsVIP, let vip = virtualIP?.text else { return nil }
    if IPAddress.parse(vip) == nil { return "virtualAddress `\(vip)` is not a valid IP address" }
    if let kind = IPAddress.parse(vip)?.unusableKind { return "the VIP \(vip) is \(kind)" }
    return request.zones.flatMap(\.machines).first { $0.address == vip }.map {
      "the VIP is the address of \($0.name); pass a free address with --vip"
    }
  }
}
