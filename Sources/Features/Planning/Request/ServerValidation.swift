internal import ClusterModel
internal import FormatSupport
internal import SpecFormats
internal import Syntax

/// Finds the addresses of a server list with which no plan could work.
struct ServerValidation {
  let list: ServerList
  /// The cluster in which every usable server is a node.
  let cluster: Cluster
  let request: PlanRequest

  /// The fewest servers that can survive a failure.
  static let minServers = 3

  var problems: [InputProblem] { [familyProblem ?? vipProblem].compactMap(\.self) + rangeProblems }

  private var addresses: [(name: String, value: IPAddress, span: Span)] {
    cluster.nodes.compactMap { node in
      node.address.flatMap { text in IPAddress.parse(text.value).map { (node.name, $0, text.span) }
      }
    }
  }

  /// The VIP, if the servers have to hold it.
  private var vip: IPAddress? {
    request.kept.managed.allSatisfy { $0.kind == .nodeLocal }
      ? request.virtualAddress.flatMap(IPAddress.parse) : nil
  }

  /// The servers that stated prefixes put in another network than the VIP.
  var serversOutsideVIPNetwork: [String] {
    guard let vip, !request.usesBGP, !cluster.stated.networks.isEmpty else { return [] }
    let network = cluster.network(ofVIP: vip)
    let prefixed = Set(cluster.stated.networks.filter { $0.hostBits > 0 }.map(\.address))
    return addresses.filter {
      network?.contains($0.value) == false || network == nil && prefixed.contains($0.value)
    }.map(\.name)
  }

  private var familyProblem: InputProblem? {
    let all = addresses
    if let bad = all.first(where: { $0.value.unusableKind != nil }) {
      return InputProblem("the address of \(bad.name) is \(bad.value.unusableKind ?? "")", bad.span)
    }
    let families = Dictionary(grouping: all, by: \.value.family).values.sorted {
      ($0.count, $1[0].span) < ($1.count, $0[0].span)
    }
    guard families.count > 1 else { return nil }
    let (odd, usual) = (families[0][0], families[1][0])
    return InputProblem(
      "the address of \(odd.name) is \(odd.value.family), but that of \(usual.name) is \(usual.value.family); use one family for all servers",
      odd.span)
  }

  private var vipProblem: InputProblem? {
    guard let text = request.virtualAddress else { return nil }
    let span = cluster.balancers.compactMap(\.vip).first { $0.value == text }?.span
    let table = HostTable(list.addresses) { [$0.address.value] }
    if let owner = table[text].map({ list.addresses[$0] }) {
      return InputProblem(
        "the VIP is the address of \(owner.name); choose a free address", owner.address.span)
    }
    guard let vip else { return InputProblem(noAddress: text[...], span ?? cluster.anchor) }
    let network = cluster.network(ofVIP: vip)
    if let kind = vip.unusableKind
      ?? (network?.reserves(vip) == true ? "the network or broadcast address" : nil)
    {
      return InputProblem(
        "the VIP \(text) is \(kind); choose a free address in the servers' network", span)
    }
    if let other = addresses.first, other.value.family != vip.family {
      return InputProblem(
        "the VIP is \(vip.family), but the servers are \(other.value.family)", span)
    }
    let outside = serversOutsideVIPNetwork
    guard !outside.isEmpty, cluster.nodes.count - outside.count < Self.minServers else {
      return nil
    }
    return InputProblem(
      "the VIP \(text) cannot move to \(Words.few(outside)), because ARP does not cross networks; use one network, or pass an existing load balancer with --endpoint instead",
      addresses.first { $0.name == outside[0] }?.span)
  }

  private var rangeProblems: [InputProblem] {
    let ranges = [("service", request.settings.serviceRange), ("pod", request.settings.podRange)]
      .compactMap { name, text in
        text.flatMap { IPNetwork(String($0.prefix { $0 != "," })) }.map {
          (name: name, network: $0)
        }
      }
    if ranges.count == 2,
      ranges[0].network.contains(ranges[1].network.address)
        || ranges[1].network.contains(ranges[0].network.address)
    {
      return [
        InputProblem(
          "the service network \(ranges[0].network) overlaps the pod network \(ranges[1].network)",
          nil)
      ]
    }
    return ranges.compactMap { name, network in
      addresses.first { network.contains($0.value) || network.address.family != $0.value.family }
        .map {
          let fault = network.contains($0.value) ? "is inside" : "has another family than"
          return InputProblem(
            "the address of \($0.name) \(fault) the \(name) network \(network)", $0.span)
        }
    }
  }
}

extension IPAddress {
  var family: String { bytes.count == 4 ? "IPv4" : "IPv6" }

  /// The kind of address, if no machine can be reached at it.
  var unusableKind: String? {
    if isUnspecified { return "the unspecified address" }
    if isLoopback { return "a loopback address" }
    if bytes.starts(with: bytes.count == 4 ? [169, 254] : [0xFE, 0x80]) {
      return "a link-local address"
    }
    let firstMulticastByte: UInt8 = bytes.count == 4 ? 224 : 0xFF
    return bytes[0] >= firstMulticastByte ? "a multicast or reserved address" : nil
  }
}
