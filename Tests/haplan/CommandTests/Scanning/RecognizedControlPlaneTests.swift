import CommandTestSupport
import TestSupport
import Testing

/// Control planes that are recognized from their usual files.
@Suite struct RecognizedControlPlaneTests {
  private func check(_ files: [String: String], _ path: String = ".") throws -> String {
    try TemporaryDirectory(files: files).haplan("check \(path)").stdout
  }

  private static func clusterAPI(
    name: String = "shop", kind: String = "KubeadmControlPlane",
    group: String = "controlplane.cluster.x-k8s.io",
    spec: String = "version: v1.33.2"
  ) -> String {
    """
    apiVersion: cluster.x-k8s.io/v1beta1
    kind: Cluster
    metadata: {name: "\(name)"}
    spec:
      controlPlaneRef: {apiVersion: \(group)/v1beta1, kind: \(kind), name: "\(name)"}
    ---
    apiVersion: \(group)/v1beta1
    kind: \(kind)
    metadata: {name: "\(name)"}
    spec:
      \(spec)

    """
  }

  /// Each kind has the API group of its provider's CRD.
  @Test(
    arguments: ["K0smotron", "Kamaji", "Nested", "AWSManaged", "ROSA"].map {
      ($0, "controlplane.cluster.x-k8s.io")
    }
      + ["AzureManaged", "AzureASOManaged", "GCPManaged", "OCIManaged"].map {
        ($0, "infrastructure.cluster.x-k8s.io")
      }
      + [("Hosted", "hypershift.openshift.io")])
  func `a hosted control plane has no nodes to count`(prefix: String, group: String) throws {
    let text = try check(["shop.yaml": Self.clusterAPI(kind: prefix + "ControlPlane", group: group)]
    )
    #expect(
      text.contains(/(managed|hosted) control plane/) && !text.contains("If 3 nodes"), "\(text)")
  }

  @Test(arguments: [
    ("${NAME}", "${COUNT}", false), ("${NAME}", "1", true), ("edge", "${COUNT}", true),
  ])
  func `only a template without a name and a count is no cluster`(
    name: String, count: String, isCluster: Bool
  ) throws {
    let files = try TemporaryDirectory(files: [
      "live/shop.yaml": Self.clusterAPI(spec: "replicas: 3\n  machineTemplate: {}"),
      "base/cluster.yaml": Self.clusterAPI(
        name: name, spec: "replicas: \(count)\n  machineTemplate: {}"),
    ])
    #expect(try files.haplan("check -o json .").clusters().count == (isCluster ? 2 : 1))

    // A template is still checked if it is named, alone or declared.
    #expect(try files.haplan("check -o json base/cluster.yaml").clusters().count == 1)
    #expect(try files.haplan("check -o json base").clusters().count == 1)
    try files.write(".haplan.yaml", "clusters: [{name: base, paths: [base], control-planes: 3}]\n")
    #expect(try files.haplan("check -o json .").clusters().count == 2)
  }

  @Test(arguments: [
    ("{}", "Red Hat Enterprise Linux CoreOS 418.94", true),
    ("{node.openshift.io/os_id: rhel}", "Linux", true),
    ("{}", "Fedora CoreOS 41", false),
  ])
  func `OpenShift's nodes run etcd`(labels: String, image: String, isOpenShift: Bool) throws {
    let allLabels = "{node-role.kubernetes.io/master: \"\", " + labels.dropFirst()
    let nodes = (1...3).map {
      "- {apiVersion: v1, kind: Node, metadata: {name: m\($0), labels: \(allLabels)}, "
        + "status: {nodeInfo: {kubeletVersion: v1.31.6, osImage: \(image)}}}\n"
    }
    let text = try check(["nodes.yaml": "apiVersion: v1\nkind: List\nitems:\n" + nodes.joined()])
    #expect(text.contains("where etcd runs") != isOpenShift, "\(text)")
  }

  @Test(arguments: ["witness", "arbiter", "tiebreaker"])
  func `a third site may be named after its purpose`(site: String) throws {
    func verdict(_ site: String) throws -> String {
      try check(
        [
          "c.yaml":
            "masters: 3\netcd: {size: 5, topology: external, placement: {dc1: 2, dc2: 2, \(site): 1}}\n"
        ], "c.yaml")
    }
    #expect(try verdict(site) == verdict("dc3").replacing("dc3", with: site))
  }

  @Test(arguments: [("c", 5), ("b", 1)])
  func `a member in a site without nodes is added to stacked etcd`(site: String, voters: Int) throws
  {
    let sites =
      site == "c"
      ? "{name: b, masters: 2}, {name: c, etcd_nodes: 1}" : "{name: b, masters: 2, etcd_nodes: 1}"
    let files = try TemporaryDirectory(files: [
      "c.yaml": "etcd: stacked\nsites: [{name: a, masters: 2}, \(sites)]\n"
    ])
    let etcd = try files.haplan("table -o json c.yaml").clusters().first?["etcd"] as? [String: Any]
    #expect(etcd?["voters"] as? Int == voters)
  }

  @Test(arguments: ["sqlite", "SQLITE"])
  func `SQLite is read in any letter case`(spelling: String) throws {
    func status(_ datastore: String) throws -> String {
      try check(
        ["c.yaml": "name: lab\ncontrolPlane: {count: 3}\ndatastore: \(datastore)\n"], "c.yaml"
      ).lowercased()
    }
    #expect(try status(spelling) == status("SQLite"))
    #expect(try status(spelling) != status("postgres").replacing("postgres", with: "sqlite"))
  }
}
