import ClusterModel
import Syntax

/// A keepalived script that probes only ports on which nothing in the input listens.
struct UnservedPortProbe {
  let script: VRRPScript
  let ports: Located<[Int]>
  /// The port to which the VIP leads on the script's machine.
  let servedPort: Int?
}

extension Cluster {
  /// The default ports of etcd, the kubelet, kube-proxy and the control-plane components, including
  /// those of k3s and RKE2.
  private static let componentPorts: Set<Int> = [
    StandardPort.apiServer, StandardPort.etcd, StandardPort.etcdPeer, StandardPort.rke2Supervisor,
    2381, 6444, 10248, 10249, 10250, 10256, 10257, 10259,
  ]

  /// The scripts that decide who holds the API's VIP, and that probe a port without a listener.
  var unservedPortProbes: [UnservedPortProbe] {
    balancers.flatMap { balancer -> [UnservedPortProbe] in
      // Another instance may follow a service that is not in the input, such as an ingress controller.
      let instances = balancer.vrrp.filter { instance in
        balancer.vrrp.count == 1 || instance.addresses.contains { $0.value == balancer.vip?.value }
      }
      return instances.flatMap(\.scripts).compactMap { script in
        guard let ports = script.localPorts, let served = servedPorts(beside: balancer),
          served.isDisjoint(with: ports.value)
        else { return nil }
        let port = (balancer.listenAddresses + [endpoint].compactMap(\.self)).firstResult {
          Self.port(in: $0.value)
        }
        return UnservedPortProbe(script: script, ports: ports, servedPort: port)
      }
    }.uniqued(by: \.ports.span)
  }

  /// Returns the ports that may have a listener on a load balancer's machine, or `nil` if the input
  /// does not show its proxy.
  private func servedPorts(beside balancer: LoadBalancer) -> Set<Int>? {
    guard let proxyPorts = proxyPorts(beside: balancer) else { return nil }

    let flagValues = flagSets.flatMap(\.flags).filter {
      $0.name.hasSuffix("port") || $0.name.hasPrefix("listen-")
    }.compactMap(\.text).flatMap { $0.split(separator: ",") }.map(String.init)
    // Other rules report an endpoint or a backend on the wrong port.
    let addresses = balancers.flatMap(\.listedBackends).map(\.text) + [endpoint].compactMap(\.self)
    let statedPorts = (flagValues + addresses.map(\.value)).compactMap(Self.port)
    var componentPorts = Self.componentPorts.union(statedPorts)
    if isDedicated(balancer) { componentPorts.remove(StandardPort.apiServer) }
    return proxyPorts.union(componentPorts)
  }

  /// Returns whether a load balancer's own address shows that its machine is none of its backends.
  private func isDedicated(_ balancer: LoadBalancer) -> Bool {
    let backends = balancer.listedBackends.map(\.fact.host)
    guard balancer.node == nil, let own = balancer.vrrp.firstResult(\.unicastSource)?.value,
      IPAddress.parse(own) != nil, !backends.isEmpty
    else { return false }

    // A backend's other address, as on a network for VRRP alone, would be in another subnet.
    return backends.allSatisfy { $0 != own && HostName.areInSameSubnet($0, own) }
  }

  private func proxyPorts(beside balancer: LoadBalancer) -> Set<Int>? {
    // A machine without a proxy config of its own is assumed to have one like the others.
    let proxies = balancers.filter { $0.kind.isProxy || $0.listenPorts != nil }
    let own = proxies.filter { $0.machineName == balancer.machineName }
    let ports = (own.isEmpty ? proxies : own).map(\.listenPorts)
    if !ports.isEmpty { return ports.contains(nil) ? nil : Set(ports.compactMap(\.self).joined()) }

    // On a control-plane node, the API server has this port, so the VIP needs no proxy.
    let isDirect = endpoint.flatMap { Self.port(in: $0.value) } == StandardPort.apiServer
    return isDirect && balancer.node != nil ? [] : nil
  }

  private static func port(in address: String) -> Int? {
    address.split(separator: ":").last.flatMap { Int($0) }
  }
}
