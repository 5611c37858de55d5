internal import ClusterModel
internal import Syntax

extension [Document] {
  /// The documents, with each listed load balancer whose backends are etcd members turned into an
  /// `EtcdProxy`. The same goes for a VIP on a machine whose proxy serves only etcd.
  var withEtcdProxiesSeparated: [Document] {
    let proxyMachines = filter(\.isEtcdProxyOnly).map(\.machine)
    return map { document in
      if document.holdsOnlyVIPs, proxyMachines.contains(document.machine) {
        return document.changed { $0.balancers = [] }
      }

      guard document.part.balancers.contains(where: { $0.etcdProxy != nil }) else {
        return document
      }
      return document.changed { part in
        part.stated.etcdProxies += part.balancers.compactMap(\.etcdProxy)
        part.balancers.removeAll { $0.etcdProxy != nil }
        if part.balancers.isEmpty { part.stated.balancersStatedAt = nil }
      }
    }
  }
}

extension Document {
  /// Whether the document configures a load balancer for etcd, and none for the API.
  var isEtcdProxyOnly: Bool { isLoadBalancerOnly && part.balancers.isEmpty }

  var holdsOnlyVIPs: Bool {
    isLoadBalancerOnly && !isEtcdProxyOnly
      && part.balancers.allSatisfy { $0.kind == .keepalived && $0.backends == nil }
  }
}

extension LoadBalancerFact {
  fileprivate var etcdProxy: EtcdProxy? {
    guard let backends = backends?.value,
      backends.first?.text.value.hasSuffix(":\(StandardPort.etcd)") == true
    else { return nil }

    let own = [vip ?? address].compactMap(\.self).map { address in
      address.map { HostPort(host: HostName.addressKey($0), port: StandardPort.etcd).text }
    }
    let anywhere = [Located(":\(StandardPort.etcd)", span)]
    return EtcdProxy(listenAddresses: own.isEmpty ? anywhere : own, backends: backends.map(\.text))
  }
}
