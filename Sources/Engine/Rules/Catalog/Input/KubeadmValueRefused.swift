import ClusterModel
import Syntax

struct KubeadmValueRefused: Rule {
  static let about = RuleMetadata(
    name: "kubeadm-value-refused", category: .input, grades: [.refused],
    summary: "kubeadm rejects a value in its configuration.",
    rationale: """
      kubeadm validates endpoints, addresses and other values first, and exits if one is malformed. \
      The file cannot be used to initialize, join or upgrade a node.
      """,
    remedy: """
      Use the format given in the finding, then run `kubeadm config validate` to check the whole file.
      """,
    sources: ["kubernetes cmd/kubeadm/app/apis/kubeadm/validation/validation.go"],
    usesReleaseTables: true,
    examples: [
      .bad(
        ExampleText.kubeadm("controlPlaneEndpoint: ⟦https://api.lan:6443⟧"), file: "kubeadm.yaml",
        becomes: "api.lan:6443"),
      .bad(
        """
        apiVersion: kubeadm.k8s.io/v1beta4
        kind: InitConfiguration
        localAPIEndpoint: {advertiseAddress: ⟦m1.lan⟧}

        """, file: "kubeadm.yaml"),
      .bad(
        ExampleText.kubeadm("etcd: {external: {endpoints: [⟦10.0.0.1:2379⟧]}}"),
        file: "kubeadm.yaml", becomes: "https://10.0.0.1:2379"),
      .bad(
        ExampleText.kubeadm("apiServer: {certSANs: [api.lan, ⟦https://api.lan⟧]}"),
        file: "kubeadm.yaml"),
      .bad(ExampleText.kubeadm("kubernetesVersion: ⟦v1.34⟧"), file: "kubeadm.yaml"),
      .bad(ExampleText.kubeadm("networking: {serviceSubnet: ⟦10.0.0.0/8⟧}"), file: "kubeadm.yaml"),
      .bad(
        ExampleText.kubeadm("kubernetesVersion: v1.33.1\nfeatureGates: {⟦EtcdLearnerMode⟧: true}"),
        file: "kubeadm.yaml"),
      .bad(ExampleText.kubeadm("featureGates: {⟦NodeSwap⟧: true}"), file: "kubeadm.yaml"),
      .bad(ExampleText.kubeadm("apiServer: {⟦certSANs⟧: {api.lan: true}}"), file: "kubeadm.yaml"),
      .bad(ExampleText.kubeadm("certificateValidityPeriod: ⟦365d⟧"), file: "kubeadm.yaml"),
      .bad(ExampleText.kubeadm("imageRepository: ⟦https://registry.lan⟧"), file: "kubeadm.yaml"),
      .bad(ExampleText.kubeadm("networking: {podSubnet: ⟦10.244.0.0/25⟧}"), file: "kubeadm.yaml"),
      .good(ExampleText.kubeadm("controlPlaneEndpoint: api.lan:6443"), file: "kubeadm.yaml"),
      .good(
        ExampleText.kubeadm("networking: {podSubnet: \"10.244.0.0/16,fd01::/48\"}"),
        file: "kubeadm.yaml"),
      .good(ExampleText.kubeadm("controlPlaneEndpoint: \"[fd00::1]:6443\""), file: "kubeadm.yaml"),
    ])

  func violations(in view: ClusterView) -> [Violation] {
    view.marks.compactMap { mark in
      if mark.kind == .kubeadmGate {
        return featureGateViolation(mark, view.cluster.version.map(Release.init))
      }
      guard case .refusedValue(let fault) = mark.kind else { return nil }
      var violation = Violation(Self.message(fault, mark.text), at: mark.span)
      violation.isUnknownName = fault == .form(.algorithm)
      violation.isTypo = Typo.isLikely(mark.text, among: RefusedValue.algorithms)
      if let (help, text) = Self.repair(fault, mark.text) {
        violation.help = help
        violation.fix = text.map {
          Fix("change to \($0)", safety: .safe, [.replaceText(mark.span, $0)])
        }
      }
      return violation
    }
  }

