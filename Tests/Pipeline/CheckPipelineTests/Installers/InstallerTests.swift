import ChangeGate
import CheckPipeline
import ClusterModel
import Reports
import Rules
import Syntax
import TestSupport
import Testing

/// Checks that each installer's files are read the way the installer itself reads them.
@Suite struct InstallerTests {
  private typealias Files = [(path: String, text: String)]
  private static let shortLease = "leader-elect-lease-not-greater-than-renew"

  private func clusters(_ files: Files) throws -> [Cluster] {
    try CheckedDirectory.check(files).reading.clusters
  }

  private func findings(_ rule: String, _ files: Files) throws -> [Finding] {
    try CheckedDirectory.check(files).report.findings.filter { $0.rule == rule }
  }

  // MARK: k3s

  private func installs(_ first: String, joiner: String) -> Files {
    [first, joiner, joiner].enumerated().map { index, command in
      ("n\(index + 1).sh", "#!/bin/sh\n\(command) --node-ip 10.1.0.\(index + 1)\n")
    }
  }

  private static let download = "curl -sfL https://get.k3s.io |"
  private static let join = "--server https://10.1.0.1:6443"

  @Test(
    arguments: [
      "\(download) INSTALL_K3S_EXEC='server --cluster-init' sh -s -",
      "\(download) INSTALL_K3S_EXEC=server sh -s - --cluster-init",
      "\(download) sudo INSTALL_K3S_EXEC=--cluster-init sh -s -",
      "export INSTALL_K3S_EXEC='server --cluster-init'\n\(download) sh -s -",
    ].sampled(every: 5)) func `INSTALL_K3S_EXEC and the arguments count together`(first: String)
    throws
  {
    let files = installs(first, joiner: "\(Self.download) sh -s - server \(Self.join)")
    #expect(try findings("servers-join-nobody", files).isEmpty)
    #expect(try clusters(files).map(\.etcd.voters.count) == [3])
  }

  @Test(arguments: [
    "\(download) INSTALL_K3S_EXEC=agent sh -s -",
    "INSTALL_K3S_EXEC=agent\nexport INSTALL_K3S_EXEC\n\(download) sh -s -",
  ]) func `agents are not control-plane nodes`(agent: String) throws {
    let first = "\(Self.download) sh -s - server --cluster-init"
    let files = installs(first, joiner: "\(agent) \(Self.join)")
    #expect(try clusters(files).map(\.controlPlaneNodes.count) == [1])
  }

  private func servers(_ first: String, _ other: String) -> Files {
    (1...3).map { number in
      let own =
        number == 1 ? "cluster-init: \"true\"\n\(first)" : "server: https://10.1.0.1:6443\n\(other)"
      return (
        "k3s/s\(number)/config.yaml",
        "node-name: s\(number)\nnode-ip: 10.1.0.\(number)\ntls-san: [k.example]\n\(own)\n"
      )
    }
  }

  @Test(
    arguments: [
      ("disable-kube-proxy: true\ndisable: [traefik]", ""),
      ("service-cidr: 10.9.0.0/20\ncluster-dns: 10.9.0.10", "service-cidr: [10.9.0.0/20]"),
      (
        "service-cidr: 10.9.0.0/16,fd00:9::/112",
        "service-cidr: [10.9.0.0/16, \"fd00:0009::/112\"]\ncluster-dns: 10.9.0.10,fd00:9::a"
      ),
      ("secrets-encryption: yes", "secrets-encryption: \"true\""),
      ("disable: traefik,servicelb", "disable: [servicelb]"),
      ("cluster-cidr: 10.8.0.0/16", "cluster-cidr: ${PODS}"),
      ("datastore-endpoint: \"\"", ""),
    ].sampled(every: 5)) func `equivalent k3s settings let servers join`(
      first: String, other: String
    ) throws
  {
    #expect(try findings("servers-join-nobody", servers(first, other)).isEmpty)
    #expect(try clusters(servers(first, other)).map(\.etcd.voters.count) == [3])
  }

