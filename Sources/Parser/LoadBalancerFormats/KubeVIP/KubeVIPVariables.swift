internal import FormatSupport

extension KubeVIPReader {
  /// The environment variables that kube-vip reads (pkg/kubevip/config_envvar.go). A newer release may add others, so
  /// only a name within two edits of a usual one is a mistake.
  static let knownVariables = Keywords(
    "kube-vip",
    usual: """
      vip_arp vip_interface vip_address vip_cidr vip_subnet vip_leaderelection vip_leasename \
      vip_leaseduration vip_renewdeadline vip_retryperiod vip_nodename cp_enable cp_namespace \
      svc_enable svc_election lb_enable lb_port lb_fwdmethod bgp_enable bgp_as bgp_peers
      """,
    further: """
      vip_arpRate vip_ddns vip_interfaceloglobal vip_servicesinterface vip_leaseannotations vip_loglevel \
      vip_singlenode vip_startleader vip_wireguard vip_routingtable vip_routingtableid vip_routingtabletype \
      vip_routingprotocol vip_cleanroutingtable vip_configmap vip_packet vip_packetproject vip_packetprojectid \
      vip_preserve_on_leadership_loss vip_addpeerstolb vip_localpeer vip_peers cp_detect svc_namespace svc_leasename \
      bgp_peeras bgp_peerpass bgp_peeraddress bgp_routerid bgp_routerinterface bgp_multihop bgp_sourceif \
      bgp_sourceip bgp_hold_time bgp_keepalive_interval zebra_enable zebra_url zebra_version zebra_software_name \
      mpbgp_nexthop mpbgp_ipv4 mpbgp_ipv6 egress_podcidr egress_servicecidr egress_withnftables egress_clean \
      lb_class_only lb_class_name lb_class_legacy_handling lb_backendport lb_name lb_type lb_bindtovip \
      enable_service_security enable_node_labeling enable_endpoints enable_endpointslices enable_upnp \
      disable_service_updates prometheus_server k8s_config_file kubernetes_addr dns_mode dhcp_mode config_file \
      mirror_dest_interface iptables_backend backend_health_check_interval health_check_port provider_config
      """, maxTypos: 2)

  /// The starts of the names that decide whether and how kube-vip holds the control-plane VIP.
  private static let decidingPrefixes = ["vip_", "cp_", "lb_", "bgp_", "svc_"]

  /// Returns whether a variable looks like one of those, but no known release reads it.
  static func isUnknown(variable name: String) -> Bool {
    decidingPrefixes.contains(where: name.hasPrefix) && !knownVariables.has(name)
  }
}
