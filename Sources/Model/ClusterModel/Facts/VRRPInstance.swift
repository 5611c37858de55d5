public import Syntax

/// A keepalived `vrrp_instance` on one machine. The defaults come from keepalived.conf(5) and
/// `vrrp/vrrp.h`.
public struct VRRPInstance: Sendable {
  /// The initial state of an instance.
  public enum State: String, Sendable, CaseIterable {
    case master = "MASTER"
    case backup = "BACKUP"
  }

  public let name: Located<String>
  /// The initial state, which defaults to BACKUP.
  public var state: Fact<State> = .defaulted(.backup)
  /// The priority, from 1 to 255. The highest becomes MASTER. The default is 100 (`VRRP_PRIO_DFL`).
  public var priority: Fact<Int> = .defaulted(100)
  /// The router ID, from 1 to 255. keepalived requires it, and it must match across a group.
  public var routerID: Fact<Int> = .unknown("virtual_router_id is not set")
  public var interface: Located<String>?
  /// The VIPs without prefix lengths. Invalid addresses are skipped.
  public var addresses: [Located<String>] = []
  /// The VIPs that have a prefix length.
  public var networks: [IPNetwork] = []
  /// The unicast source address, if it is set.
  public var unicastSource: Located<String>?
  /// The unicast peers, located at the whole block; `nil` if the instance uses multicast.
  public var unicastPeers: Located<[Located<String>]>?
  /// The authentication type and password; `nil` if there is none. This must never be printed.
  public var authentication: Fact<String>?
  /// The advertisement interval in milliseconds. The default is 1 s (`VRRP_ADVER_DFL`).
  public var advertInterval: Fact<Int64> = .defaulted(1000)
  /// Whether the instance drops advertisements with another interval, as VRRPv2 does
  /// (`vrrp_in_chk`).
  public var comparesIntervals = false
  /// Whether the instance takes the VIP from a lower-priority peer. keepalived ignores `nopreempt`
  /// with `state MASTER` or priority 255.
  public var preempts: Bool { !hasNopreempt || state.value == .master || priority.value == 255 }
  /// Whether `nopreempt` is set.
  public var hasNopreempt = false
  /// The tracked scripts and processes.
  public var scripts: [VRRPScript] = []
  /// A tracked script that keepalived ignores, because weights have no effect in a
  /// `vrrp_sync_group`.
  public var ignoredScript: Located<String>?
  /// A tracked script that probes the API server, although the VIP leads to a proxy on another port.
  public var bypassingScript: Located<String>?
  /// Whether it follows a file, a BFD session or its sync group, which are assumed to fail with the proxy.
  public var tracksOutsideState = false
  /// Whether some settings are in a missing file or a template.
  public var isIncomplete = false
  /// Whether a VIP or a unicast peer could not be read.
  public var hasUnknownAddresses = false
  /// Whether all VIPs and unicast peers are known.
  public var hasAllAddresses: Bool { !isIncomplete && !hasUnknownAddresses }

  public init(name: Located<String>) { self.name = name }

  /// Returns the instance as it behaves in front of a proxy that has a port of its own.
  public func behindProxyOnAnotherPort() -> VRRPInstance {
    var instance = self
    for index in scripts.indices where scripts[index].probesOnlyAPIServer {
      instance.scripts[index].onProxyFailure = .unaffected
      instance.bypassingScript = instance.bypassingScript ?? scripts[index].name
    }
    return instance
  }

  /// Whether no tracked script can notice that the local API server has failed.
  public var ignoresAPIServer: Bool {
    !isIncomplete && scripts.allSatisfy { $0.checksOnlyProxy || $0.onProxyFailure == .unaffected }
  }

  /// The priority of the address owner, which tracking never changes (`VRRP_PRIO_OWNER`).
  public static let ownerPriority = 255

  /// The effective priority while all scripts succeed and add their positive weights.
  public var healthyPriority: Fact<Int> {
    let weights = scripts.compactMap(\.weight.value)
    guard weights.count == scripts.count else {
      return .unknown("the weight of a tracked script is unknown")
    }
    return priority.map { priority in
      priority == Self.ownerPriority
        ? priority : weights.reduce(priority) { min(Self.ownerPriority - 1, $0 + max(0, $1)) }
    }
  }
}

/// A `vrrp_script` or a `vrrp_track_process` that an instance tracks.
public struct VRRPScript: Sendable {
  /// What a check does while the service behind the VIP is down.
  public enum Reaction: Sendable {
    case fails, stopsKeepalived, unaffected, unknown

    /// Whether the check is known to react.
    public var isNoticed: Bool { self == .fails || self == .stopsKeepalived }
  }

  /// The reaction to the failure of the proxy or, without one, of the API server. A script that is not in
  /// the input is assumed to fail.
  public var onProxyFailure = Reaction.fails
  public let name: Located<String>
  /// The priority adjustment. With the default of 0, a failure puts the instance into FAULT
  /// instead.
  public var weight: Fact<Int> = .defaulted(0)
  /// The interval between runs in milliseconds. The default is 1 s.
  public var interval: Fact<Int64> = .defaulted(1000)
  /// The number of consecutive failures that mark the script as failed. The default is 1.
  public var fall: Fact<Int> = .defaulted(1)
  /// The script's probe of the local API server, if its command shows one.
  public var check: HealthCheck?
  /// The host of the URL in the script's command.
  public var asked: Located<String>?
  /// The ports that the script probes on its own machine, with the place of its command. It is `nil`
  /// if there are none, or if one is unknown.
  public var localPorts: Located<[Int]>?
  /// Whether the script's text is known, and tests nothing but the local API server's own port.
  public var probesOnlyAPIServer = false
  /// Whether the script's text is known, and never looks at the API server or its port.
  public var checksOnlyProxy = false
  /// Whether it fails if the local proxy has no live backend; `nil` if that is unknown.
  public var watchesBackends: Bool?

  public init(name: Located<String>) { self.name = name }

  /// The time in milliseconds until a failure is detected; `nil` if a setting is unknown.
  public var detection: Int64? {
    if onProxyFailure == .stopsKeepalived { return interval.value }
    guard let interval = interval.value, let fall = fall.value, fall > 0, interval >= 0 else {
      return nil
    }
    return Int64(exactly: Int128(interval) * Int128(fall))
  }
}
