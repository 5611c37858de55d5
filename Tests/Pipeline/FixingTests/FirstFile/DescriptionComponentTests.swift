import CheckPipeline
import ClusterModel
import Reports
import Rules
import Syntax
import Testing

/// A description's lists of components and replica counts are read or reported.
@Suite struct DescriptionComponentTests {
  private static let head = "name: shop\netcd: stacked\nlb: nlb\n"
  private static let all = "[kube-apiserver, kube-controller-manager, kube-scheduler, etcd]"
  private static let unread = "description-key-unread"

  /// Returns a file in which m1, m2 and so on have these fields.
  private func file(_ fields: [String], under key: String = "masters", head: String = head)
    -> TypedFile
  {
    let items = fields.enumerated().map { "  - {name: m\($0 + 1), \($1)}\n" }
    return TypedFile(head + "\(key):\n" + items.joined())
  }

  /// Returns the numbers of API servers, controller managers, schedulers and etcd members.
  private func instances(in file: TypedFile) throws -> [Int] {
    let cluster = try #require(file.reading.clusters.first)
    return [
      cluster.apiServers.count, cluster.controllerManagers.count, cluster.schedulers.count,
      cluster.etcd.voters.count,
    ]
  }

  @Test(
    arguments: ["components", "services", "runs", "roles", "static_pods"], ["masters", "nodes"])
  func `a component runs on the nodes that list it`(key: String, list: String) throws {
    let values = [Self.all, "[api, cm, etcd]", "[apiserver]"]
    let file = file(values.map { "\(key): \($0)" }, under: list)
    #expect(try instances(in: file) == [3, 2, 1, 2])
    #expect(file.warnings.contains("etcd-two-members") && !file.warnings.contains(Self.unread))
  }

  @Test(arguments: [
    "masters: {ash: [api, scheduler, etcd], elm: [api, etcd], oak: [api, etcd]}",
    "masters:\n  ash: {services: 'API server, scheduler, etcd'}\n  elm: {services: api etcd}\n  oak: {services: api etcd}",
    "masters:\n- {name: a, units: [kube-scheduler.service]}\n- {name: b, units: [sshd]}\n- {name: c, units: []}",
    "masters:\n- {name: a, pods: [{name: scheduler}, {name: etcd}]}\n- {name: b, pods: [{name: etcd}]}\n- {name: c, pods: [etcd]}",
    "nodes:\n- {name: a, role: master, runs: [api, scheduler]}\n- {name: b, role: master, runs: [api]}\n- {name: c, role: master, runs: [api]}",
    "sites:\n  x: {masters: [{name: a, components: [api, scheduler]}]}\n  y: {masters: [{name: b, components: [api]}, {name: c, components: [api]}]}",
  ])
  func `a list is read in any notation`(lines: String) throws {
    let file = TypedFile(Self.head + lines + "\n")
    #expect(try instances(in: file) == [3, 3, 1, 3])
    #expect(!file.warnings.contains(Self.unread))
  }

  @Test func `JSON and a server list are read too`() throws {
    let json = """
      {"etcd": "stacked", "masters": [{"name": "m1", "components": ["api", "scheduler"]},
        {"name": "m2", "components": ["api"]}, {"name": "m3", "components": ["api"]}]}
      """
    let table = "name,role,components\nm1,master,\"api, scheduler\"\nm2,master,api\nm3,master,api\n"
    #expect(try instances(in: TypedFile(json, path: "cluster.json")) == [3, 3, 1, 3])
    #expect(try instances(in: TypedFile(table, path: "nodes.csv")) == [3, 3, 1, 3])
  }

  @Test(arguments: [
    ["components: \(all)", "components: \(all)", "components: \(all)"],
    ["components: [etcd]", "components: [etcd]", "components: [etcd]"],
    ["components: \(all)", "components: all", "ip: 10.0.0.3"],
    [
      "components: \(all)", "components: [control-plane, etcd]",
      "components: [api, controller, sched, etcd]",
    ],
    ["components: \(all), services: [chrony]", "services: [chrony]", "services: []"],
    [
      "services: [haproxy, etcd-backup]", "services: [cloud-controller-manager]",
      "services: [kubelet]",
    ],
    ["roles: [master, scheduler]", "roles: [master]", "roles: [master]"],
    ["stack: \(all)", "tags: [etcd]", "stack: \(all)"],
  ])
  func `complete lists, partial lists and other software change nothing`(fields: [String]) throws {
    let file = file(fields)
    #expect(try instances(in: file) == [3, 3, 3, 3])
    #expect(file.warnings == [])
  }

