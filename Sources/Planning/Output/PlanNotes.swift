internal import ClusterModel
internal import Syntax

extension Plan {
  /// Sentences on what the plan does not model or carry over, for every output format.
  package var notes: [String] {
    guard let placement = best?.placement else { return [] }
    return [latencyNote(placement), vipNote(placement), endpointNote, omissionNote].compactMap(
      \.self)
  }

  /// The failure-domain types that suggest a long distance.
  private static let distantLevels: Set<String> = [
    "site", "region", "datacenter", "dc", "location", "city", "provider",
  ]

  private func latencyNote(_ placement: Placement) -> String? {
    let used = zip(request.zones, placement.zones).filter { $1.members > 0 }.map(\.0)
    guard used.count > 1,
      Self.distantLevels.contains(request.level) || used.contains(where: \.isWitness)
    else { return nil }
    let timings = request.timings(of: .etcd).map { "--\($0)=\($1)" }.joined(separator: " ")
    return "Latency is not modeled, and etcd spans \(Words.listed(used.map(\.name))). The plan "
      + "and --emit use \(timings) (milliseconds). Measure the longest round trip between members; "
      + "the heartbeat should be about as long, and the election timeout at least 10 times as long."
  }

  private func vipNote(_ placement: Placement) -> String? {
    let used = zip(request.zones, placement.zones).filter { $1.balancers > 0 }.map(\.0.name)
    guard used.count > 1,
      Self.distantLevels.contains(request.level) || request.zones.contains(where: \.isWitness)
    else { return nil }
    return "Assumed that clients fail over between the load balancers in \(Words.listed(used)). "
      + "VRRP moves a VIP only within one layer 2 network; between networks, use BGP or DNS."
  }

  private var endpointNote: String? {
    request.replacedEndpoint.map { old in
      "Endpoint \(old) is the address of one machine. "
        + (request.endpoint.map { "The plan uses \($0) instead." }
          ?? "Replace it with a VIP or DNS name, and pass that with --endpoint.")
    }
  }

  private var omissionNote: String? {
    guard let cluster = request.existing else { return nil }
    let omitted =
      cluster.overrides.map(\.title)
      + (cluster.stated.otherDatastore.map { ["datastore \($0.value)"] } ?? [])
    return omitted.isEmpty ? nil : "The plan does not include \(Words.listed(omitted))."
  }
}
