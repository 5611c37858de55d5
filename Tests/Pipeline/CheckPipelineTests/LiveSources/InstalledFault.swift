/// A fault of an installed cluster, and the rule that finds it.
struct InstalledFault: Sendable {
  /// The evidence that shows a fault.
  enum Place { case api, certificates, etcd, kubeconfigs, loadBalancers, etcdConfig }

  let rule: String
  let place: Place
  /// Adds the fault, or returns `false` if the layout cannot have it.
  let inject: @Sendable (inout InstalledCluster) -> Bool

  private init(
    _ rule: String, _ place: Place, _ inject: @escaping @Sendable (inout InstalledCluster) -> Bool
  ) {
    (self.rule, self.place, self.inject) = (rule, place, inject)
  }

  private static let nodes = ["m1", "m2", "m3"]

  static let all: [InstalledFault] = [
    .init("certificate-expiring", .certificates) {
      $0.overwrite("apiserver.crt", on: "m2", with: SampleCertificate.expiring)
    },
    .init("certificate-expiring", .certificates) {
      $0.overwrite(
        "/server.crt", "/member-m3.crt", "/server-client.crt", on: $0.etcdHosts[2],
        with: SampleCertificate.expiring)
    },
    .init("certificate-expired", .certificates) {
      $0.overwrite(
        "kubelet-client.crt", "client-kube-apiserver.crt", on: "m1", with: SampleCertificate.expired
      )
    },
    .init("certificate-lacks-endpoint", .certificates) {
      !$0.isRancher && $0.layout != .kubespray
        && $0.overwrite("/apiserver.crt", on: "m2", with: SampleCertificate.nameless)
    },
    .init("etcd-quota-near", .etcd) {
      $0.databaseSize = 2_060_000_000
      return true
    },
    .init("etcd-quota-near", .etcd) {
      ($0.databaseSize, $0.hasAlarm) = (2_147_000_000, true)
      return true
    },
    .init("etcd-timing-mismatch", .etcdConfig) {
      $0.replace("ELECTION_TIMEOUT=5000", with: "ELECTION_TIMEOUT=2500", on: ["m2"])
    },
    .init("lb-backend-missing", .loadBalancers) {
      $0.replace("  server m3 10.0.0.3:6443\n", with: "", on: ["lb1", "lb2"])
        || $0.replace("  server 10.0.0.3:6443;\n", with: "", on: ["lb1", "lb2", "w1"])
    },
    .init("keepalived-auth-differs", .loadBalancers) {
      $0.replace("auth_pass Tr0ub4do", with: "auth_pass Tr0ub4da", on: ["lb2"])
    },
    .init("keepalived-router-id-mismatch", .loadBalancers) {
      $0.replace("router_id 51", with: "router_id 52", on: ["lb2"])
    },
    .init("client-on-one-api-server", .kubeconfigs) {
      $0.replace("server: https://10.0.0.100:", with: "server: https://10.0.0.2:", on: ["w1"])
    },
    .init("controllers-on-one-api-server", .kubeconfigs) {
      $0.replace("server: https://10.0.0.2:", with: "server: https://10.0.0.1:", on: ["m2"])
        && $0.replace("server: https://10.0.0.3:", with: "server: https://10.0.0.1:", on: ["m3"])
    },
    .init("leader-elect-disabled", .api) {
      $0.replace("--leader-elect=true", with: "--leader-elect=false", on: nodes)
    },
    .init("version-skew", .api) { $0.replace("v1.33.4", with: "v1.28.4", on: ["w1"]) },
    .init("client-on-one-api-server", .api) {
      $0.addConfigMap(
        "kube-proxy", "kubeconfig.conf", SampleFile.kubeconfig("default", server: "10.0.0.2:6443"))
      return !$0.isRancher
    },
    .init("client-on-one-api-server", .api) {
      $0.addConfigMap("kubernetes-services-endpoint", "KUBERNETES_SERVICE_HOST", "10.0.0.1")
      return true
    },
    .init("client-on-one-api-server", .api) {
      $0.addDaemonSet(
        "calico-node", in: "calico-system", env: ["KUBERNETES_SERVICE_HOST": "10.0.0.1"])
      return true
    },
    .init("client-on-one-api-server", .api) {
      $0.addDaemonSet("cilium", env: ["KUBERNETES_SERVICE_HOST": "10.0.0.1"])
      return true
    },
    .init("kube-vip-on-wrong-nodes", .api) {
      $0.addDaemonSet(
        "kube-vip",
        env: [
          "vip_arp": "true", "cp_enable": "true", "vip_leaderelection": "true",
          "address": "10.0.0.100",
        ])
      ($0.files["lb1"], $0.files["lb2"]) = (nil, nil)
      return $0.layout != .kubespray
    },
  ]
}
