internal import Syntax

/// The control-plane nodes that the user specifies: a count (`3`) or counts by zone
/// (`a=1,b=1,c=1`).
public struct AssumedMachines: Hashable, Sendable {
  /// The largest count that is accepted.
  public static let most = 1000

  /// The zone of each machine; `nil` if it is unspecified.
  public let zones: [String?]
  /// Whether the count comes from a provisioning tool rather than from the user. If as many
  /// machines were found, those take precedence.
  public var isFromProvisioner = false

  /// Creates `count` machines without zones.
  public init(count: Int) { zones = Array(repeating: nil, count: count) }

  /// Parses a count or counts by zone; returns `nil` if the text is invalid.
  public static func parse(_ text: String) -> AssumedMachines? {
    if let count = Int(text) {
      return (1...most).contains(count) ? AssumedMachines(count: count) : nil
    }
    var zones: [String?] = []
    for part in text.split(separator: ",", omittingEmptySubsequences: false) {
      let sides = part.split(separator: "=", omittingEmptySubsequences: false)
      guard sides.count == 2, !sides[0].isEmpty, let count = Int(sides[1]),
        (1...most).contains(count), zones.count + count <= most
      else { return nil }
      zones += Array(repeating: String(sides[0]), count: count)
    }
    return AssumedMachines(zones: zones)
  }

  /// The machines in the form that `parse` reads.
  public var text: String {
    let named = zones.compactMap(\.self)
    guard !named.isEmpty else { return String(zones.count) }
    return named.uniqued.map { zone in "\(zone)=\(named.count { $0 == zone })" }
      .joined(separator: ",")
  }

  private init(zones: [String?]) { self.zones = zones }
}
