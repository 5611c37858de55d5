internal import Syntax

/// Whether a listed machine is in use.
package enum MachineState {
  case inService
  /// The machine belongs to the cluster, and is not running.
  case down
  /// The machine no longer belongs to the cluster, or does not yet.
  case removed
  case unknown

  /// The words that may also be a Boolean key, as in `retired: true`.
  private static let adjectives = table([
    (.inService, "active enabled ready running up online healthy live present inservice available"),
    (
      .down,
      "down offline off poweredoff stopped dead failed broken notready unreachable maintenance inmaintenance"
    ),
    (.removed, "disabled retired decommissioned removed absent planned spare terminated"),
    (.unknown, "reserved"),
  ])
  private static let others = table([
    (.inService, "free idle unused new ok on poweredon production inproduction deployed inuse")
  ])
  /// The words that may precede `status` in the key for the machine's own state.
  private static let owners = [
    "device", "instance", "power", "server", "vm", "node", "host", "lifecycle",
  ]

  private static func table(_ rows: [(MachineState, String)]) -> [Substring: MachineState] {
    Dictionary(
      uniqueKeysWithValues: rows.flatMap { state, words in
        words.split(separator: " ").map { ($0, state) }
      })
  }

  package init?(word: String) {
    let word = Words.normalized(word)[...]
    guard let state = Self.adjectives[word] ?? Self.others[word] else { return nil }
    self = state
  }

  /// Reads `status: retired`, `retired: true`, `enabled: false` or `power: off`.
  package init?(key: String, value: String) {
    let name = Words.normalized(key)
    if Self.isKey(key) {
      self = MachineState(word: value) ?? .unknown
    } else if name == "power", let state = MachineState(word: value) {
      self = state
    } else if let state = Self.adjectives[name[...]], let isOn = LooseBoolean.parse(value) {
      self = isOn ? state : Self.opposite(of: state, adjective: name)
    } else {
      return nil
    }
  }

  /// Returns the state for a Boolean key that is false, given the `state` that true would mean.
  private static func opposite(of state: MachineState, adjective: String) -> MachineState {
    // A machine with `retired: false` or `down: false` is in service.
    guard state == .inService else { return .inService }

    // `ready: false` and `active: false` may describe an outage or a standby.
    return adjective == "enabled" ? .removed : .unknown
  }

  /// Returns whether a key holds the state of the machine itself, unlike `Backup status`.
  package static func isKey(_ key: String) -> Bool {
    let name = Words.normalized(key)
    return ["status", "state", "lifecycle", "phase", "状态"].contains {
      name == $0 || name.hasSuffix($0) && owners.contains(String(name.dropLast($0.count)))
    }
  }
}
