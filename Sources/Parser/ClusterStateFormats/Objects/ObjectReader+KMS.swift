internal import ClusterModel
internal import FormatSupport
internal import Syntax

extension ObjectReader {
  /// Reads the `kms` providers of an EncryptionConfiguration, and none of its keys.
  mutating func readProviders(_ object: DataNode) {
    var (hasSeenSecrets, hasSeenLeases) = (false, false)
    for entry in object["resources"]?.children ?? [] {
      // The first entry that covers a resource applies, and its first provider writes.
      let resources = (entry["resources"]?.texts ?? []).map(\.value)
      let coversSecrets =
        !hasSeenSecrets && ["secrets", "*.", "*.*"].contains(where: resources.contains)
      let coversLeases =
        !hasSeenLeases
        && ["leases.coordination.k8s.io", "*.coordination.k8s.io", "*.*"].contains(
          where: resources.contains)
      hasSeenSecrets = hasSeenSecrets || coversSecrets
      hasSeenLeases = hasSeenLeases || coversLeases
      for (index, provider) in (entry["providers"]?.children ?? []).enumerated() {
        guard let name = provider["kms"]?.known("name"),
          let endpoint = provider["kms"]?.located("endpoint")
        else { continue }
        var kms = KMSProvider(
          name: name, socket: String(endpoint.value.trimmingPrefix("unix://")),
          encryptsSecrets: coversSecrets && index == 0)
        kms.encryptsLeases = coversLeases && index == 0
        objects.kmsProviders.append(kms)
      }
    }
  }

  /// Reads a pod spec that mounts a host path. The API server mounts the socket too, but only as a client.
  mutating func readSocketHost(_ spec: DataNode?, name: Located<String>, isDaemonSet: Bool) {
    let volumes = spec?["volumes"]?.children ?? []
    let containers = ["containers", "initContainers"].flatMap { spec?[$0]?.children ?? [] }
    let variables = containers.flatMap { $0["env"]?.children ?? [] }
    var host = SocketHost(name: name, isDaemonSet: isDaemonSet)
    host.hostPaths = volumes.compactMap { $0["hostPath"]?.located("path")?.value }
    for container in containers {
      for key in ["command", "args"] { host.words += container[key]?.texts.map(\.value) ?? [] }
    }
    host.words += variables.compactMap { $0.located("value")?.value }
    guard !host.hostPaths.isEmpty,
      !host.words.contains(where: { $0.hasSubstring("--encryption-provider-config") })
    else { return }
    let projected = volumes.flatMap { $0["projected"]?["sources"]?.children ?? [] }
    let references =
      containers.flatMap { $0["envFrom"]?.children ?? [] }.compactMap { $0["secretRef"] }
      + variables.compactMap { $0["valueFrom"]?["secretKeyRef"] }
      + (volumes + projected).compactMap { $0["secret"] }
    // `optional` covers only a Secret that does not exist, not one that cannot be decrypted.
    host.secret =
      references.firstResult { $0.located("name") ?? $0.located("secretName") }
    objects.socketHosts.append(host)
  }
}
