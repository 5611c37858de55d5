import Fixing
import Reports
import Rules
import TestSupport
import Testing

/// The recommended command adds nothing that a team has decided to do without.
@Suite(.slow) struct AcceptedRiskTests {
  /// Four nodes in two sites, with a lease that is too short.
  private static let spec = """
    name: shop
    controlPlane:
      nodes:
        - {name: n1, domains: {site: east}}
        - {name: n2, domains: {site: east}}
        - {name: n3, domains: {site: west}}
        - {name: n4, domains: {site: east}}
      scheduler: {flags: {leader-elect-lease-duration: 4s}}
    etcd: stacked
    loadBalancers: [{name: api, kind: cloud}]

    """

  private static func baseline(path: String, cluster: String, expires: String) -> [String: String] {
    let entry = """
      {"rule": "two-zone-control-plane", "path": "\(path)", "message": "two sites", "fingerprint": "0",
       "cluster": "\(cluster)", "subject": "site north", "expires": "\(expires)"}
      """
    return [
      ".haplan.yaml": "baseline: known.json\n",
      "known.json": #"{"formatVersion": "1", "accepted": [\#(entry)]}"#,
    ]
  }

  private static func comment(_ text: String) -> [String: String] {
    ["c.yaml": "# haplan: \(text)\n" + spec]
  }

  private static let cases: [(files: [String: String], keepsSites: Bool)] = [
    ([:], false),
    (comment("ignore[two-zone-control-plane(site north)] until=2099-01-01"), true),
    (comment("ignore[requirement-unmet(1 site east, cluster=former)] no budget"), true),
    (comment("ignore[two-zone-control-plane] until=2019-01-01"), false),
    (comment("ignore[requirement-unmet(1 rack r1)] no budget"), false),
    (comment("ignore[lb-single-instance] no budget"), false),
    (baseline(path: "renamed.yaml", cluster: "shop", expires: "2099-01-01"), true),
    (baseline(path: "renamed.yaml", cluster: "renamed", expires: "2099-01-01"), true),
    (baseline(path: "renamed.yaml", cluster: "shop", expires: "2019-01-01"), false),
    ([".haplan.yaml": "ignore: [two-zone-control-plane]\n"], true),
    ([".haplan.yaml": "per-file-ignores: {c.yaml: [two-zone-control-plane]}\n"], true),
    ([".haplan.yaml": "per-file-ignores: {other.yaml: [two-zone-control-plane]}\n"], false),
    ([".haplan.yaml": "ignore: [lb-no-health-check]\n"], false),
  ]

  @Test(arguments: cases)
  func `a third site is added unless two are accepted`(files: [String: String], keepsSites: Bool)
    throws
  {
    let files = try AdvisedFiles(files.merging(["c.yaml": Self.spec]) { own, _ in own })
    files.followAdvice()
    #expect(try files.text.contains("site-3") != keepsSites)
    #expect(try !files.text.contains("duration: 4s"))
  }

  @Test func `an explicit improve still adds the site`() throws {
    let files = try AdvisedFiles([
      "c.yaml": Self.spec, ".haplan.yaml": "ignore: [two-zone-control-plane]\n",
    ])
    files.run(.improve(surviving: [], unsafe: false))
    #expect(try files.text.contains("site-3"))
  }

  @Test(arguments: [("lb-single-instance", nil), ("two-zone-control-plane", "improve")])
  func `a missing node brings no load balancer if one is accepted`(rule: String, command: String?)
    throws
  {
    let text = "masters: 2\netcd: stacked\nload_balancer: {type: haproxy, count: 1}\n"
    let files = try AdvisedFiles(["c.yaml": text, ".haplan.yaml": "ignore: [\(rule)]\n"])
    #expect(files.followAdvice() == command)
  }

  @Test func `a comment in another cluster's entry accepts nothing`() throws {
    let text = """
      etcd: stacked
      clusters:
        lab:
          # haplan: ignore[two-zone-control-plane] on order
          masters: 3
        prod:
          masters: [{name: n1, zone: a}, {name: n2, zone: a}, {name: n3, zone: b}]

      """
    #expect(try AdvisedFiles(text).followAdvice() == "improve")
  }
}
