package import ClusterModel
internal import ComponentFormats
package import FormatSupport
internal import Syntax

/// Finds the addresses at which clients reach the API.
///
/// This is not a `Format`, because a client describes no cluster. It is added to the cluster that has
/// its address.
package enum ClientReader {
  /// The ConfigMaps in kube-system that hold a client's addresses.
  package static let configMaps = ["kube-proxy", "kubernetes-services-endpoint", "cilium-config"]

  private static let serviceHost = "KUBERNETES_SERVICE_HOST"
  /// The most clients in one file. `clients(in:)` returns one more, so that the excess can be reported.
  package static let maxClients = 64

  private static let objects: Signature = .any(
    "KUBERNETES_SERVICE_HOST", "kubeconfigServers", .all("clusters", "server", "Config"))
  package static let signature: Signature = .any(objects, "k8sServiceHost", "K3S_URL", "RKE2_URL")

  /// Returns the distinct clients in a file. `startsServer` says whether the file configures a k3s or
  /// RKE2 server, so that a join address is not an agent's.
  package static func clients(in input: FormatInput, startsServer: Bool) -> [APIClient] {
    guard input.hasSignature, !input.isPage,
      input.matches(signature) || !input.outline.isManifest && input.mayBe(K3sFormat.self)
    else { return [] }
    let kind: APIClient.Kind = startsServer ? .joiningServer : .joiningAgent
    var found = assigned("k8sServiceHost", in: input.file).map {
      APIClient(.networkAgent, name: "cilium", setting: "k8sServiceHost", servers: [$0])
    }
    for variable: StaticString in ["K3S_URL", "RKE2_URL"] {
      found += assigned(variable, in: input.file).map {
        joining(kind, "\(variable)", $0, isRKE2: "\(variable)" == "RKE2_URL")
      }
    }
    if input.matches(objects), input.hasObjects {
      let objects = input.documents.documents.flatMap(\.root.objects)
      found += objects.flatMap { clients(of: $0, in: input) }
    } else if input.mayBe(K3sFormat.self),
      let server = address(input.documents.documents.first?.root.located("server"))
    {
      found.append(
        joining(kind, "server", server, isRKE2: input.file.path.hasSubstring("rancher/rke2/")))
    }
    if found.contains(where: { $0.name == "cilium" }), ciliumFailsOver(input.file) {
      found.removeAll { $0.name == "cilium" }
    }
    return Array(
      found.uniqued { [$0.name, $0.machine ?? ""] + $0.servers.map(\.value) }.prefix(maxClients + 1)
    )
  }

  /// Returns whether Cilium has several API server URLs, which it prefers to the Service host
  /// (cilium pkg/k8s/client).
  private static func ciliumFailsOver(_ file: SourceFile) -> Bool {
    file.lines.contains { line in
      let text = file.text(line).prefix { $0 != "#" }
      let key =
        text.rangeOfSubstring("apiServerURLs") ?? text.rangeOfSubstring("k8s-api-server-urls")
      return key.map { text[$0.upperBound...].split(separator: "://").count > 2 } ?? false
    }
  }

  private static func joining(
    _ kind: APIClient.Kind, _ setting: String, _ server: Located<String>, isRKE2: Bool
  ) -> APIClient {
    var client = APIClient(
      kind, name: kind == .joiningAgent ? "new agents" : "new servers", setting: setting,
      servers: [server])
    client.joinsRKE2 = isRKE2
    return client
  }

  /// Returns a host or URL as `host` or `host:port`, or `nil` if it is not a literal address.
  private static func address(_ text: Located<String>?) -> Located<String>? {
    guard let text, !Placeholder.isUnknown(text.value), !text.value.hasSubstring("@"),
      let url = EndpointURL.parse(text.value), url.host != "auto"
    else { return nil }
    return url.scheme == nil
      ? text : text.map { _ in HostPort(host: url.host, port: url.port).text }
  }

  /// Returns the addresses after `name:` or `name=`. Helm values are embedded in too many kinds of
  /// files and commands to parse each of them.
  private static func assigned(_ name: StaticString, in file: SourceFile) -> [Located<String>] {
    guard file.bytes.contains(name) else { return [] }
    let word = "\(name)"
    return file.lines.compactMap { line in
      let text = file.text(line).prefix { $0 != "#" }
      guard let range = text.rangeOfSubstring(word) else { return nil }
      let rest = file.bytes[line].dropFirst(text[..<range.upperBound].utf8.count)
        .drop(while: \.isQuote)
      guard rest.first == UInt8(ascii: ":") || rest.first == UInt8(ascii: "=") else { return nil }
      let value = rest.dropFirst().drop { $0.isBlank || $0.isQuote }
        .prefix { !$0.isWhitespace && !$0.isQuote && !",;}\\".utf8.contains($0) }
      guard !value.contains(where: { "${<&*".utf8.contains($0) }) else { return nil }
      return address(file.located(value.startIndex..<value.endIndex))
    }
  }

  private static func clients(of object: DataNode, in input: FormatInput) -> [APIClient] {
    let name = object["metadata"]?["name"]?.text ?? ""
    switch object["kind"]?.text {
    case "Config": return [kubeconfig(object, in: input)].compactMap(\.self)
    case LiveQuery.kind:
      let servers = (object["kubeconfigServers"]?.texts ?? []).compactMap(address).uniqued(
        by: \.value)
      return servers.isEmpty
        ? []
        : [
          APIClient(
            .kubeconfig, name: APIClient.currentKubeconfig, setting: "server", servers: servers)
        ]
    case "ConfigMap" where name == "kubernetes-services-endpoint":
      return address(object["data"]?.located(serviceHost)).map {
        [APIClient(.networkAgent, name: "calico", setting: serviceHost, servers: [$0])]
      } ?? []
    case "ConfigMap" where name == "kube-proxy":
      guard let text = object["data"]?["kubeconfig.conf"], text.isNonEmptyScalar,
        let root = YAMLParser.parse(text.mappedText, in: input.file).documents.first?.root,
        let server = address(Kubeconfig.server(in: root))
      else { return [] }
      return [APIClient(.kubeProxy, name: name, setting: "server", servers: [server])]
    case "DaemonSet": return agents(in: object["spec"]?["template"]?["spec"], named: name)
    case "Pod":
      let owner = object["metadata"]?["ownerReferences"]?.children.first
      guard owner?["kind"]?.text == "DaemonSet" else { return [] }
      return agents(in: object["spec"], named: owner?["name"]?.text ?? name)
    default: return []
    }
  }

  /// Returns the client of a DaemonSet's pod that overrides the address of the `kubernetes` Service.
  /// kube-vip's own reader covers its address.
  private static func agents(in spec: DataNode?, named name: String) -> [APIClient] {
    let variables = (spec?["containers"]?.children ?? []).flatMap { $0["env"]?.children ?? [] }
    let entry = variables.first { $0["name"]?.text == serviceHost }
    guard !name.hasSubstring("kube-vip"), let server = address(entry?.located("value")) else {
      return []
    }
    // A pod that uses its own node's API server fails only with that node.
    let node = spec?["nodeName"]?.text
    let isLocal = node.map { HostTable([$0]).contains(server.value) } ?? false
    let kind: APIClient.Kind = name == "kube-proxy" ? .kubeProxy : .networkAgent
    return isLocal ? [] : [APIClient(kind, name: name, setting: serviceHost, servers: [server])]
  }

  /// Returns the client of a kubeconfig, unless it is that of a kubelet or a control-plane component,
  /// which are read with their machine.
  private static func kubeconfig(_ root: DataNode, in input: FormatInput) -> APIClient? {
    let users = (root["users"]?.children ?? []).compactMap { $0["name"]?.text }
    func belongs(to program: String) -> Bool {
      input.file.name.hasSubstring(program) || users.contains { $0.hasSuffix(program) }
    }
    guard !Kubeconfig.isOfKubelet(input), !belongs(to: "scheduler"),
      !belongs(to: "controller-manager"), let current = address(Kubeconfig.server(in: root))
    else { return nil }
    if belongs(to: "kube-proxy") {
      return APIClient(.kubeProxy, name: "kube-proxy", setting: "server", servers: [current])
    }
    let all = (root["clusters"]?.children ?? []).compactMap {
      address($0["cluster"]?.located("server"))
    }
    let name = input.file.name
    var client = APIClient(
      .kubeconfig,
      name: name.hasSubstring("kubeconfig") ? name : "kubeconfig \(name)",
      setting: "server", servers: ([current] + all).uniqued(by: \.value))
    client.verifiesAddress = Kubeconfig.verifiesServer(in: root)
    return client
  }
}
