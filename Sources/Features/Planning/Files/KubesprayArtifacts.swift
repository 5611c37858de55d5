internal import ClusterModel
internal import Syntax

/// Generates a kubespray inventory and its group variables.
extension EmittedCluster {
  var kubespray: [Artifact] {
    [
      Artifact(on: nil, "inventory.yaml", inventory),
      Artifact(on: nil, "group_vars/all.yaml", variables),
    ]
  }

  // MARK: Inventory

  private var inventory: [String] {
    let dedicatedMembers = members.filter(\.isDedicated).map(\.machine)
    var lines = [
      "# Hosts for kubespray: ansible-playbook -i inventory.yaml -b cluster.yml", "all:",
    ]
    lines += ["  hosts:"] + (controlPlaneNodes + dedicatedMembers).flatMap(host)
    lines += ["  children:"] + group("kube_control_plane", controlPlaneNodes)
    lines += group("etcd", members.map(\.machine))
    lines += ["    kube_node:", "      # List the workers here, and add their addresses above."]
    lines += ["      hosts: {}", "    k8s_cluster:", "      children:"]
    return lines + ["        kube_control_plane:", "        kube_node:"]
  }

  /// kubespray rejects capitals in a host name (roles/kubernetes/preinstall, "Stop if bad hostname").
  private func key(of machine: Machine) -> String {
    YAMLText.scalar(machine.name.inLowercase) + ":"
  }

  private func host(_ machine: Machine) -> [String] {
    let address = machine.address.markedYAML
    var lines = ["    \(key(of: machine))", "      ansible_host: \(address)"]
    lines += ["      \(machine.address.isIPv6 ? "ip6" : "ip"): \(address)"]
    if let member = member(on: machine) {
      lines.append("      etcd_member_name: \(YAMLText.scalar(member.name))")
    }
    let labels = labels(of: machine).map { "        \($0): \(YAMLText.scalar($1))" }
    return lines + (labels.isEmpty ? [] : ["      node_labels:"] + labels)
  }

  private func group(_ name: String, _ machines: [Machine]) -> [String] {
    ["    \(name):", "      hosts:"] + machines.map { "        \(key(of: $0))" }
  }

  // MARK: Variables

  private var variables: [String] {
    var lines = ["# Variables for all hosts."]
    if let version = statedVersion {
      // Without the `v` since kubespray 2.28.
      lines.append("kube_version: \(YAMLText.scalar(String(version.dropFirst())))")
    }
    if hasIPv6Nodes { lines += ["ipv4_stack: false", "ipv6_stack: true"] }
    let family = hasIPv6Nodes ? "_ipv6" : ""
    lines +=
      etcd
      + networkLines(pods: "kube_pods_subnet\(family)", services: "kube_service_addresses\(family)")
    if let balancer = virtualIP ?? balancers.first?.address
      ?? request.endpoint.map({ _ in endpointAddress })
    {
      lines += ["loadbalancer_apiserver:"]
      if balancer.text != endpointName { lines += ["  address: \(balancer.markedYAML)"] }
      lines += ["  port: \(endpointPort)"]
      if let name = endpointName {
        lines += ["apiserver_loadbalancer_domain_name: \(YAMLText.scalar(name))"]
      }
    }
    if tools.contains(.kubeVIP), let virtualIP {
      lines += ["enabled", "controlplane_enabled", "arp_enabled"].map { "kube_vip_\($0): true" }
      lines += ["kube_vip_address: \(virtualIP.markedYAML)", "kube_proxy_strict_arp: true"]
      if virtualIP.isIPv6 { lines.append("kube_vip_cidr: 128") }
    }
    // kubespray has no variable of its own for the retry period.
    for (name, component) in [
      ("controller", Component.controllerManager), ("scheduler", .scheduler),
    ] {
      for (flag, value) in request.changedTimings(of: component)
      where flag.hasSuffix("-retry-period") {
        lines += ["kube_kubeadm_\(name)_extra_args:", "  \(flag): \(value)"]
      }
    }
    for (prefix, component) in [
      ("kube_controller_manager", Component.controllerManager), ("kube_scheduler", .scheduler),
    ] {
      lines += variables(prefix, component) {
        $0.hasSuffix("-duration") || $0.hasSuffix("-deadline")
      }
    }
    lines += variables("kube_controller", .controllerManager) { $0.hasPrefix("node-monitor") }
    return lines
  }

  /// The etcd variables. kubespray's `host` deployment lists every member on every API server. To
  /// list only the local member, a stacked cluster uses `kubeadm`, and others override the flag.
  private var etcd: [String] {
    let isKubeadm = isStacked && policy == .local
    var lines = ["etcd_deployment_type: \(isKubeadm ? "kubeadm" : "host")"]
    lines += request.timings(of: .etcd).map { "etcd_\($0.replacing("-", with: "_")): \"\($1)\"" }
    if !isKubeadm, policy == .local {
      lines += ["kube_kubeadm_apiserver_extra_args:"]
      lines += ["  etcd-servers: https://127.0.0.1:\(StandardPort.etcd)"]
    }
    return lines
  }

  /// Returns the variables that set some of a component's timing flags.
  private func variables(
    _ prefix: String, _ component: Component, where isWanted: (String) -> Bool
  ) -> [String] {
    request.timings(of: component).filter { isWanted($0.0) }.map {
      "\(prefix)_\($0.replacing("-", with: "_")): \($1)"
    }
  }
}
