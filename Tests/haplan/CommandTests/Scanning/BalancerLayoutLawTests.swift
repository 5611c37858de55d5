import CommandTestSupport
import TestSupport
import Testing

/// Moving the same files between directories never gains a load balancer.
@Suite struct BalancerLayoutLawTests {
  private static let servers = (1...3).map { "10.5.0.\($0):6443" }
  private static let proxies = [
    "haproxy.cfg":
      "defaults\n  mode tcp\nfrontend api\n  bind *:8443\n  default_backend api\nbackend api\n"
      + servers.enumerated().map { "  server m\($0 + 1) \($1) check\n" }.joined(),
    "nginx.conf":
      "events {}\nstream {\n  upstream api {\n" + servers.map { "    server \($0);\n" }.joined()
      + "  }\n  server { listen 8443; proxy_pass api; }\n}\n",
  ]

  private static func keepalived(priority: Int = 100) -> String {
    "vrrp_instance API {\n  state BACKUP\n  interface eth0\n  virtual_router_id 7\n  priority \(priority)\n"
      + "  virtual_ipaddress {\n    10.5.0.9\n  }\n}\n"
  }

  /// The directory of the proxy's config, and the path of keepalived's.
  private static let layouts = [
    ("", "keepalived.conf"), ("lb/", "lb/keepalived.conf"),
    ("etc/proxy/", "etc/keepalived/keepalived.conf"),
    ("files/", "config/keepalived.conf"), ("", "keepalived-lb1.conf"), ("", "lb1/keepalived.conf"),
    ("lb1/", "keepalived.conf"), ("roles/proxy/files/", "roles/keepalived/files/keepalived.conf"),
    ("lb1/", "lb2/keepalived.conf"), ("", "m1/keepalived.conf"),
  ]

  /// Returns the number of load balancers in the table, and the output of `check`.
  private func check(_ files: [String: String], balancers: String) throws -> (
    count: Int?, text: String
  ) {
    let nodes = (1...3).map { "{name: m\($0), address: 10.5.0.\($0)}" }.joined(separator: ", ")
    let directory = try TemporaryDirectory(files: files)
    try directory.write(
      "cluster.yaml",
      "name: lab\ncontrolPlane: {endpoint: \"10.5.0.9:8443\", nodes: [\(nodes)]}\netcd: stacked\n")
    try directory.write(
      ".haplan.yaml", "clusters: [{name: lab, paths: [.], load-balancers: \(balancers)}]\n")

    let services =
      try directory.haplan("table -o json .").clusters().first?["services"] as? [[String: Any]]
    let tolerances =
      services?.first { $0["name"] as? String == "api-write" }?["tolerance"] as? [[String: Any]]
    let count = tolerances?.first { $0["class"] as? String == "load-balancer" }?["total"] as? Int
    return (count, try directory.haplan("check .").stdout)
  }

  @Test(arguments: layouts.indices.sampled.sliced, proxies.keys.sorted())
  func `one proxy and its keepalived are one load balancer, unless two are stated`(
    layout: Int, proxy: String
  ) throws {
    let (directory, holder) = Self.layouts[layout]
    let files = [directory + proxy: Self.proxies[proxy] ?? "", holder: Self.keepalived()]

    for (stated, expected) in [("", 1), ("count: 1, ", 1), ("count: 2, ", 2)] {
      let result = try check(files, balancers: "{\(stated)vip: 10.5.0.9}")
      #expect(result.count == expected, "\(stated)\(result.text)")
      #expect(
        result.text.contains("lab: survives the loss of any 1 machine") == (expected == 2),
        "\(stated)\(result.text)")
    }
  }

  @Test(arguments: [1, 2])
  func `configs beyond a stated count are a conflict, and add no redundancy`(stated: Int) throws {
    var files: [String: String] = [:]
    for number in 1...2 {
      files["lb\(number)/haproxy.cfg"] = Self.proxies["haproxy.cfg"]
      files["lb\(number)/keepalived.conf"] = Self.keepalived(priority: 100 + number)
    }
    let result = try check(files, balancers: "{count: \(stated), vip: 10.5.0.9}")
    #expect(result.count == stated, "\(result.text)")
    #expect(result.text.contains("warning[conflicting-facts]") == (stated == 1), "\(result.text)")
  }
}
