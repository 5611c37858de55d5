/// Small, sound config files for one cluster, whose nodes are 10.7.0.1 to 10.7.0.3.
package enum SampleConfig {
  /// A spec with three nodes behind two load balancers.
  package static let spec = """
    name: shop
    controlPlane: {count: 3}
    etcd: stacked
    loadBalancers: {count: 2, vip: 10.7.0.9}

    """

  /// A spec that cannot survive the loss of its larger site, although it has to.
  package static let twoSites = """
    name: shop
    controlPlane:
      controllerManager: {flags: {leader-elect-lease-duration: 15s}}
      nodes:
        - {name: n1, domains: {site: east}}
        - {name: n2, domains: {site: west}}
        - {name: n3, domains: {site: west}}
    etcd: stacked
    loadBalancers: [{name: front, kind: cloud}]
    requirements: {survive: [1 site]}

    """

  /// A ClusterConfiguration whose endpoint is the VIP.
  package static let kubeadm = """
    apiVersion: kubeadm.k8s.io/v1beta4
    kind: ClusterConfiguration
    clusterName: shop
    kubernetesVersion: v1.32.1
    controlPlaneEndpoint: 10.7.0.9:8443

    """

  /// A kubespray inventory with stacked etcd.
  package static let inventory = """
    [kube_control_plane]
    node1 ansible_host=10.7.0.1
    node2 ansible_host=10.7.0.2
    node3 ansible_host=10.7.0.3
    [etcd:children]
    kube_control_plane
    [kube_node]
    worker1

    """

  /// An HAProxy config with TCP checks.
  package static let haproxy = """
    defaults
      mode tcp
      timeout connect 2s
      timeout client 4h
      timeout server 4h
    listen api
      bind *:8443
      default-server inter 2s fall 2
      server node1 10.7.0.1:6443 check
      server node2 10.7.0.2:6443 check
      server node3 10.7.0.3:6443 check

    """

  /// Returns the HAProxy and keepalived configs of these machines, by path.
  package static func proxies(on machines: [String], tracksHAProxy: Bool = true) -> [String: String]
  {
    let script = "vrrp_script alive {\n  script \"pidof haproxy\"\n}\n"
    var files: [String: String] = [:]
    for (index, machine) in machines.enumerated() {
      files["\(machine)/haproxy.cfg"] = haproxy
      files["\(machine)/keepalived.conf"] = """
        \(tracksHAProxy ? script : "")vrrp_instance api {
          state BACKUP
          interface eth0
          virtual_router_id 7
          priority \(100 - index)
          virtual_ipaddress {
            10.7.0.9
          }
        \(tracksHAProxy ? "  track_script {\n    alive\n  }\n" : "")}

        """
    }
    return files
  }
}
