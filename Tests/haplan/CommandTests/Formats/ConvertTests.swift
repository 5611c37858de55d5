import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// `convert` turns any input into one spec that produces the same table.
@Suite struct ConvertTests {
  /// Returns the table without the parts that a conversion may change: source locations, current
  /// outages, and notes on unknowns (a spec states facts that were guesses before).
  private func table(
    _ words: [String], text: String = "", cwd: URL = Haplan.root, hasHeadline: Bool = true,
    hasTakeovers: Bool = true
  ) throws -> String {
    let result = try Haplan.run(["table", "-o", "json"] + words, text: text, cwd: cwd)
    var root = try result.json()
    let clusters = try #require(root["clusters"] as? [[String: Any]])
    root["clusters"] = clusters.map { cluster in
      var cluster = cluster
      cluster["unknown"] = nil
      cluster["now"] = nil
      // A spec has no health checks or VIP timings, and `convert` says that it drops them.
      cluster["timings"] = (cluster["timings"] as? [String: Any])?.filter {
        !["clientReconnect", "balancerEjection", "vipFailover"].contains($0.key)
          && (hasTakeovers || !$0.key.hasSuffix("Takeover"))
      }
      cluster["summary"] = hasHeadline ? (cluster["summary"] as? [String: Any])?["headline"] : nil
      return cluster
    }
    let data = try JSONSerialization.data(
      withJSONObject: root, options: [.sortedKeys, .prettyPrinted])
    // A spec names the nodes that the input only counted. `singlePointsOfFailure` compares the names.
    return String(decoding: data, as: UTF8.self).replacing(
      /available: [^"]* (is|are each) a single/, with: "available: … a single")
  }

  /// The size of etcd's database is an observation, which a spec does not record.
  @Test(.slow, arguments: Example.all.filter { $0.name != "etcd-space" }.sliced)
  func `the converted spec gives the same table`(_ example: Example) throws {
    let converted = try Haplan.run(["convert", example.path])
    #expect(converted.status == 0, "\(converted.stderr)")
    // The headline of a broken cluster says what is down, which a spec does not record. Its tolerances
    // are still compared.
    let isIntact = !converted.stderr.contains("down right now")
    // If etcd rejects its timings, a takeover assumes those of the installer, and a spec cannot name RKE.
    let hasTakeovers = example.name != "rke-hosts"
    #expect(
      try table([example.path], hasHeadline: isIntact, hasTakeovers: hasTakeovers)
        == table(["-"], text: converted.stdout, hasHeadline: isIntact, hasTakeovers: hasTakeovers),
      "\(converted.stdout)")
    let again = try Haplan.run(["convert", "-"], text: converted.stdout)
    #expect(again.stdout == converted.stdout)
    #expect(again.status == 0)
  }

  /// A spec cannot express weights or TLS termination, so it omits unreachable backends.
  @Test(arguments: ["weight 0", "check", "ssl verify none"])
  func `backends that receive no traffic are omitted`(_ setting: String) throws {
    let directory = try TemporaryDirectory()
    try directory.write(
      "haproxy.cfg",
      "defaults\n  mode tcp\nlisten api\n  bind *:6443\n  server a 10.0.0.1:6443\n"
        + "  server b 10.0.0.2:6443 \(setting)\n  server c 10.0.0.3:6443 \(setting)\n")
    try directory.write(
      "nodes.txt",
      "NAME STATUS ROLES AGE VERSION INTERNAL-IP\n"
        + (1...3).map { "m\($0) Ready control-plane 9d v1.33.4 10.0.0.\($0)\n" }.joined())
    let converted = try Haplan.run(["convert", "."], cwd: directory.url).stdout
    #expect(try table(["."], cwd: directory.url) == table(["-"], text: converted), "\(converted)")
  }

  @Test(.slow) func `1,000 nodes are converted`() throws {
    let spec = Specs.spec(named: "big", "controlPlane: {count: 1000}", "etcd: stacked")
    let converted = try Haplan.run(["convert", "-"], text: spec)
    #expect(converted.status == 0)
    #expect(converted.stdout.contains("- name: master-1000\n"))
  }

  @Test func `a spec is written out in full`() throws {
    let spec = Specs.spec(
      named: "prod", "kubernetesVersion: v1.33.2", "controlPlane:", "  endpoint: k8s.lan:6443",
      "  zones: {a: 2, b: 1}", "etcd: stacked", "loadBalancers: [{name: lb, backends: []}]",
      "requirements: {survive: [1 node], availability: 99.95%}",
      "assumptions: {node: {mtbf: 180d, mttr: 1h}}")
    let converted = try Haplan.run(["convert", "-"], text: spec)
    #expect(
      converted.stdout == """
        apiVersion: haplan.dev/v1alpha1
        kind: Cluster
        metadata:
          name: prod
        spec:
          kubernetesVersion: v1.33.2
          controlPlane:
            endpoint: k8s.lan:6443
            nodes:
              - name: master-1
                domains:
                  zone: a
              - name: master-2
                domains:
                  zone: a
              - name: master-3
                domains:
                  zone: b
          etcd:
            topology: stacked
            members:
              - name: etcd-1
                node: master-1
              - name: etcd-2
                node: master-2
              - name: etcd-3
                node: master-3
          loadBalancers:
            - name: lb
              backends: []
          failureDomains:
            - zone
          requirements:
            survive:
              - "1 node"
            availability: "99.95%"
          assumptions:
            node:
              mtbf: "180d"
              mttr: "1h"

        """)
  }