  /// Checks a kubeadm feature gate. kubeadm may be the cluster's version or one minor version
  /// newer.
  private func featureGateViolation(_ mark: TextMark, _ release: Release?) -> Violation? {
    guard let table = ValueTable.of("featureGates", of: "kubeadm") else { return nil }
    func refused(_ release: String, _ when: String) -> Violation {
      Violation(
        "kubeadm\(release) rejects the unknown feature gate `\(mark.text)`\(when)",
        at: mark.span)
    }
    switch table.verdict(on: mark.text[...], in: release) {
    case .taken: return nil
    case .unknown:
      var violation = refused("", "")
      violation.isUnknownName = true
      violation.isTypo = Typo.isLikely(mark.text, among: table.words)
      if let name = table.nearest(to: mark.text) {
        violation.setFix("rename to \(name)", safety: .safe, [.replaceText(mark.span, name)])
      } else {
        violation.help = "set Kubernetes feature gates with `feature-gates` in extraArgs"
      }
      return violation
    case .since(let first):
      guard let release, release.minor + 1 < first.minor else { return nil }
      return refused(" \(release)", " (added in \(first))")
    case .until(let gone):
      guard let release else { return nil }
      var violation = refused(" \(release)", " (removed in \(gone))")
      violation.help = "remove the gate from featureGates"
      return violation
    }
  }

  private static func message(_ fault: RefusedValue, _ text: String) -> String {
    switch fault {
    case .endpoint: "kubeadm rejects `\(text)`: expected host or host:port"
    case .noAddress: "kubeadm rejects `\(text)`: expected an IP address, not a hostname"
    case .noScheme: "kubeadm rejects `\(text)`: an etcd endpoint must be a URL"
    case .noPort: "etcd endpoint `\(text)` has no port, so API servers cannot connect to it"
    case .noEndpoints: "external etcd has no endpoints, so kube-apiserver will not start"
    case .form(.shorterPeriod): "the kubelet rejects `\(text)`: \(expectedFormat(.shorterPeriod))"
    case .form(let form): "kubeadm rejects `\(text)`: \(expectedFormat(form))"
    }
  }

  private static func repair(_ fault: RefusedValue, _ text: String) -> (String, String?)? {
    switch fault {
    case .endpoint(hasScheme: true):
      let parts = text.split(separator: "/", omittingEmptySubsequences: true)
      return ("remove the URL scheme", parts.count == 2 ? String(parts[1]) : nil)
    case .endpoint(hasScheme: false):
      return ("use a lowercase hostname and a port from 1 to 65535", nil)
    case .noAddress: return ("use the node's IP address", nil)
    case .noScheme: return ("add the https:// prefix", "https://\(text)")
    case .noPort: return ("add the client port, usually :2379", nil)
    case .noEndpoints: return ("list every member's client URL in etcd.external.endpoints", nil)
    case .form(.version): return ("use a full version, or a label such as stable-1.34", nil)
    case .form(.number): return ("remove the quotes", nil)
    case .form: return nil
    }
  }

  private static func expectedFormat(_ form: RefusedValue.Form) -> String {
    switch form {
    case .version: "expected a three-part version, such as v1.34.3"
    case .number: "expected an unquoted number"
    case .list: "expected a list"
    case .mapping: "expected a mapping"
    case .truth: "expected true or false, unquoted"
    case .text: "expected a string"
    case .pullPolicy: "expected Always, IfNotPresent or Never"
    case .trust: "set caCertHashes, or set unsafeSkipCAVerification to true"
    case .oneDiscovery: "only one discovery method can be set"
    case .shorterPeriod: "the period for critical pods cannot exceed shutdownGracePeriod"
    case .domain: "expected a DNS name (a-z, 0-9, `-` and `.`) that starts and ends with a-z or 0-9"
    case .algorithm: "expected \(Words.listed(RefusedValue.algorithms, "or"))"
    case .reachable: "expected an address of this node that other nodes can reach"
    case .argumentMap: "v1beta3 and earlier expect a mapping of flag names to values"
    case .argumentList: "v1beta4 and later expect a list of `name` and `value` pairs"
    case .token: "expected a token of the form [a-z0-9]{6}.[a-z0-9]{16}"
    case .key: "expected 64 hexadecimal digits, as printed by `kubeadm certs certificate-key`"
    case .taint: "a taint must be a mapping with `key`, `value` and `effect`"
    case .duration: "expected a duration with a unit, such as 5m0s"
    case .absolutePath: "expected an absolute path"
    case .network: "expected a CIDR such as 10.244.0.0/16, or one IPv4 and one IPv6 CIDR"
    case .serviceNetwork:
      "the Service subnet must have 16 to 1,048,576 addresses, such as 10.96.0.0/12"
    case .subjectName:
      "a certificate SAN allows only a-z, 0-9, `-` and `.`, with no scheme or port"
    case .port: "expected a port number no higher than 65535"
    case .repository:
      "expected a lowercase image repository with no scheme or tag, such as registry.lan/k8s"
    case .podNetwork:
      "the pod subnet must be /8 to /24 (IPv4) or /48 to /64 (IPv6) so that each node gets a range"
    case .usage: "the valid token usages are signing and authentication"
    case .tokenGroup: "token groups must begin with `system:bootstrappers:`"
    case .oneURL: "this list item holds two URLs because the dash before the second is missing"
    }
  }
}
