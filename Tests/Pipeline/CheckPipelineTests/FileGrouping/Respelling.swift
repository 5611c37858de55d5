import CheckPipeline
import ClusterModel
import Foundation
import Syntax

/// A change to the spelling of hosts that leaves every machine the same.
enum Respelling: CaseIterable {
  case letterCase, domain, ipv6Notation

  /// Returns the files with the hosts of the clusters' machines respelled, or `nil` if none changes.
  ///
  /// With `onlyInReferences`, a host changes only where a port follows it, as in a URL or a backend,
  /// so that the files spell one machine in two ways.
  func applied(to input: LawCase, onlyInReferences: Bool) -> [(path: String, text: String)]? {
    // With a domain, a label such as `e1` becomes a host name, which no other host can be paired with.
    let hasLabels = input.reading.clusters.flatMap(\.etcd.members).contains(where: \.hasGuessedURL)
    if self == .domain, hasLabels { return nil }

    let hosts = input.reading.clusters.flatMap(Self.hosts).uniqued
    let end = onlyInReferences ? #"(?=\]?:\d{4})"# : #"(?![\w-]|\.\w|:[0-9a-f]*:)"#
    let files = input.files.map { path, text in
      let respelled = hosts.reduce(text) { text, host in
        guard let new = spelling(of: host), text.contains(host) else { return text }
        // A second domain would make it another machine.
        if self == .domain, input.files.contains(where: { $0.text.contains("\(host).") }) {
          return text
        }
        let pattern = #"(?<![\w.:-])"# + NSRegularExpression.escapedPattern(for: host) + end
        return text.replacingOccurrences(of: pattern, with: new, options: .regularExpression)
      }
      return (path: path, text: respelled)
    }
    return files.map(\.text) == input.files.map(\.text) ? nil : files
  }

  private static func hosts(of cluster: Cluster) -> [String] {
    let names =
      cluster.nodes.filter { !$0.isUnnamed }.map(\.name)
      + cluster.balancers.filter { !$0.isUnnamed }.map(\.name)
    let urls = cluster.etcd.members.flatMap { $0.peerURLs + $0.clientURLs }
    return names + cluster.nodes.flatMap(\.addresses).map(\.value)
      + urls.compactMap { EndpointURL.parse($0.value)?.host }
  }

  private func spelling(of host: String) -> String? {
    let address = IPAddress.parse(host)
    // A word without a number may also be a key or a role.
    let isName = address == nil && HostName.isPlain(host) && host.contains(where: \.isNumber)

    switch self {
    case .letterCase: return isName ? host.uppercased() : nil
    case .domain: return isName && !host.contains(".") ? "\(host).corp.internal" : nil
    case .ipv6Notation:
      guard let address, address.bytes.count == 16, !address.isLoopback else { return nil }
      return stride(from: 0, to: 16, by: 2).map {
        String(format: "%02X%02X", address.bytes[$0], address.bytes[$0 + 1])
      }.joined(separator: ":")
    }
  }
}