  @Test func `names that YAML would misread are quoted`() throws {
    let spec = Specs.spec(
      named: "\"yes\"",
      "controlPlane: {nodes: [\"1\", \"null\", \"a: b\", \"x #y\", \"m\u{FC}\"]}",
      "etcd: stacked")
    let converted = try Haplan.run(["convert", "-"], text: spec)
    let names = [#""1""#, #""null""#, #""a: b""#, #""x #y""#, "\"m\u{FC}\""]
    for name in names { #expect(converted.stdout.contains("- name: \(name)\n")) }
    #expect(try table(["-"], text: spec) == table(["-"], text: converted.stdout))
  }

  @Test func `several clusters become several YAML documents and cannot be JSON`() throws {
    let directory = try TemporaryDirectory()
    for name in ["a", "b"] {
      try directory.write("\(name).yaml", Specs.spec(named: name, "controlPlane: {count: 3}"))
    }
    let yaml = try Haplan.run(["convert"], cwd: directory.url)
    #expect(yaml.stdout.split(separator: "\n").filter { $0 == "---" }.count == 1)
    let json = try Haplan.run(["convert", "-o", "json"], cwd: directory.url)
    #expect(json.status == 2)
    #expect(json.stdout.isEmpty)
    #expect(json.stderr.contains("2 clusters (a, b) do not fit into one JSON document"))
    #expect(json.stderr.contains("--merge"))
    let one = try Haplan.run(["convert", "-o", "json", "a.yaml"], cwd: directory.url)
    let metadata = try #require(try one.json()["metadata"] as? [String: Any])
    #expect(metadata["name"] as? String == "a")
  }

  /// Each cluster in a multi-document file keeps its own requirements and inherits none.
  @Test func `requirements stay with their cluster`() throws {
    let own = Specs.spec(
      named: "c", "controlPlane: {count: 3}", "etcd: stacked", "requirements: {survive: [1 node]}")
    let other = Specs.spec(
      named: "c", "controlPlane: {count: 5}", "etcd: stacked", "requirements: {survive: [2 node]}",
      "assumptions: {node: {unavailability: 0.1}}")
    let text = String(repeating: own + "---\n", count: 300) + other
    let documents = try Haplan.run(["convert", "-"], text: text).stdout.split(separator: "---\n")
    #expect(documents.count == 301)
    #expect(documents.dropLast().allSatisfy { $0.contains("1 node") && !$0.contains("assum") })
    #expect(documents.last?.contains("2 node") == true)
  }

  @Test func `zone counts above the size limit are rejected`() throws {
    let spec = Specs.spec(named: "c", "etcd: {topology: external, zones: {a: 500, b: 500, c: 500}}")
    let result = try Haplan.run(["check", "-"], text: spec)
    #expect(result.status == 2)
    #expect((result.stdout + result.stderr).contains("the zone counts add up to 1500"))
  }

  @Test func `repeated list flags are merged`() throws {
    let text = Specs.spec(
      named: "c", "controlPlane:", "  count: 3", "  apiServer:",
      "    flags: [--etcd-servers=https://10.0.0.1:2379, --etcd-servers=https://10.0.0.2:2379]",
      "etcd: {topology: external, count: 3}")
    let spec = try Haplan.run(["convert", "-"], text: text).stdout
    #expect(spec.contains("etcd-servers: https://10.0.0.1:2379,https://10.0.0.2:2379\n"))
  }

  @Test(arguments: [
    "# Owned by the platform team\nname: shop\nmasters: 3\netcd: stacked\n",
    "name: shop\nmasters: 3\netcd: stacked\ncni: cilium\n",
    "name: shop\nmasters: 3\netcd: stacked\n---\nkind: ConfigMap\napiVersion: v1\ndata: {a: b}\n",
  ])
  func `a file that would lose something in place is backed up`(text: String) throws {
    let directory = try TemporaryDirectory()
    try directory.write("c.yaml", text)
    try directory.write("c.yaml.bak", "an older backup")
    let words = ["convert", "c.yaml", "--output-file", "c.yaml"]
    let result = try Haplan.run(words, cwd: directory.url)
    #expect(result.status == 0 && result.stderr.contains("c.yaml.2.bak"), "\(result)")
    #expect(try directory.read("c.yaml").contains("kind: Cluster"))
    #expect(try directory.read("c.yaml.2.bak") == text)
    #expect(try directory.read("c.yaml.bak") == "an older backup")
    #expect(try Haplan.run(["check", "."], cwd: directory.url).status == 0)
  }

  @Test func `a file that loses nothing in place gets no backup`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("c.yaml", "name: shop\nmasters: [m1, m2, m3]\netcd: stacked\n")
    for _ in 1...2 {
      let words = ["convert", "c.yaml", "--output-file", "c.yaml"]
      #expect(try Haplan.run(words, cwd: directory.url).status == 0)
    }
    #expect(try FileManager.default.contentsOfDirectory(atPath: directory.url.path) == ["c.yaml"])
  }

  @Test func `a guessed placement keeps its mark`() throws {
    let mark = "  # confirm: where the load balancers are\n"
    let text =
      "masters: {count: 3, zones: [a, b, c]}\netcd: stacked\n"
      + "lb: {count: 2, vip: 10.0.0.9, zones: [a, b]}\(mark)"
    let spec = try Haplan.run(["convert", "-"], text: text).stdout
    #expect(spec.contains("loadBalancers:" + mark), "\(spec)")
    #expect(try Haplan.run(["check", "-"], text: spec).stdout.contains("placeholder-left"))
  }

  @Test func `the output file is written in full`() throws {
    let directory = try TemporaryDirectory()
    try directory.write("in.yaml", Specs.sound)
    let words = ["convert", "in.yaml", "--output-file", "out/../spec.yaml"]
    try FileManager.default.createDirectory(
      at: directory.file("out"), withIntermediateDirectories: true)
    #expect(try Haplan.run(words, cwd: directory.url).status == 0)
    let text = try directory.read("spec.yaml")
    #expect(text == (try Haplan.run(["convert", "in.yaml"], cwd: directory.url).stdout))
  }
}
