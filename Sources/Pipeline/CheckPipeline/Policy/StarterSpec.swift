internal import ClusterModel
internal import Syntax

/// The spec that `haplan init` writes for the user to edit.
package enum StarterSpec {
  /// The comment that points an editor to the schema.
  package static let schemaComment = "# yaml-language-server: $schema=cluster.schema.json"

  /// The spec for a directory without any config.
  package static let text = """
    \(schemaComment)
    # Edit this spec to match your control plane. `haplan explain spec` lists every key.
    name: prod
    controlPlane:
      # Without names and addresses, `count: 3` or `zones: {a: 1, b: 1, c: 1}` is enough.
      nodes:
        - {name: cp1, address: 10.0.0.11, domains: {zone: a}}
        - {name: cp2, address: 10.0.0.12, domains: {zone: b}}
        - {name: cp3, address: 10.0.0.13, domains: {zone: c}}
      # Flags that differ from the defaults. `apiServer` and `scheduler` take flags too.
      # controllerManager:
      #   flags: {leader-elect-lease-duration: 30s}
    # One member on each node, or `{topology: external, members: [{name: e1, address: IP}, ...]}`.
    etcd: stacked
    # For a managed load balancer, write `[{name: api, kind: cloud}]`.
    loadBalancers:
      - {name: lb1, kind: haproxy, vip: 10.0.0.10, domains: {zone: a}}
      - {name: lb2, kind: haproxy, vip: 10.0.0.10, domains: {zone: b}}
    \(requirements(["1 machine", "1 zone"]))
    """

  /// A short spec, indented, for a user whose file could not be read.
  package static let description = """
      name: prod
      controlPlane: {count: 3}
      etcd: stacked
      loadBalancers: {count: 2, vip: 10.0.0.10}

    """

  /// Returns whether a file differs from the starter spec only in comments and blank lines.
  static func isUnedited(_ bytes: [UInt8]) -> Bool {
    func settings(_ text: String) -> [Substring] {
      text.split(whereSeparator: \.isNewline).map { $0.drop { $0 == " " } }
        .filter { !$0.isEmpty && !$0.hasPrefix("#") }
    }
    return ByteSearch.contains("# Edit this spec to match", in: bytes)
      && settings(text) == settings(String(decoding: bytes, as: UTF8.self))
  }

  /// Returns the `requirements` key, or a commented example if there are none.
  package static func requirements(_ survived: [String]) -> String {
    let hint = "# The failures that the cluster must survive. `haplan check` enforces them.\n"
    guard !survived.isEmpty else { return hint + "# requirements: {survive: [1 machine]}\n" }
    return hint + "requirements:\n  survive: [\(survived.joined(separator: ", "))]\n"
  }

  /// Returns the cluster, marked if only an unedited starter spec describes it.
  static func marking(_ cluster: Cluster, files: [SourceFile]) -> Cluster {
    guard cluster.formats == [.haplan], let file = files[cluster.anchor.file],
      isUnedited(file.bytes)
    else { return cluster }
    var stated = cluster.stated
    stated.isStarter = true
    return cluster.with(stated: stated)
  }
}
