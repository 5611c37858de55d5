package import ClusterModel
package import Syntax

/// One host in an installer's list.
package struct HostEntry {
  /// The name that the document gives it.
  package var name: Located<String>?
  /// The host's non-loopback addresses, in order of preference.
  package var addresses: [Located<String>] = []
  /// The addresses that must be unique to this host. Excludes any that hosts share by using
  /// different ports.
  package var exclusiveAddresses: [Located<String>] = []
  /// The display name for a host that has no name of its own.
  package var label: Located<String>?
  package var isControlPlane = false
  package var isEtcd = false
  package var isWorker = false
  package var domains: [FailureDomain] = []
  /// The span of the entry.
  package var place: Span

  package init(place: Span) { self.place = place }

  /// Adds an address, unless it is loopback, unspecified or already listed.
  package mutating func add(address: Located<String>?, isOwn: Bool = true) {
    guard let address, Self.isSpecific(address.value) else { return }
    guard !addresses.contains(where: { $0.value == address.value }) else { return }
    addresses.append(address)
    if isOwn { exclusiveAddresses.append(address) }
  }

  /// Returns whether a host identifies one machine, that is, it is neither loopback nor
  /// unspecified.
  package static func isSpecific(_ host: String) -> Bool {
    guard let address = IPAddress.parse(host) else { return host.inLowercase != "localhost" }
    return !address.isLoopback && !address.isUnspecified
  }

  /// Returns the zone and region in node labels: a mapping, or `key=value` strings in a list or
  /// separated by commas.
  package static func domains(_ labels: DataNode?) -> [FailureDomain] {
    guard let labels else { return [] }
    guard labels.kind == .mapping else {
      return domains(
        labels.kind == .sequence ? labels.texts : [Located(labels.text, labels.valueSpan)])
    }
    let own = labels.entries.filter { $0.key.text.hasPrefix(FailureDomain.labelPrefix) }.compactMap
    { key, value in
      value.located?.map { "\(key.text)=\($0)" }
    }
    return domains(own)
      + NodeLabels.levels.compactMap { level, keys in
        guard let value = keys.compactMap({ labels.located($0) }).first,
          !Placeholder.isUnknown(value.value)
        else { return nil }
        return FailureDomain(level: level, names: [value.value], span: value.span)
      }
  }

  /// Returns the zone and region in labels of the form that `--node-labels` takes.
  package static func domains(_ labels: [Located<String>]) -> [FailureDomain] {
    var domains: [FailureDomain] = []
    for text in labels {
      for label in text.value.split(separator: ",") where !Placeholder.isUnknown(String(label)) {
        guard let (key, value) = NodeLabels.split(text.map { _ in String(label) }) else { continue }
        domains.add(label: key, value)
      }
    }
    return domains
  }
}
