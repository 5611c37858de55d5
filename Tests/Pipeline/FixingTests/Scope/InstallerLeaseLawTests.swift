import ClusterModel
import Fixing
import FormatSupport
import Foundation
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// A limit on the failover time reaches the installer's own config, and changes nothing else in it.
@Suite struct InstallerLeaseLawTests {
  /// An installer's files. `SECTIONS` in one of them stands for the sections that take flags.
  struct Installer: CustomTestStringConvertible, Sendable {
    let name: String
    let files: [String: String]
    /// The sections when they are empty, and when they hold other flags.
    let empty: String
    let withOtherFlags: String
    var limit: Int64 = 20

    var testDescription: String { name }

    func files(with sections: Sections) -> [String: String] {
      let text =
        switch sections {
        case .absent: "# no flags"
        case .empty: empty
        case .withOtherFlags: withOtherFlags
        }
      return files.mapValues { file in
        let lines = file.split(separator: "\n").flatMap { line -> [String] in
          guard line.hasSuffix("SECTIONS") else { return [String(line)] }
          return text.split(separator: "\n").map { String(line.prefix { $0 == " " } + $0) }
        }
        return lines.joined(separator: "\n") + "\n"
      }
    }
  }

  enum Sections: CaseIterable { case absent, empty, withOtherFlags }

  private static let emptyMappings = "controllerManager:\n  extraArgs: {} # none\nscheduler:"
  private static let mappings = """
    controllerManager:
      extraArgs:
        bind-address: "0.0.0.0" # metrics
    scheduler: {extraArgs: {bind-address: 0.0.0.0}}
    """
  private static let emptyLists = "controllerManager:\n  extraArgs: [] # none\nscheduler: {}"
  private static let lists = """
    controllerManager:
      extraArgs:
      - name: bind-address # metrics
        value: "0.0.0.0"
    scheduler: {extraArgs: [{name: bind-address, value: 0.0.0.0}]}
    """

  private static func kubeadm(_ version: String) -> Installer {
    let config = """
      apiVersion: kubeadm.k8s.io/\(version)
      kind: ClusterConfiguration
      kubernetesVersion: v1.33.0
      controlPlaneEndpoint: 192.0.2.4:6443 # the VIP
      SECTIONS
      networking:
        podSubnet: 10.244.0.0/16
      ---
      apiVersion: kubeadm.k8s.io/\(version)
      kind: InitConfiguration
      localAPIEndpoint: {advertiseAddress: 192.0.2.11}
      nodeRegistration: {name: north, criSocket: "unix:///run/containerd/containerd.sock"}
      """
    let hasLists = version == "v1beta4"
    return Installer(
      name: "kubeadm \(version)", files: ["kubeadm.yaml": config],
      empty: hasLists ? emptyLists : emptyMappings, withOtherFlags: hasLists ? lists : mappings)
  }

  private static func clusterAPI(_ version: String) -> Installer {
    let object = """
      apiVersion: controlplane.cluster.x-k8s.io/\(version)
      kind: KubeadmControlPlane
      metadata: {name: shop}
      spec:
        kubeadmConfigSpec:
          clusterConfiguration:
            SECTIONS
        replicas: 3 # odd
        version: v1.33.0
      """
    let hasLists = version == "v1beta2"
    return Installer(
      name: "Cluster API \(version)", files: ["shop.yaml": object],
      empty: hasLists ? emptyLists : emptyMappings, withOtherFlags: hasLists ? lists : mappings)
  }

  private static func rancher(_ tool: String) -> Installer {
    var files: [String: String] = [:]
    for (index, node) in ["north", "east", "west"].enumerated() {
      let port = tool == "rke2" ? 9345 : 6443
      let start = tool == "rke2" ? "cni: canal" : "cluster-init: true"
      files["\(node)/etc/rancher/\(tool)/config.yaml"] = """
        \(index == 0 ? start : "server: https://api.shop.test:\(port)")
        node-name: \(node) # as in DNS
        token: example
        SECTIONS
        tls-san:
          - api.shop.test
        """
    }
    return Installer(
      name: tool, files: files, empty: "kube-controller-manager-arg: []\nkube-scheduler-arg:",
      withOtherFlags: """
        kube-controller-manager-arg:
          - "bind-address=0.0.0.0" # metrics
        kube-scheduler-arg: bind-address=0.0.0.0
        """, limit: 30)
  }

