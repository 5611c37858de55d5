import CommandTestSupport
import Foundation
import TestSupport
import Testing

/// Admission webhooks in manifests, dumps and running clusters.
@Suite struct WebhookTests {
  private static let spec = """
    apiVersion: haplan.dev/v1alpha1
    kind: Cluster
    metadata: {name: prod}
    spec: {controlPlane: {nodes: [m1, m2, m3]}, etcd: stacked}

    """

  private static func configuration(
    _ name: String = "policy", kind: String = "Validating", group: String = "*",
    resources: String = "'*'", _ settings: String...
  ) -> String {
    """
    ---
    apiVersion: admissionregistration.k8s.io/v1
    kind: \(kind)WebhookConfiguration
    metadata: {name: \(name)}
    webhooks:
    - name: \(name).example.com
      clientConfig: {service: {namespace: \(name), name: hook}}
      rules:
      - {apiGroups: ['\(group)'], apiVersions: ['*'], operations: [CREATE, UPDATE], resources: [\(resources)]}
    \(settings.map { "  \($0)\n" }.joined())
    """
  }

  private static func slice(_ endpoints: String) -> String {
    """
    ---
    apiVersion: discovery.k8s.io/v1
    kind: EndpointSlice
    metadata: {name: hook-1, namespace: policy, labels: {kubernetes.io/service-name: hook}}
    endpoints: [\(endpoints)]

    """
  }

  private static func exempting(_ names: String) -> String {
    "namespaceSelector: {matchExpressions: "
      + "[{key: kubernetes.io/metadata.name, operator: NotIn, values: [\(names)]}]}"
  }

  private func run(_ objects: String, _ words: String...) throws -> Haplan.Result {
    let directory = try TemporaryDirectory()
    try directory.write("cluster.yaml", Self.spec)
    try directory.write("apps/policy.yaml", objects)
    return try Haplan.run(words + ["."], env: ["COLUMNS": "400"], cwd: directory.url)
  }

  private func findings(_ objects: String) throws -> [String] {
    try run(objects, "check", "-o", "json").findings().compactMap { finding in
      guard let rule = finding["rule"] as? String, rule.hasPrefix("webhook") else { return nil }
      return "\(rule) \(finding["severity"] ?? "")"
    }
  }

  @Test func `the worker with the only pod is a single point of failure`() throws {
    let objects =
      Self.configuration()
      + Self.slice("{nodeName: w1}, {nodeName: w2, conditions: {ready: false}}")
    #expect(try findings(objects) == ["webhook-blocks-control-plane error"])
    let table = try run(objects, "table", "-v", "-o", "markdown").stdout
    #expect(table.contains("w1 is a single point of failure") && table.contains("stuck"))
    #expect(table.contains("kubectl delete validatingwebhookconfiguration/policy"))
    #expect(try run(objects, "can-drain", "w1").stdout.hasPrefix("no: without w1, webhook policy"))
    #expect(try run(objects, "what-if", "--fail", "webhook=policy").stdout.contains("stuck"))
  }

  @Test func `with two machines one can be drained`() throws {
    let objects = Self.configuration() + Self.slice("{nodeName: w1}, {nodeName: w2}")
    #expect(try findings(objects) == ["webhook-blocks-control-plane warning"])
    #expect(try run(objects, "can-drain", "w1").stdout.hasPrefix("yes:"))
  }

  @Test func `without a ready pod the control plane is down`() throws {
    let result = try run(Self.configuration() + Self.slice(""), "check")
    #expect(result.stdout.contains("down: webhook policy has no ready pod") && result.status == 1)
  }

  @Test func `exempting kube-system leaves heartbeats blocked`() throws {
    let objects = Self.configuration(resources: "leases", Self.exempting("kube-system"))
    #expect(try run(objects, "check").stdout.contains("its outage blocks node heartbeats\n"))
  }

  @Test func `an unknown match is listed but is not a finding`() throws {
    let objects = Self.configuration("policy", "matchConditions: [{name: a, expression: 'true'}]")
    #expect(try findings(objects).isEmpty)
    #expect(try run(objects, "check").stdout.contains("webhook policy may block leader lease"))
  }

  @Test(arguments: [
    ("objectSelector: {matchExpressions: [{key: a, operator: NotIn, values: [b]}]}", "no:"),
    ("matchConditions: [{name: a, expression: 'request.dryRun'}]", "cannot tell:"),
    ("namespaceSelector: {matchLabels: {team: a}}", "cannot tell:"),
  ])
  func `selectors decide about the last pod`(setting: String, answer: String) throws {
    let objects = Self.configuration("policy", setting) + Self.slice("{nodeName: w1}")
    #expect(try run(objects, "can-drain", "w1").stdout.hasPrefix(answer))
  }

  @Test func `an opt-in label matches nothing of the control plane`() throws {
    let objects = Self.configuration("policy", "objectSelector: {matchLabels: {inject: a}}")
    let table = try run(objects, "table").stdout
    #expect(table.contains("the loss of any 1 machine") && !table.contains("webhook policy"))
    #expect(try table == run("a: b\n", "table").stdout)
  }

  @Test func `node updates and slow heartbeats are findings`() throws {
    let updates = Self.configuration(resources: "nodes").replacing("CREATE, ", with: "")
    #expect(try run(updates, "check").stdout.contains("its outage blocks node updates"))
    let slow = Self.configuration("policy", "failurePolicy: Ignore", Self.exempting("kube-system"))
    #expect(try run(slow, "check").stdout.contains("can delay node heartbeats by 10s"))
    let unknown = Self.configuration(
      "policy", "failurePolicy: Ignore", "namespaceSelector: {matchLabels: {team: a}}")
    #expect(try run(unknown, "check").stdout.contains("webhook policy may delay leader lease"))
  }

