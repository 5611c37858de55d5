import CheckPipeline
import ClusterModel
import Reports
import Testing

/// A patch or an embedded manifest that does not parse is named, even if the file around it is valid.
@Suite struct UnparsedConfigTests {
  /// Returns the names of the files with problems, and the parts of the input that were not evaluated.
  private static func check(_ files: [(path: String, text: String)]) throws -> (
    broken: [String], unread: [String]
  ) {
    let (directory, reading, report) = try CheckedDirectory.check(files)
    return (
      report.problems.problems.map { String($0.path.dropFirst(directory.count + 1)) },
      (reading.clusters + reading.incompleteClusters).flatMap(\.unevaluated).map(\.message)
    )
  }

  // MARK: Talos

  private static let talconfig = """
    clusterName: shop
    endpoint: https://10.0.0.9:6443
    nodes:
      - {hostname: cp1, ipAddress: 10.0.0.1, controlPlane: true, patches: ["@./patches/a.yaml"]}
      - {hostname: cp2, ipAddress: 10.0.0.2, controlPlane: true, patches: ["@./patches/a.yaml"]}

    """
  private static let patch = "cluster:\n  proxy:\n    disabled: true\n  scheduler: {image: x}\n"
  private static let brokenPatch = patch.replacing("  scheduler", with: " scheduler")

  @Test(arguments: ["", "machine:\n  install: {disk: /dev/sda}\n"])
  func `a patch of talhelper is reported once`(_ start: String) throws {
    func broken(_ patch: String) throws -> [String] {
      try Self.check([("talconfig.yaml", Self.talconfig), ("patches/a.yaml", start + patch)]).broken
    }
    #expect(try broken(Self.brokenPatch) == ["patches/a.yaml"])
    #expect(try broken(Self.patch).isEmpty)
  }

  @Test(arguments: [("scheduler", 1), ("coreDNS", 0)])
  func `a templated patch is named only if it could change the answer`(_ key: String, _ count: Int)
    throws
  {
    let patch = "cluster:\n  proxy: {}\n{{- if .MachineConfig }}\n  \(key): {}\n{{- end }}\n"
    let result = try Self.check([("talconfig.yaml", Self.talconfig), ("patches/a.yaml", patch)])
    #expect(result.broken.isEmpty && Set(result.unread).count == count)
  }

  @Test func `a patch of topf is reported`() throws {
    let topf = """
      clusterName: shop
      clusterEndpoint: https://10.0.0.9:6443
      nodes: [{host: cp1, ip: 10.0.0.1, role: control-plane}]

      """
    #expect(
      try Self.check([("topf.yaml", topf), ("all/a.yaml", Self.brokenPatch)]).broken == [
        "all/a.yaml"
      ])
    #expect(try Self.check([("topf.yaml", topf), ("all/a.yaml", Self.patch)]).broken.isEmpty)
  }

  @Test func `a patch beside a machine config is named although its setting follows the error`()
    throws
  {
    let config = "version: v1alpha1\nmachine: {type: controlplane}\ncluster: {clusterName: shop}\n"
    func broken(_ patch: String) throws -> [String] {
      try Self.check([("controlplane.yaml", config), ("patches/a.yaml", patch)]).broken
    }
    #expect(try broken(Self.brokenPatch) == ["patches/a.yaml"])
    #expect(try broken(Self.brokenPatch.replacing("scheduler", with: "coreDNS")).isEmpty)
  }

  // MARK: Manifests

  /// Returns a kube-vip manifest with this value of `vip_interface`.
  private static func manifest(interface: String, indent: Int = 0) -> String {
    """
    apiVersion: v1
    kind: Pod
    metadata: {name: kube-vip}
    spec:
      containers:
        - env:
            - name: vip_interface
              value: \(interface)
            - {name: address, value: 10.0.0.9}
          name: kube-vip
    """.split(separator: "\n").map { String(repeating: " ", count: indent) + $0 + "\n" }.joined()
  }

  private static func controlPlane(path: String, interface: String) -> (String, String) {
    let text = """
      apiVersion: controlplane.cluster.x-k8s.io/v1beta1
      kind: KubeadmControlPlane
      metadata: {name: shop}
      spec:
        replicas: 3
        kubeadmConfigSpec:
          files:
            - path: \(path)
              content: |

      """
    return ("cluster.yaml", text + manifest(interface: interface, indent: 10))
  }

  private static let path = "/etc/kubernetes/manifests/kube-vip.yaml"

  @Test func `a manifest in Cluster API's files is named, and fails no build`() throws {
    let result = try Self.check([Self.controlPlane(path: Self.path, interface: "\"eth0\"x")])
    #expect(result.broken.isEmpty)
    #expect(
      result.unread == ["kube-vip.yaml was not read because of invalid YAML at cluster.yaml:17"])
    #expect(try Self.check([Self.controlPlane(path: Self.path, interface: "eth0")]).unread.isEmpty)
  }

  @Test func `a script in Cluster API's files need not be YAML`() throws {
    let file = Self.controlPlane(path: "/etc/kube-vip-prepare.sh", interface: "\"eth0\"x")
    #expect(try Self.check([file]).unread.isEmpty)
  }

  @Test(arguments: [("eth0", 0, 0), ("\"eth0\"x", 1, 1), ("\"$NIC\"x", 0, 1)])
  func `a manifest in a heredoc is named, and is a problem unless a variable may fix it`(
    _ interface: String, _ problems: Int, _ unread: Int
  ) throws {
    let script = "#!/bin/sh\ncat > \(Self.path) <<EOF\n\(Self.manifest(interface: interface))EOF\n"
    let result = try Self.check([("vip.sh", script)])
    #expect(result.broken.count == problems && result.unread.count == unread)
  }
}
