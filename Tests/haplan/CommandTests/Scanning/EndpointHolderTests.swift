import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// If a scan cannot read what serves the endpoint or what holds the nodes, it names the file.
@Suite struct EndpointHolderTests {
  private static let cluster = """
    clusterName: tern
    endpoint: https://10.61.0.5:6443
    nodes:
      - {hostname: t1, ipAddress: 10.61.0.11, controlPlane: true}
      - {hostname: t2, ipAddress: 10.61.0.12, controlPlane: true}
      - {hostname: t3, ipAddress: 10.61.0.13, controlPlane: true}
    """

  private static func service(selecting component: String) -> String {
    """
    apiVersion: v1
    kind: Service
    metadata:
      name: front
      annotations: {lbipam.cilium.io/ips: 10.61.0.5}
    spec:
      type: LoadBalancer
      selector: {component: \(component)}
    """
  }

  private func directory(_ files: [String: String]) throws -> TemporaryDirectory {
    let directory = try TemporaryDirectory()
    for (path, text) in files { try directory.write(path, text + "\n") }
    return directory
  }

  /// Returns the output of a command, on one line.
  private func output(_ arguments: [String], in directory: TemporaryDirectory) throws -> String {
    let result = try Haplan.run(arguments, cwd: directory.url)
    return (result.stderr + result.stdout).split(whereSeparator: \.isWhitespace).joined(
      separator: " ")
  }

  @Test(arguments: [
    ("apps/front.yaml", service(selecting: "kube-apiserver"), 5),
    ("vars.env", "ZONE=home\nAPI_VIP=10.61.0.5", 2),
    ("patches/net.yaml.j2", "interface: {{ nic }}\nvip:\n  ip: 10.61.0.5", 3),
    ("values/kube-vip.yaml", "config:\n  address: 10.61.0.5\nenv:\n  vip_arp: true", 2),
  ])
  func `the declaration in Next completes the answer`(path: String, text: String, line: Int) throws
  {
    let directory = try directory(["talconfig.yaml": Self.cluster, path: text])
    let before = try output(["check", "."], in: directory)
    #expect(before.contains("? tern:"))
    #expect(before.contains("Next \(path):\(line) may define the API's VIP, 10.61.0.5"))

    let screen = try directory.haplan("check .").stdout
    try directory.write(".haplan.yaml", try #require(screen.yamlBlock(startingWith: "clusters:")))
    let after = try output(["check", "."], in: directory)
    #expect(after.contains("tern: survives the loss of any 1 machine"))
    #expect(!after.contains("? tern:") && !after.contains("may define"))
  }

  @Test(arguments: [
    ("apps/front.yaml", service(selecting: "web")), ("vars.env", "INGRESS_VIP=10.61.0.5"),
    ("vars.env", "API_VIP=10.61.0.6"), ("vars.env", "# API_VIP=10.61.0.5"),
  ])
  func `another service, another address or a comment is no holder`(path: String, text: String)
    throws
  {
    let directory = try directory(["talconfig.yaml": Self.cluster, path: text])
    let text = try output(["check", "."], in: directory)
    #expect(text.contains("Unknown the load balancer") && !text.contains("may define"))
  }

  @Test func `a Service can take its address from a variable`() throws {
    let service = Self.service(selecting: "kube-apiserver").replacing(
      "10.61.0.5", with: "'${API_IP}'")
    let directory = try directory([
      "talconfig.yaml": Self.cluster, "front.yaml": service,
      "settings.yaml": "data:\n  API_IP: 10.61.0.5\n  WEB_IP: 10.61.0.6",
    ])
    #expect(try output(["check", "."], in: directory).contains("front.yaml:5 may define"))
  }

  @Test func `a declared kube-vip needs no count`() throws {
    let directory = try directory([
      "talconfig.yaml": Self.cluster,
      ".haplan.yaml":
        "clusters: [{name: tern, paths: [talconfig.yaml], load-balancers: {kind: kube-vip, vip: 10.61.0.5}}]",
    ])
    #expect(try output(["check", "."], in: directory).contains("VIP 10.61.0.5 (kube-vip)"))
  }

  @Test func `an endpoint that is a variable is not called missing`() throws {
    let directory = try directory([
      "kubeadm.yaml":
        "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncontrolPlaneEndpoint: ${VIP}:6443"
    ])
    let text = try output(["check", "."], in: directory)
    #expect(text.contains("unresolved placeholder") && !text.contains("no other node can join"))
  }

  @Test func `a likely holder proves no requirement`() throws {
    let directory = try directory(["talconfig.yaml": Self.cluster, "vars.env": "API_VIP=10.61.0.5"])
    let text = try output(["check", "--survive", "1 machine", "."], in: directory)
    #expect(text.contains("error[requirement-unproven]") && text.contains("vars.env:1"))
  }

  @Test func `diff fails if the holder of the endpoint disappears`() throws {
    let directory = try directory([
      "old/talconfig.yaml": Self.cluster, "new/talconfig.yaml": Self.cluster,
      "old/front.yaml": Self.service(selecting: "kube-apiserver"),
    ])
    let removal = try Haplan.run(["diff", "old", "new"], cwd: directory.url)
    #expect(removal.status == 1 && removal.stdout.contains("front.yaml:5"), "\(removal)")
    #expect(try Haplan.run(["diff", "new", "old"], cwd: directory.url).status == 0)
  }

  @Test func `a Pulumi program is named`() throws {
    let directory = try directory([
      "Pulumi.yaml": "name: lab\nruntime: python", "__main__.py": "import pulumiverse_talos",
    ])
    let text = try output(["check", "."], in: directory)
    #expect(text.contains("runs the Pulumi program __main__.py"))
  }

  @Test(arguments: [".", "lab.aws_ec2.yml"])
  func `an inventory plugin gets its command once`(path: String) throws {
    let directory = try directory(["lab.aws_ec2.yml": "plugin: amazon.aws.aws_ec2"])
    let text = try output(["check", path], in: directory)
    #expect(text.ranges(of: "ansible-inventory -i lab.aws_ec2.yml --list").count == 1, "\(text)")
  }
}