  @Test func `status names a webhook that is down although every service is up`() throws {
    let result = try run(Self.configuration(resources: "pods") + Self.slice(""), "status")
    #expect(result.stdout.contains("webhook policy has no ready pod") && result.status == 1)
    let single = Self.configuration(resources: "pods") + Self.slice("{nodeName: w1}")
    #expect(try run(single, "status").stdout.contains("webhook policy runs only on w1"))
  }

  @Test func `names in suggested commands are quoted`() throws {
    let objects = Self.configuration().replacing("{name: policy}", with: "{name: a b}")
    let text = try run(objects, "check").stdout
    #expect(text.contains("kubectl delete 'validatingwebhookconfiguration/a b'"), "\(text)")
  }

  @Test func `too many blocking webhooks are rejected by name`() throws {
    let result = try run((0...64).map { Self.configuration("p\($0)") }.joined(), "check")
    #expect((result.stdout + result.stderr).contains("webhook p64 exceeds the limit of 64"))
  }

  @Test func `the webhooks of common add-ons produce no findings`() throws {
    let gatekeeper = [
      "failurePolicy: Ignore", "timeoutSeconds: 3", "timeoutSeconds: 1",
      Self.exempting("gatekeeper"),
    ]
    let objects = [
      Self.configuration("cert-manager", group: "cert-manager.io", resources: "'*/*'"),
      Self.configuration("ingress-nginx", group: "networking.k8s.io", resources: "ingresses"),
      Self.configuration("kyverno", resources: "pods", Self.exempting("kube-system, kyverno")),
      Self.configuration(
        "kyverno", kind: "Mutating", resources: "leases", "failurePolicy: Ignore",
        "objectSelector: {matchLabels: {app.kubernetes.io/name: kyverno}}"),
      Self.configuration("gatekeeper", gatekeeper[0], gatekeeper[1], gatekeeper[3]),
      Self.configuration(
        "gatekeeper", kind: "Mutating", gatekeeper[0], gatekeeper[2], gatekeeper[3]),
    ].joined()
    #expect(try findings(objects).isEmpty)
    #expect(try run(objects, "table").stdout == run("a: b\n", "table").stdout)
  }

  @Test(arguments: [("Mutating", true), ("Validating", false)])
  func `only mutating timeouts add up`(kind: String, isReported: Bool) throws {
    let objects = ["a", "b"].map {
      Self.configuration($0, kind: kind, "failurePolicy: Ignore", "timeoutSeconds: 3")
    }
    #expect(
      try findings(objects.joined()) == (isReported ? ["webhook-outlasts-lease warning"] : []))
  }

  @Test func `an invalid policy is a located problem`() throws {
    let result = try run(Self.configuration("policy", "failurePolicy: Closed"), "check")
    let text = result.stdout + result.stderr
    #expect(
      text.contains("failurePolicy must be Fail or Ignore") && text.contains("policy.yaml:10"))
  }

  @Test func `convert keeps the webhook`() throws {
    let directory = try TemporaryDirectory()
    let objects = Self.configuration() + Self.slice("{nodeName: w1}")
    try directory.write("cluster.yaml", run(objects, "convert").stdout)
    let result = try Haplan.run(["can-drain", "w1", "cluster.yaml"], cwd: directory.url)
    #expect(result.stdout.hasPrefix("no: without w1, webhook policy"), "\(result)")
  }

  @Test func `a running cluster shows the last pod`() throws {
    var cluster = RecordedCluster(3)
    var webhook = cluster.object("ValidatingWebhookConfiguration", ["name": "policy"], [:], [:])
    webhook["apiVersion"] = "admissionregistration.k8s.io/v1"
    let rule = ["apiGroups": ["*"], "apiVersions": ["*"], "operations": ["*"], "resources": ["*"]]
    let client = ["service": ["namespace": "policy", "name": "hook"]]
    let entry: [String: Any] = [
      "name": "policy.example.com", "clientConfig": client, "rules": [rule],
    ]
    webhook["webhooks"] = [entry]
    let labels = ["kubernetes.io/service-name": "hook"]
    var slice = cluster.object(
      "EndpointSlice", ["name": "hook-1", "namespace": "policy", "labels": labels], [:], [:])
    slice["apiVersion"] = "discovery.k8s.io/v1"
    slice["endpoints"] = [["nodeName": "w1"]]
    cluster.further = [("get validatingwebhook", [webhook]), ("service-name=hook", [slice])]
    #expect(try cluster.run("can-drain", "w1").stdout.hasPrefix("no: without w1, webhook policy"))
    #expect(try cluster.run("can-drain", "m1").stdout.hasPrefix("yes:"))
  }

  @Test func `a forbidden request does not change the answer`() throws {
    var cluster = RecordedCluster(3)
    let before = try cluster.run("status")
    cluster.refused = ["validatingwebhookconfigurations"]
    let after = try cluster.run("status")
    #expect(before.stdout.contains("MACHINE"))
    #expect(after.stdout == before.stdout && after.status == 0)
    #expect(after.stderr.split(separator: "\n").count == 1)
    #expect(after.stderr.contains("could not read the admission webhooks"))
  }
}
