internal import ClusterModel
internal import FaultTolerance
internal import Syntax

/// Generates the configs of k3s, RKE2 and Talos.
extension EmittedCluster {
  /// Returns the timing flags that differ from the defaults. k3s and RKE2 have a slow etcd election,
  /// which shorter leases would not outlast, so those bring etcd's own defaults with them.
  private func changedTimings(of component: Component) -> [(String, String)] {
    guard component == .etcd else { return request.changedTimings(of: component) }

    // A plan with a limit on the takeover time has already decided on etcd's timings.
    if request.takeoverLimit != nil {
      return request.settings.statesEtcdTimings ? request.timings(of: .etcd) : []
    }

    let isChanged = (Component.electing + [.etcd]).contains {
      !request.changedTimings(of: $0).isEmpty
    }
    return isChanged ? request.timings(of: .etcd) : []
  }

  /// Returns a config for each server of k3s or RKE2. The first server creates the cluster and its token.
  func rancher(_ tool: ArtifactTool) -> [Artifact] {
    controlPlaneNodes.map { node in
      var lines = ["# \(title(of: node))", "node-name: \(YAMLText.scalar(node.name))"]
      lines.append("node-ip: \(node.address.markedYAML)")
      if node != controlPlaneNodes.first {
        let port = tool == .rke2 ? StandardPort.rke2Supervisor : endpointPort
        lines.append("server: https://\(endpointAddress.host):\(port)\(endpoint.mark)")
        lines.append("token-file: /etc/rancher/\(tool.rawValue)/token")
      } else if tool == .k3s {
        lines.append("cluster-init: true")
      }
      lines += networkLines(pods: "cluster-cidr", services: "service-cidr")
      lines += ["tls-san:"] + certificateNames.map { "  - \($0.markedYAML)" }
      let arguments = [Component.controllerManager, .scheduler, .etcd].map {
        ("\($0.program)-arg", changedTimings(of: $0))
      }
      for (key, pairs) in [("node-label", labels(of: node))] + arguments where !pairs.isEmpty {
        lines += ["\(key):"] + pairs.map { "  - \($0)=\($1)" }
      }
      return Artifact(on: node, "\(tool.rawValue)/config.yaml", lines)
    }
  }

  /// A machine config patch for each control-plane node, in the documents of Talos 1.12.
  var talos: [Artifact] {
    controlPlaneNodes.map { node in
      var lines = [
        "# \(title(of: node)): a patch for controlplane.yaml", "machine:", "  type: controlplane",
      ]
      let labels = labels(of: node)
      if !labels.isEmpty { lines += ["  nodeLabels:"] + labels.map { "    \($0): \"\($1)\"" } }
      lines += ["cluster:", "  clusterName: \(YAMLText.scalar(request.name))", "  controlPlane:"]
      lines.append("    endpoint: https://\(endpoint.text)\(endpoint.mark)")
      let networks = networkLines(
        pods: "    podSubnets", services: "    serviceSubnets", asLists: true, forcesFamily: true)
      if !networks.isEmpty { lines += ["  network:"] + networks }
      if certificateNames.count > 1 {
        lines +=
          ["  apiServer:", "    certSANs:"]
          + certificateNames.dropFirst().map { "      - \($0.markedYAML)" }
      }
      for (key, component) in [
        ("controllerManager", Component.controllerManager), ("scheduler", .scheduler),
        ("etcd", .etcd),
      ] {
        let flags = request.changedTimings(of: component)
        var settings =
          flags.isEmpty ? [] : ["    extraArgs:"] + flags.map { "      \($0): \"\($1)\"" }
        // Otherwise etcd may advertise an address in another network.
        if component == .etcd, IPAddress.parse(node.address.text) != nil {
          let subnet = "\(node.address.text)/\(node.address.isIPv6 ? 128 : 32)"
          settings.append(
            "    advertisedSubnets: [\"\(subnet)\"]" + EmittedAddress.mark(node.address))
        }
        if !settings.isEmpty { lines += ["  \(key):"] + settings }
      }
      lines += ["---", "apiVersion: v1alpha1", "kind: HostnameConfig", "auto: \"off\""]
      lines.append("hostname: \(YAMLText.scalar(node.name))")
      if balancers.contains(node), let virtualIP {
        lines += [
          "---", "apiVersion: v1alpha1", "kind: Layer2VIPConfig", "name: \(virtualIP.markedYAML)",
        ]
        lines.append("link: \(MarkedPlaceholder.interface)  # replace: interface of \(node.name)")
      }
      return Artifact(on: node, "talos.yaml", lines)
    }
  }
}
