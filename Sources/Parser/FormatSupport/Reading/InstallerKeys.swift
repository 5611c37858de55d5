extension KeyTable {
  /// The keys from each tool's API types. An unlisted key never resembles a listed one.
  static let text = """
    Talos, and rejects the file
    !: version debug persist machine cluster
    machine: type kubelet network install features certSANs=list nodeLabels=map nodeTaints=map
    machine.kubelet: image extraArgs nodeIP clusterDNS=list
    machine.install: disk image extraKernelArgs=list
    machine.features: kubePrism
    machine.features.kubePrism!: enabled=bool port=int
    machine.network: hostname interfaces=list nameservers=list
    machine.network.interfaces!: interface deviceSelector addresses=list cidr routes=list bond bridge \
    bridgePort vlans=list mtu=int dhcp=bool ignore=bool dummy=bool dhcpOptions wireguard vip=map
    machine.network.interfaces.routes!: network gateway source metric=int mtu=int
    machine.network.interfaces.vip!: ip equinixMetal hcloud
    cluster: controlPlane clusterName network apiServer controllerManager scheduler proxy etcd \
    discovery inlineManifests extraManifests extraManifestHeaders \
    allowSchedulingOnControlPlanes=bool
    cluster.controlPlane!: endpoint localAPIServerPort=int
    cluster.apiServer: image extraArgs extraVolumes certSANs=list admissionControl auditPolicy
    cluster.controllerManager: image extraArgs extraVolumes
    cluster.scheduler: image extraArgs extraVolumes
    cluster.etcd: extraArgs advertisedSubnets=list listenSubnets=list
    k0sctl, and rejects the file
    !: apiVersion kind metadata spec
    spec!: hosts k0s options
    spec.hosts!: role ssh openSSH winRM localhost hostname privateAddress privateInterface \
    installFlags environment files hooks noTaints reset uploadBinary dataDir os k0sBinaryPath \
    k0sDownloadURL kubeletRootDir useExistingK0s k0sInstallPath labels taints
    spec.hosts.ssh: address user port keyPath bastion
    spec.k0s!: version versionChannel dynamicConfig config
    k0s, and rejects the configuration
    spec: api controllerManager scheduler storage network workerProfiles=list featureGates=list
    spec.api: address externalAddress extraArgs rawArgs=list port=int sans=list
    spec.storage: etcd kine type=etcd|kine
    spec.network: podCIDR serviceCIDR provider=kuberouter|calico|custom nodeLocalLoadBalancing \
    controlPlaneLoadBalancing kubeProxy
    spec.network.nodeLocalLoadBalancing: enabled=bool type=EnvoyProxy|Traefik
    spec.network.controlPlaneLoadBalancing: enabled=bool type keepalived
    kind, and rejects the file
    !: kind apiVersion name nodes networking featureGates runtimeConfig kubeadmConfigPatches \
    kubeadmConfigPatchesJSON6902 containerdConfigPatches containerdConfigPatchesJSON6902
    nodes!: role image labels extraMounts extraPortMappings kubeadmConfigPatches \
    kubeadmConfigPatchesJSON6902
    nodes.extraPortMappings!: containerPort hostPort listenAddress protocol
    kube-scheduler, and rejects the file
    : apiVersion kind parallelism=int leaderElection clientConnection profiles extenders \
    enableProfiling=bool enableContentionProfiling=bool percentageOfNodesToScore=int \
    podInitialBackoffSeconds=int podMaxBackoffSeconds=int healthzBindAddress metricsBindAddress \
    delayCacheUntilActive=bool percentageOfPlacementsToScore=int
    leaderElection!: leaderElect=bool leaseDuration renewDeadline retryPeriod resourceLock \
    resourceName resourceNamespace
    clientConnection!: kubeconfig acceptContentTypes contentType qps burst=int
    RKE
    : nodes services network authentication authorization kubernetes_version cluster_name ingress
    nodes: address internal_address role hostname_override user
    services: etcd kube-api kube-controller scheduler
    services.kube-api: extra_args extra_args_array extra_binds extra_env win_extra_args \
    win_extra_args_array win_extra_binds win_extra_env
    OpenShift
    : metadata baseDomain networking controlPlane compute platform pullSecret
    controlPlane: name replicas platform
    KubeOne, and rejects the file
    : name controlPlane apiEndpoint versions clusterNetwork staticWorkers dynamicWorkers
    KubeKey
    spec: hosts roleGroups controlPlaneEndpoint kubernetes etcd network registry
    k3s/RKE2
    ?: cni=none|canal|calico|cilium|flannel|multus profile=cis|cis-1.23|cis-1.6|cis-1.5|etcd \
    flannel-backend=none|vxlan|host-gw|wireguard-native|wireguard|ipsec etcd-snapshot-retention
    kubespray
    ?: kube_version etcd_deployment_type loadbalancer_apiserver=map \
    loadbalancer_apiserver_localhost loadbalancer_apiserver_type=nginx|haproxy \
    apiserver_loadbalancer_domain_name etcd_heartbeat_interval etcd_election_timeout \
    kube_vip_enabled kube_vip_controlplane_enabled kube_vip_address \
    kube_kubeadm_apiserver_extra_args=map kube_kubeadm_controller_extra_args=map \
    kube_kubeadm_scheduler_extra_args=map kube_feature_gates=list \
    kube_controller_node_monitor_grace_period kube_apiserver_port \
    container_manager=docker|crio|containerd kube_proxy_mode=iptables|ipvs|nftables
    loadbalancer_apiserver: address port
    talhelper, and ignores it
    nodes: hostname ipAddress controlPlane networkInterfaces
    Cluster API, here
    spec: replicas version machineTemplate kubeadmConfigSpec rolloutStrategy remediationStrategy \
    rolloutAfter rolloutBefore rollout remediation machineNamingStrategy machineNaming
    """
}
