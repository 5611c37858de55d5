internal import ClusterModel
internal import ComponentFormats
internal import FormatSupport
internal import Syntax

/// The statements of a server list that only generated config needs.
extension Description {
  /// Reads the pod and service networks, and whether the load balancer exists already.
  mutating func readNetworkSettings(hasBalancerMachines: Bool) {
    let firstRow = entries.flatMap(\.value.children).prefix(1).flatMap(\.entries)
    let all =
      entries + entries.flatMap(\.value.entries).flatMap { [$0] + $0.value.entries } + firstRow
    for entry in all {
      let ranges = entry.value.oneOrMore.flatMap {
        $0.value.split(separator: ",").map { String($0.trimmed) }
      }
      guard !ranges.isEmpty, ranges.allSatisfy({ IPNetwork($0) != nil }) else { continue }
      let isForServices = RoleWords.mentions(["service", "svc"], in: entry.key.text)
      guard
        isForServices || RoleWords.mentions(["pod"], in: entry.key.text)
          || Words.normalized(entry.key.text) == "clustercidr"
      else { continue }
      let flag = Flag(
        isForServices ? "service-cluster-ip-range" : "cluster-cidr",
        .text(ranges.joined(separator: ",")), in: entry)
      settings.append(
        .init(
          component: isForServices ? .apiServer : .controllerManager, machine: nil, flag: flag,
          style: .derived, anchor: entry.key.span))
    }
    let appliance = entries.filter { KeyTerms($0.key.text)?.subject == .loadBalancer }.flatMap {
      [$0] + $0.value.entries
    }.first { key, value in
      let text = value.boolean == true ? key.text : value.text
      return DescriptionReader.isAppliance(text)
        || ["existing", "external"].contains(where: text.inLowercase.hasPrefix)
          && !text.hasSubstring(".")
    }
    let isOnlyAnAddress = balancer.kinds.isEmpty && balancer.vips.isEmpty && !hasBalancerMachines
    guard let place = appliance?.value.span ?? (isOnlyAnAddress ? balancer.address?.span : nil)
    else { return }
    inert += balancer.kinds.map(\.span)
    balancer.kinds = [Located(.cloud, place)]
    guesses.append(Located(.existingBalancer, place))
  }
}
