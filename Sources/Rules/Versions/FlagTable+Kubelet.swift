extension FlagTable {
  /// The flags of kubelet 1.17 to 1.37, taken from `--help` up to 1.34. They matter because a
  /// kubelet that fails to start runs no static pods.
  static let kubelet = FlagTable(
    """
    bool -: anonymous-auth authentication-token-webhook cgroups-per-qos contention-profiling
    bool -: cpu-cfs-quota enable-controller-attach-detach enable-debugging-handlers enable-server
    bool -: exit-on-lock-contention experimental-allocatable-ignore-eviction fail-cgroupv1
    bool -: fail-swap-on help kernel-memcg-notification local-storage-capacity-isolation
    bool -: log-json-split-stream log-text-split-stream make-iptables-util-chains
    bool -: protect-kernel-defaults register-node rotate-certificates rotate-server-certificates
    bool -: runonce seccomp-default serialize-image-pulls windows-service
    duration -: authentication-token-webhook-cache-ttl authorization-webhook-cache-authorized-ttl
    duration -: authorization-webhook-cache-unauthorized-ttl cpu-cfs-quota-period
    duration -: cpu-manager-reconcile-period eviction-pressure-transition-period
    duration -: file-check-frequency housekeeping-interval http-check-frequency log-flush-frequency
    duration -: max-housekeeping-interval minimum-container-ttl-duration minimum-image-ttl-duration
    duration -: node-status-update-frequency runtime-request-timeout
    duration -: streaming-connection-idle-timeout sync-frequency volume-stats-agg-period
    int -: container-log-max-files event-burst event-qps eviction-max-pod-grace-period healthz-port
    int -: image-gc-high-threshold image-gc-low-threshold kube-api-burst kube-api-qps
    int -: max-open-files max-pods maximum-dead-containers maximum-dead-containers-per-container
    int -: node-status-max-images oom-score-adj pod-max-pids pods-per-core port read-only-port
    int -: registry-burst registry-qps v
    string -: address allow-metric-labels-manifest authorization-mode bootstrap-kubeconfig cert-dir
    string -: cgroup-driver cgroup-root client-ca-file cloud-provider cluster-domain config
    string -: config-dir container-log-max-size container-runtime-endpoint cpu-manager-policy
    string -: experimental-mounter-path hairpin-mode healthz-bind-address hostname-override
    string -: image-credential-provider-bin-dir image-credential-provider-config
    string -: image-service-endpoint kube-api-content-type kube-reserved-cgroup kubeconfig
    string -: kubelet-cgroups lock-file log-json-info-buffer-size log-text-info-buffer-size
    string -: logging-format manifest-url memory-manager-policy node-ip pod-cidr pod-manifest-path
    string -: provider-id register-with-taints reserved-cpus reserved-memory resolv-conf root-dir
    string -: runtime-cgroups show-hidden-metrics-for-version system-cgroups system-reserved-cgroup
    string -: tls-cert-file tls-min-version tls-private-key-file topology-manager-policy
    string -: topology-manager-scope version vmodule volume-plugin-dir windows-priorityclass
    list -: allowed-unsafe-sysctls cluster-dns disabled-metrics enforce-node-allocatable
    list -: tls-cipher-suites
    map -: allow-metric-labels cpu-manager-policy-options eviction-hard eviction-minimum-reclaim
    map -: eviction-soft eviction-soft-grace-period feature-gates kube-reserved node-labels
    map -: qos-reserved system-reserved topology-manager-policy-options
    string -1.20: bootstrap-checkpoint-path
    bool -1.21: enable-cadvisor-json-endpoints
    bool -1.22: redirect-container-streaming
    float -1.22: chaos-chance
    string -1.23: experimental-bootstrap-kubeconfig seccomp-profile-root
    bool -1.24: docker-only docker-tls experimental-check-node-capabilities-before-mount
    bool -1.24: experimental-logging-sanitization really-crash-for-testing
    duration -1.24: image-pull-progress-deadline
    int -1.24: network-plugin-mtu
    string -1.24: cni-bin-dir cni-cache-dir cni-conf-dir docker docker-endpoint
    string -1.24: docker-env-metadata-whitelist docker-root docker-tls-ca docker-tls-cert
    string -1.24: docker-tls-key dynamic-config-dir experimental-dockershim-root-directory
    string -1.24: network-plugin non-masquerade-cidr
    bool -1.25: experimental-kernel-memcg-notification
    bool -1.26: add-dir-header alsologtostderr logtostderr one-output skip-headers skip-log-headers
    int -1.26: log-file-max-size
    string -1.26: log-backtrace-at log-dir log-file stderrthreshold
    string -1.27: container-runtime master-service-namespace
    string -1.30: azure-container-registry-config
    bool -1.31: keep-terminated-pod-volumes
    int -1.31: iptables-drop-bit iptables-masquerade-bit
    bool -1.34: register-schedulable
    string -1.34: cloud-config
    string -1.35: pod-infra-container-image
    bool -1.37: enable-load-reader log-cadvisor-usage storage-driver-secure
    duration -1.37: global-housekeeping-interval storage-driver-buffer-duration
    int -1.37: application-metrics-count-limit
    string -1.37: boot-id-file container-hints containerd containerd-namespace
    string -1.37: event-storage-age-limit event-storage-event-limit machine-id-file
    string -1.37: storage-driver-db storage-driver-host storage-driver-password
    string -1.37: storage-driver-table storage-driver-user
    map -: manifest-url-header
    """)
}
