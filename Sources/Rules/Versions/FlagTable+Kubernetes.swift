extension FlagTable {
  /// The flags that all three Kubernetes control-plane components share, 1.24 to 1.37.
  static let kubernetes = """
    bool -: contention-profiling help permit-port-sharing profiling
    duration -: authentication-token-webhook-cache-ttl authorization-webhook-cache-authorized-ttl
    duration -: authorization-webhook-cache-unauthorized-ttl log-flush-frequency
    int -: http2-max-streams-per-connection secure-port v
    string -: bind-address cert-dir client-ca-file logging-format requestheader-client-ca-file
    string -: show-hidden-metrics-for-version tls-cert-file tls-min-version tls-private-key-file
    string -: version vmodule
    list -: requestheader-allowed-names requestheader-extra-headers-prefix
    list -: requestheader-group-headers requestheader-username-headers tls-cipher-suites
    list -: tls-sni-cert-key
    map -: feature-gates
    bool 1.21-: permit-address-sharing
    list 1.21-: disabled-metrics
    map 1.21-: allow-metric-labels
    bool 1.23-: log-json-split-stream
    string 1.23-: log-json-info-buffer-size
    string 1.29-: allow-metric-labels-manifest
    bool 1.30-: log-text-split-stream
    string 1.30-: log-text-info-buffer-size
    bool 1.31-: disable-http2-serving
    list 1.31-: emulated-version
    list 1.32-: requestheader-uid-headers
    list 1.35-: min-compatibility-version
    list 1.36-: tls-curve-preferences
    int -1.24: port
    string -1.24: address
    bool 1.20-1.24: experimental-logging-sanitization
    bool -1.26: add-dir-header alsologtostderr logtostderr skip-headers skip-log-headers
    int -1.26: log-file-max-size
    string -1.26: log-backtrace-at log-dir log-file
    bool 1.20-1.26: one-output
    string -1.26: stderrthreshold
    """

  /// The flags that kube-controller-manager and kube-scheduler share.
  static let electors = """
    bool -: authentication-skip-lookup authentication-tolerate-lookup-failure leader-elect
    duration -: leader-elect-lease-duration leader-elect-renew-deadline leader-elect-retry-period
    int -: kube-api-burst
    float -: kube-api-qps
    string -: authentication-kubeconfig authorization-kubeconfig kube-api-content-type kubeconfig
    string -: leader-elect-resource-lock leader-elect-resource-name leader-elect-resource-namespace
    string -: master
    list -: authorization-always-allow-paths
    """

  /// The flags specific to kube-apiserver.
  static let apiServer = """
    bool -: allow-privileged anonymous-auth
    bool -: audit-log-batch-throttle-enable audit-log-truncate-enabled
    bool -: audit-webhook-batch-throttle-enable audit-webhook-truncate-enabled
    bool -: enable-aggregator-routing enable-bootstrap-token-auth enable-garbage-collector
    bool -: enable-logs-handler enable-priority-and-fairness
    bool -: service-account-extend-token-expiration service-account-lookup watch-cache
    duration -: audit-log-batch-max-wait audit-webhook-batch-initial-backoff
    duration -: audit-webhook-batch-max-wait audit-webhook-initial-backoff etcd-compaction-interval
    duration -: etcd-count-metric-poll-period etcd-db-metric-poll-interval event-ttl
    duration -: kubelet-timeout livez-grace-period request-timeout
    duration -: service-account-max-token-expiration shutdown-delay-duration
    int -: apiserver-count audit-log-batch-buffer-size audit-log-batch-max-size
    int -: audit-log-batch-throttle-burst audit-log-maxage audit-log-maxbackup audit-log-maxsize
    int -: audit-log-truncate-max-batch-size audit-log-truncate-max-event-size
    int -: audit-webhook-batch-buffer-size audit-webhook-batch-max-size
    int -: audit-webhook-batch-throttle-burst audit-webhook-truncate-max-batch-size
    int -: audit-webhook-truncate-max-event-size default-not-ready-toleration-seconds
    int -: default-unreachable-toleration-seconds default-watch-cache-size
    int -: delete-collection-workers kubelet-port kubelet-read-only-port
    int -: kubernetes-service-node-port max-connection-bytes-per-sec max-mutating-requests-inflight
    int -: max-requests-inflight min-request-timeout
    float -: audit-log-batch-throttle-qps audit-webhook-batch-throttle-qps goaway-chance
    string -: admission-control-config-file advertise-address audit-log-format audit-log-mode
    string -: audit-log-path audit-log-version audit-policy-file audit-webhook-config-file
    string -: audit-webhook-mode audit-webhook-version authentication-token-webhook-config-file
    string -: authentication-token-webhook-version authorization-policy-file
    string -: authorization-webhook-config-file authorization-webhook-version
    string -: egress-selector-config-file encryption-provider-config endpoint-reconciler-type
    string -: etcd-cafile etcd-certfile etcd-keyfile etcd-prefix external-hostname
    string -: kubelet-certificate-authority kubelet-client-certificate kubelet-client-key
    string -: oidc-ca-file oidc-client-id oidc-groups-claim oidc-groups-prefix oidc-issuer-url
    string -: oidc-username-claim oidc-username-prefix proxy-client-cert-file proxy-client-key-file
    string -: service-account-jwks-uri service-account-signing-key-file service-cluster-ip-range
    string -: service-node-port-range storage-backend storage-media-type token-auth-file
    list -: admission-control api-audiences authorization-mode cors-allowed-origins
    list -: disable-admission-plugins enable-admission-plugins etcd-servers etcd-servers-overrides
    list -: kubelet-preferred-address-types oidc-signing-algs service-account-issuer
    list -: service-account-key-file watch-cache-sizes
    map -: oidc-required-claim runtime-config
    bool 1.20-: audit-log-compress
    duration 1.20-: etcd-healthcheck-timeout
    int 1.21-: lease-reuse-duration-seconds
    list 1.21-: strict-transport-security-directives
    string 1.22-: tracing-config-file
    bool 1.23-: shutdown-send-retry-after
    duration 1.25-: etcd-readycheck-timeout
    bool 1.26-: encryption-provider-config-automatic-reload
    duration 1.27-: shutdown-watch-termination-grace-period
    string 1.27-: debug-socket-path
    string 1.28-: peer-advertise-ip peer-advertise-port peer-ca-file
    string 1.29-: authentication-config authorization-config
    duration 1.31-: storage-initialization-timeout
    string 1.32-: service-account-signing-endpoint
    bool 1.33-: emulation-forward-compatible runtime-config-emulation-forward-compatible
    duration 1.34-: coordinated-leadership-lease-duration coordinated-leadership-renew-deadline
    duration 1.34-: coordinated-leadership-retry-period
    bool -1.17: etcd-quorum-read repair-malformed-updates
    string -1.17: azure-container-registry-config experimental-keystone-ca-file
    string -1.17: experimental-keystone-url google-json-key insecure-allow-any-token
    string -1.17: storage-versions tls-ca-file
    bool -1.19: audit-dynamic-configuration
    string -1.19: basic-auth-file
    bool -1.22: kubelet-https
    string -1.22: ssh-keyfile ssh-user
    bool -1.24: enable-swagger-ui
    int -1.24: deserialization-cache-size insecure-port target-ram-mb
    string -1.24: experimental-encryption-provider-config insecure-bind-address
    list -1.25: service-account-api-audiences
    int 1.20-1.26: identity-lease-duration-seconds identity-lease-renew-interval-seconds
    string -1.27: master-service-namespace
    list -1.31: cloud-provider-gce-l7lb-src-cidrs cloud-provider-gce-lb-src-cidrs
    string -1.33: cloud-config cloud-provider
    bool 1.22-: aggregator-reject-forwarding-redirect
    bool -1.18: enable-inflight-quota-handler
    """

  /// The flags specific to kube-controller-manager.
  static let controllerManager = """
    bool -: allocate-node-cidrs allow-untagged-cloud configure-cloud-routes
    bool -: disable-attach-detach-reconcile-sync enable-dynamic-provisioning
    bool -: enable-garbage-collector enable-hostpath-provisioner use-service-account-credentials
    duration -: attach-detach-reconcile-sync-period cluster-signing-duration
    duration -: controller-start-interval endpoint-updates-batch-period
    duration -: endpointslice-updates-batch-period
    duration -: horizontal-pod-autoscaler-cpu-initialization-period
    duration -: horizontal-pod-autoscaler-downscale-stabilization
    duration -: horizontal-pod-autoscaler-initial-readiness-delay
    duration -: horizontal-pod-autoscaler-sync-period min-resync-period
    duration -: mirroring-endpointslice-updates-batch-period namespace-sync-period
    duration -: node-monitor-grace-period node-monitor-period node-startup-grace-period
    duration -: node-sync-period pvclaimbinder-sync-period resource-quota-sync-period
    duration -: route-reconciliation-period
    int -: concurrent-deployment-syncs concurrent-endpoint-syncs concurrent-gc-syncs
    int -: concurrent-namespace-syncs concurrent-replicaset-syncs concurrent-resource-quota-syncs
    int -: concurrent-service-endpoint-syncs concurrent-serviceaccount-token-syncs
    int -: concurrent-statefulset-syncs concurrent-ttl-after-finished-syncs
    int -: large-cluster-size-threshold max-endpoints-per-slice
    int -: mirroring-concurrent-service-endpoint-syncs mirroring-max-endpoints-per-subset
    int -: node-cidr-mask-size node-cidr-mask-size-ipv4 node-cidr-mask-size-ipv6
    int -: pv-recycler-increment-timeout-nfs pv-recycler-minimum-timeout-hostpath
    int -: pv-recycler-minimum-timeout-nfs pv-recycler-timeout-increment-hostpath
    int -: terminated-pod-gc-threshold
    float -: horizontal-pod-autoscaler-tolerance node-eviction-rate secondary-node-eviction-rate
    float -: unhealthy-zone-threshold
    string -: cidr-allocator-type cloud-config cloud-provider cluster-cidr cluster-name
    string -: cluster-signing-cert-file cluster-signing-key-file
    string -: cluster-signing-kube-apiserver-client-cert-file
    string -: cluster-signing-kube-apiserver-client-key-file
    string -: cluster-signing-kubelet-client-cert-file cluster-signing-kubelet-client-key-file
    string -: cluster-signing-kubelet-serving-cert-file cluster-signing-kubelet-serving-key-file
    string -: cluster-signing-legacy-unknown-cert-file cluster-signing-legacy-unknown-key-file
    string -: external-cloud-volume-plugin flex-volume-plugin-dir
    string -: pv-recycler-pod-template-filepath-hostpath pv-recycler-pod-template-filepath-nfs
    string -: root-ca-file service-account-private-key-file service-cluster-ip-range
    list -: controllers
    bool 1.21-: enable-leader-migration
    int -: concurrent-rc-syncs
    string 1.21-: leader-migration-config
    int 1.23-: concurrent-ephemeralvolume-syncs
    int 1.26-: concurrent-horizontal-pod-autoscaler-syncs
    duration 1.28-: legacy-service-account-token-clean-up-period
    int 1.28-: concurrent-cron-job-syncs concurrent-job-syncs
    int 1.28-: concurrent-validating-admission-policy-status-syncs
    bool 1.30-: disable-force-detach-on-timeout
    int 1.32-: concurrent-daemonset-syncs
    duration 1.35-: controller-shutdown-timeout
    int 1.35-: concurrent-device-taint-eviction-syncs
    int 1.36-: concurrent-resourceclaim-syncs
    int 1.37-: concurrent-disruption-syncs
    string -1.17: insecure-experimental-approve-all-kubelet-csrs-for-group
    bool -1.22: horizontal-pod-autoscaler-use-rest-clients
    duration -1.24: deployment-controller-sync-period
    duration -1.25: experimental-cluster-signing-duration
    int -1.25: deleting-pods-burst register-retry-count
    float -1.25: deleting-pods-qps
    bool -1.27: enable-taint-manager
    duration -1.27: pod-eviction-timeout
    duration -1.31: horizontal-pod-autoscaler-downscale-delay
    duration -1.31: horizontal-pod-autoscaler-upscale-delay
    list -1.31: cloud-provider-gce-lb-src-cidrs
    bool 1.20-1.31: volume-host-allow-local-loopback
    list 1.20-1.31: volume-host-cidr-denylist
    int -1.37: concurrent-service-syncs
    """

  /// The flags specific to kube-scheduler.
  static let scheduler = """
    string -: config write-config-to
    duration 1.24-: pod-max-in-unschedulable-pods-duration
    int -1.22: hard-pod-affinity-symmetric-weight
    string -1.22: algorithm-provider scheduler-name
    bool -1.23: use-legacy-policy-config
    string -1.23: policy-config-file policy-configmap policy-configmap-namespace
    string -1.28: lock-object-name lock-object-namespace
    """
}