  @Test(arguments: ["components", "runs"])
  func `a machine that lists only etcd adds a member`(key: String) throws {
    let file = file([Self.all, Self.all, "[etcd]"].map { "\(key): \($0)" }, under: "nodes")
    #expect(try instances(in: file) == [2, 2, 2, 3])
    #expect(file.warnings == [])
  }

  @Test(arguments: ["components: [api, cm, schedular, etcd]", "skip: [scheduler]"])
  func `a list that is in doubt is reported`(field: String) throws {
    let file = file(["components: \(Self.all)", "components: \(Self.all)", field])
    #expect(try instances(in: file) == [3, 3, 3, 3])
    #expect(file.warnings == [Self.unread])
  }

  @Test(arguments: [
    ("{mode: external, hosts: [e1, e2, e3]}", true), ("{members: [m1, m2, m4]}", true),
    ("{mode: stacked, count: 5}", true), ("{members: [m1, m2, m3]}", false),
    ("{mode: stacked, count: 3}", false),
  ])
  func `a list that disagrees with the etcd members is reported`(etcd: String, isReported: Bool) {
    let lists = [Self.all, Self.all, Self.all, "[api]", "[api]"].map { "components: \($0)" }
    #expect(file(lists, head: "etcd: \(etcd)\n").warnings.contains(Self.unread) == isReported)
  }

  @Test(arguments: ["components", "roles"])
  func `a new node runs every component`(key: String) throws {
    let lists = ["[api, scheduler, etcd]", "[etcd, api]"].map { "\(key): \($0)" }
    #expect(try instances(in: file(lists).improved) == [3, 3, 2, 3])
  }

  // MARK: Replicas

  @Test(arguments: [
    "scheduler: {replicas: N}", "controller_manager_count: N", "schedulers: N", "api_servers: N",
    "apiserver: {instances: N}", "replicas: {scheduler: N}",
    "services: {kube-apiserver: {pods: N}}",
    "components: [{name: kube-scheduler, replicas: N}]",
  ])
  func `fewer replicas than nodes are reported`(line: String) {
    func file(replicas: Int) -> TypedFile {
      TypedFile(Self.head + "masters: 3\n" + line.replacing("N", with: String(replicas)) + "\n")
    }
    #expect(file(replicas: 1).warnings == [Self.unread])
    #expect(file(replicas: 3).warnings == [])
  }

  @Test(arguments: [
    "cloud_controller_manager: {replicas: 1}", "volcano_scheduler: {replicas: 1}",
    "verbosity: {scheduler: 2}", "scheduler: {verbosity: 2}",
    "services: [{name: coredns, replicas: 2}]",
  ])
  func `another number is not a replica count`(line: String) {
    #expect(TypedFile(Self.head + "masters: 3\n\(line)\n").warnings == [])
  }

  @Test func `fewer API servers do not replace the inherited nodes`() {
    let file = TypedFile(
      "defaults: {masters: 3, etcd: stacked}\nclusters: {a: {api_servers: 1}, b: {api_servers: 5}}\n"
    )
    #expect(file.reading.clusters.map(\.etcd.voters.count) == [3, 5])
    #expect(file.warnings == [Self.unread])
  }

  @Test func `improve raises only a replica count that matches the nodes`() {
    let file = TypedFile(Self.head + "masters: 2\nscheduler: {replicas: 2}\nkcm: {replicas: 1}\n")
    #expect(
      file.improved.text == Self.head + "masters: 3\nscheduler: {replicas: 3}\nkcm: {replicas: 1}\n"
    )
  }
}

extension TypedFile {
  /// The messages of the problems, and the rules of the warnings and errors.
  var warnings: [String] {
    reading.problems.map(\.problem.message)
      + findings.filter { $0.severity > .note }.map(\.rule).uniqued
  }
}
