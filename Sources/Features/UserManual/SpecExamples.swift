/// The example specs in the manual. Each one is complete, so that it can be checked.
enum SpecExamples {
  struct Form {
    let title: String
    let text: String
    /// The lines after the name.
    let lines: [String]

    /// The complete spec.
    var document: String {
      (["name: prod"] + lines).joined(separator: "\n") + "\n"
    }
  }

  static let all = [
    Form(
      title: "Three nodes with stacked etcd",
      text: "To place the nodes in zones, replace `count` with `zones: {a: 1, b: 1, c: 1}`.",
      lines: ["controlPlane: {count: 3}", "etcd: stacked"]),
    Form(
      title: "Named nodes with addresses and failure domains",
      text: """
        `domains` accepts any failure-domain type, such as a rack or a power feed. `failureDomains` \
        lists the types, widest first.
        """,
      lines: [
        "controlPlane:", "  endpoint: k8s.example:6443", "  nodes:",
        "    - {name: m1, address: 10.0.0.1, domains: {zone: a, rack: a7}}",
        "    - {name: m2, address: 10.0.0.2, domains: {zone: b, rack: b2}}",
        "    - {name: m3, address: 10.0.0.3, domains: {zone: c, rack: c1}}",
        "failureDomains: [zone, rack]", "etcd: stacked",
      ]),
    Form(
      title: "External etcd",
      text: "A member without `node` runs on its own host, which has the member's name.",
      lines: [
        "controlPlane: {zones: {a: 1, b: 1}}", "etcd:", "  topology: external", "  members:",
        "    - {name: etcd-1, clientURL: \"https://10.0.1.1:2379\", domains: {zone: a}}",
        "    - {name: etcd-2, clientURL: \"https://10.0.1.2:2379\", domains: {zone: b}}",
        "    - {name: etcd-3, clientURL: \"https://10.0.1.3:2379\", domains: {zone: c}}",
      ]),
    Form(
      title: "Two load balancers with a virtual IP",
      text: """
        Load balancers with the same `vip` fail over to each other. If one runs on a control-plane \
        node, set its `node`, so that losing the node also loses the load balancer.
        """,
      lines: [
        "controlPlane: {endpoint: \"10.0.0.100:6443\", zones: {a: 1, b: 1, c: 1}}", "etcd: stacked",
        "loadBalancers:", "  - {name: lb-1, kind: haproxy, vip: 10.0.0.100, domains: {zone: a}}",
        "  - {name: lb-2, kind: haproxy, vip: 10.0.0.100, domains: {zone: b}}",
      ]),
    Form(
      title: "Component flags",
      text: "Flags set on a node override the shared flags of the same name.",
      lines: [
        "controlPlane:", "  count: 3", "  controllerManager:",
        "    flags: {leader-elect-lease-duration: 30s}", "etcd:", "  topology: stacked",
        "  flags: {heartbeat-interval: 250, election-timeout: 2500}",
      ]),
    Form(
      title: "A separate etcd cluster for events",
      text: "Since Kubernetes 1.34, an API server is ready only if this cluster also has quorum.",
      lines: [
        "controlPlane: {count: 3}", "etcd:", "  topology: stacked", "  overrides:",
        "    - {name: events, resources: [/events], topology: stacked}",
      ]),
    Form(
      title: "An SQL datastore",
      text: "k3s and k0s can use a database instead of etcd.",
      lines: ["controlPlane: {count: 2}", "datastore: postgres"]),
    Form(
      title: "Requirements and failure rates",
      text: """
        `haplan check` enforces `requirements`; see the [`survive` grammar](topics.md#survive). \
        `assumptions` is used only to compute availability, and a type without an entry never fails.
        """,
      lines: [
        "controlPlane: {zones: {a: 1, b: 1, c: 1}}", "etcd: stacked", "requirements:",
        "  survive: [1 zone, 1 node]", "  availability: 99.9%", "  controllerTakeover: 30s",
        "assumptions:", "  node: {mtbf: 180d, mttr: 1h}", "  zone: {unavailability: 0.0001}",
      ]),
  ]

  /// An example with `sources`, which cannot be checked without the files that it lists.
  static let sources = """
    spec:
      controlPlane: {nodes: [m1, m2, m3]}
      sources:
        - {path: m1/kube-apiserver.service, node: m1}
        - {path: lb/haproxy.cfg}
    """
}
