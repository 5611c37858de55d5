extension FlagTable {
  /// The flags of etcd 3.4 to 3.7. A flag added in a patch release is listed under the first minor
  /// release that has it in any patch.
  static let etcd = """
    bool -: auto-tls client-cert-auth enable-pprof force-new-cluster h help peer-auto-tls
    bool -: peer-client-cert-auth strict-reconfig-check version
    duration -: grpc-keepalive-interval grpc-keepalive-min-time grpc-keepalive-timeout
    int -: election-timeout heartbeat-interval max-request-bytes max-snapshots max-wals
    int -: quota-backend-bytes snapshot-count
    string -: auth-token auto-compaction-retention cert-file cluster-active-size
    string -: cluster-remove-delay cluster-sync-interval config config-file data-dir
    string -: discovery-fallback discovery-srv force initial-cluster initial-cluster-state
    string -: initial-cluster-token key-file max-result-buffer max-retry-attempts metrics name
    string -: peer-cert-file peer-election-timeout peer-heartbeat-interval peer-key-file
    string -: peer-trusted-ca-file retry-interval snapshot
    string -: trusted-ca-file v vv wal-dir
    list -: advertise-client-urls cors initial-advertise-peer-urls listen-client-urls
    list -: listen-peer-urls
    int 3.3-: auth-token-ttl max-txn-ops
    string 3.3-: auto-compaction-mode client-crl-file peer-crl-file
    list 3.3-: cipher-suites listen-metrics-urls peer-cert-allowed-cn
    bool 3.4-: enable-grpc-gateway pre-vote unsafe-no-fsync
    duration 3.4-: backend-batch-interval
    int 3.4-: backend-batch-limit bcrypt-cost max-concurrent-streams
    string 3.4-: discovery-srv-name log-level logger tls-max-version tls-min-version
    list 3.4-: client-cert-allowed-hostname host-whitelist listen-client-http-urls log-outputs
    list 3.4-: peer-cert-allowed-hostname
    bool 3.5-: enable-log-rotation socket-reuse-address socket-reuse-port
    duration 3.5-: raft-read-timeout raft-write-timeout
    int 3.5-: self-signed-cert-validity
    string 3.5-: backend-bbolt-freelist-type client-cert-file client-key-file
    string 3.5-: log-rotation-config-json peer-client-cert-file peer-client-key-file
    string 3.5-: v2-deprecation
    bool 3.6-: discovery-insecure-skip-tls-verify discovery-insecure-transport
    bool 3.6-: enable-distributed-tracing memory-mlock peer-skip-client-san-verification
    duration 3.6-: compact-hash-check-time compaction-sleep-interval corrupt-check-time
    duration 3.6-: discovery-dial-timeout discovery-keepalive-time discovery-keepalive-timeout
    duration 3.6-: discovery-request-timeout downgrade-check-time warning-apply-duration
    duration 3.6-: warning-unary-request-duration watch-progress-notify-interval
    int 3.6-: bootstrap-defrag-threshold-megabytes compaction-batch-limit
    int 3.6-: distributed-tracing-sampling-rate max-learners snapshot-catchup-entries
    string 3.6-: discovery-cacert discovery-cert discovery-key discovery-password discovery-token
    string 3.6-: discovery-user distributed-tracing-address distributed-tracing-instance-id
    string 3.6-: distributed-tracing-service-name log-format
    list 3.6-: discovery-endpoints
    map 3.6-: feature-gates
    string -3.4: ca-file peer-ca-file
    bool -3.5: debug
    string -3.5: log-package-levels
    list -3.5: log-output
    bool 3.4-3.5: next-cluster-version-compatible
    string 3.4-3.5: experimental-backend-bbolt-freelist-type
    bool -3.6: enable-v2
    int -3.6: proxy-dial-timeout proxy-failure-wait proxy-read-timeout proxy-refresh-interval
    int -3.6: proxy-write-timeout
    string -3.6: proxy
    string 3.3-3.6: experimental-enable-v2v3
    string -3.7: discovery discovery-proxy
    bool 3.3-3.7: experimental-initial-corrupt-check
    bool 3.3-3.7: experimental-peer-skip-client-san-verification
    duration 3.3-3.7: experimental-corrupt-check-time
    bool 3.4-3.7: experimental-enable-lease-checkpoint
    bool 3.4-3.7: experimental-enable-lease-checkpoint-persist
    duration 3.4-3.7: experimental-warning-apply-duration
    duration 3.4-3.7: experimental-watch-progress-notify-interval
    int 3.4-3.7: experimental-compaction-batch-limit
    bool 3.5-3.7: experimental-compact-hash-check-enabled experimental-enable-distributed-tracing
    bool 3.5-3.7: experimental-memory-mlock experimental-stop-grpc-service-on-defrag
    bool 3.5-3.7: experimental-txn-mode-write-with-shared-buffer
    duration 3.5-3.7: experimental-compact-hash-check-time experimental-compaction-sleep-interval
    duration 3.5-3.7: experimental-downgrade-check-time
    int 3.5-3.7: experimental-bootstrap-defrag-threshold-megabytes
    int 3.5-3.7: experimental-distributed-tracing-sampling-rate
    int 3.5-3.7: experimental-snapshot-catchup-entries
    string 3.5-3.7: experimental-distributed-tracing-address
    string 3.5-3.7: experimental-distributed-tracing-instance-id
    string 3.5-3.7: experimental-distributed-tracing-service-name
    duration 3.6-3.7: experimental-warning-unary-request-duration
    bool -: initial-election-tick-advance
    """
}
