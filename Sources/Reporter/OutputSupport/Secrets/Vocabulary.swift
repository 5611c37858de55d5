internal import ClusterModel
internal import Rules
internal import Syntax

/// The keys and words of the input formats that are known to be harmless. Adding one makes excerpts
/// easier to read, and omitting one never reveals a secret.
enum Vocabulary {
  /// Returns whether the value of a key, flag or variable may be printed. Case, punctuation and the
  /// prefix of a tool are ignored, so `ETCD_ELECTION_TIMEOUT` equals `--election-timeout`.
  static func isHarmless(key: some Collection<UInt8>) -> Bool {
    let name = normalized(key)
    return isHarmless(name: name[...])
      || prefixes.contains { name.hasPrefix($0) && isHarmless(name: name.dropFirst($0.count)) }
  }

  private static func isHarmless(name: Substring) -> Bool {
    if keys.contains(name) || name.hasSuffix("survive") { return true }
    guard let flag = flags[String(name)] else { return false }
    // etcd's discovery URL admits a new member.
    return !flag.hasPrefix("discovery") && SecretName(Array(flag.utf8)[...]) != .certain
  }

  /// Returns whether the value of a key consists of more flags, variables or, in the `replace:`
  /// comments that `plan` writes, names.
  static func holdsArguments(key: some Collection<UInt8>) -> Bool {
    [
      "arg", "args", "opts", "options", "flags", "exec", "command", "cmd", "environment", "replace",
      "confirm",
    ]
    .contains(where: normalized(key).hasSuffix)
  }

  /// Returns whether a word is a keyword of a format, or another word with a fixed meaning.
  static func isKeyword(_ word: some Collection<UInt8>) -> Bool {
    let text = String(decoding: word, as: UTF8.self).inLowercase[...]
    if keywords.contains(text) || directives[text] != nil { return true }
    let parts = text.split { "-.".contains($0) }
    return parts.count > 1 && parts.allSatisfy(certificateWords.contains)
  }

  /// Returns the number of harmless words that follow `word` if it starts a statement.
  static func argumentCount(ofDirective word: some Collection<UInt8>) -> Int {
    directives[String(decoding: word, as: UTF8.self)[...]] ?? 0
  }

  private static func normalized(_ key: some Collection<UInt8>) -> String {
    var letters = Array(key)
    letters.removeAll { $0.isOne(of: "-_") }
    return String(decoding: letters, as: UTF8.self).inLowercase
  }

  private static func words(_ text: String) -> [Substring] {
    text.utf8.split(whereSeparator: \.isWhitespace).map { Substring($0) }
  }

  private static let prefixes = [
    "etcd", "kubeapiserver", "kubecontrollermanager", "kubescheduler", "kube", "k3s", "rke2",
  ]

  /// The components' flags, by their normalized names.
  private static let flags = Dictionary(
    ComponentFlagNames.all.map { (normalized($0.utf8), $0) }, uniquingKeysWith: min)

  private static let keys = Set(words(formatKeys).map { normalized($0.utf8)[...] }).union(
    DomainType.known.flatMap { [$0.name] + ($0.rank == nil ? [] : $0.synonyms) }.map { $0[...] })

