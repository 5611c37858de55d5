internal import ClusterModel
internal import FormatSupport
internal import Syntax

/// Describes the health check on which kube-vip's BGP route depends. It is an anonymous GET that verifies
/// TLS, and only status 200 passes (`newHealthCheckHTTPClient` in pkg/cluster/cluster.go).
enum KubeVIPRouteCheck {
  private static let firstVersion = KubernetesVersion(major: 1, minor: 2, patch: nil)
  private static let serviceAccountCA = "/var/run/secrets/kubernetes.io/serviceaccount/ca.crt"

  /// Returns the check of a container in a pod's `spec`, or `nil` if it has none.
  static func read(_ container: DataNode, pod: DataNode, version: KubernetesVersion?)
    -> HealthCheck?
  {
    if let version, version < firstVersion { return nil }
    guard let entry = variable("control_plane_health_check_address", of: container) else {
      return nil
    }
    guard let url = entry.located("value") else { return unknown(at: entry.span) }

    let port = variable("port", of: container)?["value"].flatMap { Int($0.text) }
    return check(of: url, apiPort: port, hasCA: hasCA(container, pod: pod))
  }

  /// Returns a check that may or may not pass.
  private static func unknown(at span: Span) -> HealthCheck {
    let reason = "kube-vip's health check is not evaluated"
    return HealthCheck(
      kind: .unknown(reason), interval: .unknown(reason), fall: .unknown(reason),
      span: span)
  }

  /// Returns the check of a URL. It is unknown unless it probes the API server on kube-vip's own node.
  static func check(of url: Located<String>, apiPort: Int?, hasCA: Bool?) -> HealthCheck {
    var check = unknown(at: url.span)
    let steps = url.value.fields(at: "/", keepsEmpty: true)
    guard let server = EndpointURL.parse(steps.prefix(3).joined(separator: "/")), server.isLoopback,
      server.port == apiPort ?? StandardPort.apiServer, !Placeholder.isUnknown(url.value)
    else { return check }

    check.path = .stated("/" + steps.dropFirst(3).joined(separator: "/"), url.span)
    check.expectation = Expectation(statuses: [200...200])
    if url.value.hasPrefix("http://") {
      check.kind = .stated(.http, url.span)
    } else if url.value.hasPrefix("https://"), let hasCA {
      check.kind = .stated(.https, url.span)
      check.lacksClusterCA = !hasCA
    }
    return check
  }

  /// Returns whether the container can read a CA besides the public ones, or `nil` if that is unknown.
  private static func hasCA(_ container: DataNode, pod: DataNode) -> Bool? {
    let mounts = (container["volumeMounts"]?.children ?? []).compactMap { $0["mountPath"]?.text }
    guard let entry = variable("control_plane_health_check_ca_path", of: container) else {
      let arguments = ["command", "args"].compactMap { container[$0] }.flatMap(\.children)
      let mayBeSetElsewhere =
        container["envFrom"] != nil || arguments.contains { $0.text.hasSubstring("CAPath") }
      let mayReplaceRoots =
        ["SSL_CERT_FILE", "SSL_CERT_DIR"].contains { variable($0, of: container) != nil }
        || mounts.contains { $0.hasPrefix("/etc/ssl") || $0.hasPrefix("/etc/pki") }
      return mayBeSetElsewhere || mayReplaceRoots ? nil : false
    }

    guard let path = entry["value"]?.text else { return nil }
    let isProjected = path == serviceAccountCA && pod["serviceAccountName"] != nil
    return isProjected || mounts.contains(where: path.hasPrefix) ? true : nil
  }

  /// Returns the entry of `env` that takes effect, unless its value is empty.
  private static func variable(_ name: String, of container: DataNode) -> DataNode? {
    let entry = container["env"]?.children.last { $0["name"]?.text == name }
    return entry?["value"]?.text == "" ? nil : entry
  }
}
