import CheckPipeline
import ClusterModel
import FaultTolerance
import Reports
import Rules
import Testing

/// The advice for each installer names every setting that upstream needs, and the model agrees.
@Suite struct InstallerAdviceTests {
  /// The settings that each recipe needs, with the upstream file that requires them.
  private static let recipes: [(Installer, [String], String)] = [
    (.kubeadm, ["controlPlaneEndpoint"], "kubernetes/website: high-availability.md of kubeadm"),
    (
      .kubespray,
      [
        "loadbalancer_apiserver.address", "kube_vip_address", "kube_vip_enabled",
        "kube_vip_controlplane_enabled", "kube_vip_arp_enabled", "kube_proxy_strict_arp",
      ],
      "kubespray: roles/kubespray_defaults/defaults/main/main.yml (kube_apiserver_endpoint), "
        + "roles/kubernetes/node/tasks/loadbalancer/kube-vip.yml (the strict ARP assertion)"
    ),
    (.k3sAnsible, ["api_endpoint"], "k3s-io/k3s-ansible: roles/k3s_server/tasks/main.yml"),
    (
      .rke2Ansible, ["rke2_ha_mode", "rke2_api_ip"], "lablabs/ansible-role-rke2: defaults/main.yml"
    ),
    (.k0s, ["spec.api.externalAddress", "6443", "8132", "9443"], "k0s: docs/high-availability.md"),
    (
      .talos, ["Layer2VIPConfig", "vip.ip", "endpoint"],
      "talos: pkg/machinery/config/types/network/layer2_vip.go"
    ),
    (
      .hetznerK3s, ["create_load_balancer_for_the_kubernetes_api", "context"],
      "hetzner-k3s: src/kubernetes/kubeconfig_manager.cr"
    ),
    (
      .openShift, ["apiVIPs", "ingressVIPs", "platform: none"],
      "openshift/installer: pkg/types/validation/installconfig.go"
    ),
    (
      .assistedInstaller, ["spec.apiVIPs", "spec.ingressVIPs", "userManagedNetworking"],
      "openshift/assisted-service: internal/cluster/validations/validations.go"
    ),
    (
      .eksAnywhere, ["controlPlaneConfiguration.endpoint.host"],
      "eks-anywhere: pkg/api/v1alpha1/cluster.go"
    ),
    (
      .kubeKey, ["controlPlaneEndpoint.address", "internalLoadbalancer"],
      "kubekey 3: cmd/kk/apis/kubekey/v1alpha2/default.go"
    ),
    (.kubeOne, ["apiEndpoint.host"], "kubeone: pkg/apis/kubeone/v1beta2, SetDefaults_APIEndpoints"),
    (
      .kOps, ["spec.api.loadBalancer.type", "class: Network"],
      "kops: pkg/apis/kops/validation/aws.go"
    ),
    (.clusterAPI, ["spec.controlPlaneEndpoint"], "cluster-api: cluster_controller_phases.go"),
    (.omni, [], "siderolabs/omni-docs: README.md"),
    (.kind, [], "kind: pkg/cluster/internal/providers/docker/provision.go"),
    (.k3d, [], "k3d: options.k3d.disableLoadbalancer is off by default"),
  ]

  @Test(arguments: recipes) func `the advice is a whole recipe`(
    installer: Installer, settings: [String], source: String
  ) {
    let advice = installer.sharedAddressStep(hasNodeLocalBalancing: false)
    #expect((advice == nil) == settings.isEmpty, "\(source)")
    #expect(settings.filter { advice?.contains($0) != true } == [], "\(source)")
  }

  private func kubespray(_ variables: [String]) throws -> LawCase {
    let inventory = """
      [kube_control_plane]
      ida ansible_host=10.31.0.1
      jon ansible_host=10.31.0.2
      kai ansible_host=10.31.0.3
      [etcd:children]
      kube_control_plane
      [kube_node]
      lee ansible_host=10.31.0.20

      """
    let base = [
      "loadbalancer_apiserver_localhost: false", "kube_vip_enabled: true",
      "kube_vip_controlplane_enabled: true", "kube_vip_address: 10.31.0.100",
    ]
    return try LawCase(
      "kubespray",
      [
        ("hosts.ini", inventory),
        ("group_vars/all.yml", (base + variables).joined(separator: "\n") + "\n"),
      ])
  }

  @Test(arguments: [
    (
      ["kube_vip_arp_enabled: true", "loadbalancer_apiserver: {address: 10.31.0.100}"],
      "survives the loss of any 1 machine"
    ),
    (
      ["kube_vip_bgp_enabled: true", "loadbalancer_apiserver: {address: 10.31.0.100}"],
      "survives the loss of any 1 machine, but not a crash of the API server on ida, jon or kai"
    ),
    (["kube_vip_arp_enabled: true"], "not highly available: ida is a single point of failure"),
    ([], "not highly available: ida is a single point of failure"),
    (["loadbalancer_apiserver: {address: 10.31.0.100}"], "down: kube-vip will not start"),
  ])
  func `kubespray's kube-vip needs a mode and loadbalancer_apiserver`(
    variables: [String], verdict: String
  ) throws {
    #expect(
      try kubespray(variables).reading.describedClusters.map { Assessment($0).verdict } == [verdict]
    )
  }

  /// k0s pkg/apis/k0s/v1beta1/clusterconfig_types.go, ValidateNodeLocalLoadBalancing.
  @Test(arguments: [true, false])
  func `k0s rejects externalAddress next to node-local load balancing`(isLocal: Bool) throws {
    let hosts = (1...3).map { "{role: controller, ssh: {address: 10.32.0.\($0)}}" }.joined(
      separator: ", ")
    let config = """
      apiVersion: k0sctl.k0sproject.io/v1beta1
      kind: Cluster
      spec:
        hosts: [\(hosts)]
        k0s:
          config:
            spec:
              api: {externalAddress: api.mill.test}
              network: {nodeLocalLoadBalancing: {enabled: \(isLocal)}}

      """
    let errors = try LawCase("k0s", [("k0sctl.yaml", config)]).check.findings.filter {
      $0.severity == .error
    }
    #expect(errors.map(\.rule) == (isLocal ? ["argument-refused"] : []))
    let advice = Installer.k0s.sharedAddressStep(hasNodeLocalBalancing: isLocal)
    #expect(advice?.contains("externalAddress") == !isLocal)
  }

  /// kube-hetzner control_planes.tf.
  @Test(arguments: [
    ("use_control_plane_lb = true", 1), ("enable_control_plane_load_balancer = true", 1),
    ("use_control_plane_lb = false", 0),
  ])
  func `kube-hetzner creates a managed load balancer on request`(setting: String, count: Int) throws
  {
    let module = """
      module "cluster" {
        source = "kube-hetzner/kube-hetzner/hcloud"
        control_plane_nodepools = [{ name = "cp", location = "hel1", count = 3 }]
        \(setting)
      }

      """
    let cluster = try #require(try LawCase("hetzner", [("kube.tf", module)]).cluster)
    #expect(cluster.balancers.count { $0.kind == .cloud } == count)
    #expect(Assessment(cluster).coversClientAccess == (count == 1))
  }
}