  private static let formatKeys = """
    apiVersion kind namespace image imagePullPolicy hostname host hosts ip ipAddress addresses \
    privateAddress publicAddress internalAddress externalAddress advertiseAddress ansible_host \
    ansible_user access_ip etcd_member_name user role roles type node nodes nodeName node-ip \
    node-external-ip tls-san certSANs server servers masters endpoint endpoints clientURL peerURL \
    clientURLs peerURLs controlPlaneEndpoint apiServerEndpoint apiserver-advertise-address \
    bindPort containerPort hostPort hostNetwork scheme path mountPath vip backends backend \
    zones subnet subnets \
    target_node instanceGroup machineType instance_type server_type count replicas size minSize \
    maxSize maxSurge desired_capacity kubernetesVersion etcd topology profile survive dataLoss \
    availability members learner isLearner status state dbSize dbSizeInUse dbSizeQuota \
    leaseDuration renewDeadline retryPeriod leaderElectLeaseDuration leaderElectRetryPeriod \
    leaderElectRenewDeadlineDuration resourceLock resourceName resourceNamespace timeout \
    timeoutSeconds periodSeconds initialDelaySeconds failureThreshold failurePolicy interval \
    healthy_threshold unhealthy_threshold protocol target_id max_fails fail_timeout weight \
    vip_leaseduration vip_renewdeadline vip_retryperiod vip_interface vip_leaderelection \
    cp_enable cluster-init cluster-cidr service-cidr cluster-dns cluster-domain podSubnet \
    serviceSubnet dnsDomain disable flannel-backend flannel-iface cni cloud-provider-name \
    secrets-encryption-provider snapshot-schedule-cron snapshot-retention caFile certFile keyFile \
    dataDir imageRepository imageTag criSocket priorityClassName cpu memory check healthCheck \
    requirements redundancy sla slo leaseDurationSeconds KUBERNETES_SERVICE_PORT \
    expirationDate phase matchPolicy sideEffects operator priority vip_leasename cp_namespace \
    masterPublicName until ExecStart EnvironmentFile Restart RestartSec After Wants WantedBy LimitNOFILE
    """

  private static let directives: [Substring: Int] = Dictionary(
    words(
      """
      acl frontend backend listen bind default_backend use_backend upstream proxy_pass vrrp_instance \
      vrrp_script interface unicast_src_ip real_server virtual_server module variable output
      """
    ).map { ($0, 1) } + [("server", 2), ("resource", 2)], uniquingKeysWith: max)

  /// The words in the names of certificates, such as `apiserver-etcd-client.crt`.
  private static let certificateWords = Set(
    words(
      """
      admin apiserver auth ca client cloud conf controller crt etcd front header healthcheck k3s kube \
      kubelet manager peer proxy request rke2 scheduler server serving super supervisor
      """))

  private static let keywords = Set(
    words(
      """
      true false yes no on off null none and of or in the to for with not \
      http https tcp udp ssl tls unix localhost healthz readyz livez version health get head \
      global defaults mode option httpchk tcp-check http-check tcplog httplog ssl-hello-chk send \
      meth uri ver 1.0 1.1 expect status string check check-ssl verify required inter fastinter \
      downinter fall rise backup disabled weight port maxconn balance roundrobin leastconn \
      timeout connect client tunnel queue retries redispatch default-server on-marked-down \
      shutdown-sessions send-proxy crt ca-file log stats stream events location least_conn down \
      proxy_timeout proxy_connect_timeout proxy_next_upstream proxy_set_header state master \
      priority virtual_router_id advert_int authentication auth_type auth_pass pass nopreempt \
      virtual_ipaddress unicast_peer track_script script interval dev \
      sudo env export curl sh bash cat tee echo eof ssh docker run exec systemctl usr local bin \
      etcd etcdctl kubectl kubeadm kubelet kube-apiserver kube-controller-manager kube-scheduler \
      k3s rke2 k0s k3sup sealos microk8s talosctl get.k3s.io get.rke2.io init join install agent \
      controller control-plane controlplane worker node machine zone rack address vip replace real \
      stacked external unable \
      running pending succeeded completed failed error unknown terminating evicted oomkilled ago \
      crashloopbackoff imagepullbackoff errimagepull errimageneverpull invalidimagename starterror \
      containercreating podinitializing createcontainererror createcontainerconfigerror nodelost \
      runcontainererror containerstatusunknown containercannotrun schedulingdisabled \
      haplan ignore ignore-file ready notready started unstarted apiserver ca etcd-ca invalid \
      jan feb mar apr may jun jul aug sep oct nov dec utc b kb mb gb -sfl
      """))
}