  static let inventory = """
    [kube_control_plane]
    north ansible_host=192.0.2.11
    east ansible_host=192.0.2.12
    west ansible_host=192.0.2.13
    [etcd:children]
    kube_control_plane
    [kube_node]
    worker ansible_host=192.0.2.21
    """

  private static let kubespray = Installer(
    name: "kubespray",
    files: [
      "inventory.ini": inventory, "group_vars/all/all.yml": "bin_dir: /usr/local/bin\nSECTIONS",
      "group_vars/k8s_cluster/k8s-cluster.yml": "# The release.\nkube_version: 1.35.0",
    ],
    empty: "kube_kubeadm_controller_extra_args: {}\nkube_scheduler_leader_elect_extra_opts:",
    withOtherFlags: """
      kube_kubeadm_controller_extra_args:
        bind-address: 0.0.0.0 # metrics
      kube_scheduler_leader_elect_extra_opts: {resourceLock: leases}
      kube_scheduler_leader_elect_renew_deadline: 10s
      """, limit: 40)

  private static let talos = Installer(
    name: "Talos",
    files: [
      "controlplane.yaml": """
      version: v1alpha1
      machine:
          type: controlplane # not a worker
      cluster:
          controlPlane:
              endpoint: https://api.shop.test:6443
          SECTIONS
          inlineManifests:
              - name: note
                contents: |
                  kind: Namespace
      """
    ], empty: emptyMappings, withOtherFlags: mappings)

  private static let kubeOne = Installer(
    name: "KubeOne",
    files: [
      "kubeone.yaml": """
      apiVersion: kubeone.k8c.io/v1beta2
      kind: KubeOneCluster
      name: mill
      versions: {kubernetes: 1.33.0}
      apiEndpoint: {host: 192.0.2.4}
      controlPlane:
        hosts: [{privateAddress: 192.0.2.11}, {privateAddress: 192.0.2.12}, {privateAddress: 192.0.2.13}]
      SECTIONS
      """
    ], empty: "controlPlaneComponents:\n  scheduler:\n    flags: {} # none",
    withOtherFlags: "controlPlaneComponents:\n  scheduler:\n    flags:\n      v: \"2\" # verbose")

  private static let installers = [
    kubeadm("v1beta3"), kubeadm("v1beta4"), clusterAPI("v1beta1"), clusterAPI("v1beta2"),
    rancher("k3s"), rancher("rke2"), kubespray, talos, kubeOne,
  ]

  /// Returns the files after the command that `check` recommends.
  private func fixed(_ installer: Installer, _ sections: Sections) throws -> AdvisedFiles {
    let files = try AdvisedFiles(installer.files(with: sections))
    files.failoverLimit = installer.limit
    #expect(files.faults.map(\.rule) == ["requirement-unmet"])
    try #require(files.followAdvice() == "check")
    return files
  }

