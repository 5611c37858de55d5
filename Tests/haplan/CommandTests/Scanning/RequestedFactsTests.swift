import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// haplan asks only for facts that it lacks, and in a place where they belong.
@Suite struct RequestedFactsTests {
  private static let inventory =
    "[k8s_masters]\n" + (1...3).map { "k\($0) ansible_host=10.2.0.\($0)\n" }.joined()
    + "[etcd]\nk[1:3]\n"

  private func output(of command: String = "check .", _ files: [String: String]) throws -> String {
    let directory = try TemporaryDirectory()
    for (path, text) in files { try directory.write(path, text) }
    return try Haplan.shell(
      "\"$0\" \(command) 2>&1", [Haplan.binary.path], env: ["COLUMNS": "400"], cwd: directory.url
    ).stdout
  }

  @Test(arguments: ["*:7443", ":7443", "0.0.0.0:7443", "10.2.0.9:7443"])
  func `a drafted endpoint has the load balancer's port`(bind: String) throws {
    let servers = (1...3).map { "  server k\($0) 10.2.0.\($0):6443 check\n" }.joined()
    let files = [
      "hosts.ini": Self.inventory,
      "haproxy.cfg": "listen api\n  bind \(bind)\n  mode tcp\n" + servers,
      "keepalived.conf":
        "vrrp_instance api {\n  interface eth0\n  virtual_router_id 7\n  virtual_ipaddress {\n    10.2.0.9\n  }\n}\n",
    ]
    #expect(try output(of: "init --clusters --print", files).contains(/endpoint: "?10.2.0.9:7443/))
  }

  @Test func `the endpoint is drafted together with the load balancers`() throws {
    let draft = try output(of: "init --clusters --print", ["hosts.ini": Self.inventory])
    #expect(draft.contains("load-balancers: []") && draft.contains("endpoint: HOST:PORT"))
  }

  @Test func `a config file is requested only while a machine lacks it`() throws {
    let unit = "[Service]\nExecStart=/usr/bin/kube-scheduler --config=/etc/kubernetes/sched.yaml\n"
    let config = "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"
    var files = [
      "units/k1/kube-scheduler.service": unit, "units/k2/kube-scheduler.service": unit,
      "conf/k1/sched.yaml": config,
    ]
    #expect(try output(files).contains("add that file"))
    files["conf/k2/sched.yaml"] = config
    #expect(try !output(files).contains("add that file"))
  }

  @Test func `topf's nodes are counted, and their patches are named`() throws {
    let nodes =
      (1...3).map { "- {host: k\($0), role: control-plane}\n" }.joined()
      + "- {host: w1, role: worker}\n"
    let text = try output([
      "topf.yaml":
        "clusterName: fir\nclusterEndpoint: https://10.2.0.9:6443\npatchesDir: p\nnodes:\n" + nodes,
      "p/control-plane/vip.yaml.tpl":
        "apiVersion: v1alpha1\nkind: Layer2VIPConfig\nname: {{ .Data.vip }}\n",
      "p/node/k2/zone.yaml": "machine: {nodeLabels: {topology.kubernetes.io/zone: b}}\n",
      "p/worker/gpu.yaml": "machine: {nodeLabels: {gpu: a}}\n",
    ])
    for expected in [
      "3 control-plane nodes", "control-plane/vip.yaml.tpl", "k2/zone.yaml",
      #"topf render -o "$out" && haplan check --merge "$out"/*.yaml; rm -rf "$out""#,
    ] {
      #expect(text.contains(expected))
    }
    #expect(!text.contains("gpu.yaml") && !text.contains("to topf.yaml"))
  }

  @Test func `a Talos patch with a kind is listed by a scan, and checked by name`() throws {
    let files = [
      "hosts.ini": Self.inventory,
      "lease.yaml":
        "apiVersion: v1alpha1\nkind: KubeSchedulerConfig\nextraArgs: {leader-elect-lease-duration: 4s}\n",
    ]
    #expect(try output(files).contains("is a Talos patch"))
    #expect(
      try output(of: "check lease.yaml", files).contains(
        "leader-elect-lease-not-greater-than-renew"))
  }

  @Test func `a first plan has no zones yet, which is not a fault`() throws {
    let instance =
      #"{"type": "aws_instance", "name": "k8s_master", "values": {"region": "us-east-2"}}"#
    let module = #"{"root_module": {"resources": [\#(instance), \#(instance), \#(instance)]}}"#
    let text = try output(
      of: "check plan.json",
      ["plan.json": #"{"terraform_version": "1.9.0", "planned_values": \#(module)}"#])
    #expect(text.contains("known only after apply") && !text.contains("us-east-2"))
  }

  @Test func `variables beside an INI inventory are named if nothing loads them`() throws {
    let files = [
      "inventory/hosts.ini": Self.inventory,
      "inventory/extra.yml": "loadbalancer_apiserver: {address: 10.2.0.9, port: 8443}\n",
    ]
    #expect(try output(files).contains("no inventory loads it"))
  }

  @Test func `an error beside the config is explained`() throws {
    let files = [
      "hosts.ini": Self.inventory, "log.txt": "F0301 server.go:205] leaderelection lost\n",
    ]
    #expect(
      try output(of: "check --merge hosts.ini log.txt", files).contains(
        "the error in log.txt means"))
  }
}