  @Test func `every differing k3s setting is reported with both values`() throws {
    let files = servers(
      "flannel-backend: none\nembedded-registry: true\ndisable: [servicelb]\ntoken: hush-one",
      "flannel-backend: host-gw\ntoken: hush-two")
    let found = try findings("servers-join-nobody", files)
    #expect(found.count == 1)
    #expect(
      found.first?.notes == [
        "embedded-registry is true on s1, but false on s2 and s3",
        "flannel-backend is none on s1, but host-gw on s2 and s3",
        "token on s1 differs from the one on s2 and s3",
      ])
    #expect(found.first?.message.hasSubstring("token") == true)
    #expect(found.first?.message.hasSubstring("hush") == false)
  }

  // MARK: talhelper

  private func patch(lease: Int) -> String {
    "patches: ['cluster: {controllerManager: {extraArgs: {leader-elect-lease-duration: \(lease)s}}}']"
  }

  private func talconfig(_ top: String, node: String = "") -> Files {
    let nodes = (1...3).map {
      "- {hostname: t\($0), ipAddress: 10.2.0.\($0), controlPlane: true, \($0 == 1 ? node : "")}"
    }
    let lines = ["clusterName: t", "endpoint: https://10.2.0.9:6443", top, "nodes:"] + nodes
    return [("talconfig.yaml", lines.joined(separator: "\n") + "\n")]
  }

  @Test(arguments: [nil, 7, 40], [nil, 8, 50])
  func `talhelper applies group, node and top-level patches in that order`(
    group: Int?, own: Int?
  ) throws {
    for (global, overrides) in [(nil, false), (nil, true), (9, false), (60, true)].sampled {
      let top = [global.map(patch), group.map { "controlPlane: {\(patch(lease: $0))}" }]
      let files = talconfig(
        top.compactMap(\.self).joined(separator: "\n"),
        node: "overridePatches: \(overrides), \(own.map(patch) ?? "")")
      let leases = try clusters(files).flatMap { $0.invocations(of: .controllerManager) }
        .map { $0.flag("leader-elect-lease-duration")?.flag.text }
      let expected = [global ?? own ?? (overrides ? nil : group), global ?? group, global ?? group]
      #expect(leases == expected.map { $0.map { "\($0)s" } })
    }
  }

  @Test func `a talhelper entry with ignoreHostname is one machine per address`() throws {
    let text = """
      clusterName: t
      endpoint: https://10.2.0.9:6443
      controlPlane: {nodeLabels: {topology.kubernetes.io/zone: east}}
      nodes:
      - {hostname: cp, ipAddress: "10.2.0.1, 10.2.0.2,10.2.0.3", controlPlane: true, ignoreHostname: true}
      - {hostname: w, ipAddress: "10.2.0.4, 10.2.0.5", ignoreHostname: true}

      """
    let cluster = try #require(try clusters([("talconfig.yaml", text)]).first)
    #expect(cluster.nodes.map(\.name) == ["10.2.0.1", "10.2.0.2", "10.2.0.3"])
    #expect(cluster.nodes.allSatisfy { $0.domains.flatMap(\.names) == ["east"] })
    #expect(cluster.stated.workers?.value == 2)
  }

  @Test func `a talhelper patch can disable the scheduler on one node`() throws {
    let node = "patches: ['machine: {controlPlane: {scheduler: {disabled: true}}}']"
    #expect(try clusters(talconfig("", node: node)).map(\.schedulers.count) == [2])
  }

  // MARK: Talos

  private func talos(image: String = "v1.14.0", main: String = "", _ documents: String...) -> Files
  {
    let first = """
      version: v1alpha1
      machine: {type: controlplane, install: {image: "ghcr.io/siderolabs/installer:\(image)"}}
      cluster: {\(main)}
      """
    let all = [first] + documents.map { "apiVersion: v1alpha1\nkind: \($0)" }
    return [("controlplane.yaml", all.joined(separator: "\n---\n") + "\n")]
  }

  @Test func `KubeAuthenticationConfig decides anonymous access`() throws {
    func access(_ anonymous: String, server: String = "KubeAPIServerConfig") throws
      -> AnonymousAccess?
    {
      let document = "KubeAuthenticationConfig\nconfiguration: {anonymous: {\(anonymous)}}"
      return try clusters(talos(server, document)).first?.anonymousAccess()
    }
    #expect(try access("enabled: true") == .open)
    #expect(try access("enabled: false") == .closed)
    #expect(try access("enabled: true, conditions: [{path: /livez}]") == .either)
    #expect(try access("enabled: true", server: "KubeletConfig") == .closed)
  }

  @Test func `Talos documents set zones and disable components`() throws {
    let files = talos(
      "KubeNodeConfig\nlabels: {topology.kubernetes.io/zone: west}",
      "KubeControllerManagerConfig\nenabled: false")
    let cluster = try #require(try clusters(files).first)
    #expect(cluster.nodes.flatMap(\.domains).flatMap(\.names) == ["west"])
    #expect(cluster.controllerManagers.isEmpty)
    #expect(cluster.schedulers.count == 1)
  }

  @Test func `denied Talos arguments depend on the release and the document`() throws {
    func isDenied(_ files: Files) throws -> Bool {
      try !findings("argument-refused", files).isEmpty
    }
    let minimum = "etcd: {extraArgs: {tls-min-version: TLS1.2}}"
    #expect(try isDenied(talos(main: minimum)))
    #expect(try !isDenied(talos(image: "v1.11.2", main: minimum)))
    #expect(try isDenied(talos(image: "v1.11.2", main: "etcd: {extraArgs: {auto-tls: \"true\"}}")))
    #expect(try isDenied(talos("KubeAPIServerConfig\nextraArgs: {oidc-client-id: k}")))
    #expect(try !isDenied(talos(main: "apiServer: {extraArgs: {oidc-client-id: k}}")))
  }

  // MARK: Members

  @Test func `MicroK8s findings are about dqlite`() throws {
    let status = """
      microk8s is running
      high-availability: no
        datastore master nodes: 10.3.0.1:19001
        datastore standby nodes: none

      """
    let finding = try #require(try findings("etcd-single-member", [("status.txt", status)]).first)
    #expect(finding.message.hasPrefix("dqlite: "))
    #expect(finding.help?.hasSubstring("microk8s add-node") == true)
  }

  @Test func `keepalived ignores an unknown scheduler`() throws {
    func count(_ scheduler: String) throws -> Int {
      let server = "real_server 10.3.0.1 6443 {\nweight 1\n}"
      let text = "virtual_server 10.3.0.9 6443 {\nlvs_sched \(scheduler)\n\(server)\n}\n"
      return try findings("unit-setting-ignored", [("keepalived.conf", text)]).count
    }
    #expect(try [count("roundrobin"), count("rr")] == [1, 0])
  }

  @Test func `Talos promotes its own learners`() throws {
    let rows = (1...3).map {
      "10.4.0.1   a\($0)00000000000001   t\($0)         https://10.4.0.\($0):2380   "
        + "https://10.4.0.\($0):2379   \($0 == 3)\n"
    }
    let header =
      "NODE       ID                 HOSTNAME   PEER URLS               CLIENT URLS             LEARNER\n"
    let found = try findings("etcd-learner-counted", [("members.txt", header + rows.joined())])
    #expect(found.map { $0.help?.hasSubstring("talosctl logs etcd") } == [true])
  }

  // MARK: kOps

  private func kops(zones: [String]) throws -> RevisionDiff.Side {
    let members = zones.indices.map { "{name: e\($0), instanceGroup: g\($0)}" }
    let groups = zones.enumerated().map {
      "kind: InstanceGroup\nmetadata: {name: g\($0)}\nspec: {role: Master, zones: [\($1)]}"
    }
    let cluster = """
      kind: Cluster
      metadata: {name: k.example}
      spec: {etcdClusters: [{name: main, etcdMembers: [\(members.joined(separator: ", "))]}]}
      """
    let text = ([cluster] + groups).map { "---\napiVersion: kops.k8s.io/v1alpha2\n\($0)\n" }
    let checked = try CheckedDirectory.check([("cluster.yaml", text.joined())])
    return RevisionDiff.Side(checked.reading, options: Options(), root: checked.directory)
  }

  @Test func `editing a kOps zone in place strands the member's volume`() throws {
    func moves(to zones: [String]) throws -> [DiffReport.Direction] {
      try RevisionDiff.report(from: kops(zones: ["a", "b", "c"]), to: kops(zones: zones))
        .entries.flatMap(\.facts).filter { $0.metric == .memberZone }.map(\.direction)
    }
    #expect(try moves(to: ["a", "b", "c"]) == [])
    #expect(try moves(to: ["a", "b", "d"]) == [.changed])
    #expect(try moves(to: ["a", "e", "d"]) == [.worse, .worse])
  }

  // MARK: Ansible

  private func electionTimeouts(_ sections: String, _ files: Files = []) throws -> Set<String?> {
    let hosts = "[kube_control_plane]\na\nb\nc\n[etcd]\na\nb\nc\n[kube_node]\nw\n\(sections)\n"
    let members = try clusters([("inventory/hosts.ini", hosts)] + files)
      .flatMap { $0.invocations(of: .etcd) }
    return Set(members.map { $0.flag("election-timeout")?.flag.text })
  }

  @Test func `Ansible orders groups by depth, priority and name`() throws {
    let both = """
      [kube_control_plane:vars]
      etcd_election_timeout=3000
      [etcd:vars]
      etcd_election_timeout=4000
      """
    #expect(try electionTimeouts(both) == ["3000"])
    let raised = both + "\nansible_group_priority=2"
    #expect(try electionTimeouts(raised) == ["4000"])
    #expect(
      try electionTimeouts(raised + "\n[k8s_cluster:children]\nkube_control_plane") == ["3000"])
  }

  @Test func `group_vars beside the playbook override the inventory's, except for all`() throws {
    let own = ("inventory/group_vars/kube_control_plane.yml", "etcd_election_timeout: 3000\n")
    for (group, expected) in [("etcd", "4000"), ("all", "3000")] {
      let other = ("group_vars/\(group).yml", "etcd_election_timeout: 4000\n")
      #expect(try electionTimeouts("", [own, other]) == [expected])
    }
  }

  // MARK: Cluster API

  private func object(_ kind: String, _ name: String, in namespace: String, _ spec: String)
    -> String
  {
    let group = kind.hasPrefix("Kubeadm") ? "controlplane." : ""
    return """
      ---
      apiVersion: \(group)cluster.x-k8s.io/v1beta2
      kind: \(kind)
      metadata: {name: \(name), namespace: \(namespace)}
      spec: {\(spec)}

      """
  }

  @Test func `Cluster API references stay in their namespace`() throws {
    let text = [("default", 5), ("blue", 1)].map { namespace, size in
      object(
        "Cluster", "web", in: namespace, "controlPlaneRef: {kind: KubeadmControlPlane, name: c}")
        + object(
          "KubeadmControlPlane", "c", in: namespace, "replicas: \(size), machineTemplate: {}")
        + object("MachineDeployment", "w", in: namespace, "clusterName: web, replicas: \(size * 2)")
    }.joined()
    let sizes = try clusters([("fleet.yaml", text)]).map {
      "\($0.name) \($0.controlPlaneNodes.count) \($0.stated.workers?.value ?? 0)"
    }
    #expect(sizes.sorted() == ["blue/web 1 2", "default/web 5 10"])
  }

  @Test(arguments: [("", true), (", namespace: blue", false)])
  func `a ClusterClass is found in the namespace of its reference`(
    namespace: String, isShort: Bool
  ) throws {
    let classes = [("blue", 30), ("green", 8)].map { namespace, lease in
      let arguments = "extraArgs: [{name: leader-elect-lease-duration, value: \(lease)s}]"
      let config = "kubeadmConfigSpec: {clusterConfiguration: {scheduler: {\(arguments)}}}"
      return object(
        "ClusterClass", "base", in: namespace,
        "controlPlane: {templateRef: {kind: KubeadmControlPlaneTemplate, name: t}}")
        + object("KubeadmControlPlaneTemplate", "t", in: namespace, "template: {spec: {\(config)}}")
    }.joined()
    let cluster = object(
      "Cluster", "web", in: "green",
      "topology: {classRef: {name: base\(namespace)}, controlPlane: {replicas: 3}}")
    #expect(try findings(Self.shortLease, [("all.yaml", classes + cluster)]).isEmpty != isShort)
    let apart = [("classes.yaml", classes), ("web.yaml", cluster)]
    #expect(try findings(Self.shortLease, apart).isEmpty != isShort)
  }
}