  /// Returns each scalar of a YAML file with its keys, and each comment. Lease timings are left out.
  private func contents(of text: String) -> [String] {
    func scalars(_ node: DataNode, path: String) -> [String] {
      if node.kind == .scalar { return node.isNull ? [] : ["\(path): \(node.text)"] }
      let isTiming = node["name"]?.text.hasPrefix("leader-elect-") == true
      return isTiming
        ? []
        : node.children.flatMap { scalars($0, path: path) }
          + node.entries.flatMap { scalars($1, path: "\(path).\($0.text)") }
    }

    let file = SourceFile(id: FileID(0), path: "any.yaml", bytes: Array(text.utf8))
    let values = YAMLParser.parse(file).documents.flatMap { scalars($0.root, path: "") }
    let comments = text.matches(of: /#.*/).map { String($0.output) }
    return values.filter { !$0.contains(/lease.duration|renew.deadline|retry.?[pP]eriod/) }
      + comments
  }

  @Test(arguments: installers, Sections.allCases)
  func `the recommended command meets the limit, and only adds timings`(
    installer: Installer, sections: Sections
  ) throws {
    let files = try fixed(installer, sections)

    #expect(files.faults.map(\.message) == [])
    for (name, original) in installer.files(with: sections) where name != "inventory.ini" {
      #expect(contents(of: try files.read(name)) == contents(of: original))
    }
    #expect(files.run(.fix(unsafe: true)).changes.isEmpty)
  }

  /// Validation uses no network, because every config has a version and an address.
  @Test(.slow, .requires("kubeadm"), arguments: ["v1beta3", "v1beta4"], Sections.allCases)
  func `kubeadm accepts the results`(version: String, sections: Sections) throws {
    let files = try fixed(Self.kubeadm(version), sections)

    // kubeadm rejects releases that are much older than itself. `validate` also rejects v1beta3 as deprecated, but
    // `migrate` validates it too.
    let command = version == "v1beta3" ? "migrate --old-config" : "validate --config"
    let script = """
      sed "s/v1.33.0/$(kubeadm version -o short)/" "$0" >"$0.new" && kubeadm config \(command) "$0.new"
      """
    let result = try ChildProcess(["/bin/sh", "-c", script, files.path(of: "kubeadm.yaml")]).run()
    #expect(result.status == 0 && !result.output.contains("unknown field"), "\(result.output)")
  }

  @Test func `a manifest and the kubeadm config that generates it both get the timings`() throws {
    var texts = Self.kubeadm("v1beta4").files(with: .absent)
    texts["north/manifests/kube-scheduler.yaml"] = """
      apiVersion: v1
      kind: Pod
      metadata: {name: kube-scheduler, namespace: kube-system}
      spec:
        containers:
        - name: kube-scheduler
          command:
          - kube-scheduler
          - --leader-elect=true

      """
    let files = try AdvisedFiles(texts)
    files.failoverLimit = 20
    files.run(.fix(unsafe: true))

    #expect(try files.read("kubeadm.yaml").contains(/scheduler:\n.*\n.*leader-elect-lease/))
    #expect(try files.read("north/manifests/kube-scheduler.yaml").contains("lease-duration=12s"))
  }

  @Test func `a section that the API server shares is written out`() throws {
    let sections = "apiServer: &shared {extraArgs: {v: \"2\"}}\nscheduler: *shared"
    let kubeadm = Self.kubeadm("v1beta3")
    let config = try #require(kubeadm.files["kubeadm.yaml"]).replacing("SECTIONS", with: sections)
    let files = try AdvisedFiles(config + "\n")
    files.failoverLimit = 20

    files.run(.fix(unsafe: true))
    #expect(files.faults.isEmpty)
    #expect(
      try files.text.contains(
        "apiServer: &shared {extraArgs: {v: \"2\"}}\nscheduler: {extraArgs: {v: \"2\", leader-"))
  }

  @Test func `without a file for the timings, the help has the lines that meet the limit`() throws {
    let variables = """
      [all:vars]
      kube_version=1.35.0
      kube_scheduler_leader_elect_lease_duration=60s
      kube_scheduler_leader_elect_renew_deadline=40s
      """
    let files = try AdvisedFiles(["inventory.ini": "\(Self.inventory)\n\(variables)\n"])
    files.failoverLimit = 45

    let finding = try #require(files.check.findings.first { $0.rule == "requirement-unmet" })
    let help = try #require(finding.help)
    #expect(finding.fixes.isEmpty && help.contains("group_vars/all/all.yml"))

    let lines = help.matches(of: /`(.+?)`/).map { $0.1 + "\n" }
    try files.write(lines.joined(), to: "group_vars/all/all.yml")
    #expect(try files.read("group_vars/all/all.yml").contains("retryPeriod"))
    #expect(!files.faults.contains { $0.message.hasSubstring("kube-scheduler") })
  }
}
